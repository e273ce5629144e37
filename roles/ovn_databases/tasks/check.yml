---
- name: Read the name of the host in its Pacemaker cluster, and the resources of the cluster
  ansible.builtin.shell:
    cmd: crm_node --name && cibadmin --query --scope resources
  register: __ovn_databases_cluster
  changed_when: false # it only reads
  failed_when: false # the next task tells it
  check_mode: false
  when: __ovn_databases_pair

- name: Check the variables of the role ovn_databases
  ansible.builtin.assert:
    that: __ovn_databases_complaints | length == 0
    fail_msg: "No database was changed.\n{{ __ovn_databases_complaints | join('\n') }}"
    quiet: true
