---
# Restarts the server of the database `item.name` in the unit `item.unit` of a host. The unit transfers the leadership before it stops the server.
- name: Restart {{ item.unit ~ ' on ' ~ item.host | default(inventory_hostname) }}
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: restarted
    daemon_reload: true
  delegate_to: "{{ item.host | default(inventory_hostname) }}"

- name: Wait until the server sees all other members of its cluster, or replicates the active server
  northbound.ovn.internal_ovsdb_member_info:
    databases: ["{{ item.name }}"]
  register: __ovn_back
  delegate_to: "{{ item.host | default(inventory_hostname) }}"
  when: not ansible_check_mode
  vars:
    __ovn_member: "{{ __ovn_back.members[item.name] }}"
  until:
    - __ovn_member.running
    - not __ovn_member.status or (__ovn_member.status.quorate and __ovn_member.status.servers | rejectattr('alive') | length == 0)
    - __ovn_member.replication != 'disconnected'
  retries: 600 # a large database takes minutes to load
  delay: 1
