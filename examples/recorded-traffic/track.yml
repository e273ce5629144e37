---
# Let OVN track the connections of switches, so that record_connections can read them. No packet is dropped.
#
#   ansible-playbook -i INVENTORY track.yml -e '{"switches": ["web", "db"]}' [-e state=absent]
- name: Track connections
  hosts: ovn_central[0]
  become: true
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ northbound | default({}) }}"
  tasks:
    - name: Track the connections of the switch {{ item }}
      northbound.ovn.acl:
        switch: "{{ item }}"
        direction: to-lport
        priority: 0
        match: ip
        action: allow-related
        additional: true
        state: "{{ state | default('present') }}"
      loop: "{{ switches }}"
