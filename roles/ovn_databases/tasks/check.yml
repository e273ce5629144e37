---
- name: Read the name of the host in its Pacemaker cluster, and the resources of the cluster
  ansible.builtin.shell:
    cmd: crm_node --name && cibadmin --query --scope resources
  register: __ovn_databases_cluster
  changed_when: false # it only reads
  failed_when: false # the next task tells it
  check_mode: false
  when: __ovn_databases_pair

- name: Check the database groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_databases, complaints: __ovn_databases_complaints, group: "{{ __ovn_databases_group }}"}
    refusal: No database was changed.
