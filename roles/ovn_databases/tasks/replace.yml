---
# For playbooks: recreates lost databases. `__ovn_databases_sources` has for each of them the host and the file with its new content. The next
# run of the role creates the clusters: the host with the standalone database creates one, and the hosts without a database join it.
# Before the new database exists, so that an interrupted run finds the newest data where it was.
- name: Move the databases of the other hosts aside
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.name }}"
    state: discarded
    unit: "{{ item.unit }}"
  loop: "{{ __ovn_databases_replaced | rejectattr('name', 'in', __ovn_databases_from_here) }}"
  loop_control:
    label: "{{ item.name }}"

- name: Recreate the lost databases
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.name }}"
    state: replaced
    contents: "{{ __ovn_databases_sources[item.name].contents }}"
    unit: "{{ item.unit }}"
  loop: "{{ __ovn_databases_replaced | selectattr('name', 'in', __ovn_databases_from_here) }}"
  loop_control:
    label: "{{ item.name }}"
