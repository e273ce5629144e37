---
# For northbound.ovn.convert, on one host after the other: the members of the databases in `__ovn_databases_moves` leave their clusters and join
# again at the address that the inventory has now. Other members may have moved already or not, so both protocols are tried.
- name: Read the database members of the host
  northbound.ovn.internal_ovsdb_member_info:
  register: __ovn_databases_before

- name: Leave the database clusters
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.name }}"
    state: absent
    unit: "{{ item.unit }}"
  loop: "{{ __ovn_databases_moving }}"
  loop_control:
    label: "{{ item.name }}"
  when: __ovn_databases_before.members[item.name].address != __ovn_databases_addresses[item.name][inventory_hostname]

- name: Join the database clusters at the new address
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.name }}"
    address: "{{ __ovn_databases_addresses[item.name][inventory_hostname] }}"
    join: "{{ __ovn_databases_others | map('regex_replace', '^...', 'ssl') + __ovn_databases_others | map('regex_replace', '^...', 'tcp') }}"
    cid: "{{ __ovn_databases_before.members[item.name].cid | default(omit, true) }}"
  loop: "{{ __ovn_databases_moving }}"
  loop_control:
    label: "{{ item.name }}"
  vars:
    __ovn_databases_others: "{{ __ovn_databases_addresses[item.name] | dict2items | rejectattr('key', 'eq', inventory_hostname) | map(attribute='value') }}"

- name: Start the database servers
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: started
  loop: "{{ __ovn_databases_moving }}"
  loop_control:
    label: "{{ item.unit }}"

- name: Wait until the database servers are in their clusters
  northbound.ovn.internal_ovsdb_member_info:
    databases: ["{{ item.name }}"]
    servers: "{{ __ovn_databases_members | length }}"
    timeout: 120
  register: __ovn_databases_moved
  failed_when: not __ovn_databases_moved.members[item.name].status.quorate | default(false)
  loop: "{{ __ovn_databases_moving }}"
  loop_control:
    label: "{{ item.name }}"
