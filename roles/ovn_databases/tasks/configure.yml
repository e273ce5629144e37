---
- name: Create, join, keep or leave the database members
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.name }}"
    state: "{{ (__ovn_databases_action.action in ['leave', 'retire']) | ternary('absent', 'present') }}"
    create: "{{ __ovn_databases_action.action == 'create' }}"
    address: "{{ (ovn_databases_mode == 'raft') | ternary(__ovn_databases_addresses[item.name][inventory_hostname] | default(omit), omit) }}"
    join: "{{ __ovn_databases_action.remotes | default([]) }}"
    cid: "{{ __ovn_databases_action.cid | default(omit, true) }}"
    election_timer: "{{ ovn_databases_election_timer }}"
    # A backup server replicates them.
    listeners: "{{ omit if __ovn_databases_found.members[item.name].replication in ['replicating', 'disconnected'] else __ovn_databases_listeners[item.name] }}"
    unit: "{{ item.unit }}"
  vars:
    __ovn_databases_action: "{{ __ovn_databases_plan.actions[item.name][inventory_hostname] }}"
  loop: "{{ __ovn_databases_databases }}"
  loop_control:
    label: "{{ item.name }}: {{ __ovn_databases_action.action | default('skipped') }}"
