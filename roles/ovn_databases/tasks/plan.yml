---
- name: Read the database members of the host
  northbound.ovn.internal_ovsdb_member_info:
    databases: "{{ __ovn_databases_databases | map(attribute='name') }}"
    addresses: "{{ [ovn_databases_address] + ovn_databases_listen_addresses | difference([ovn_databases_virtual_address]) }}"
    backup_directory: "{{ ovn_databases_backup_directory }}"
  register: __ovn_databases_found

# The running process counts: a run that was interrupted before the restart has left new settings unused.
- name: Compare the running database servers with the settings
  northbound.ovn.internal_installation:
    list: "{{ __ovn_databases_list }}"
    steps: []
  check_mode: true
  diff: false
  changed_when: false # it only reads
  register: __ovn_databases_running

# If one host has to refuse, no host writes anything.
- name: Plan the database members of all hosts
  northbound.ovn.internal_plan:
    name: cluster_plan
    reported: {found: __ovn_databases_found.members, foreign_addresses: __ovn_databases_found.foreign_addresses, outdated: __ovn_databases_running.outdated}
    given:
      members: "{{ __ovn_databases_addresses }}"
      units: "{{ __ovn_databases_databases | items2dict(key_name='name', value_name='unit') }}"
      mode: "{{ ovn_databases_mode }}"
      drops_tls_unasked: "{{ not ovn_databases_tls | bool and not ovn_databases_drop_tls | bool }}"
      again: "{{ __ovn_databases_sources is defined or __ovn_databases_managed }}"
      in_batches: "{{ __ovn_databases_in_batches }}"
    refuse: "{{ __ovn_databases_refuse | default(true) }}"
    refusal: No database was changed.
  register: __ovn_databases_plan
  run_once: true

- name: Check the databases that would be created empty
  ansible.builtin.include_tasks:
    file: empty.yml
    apply:
      tags: [always]
  when: __ovn_databases_starts_empty

- name: Check the fencing of the Pacemaker cluster
  ansible.builtin.include_tasks:
    file: fencing.yml
    apply:
      tags: [always]
  when: __ovn_databases_pair
