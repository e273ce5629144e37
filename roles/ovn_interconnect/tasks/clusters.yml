---
# In check mode, the databases may not exist yet.
- name: Read the IDs of the database clusters
  ansible.builtin.command:
    argv: "{{ ['ovsdb-client', '--timeout=30'] + __ovn_interconnect_tls_options + ['query', __ovn_interconnect_remotes[item] | join(','), __query | to_json] }}"
  vars:
    __query: [_Server, {op: select, table: Database, where: [[name, ==, "{{ item }}"]], columns: [cid]}]
  register: __ovn_interconnect_ids
  changed_when: false # it only reads
  failed_when: __ovn_interconnect_ids is failed and not ansible_check_mode
  check_mode: false
  loop: [OVN_IC_Northbound, OVN_IC_Southbound]
