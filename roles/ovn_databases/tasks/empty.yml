---
- name: Find the backups of a deployed host
  northbound.ovn.internal_central_info:
    lists: ["{{ __ovn_databases_list }}"]
    listeners: "{{ __ovn_databases_listeners }}"
    backup_directory: "{{ ovn_databases_backup_directory }}"
    partial: true
  register: __ovn_databases_earlier

# Also on the chassis that the play or --limit leaves out.
- name: Check the chassis for workloads
  ansible.builtin.command:
    argv: [sh, -c, "{{ lookup('ansible.builtin.file', 'chassis-use.sh') }}"]
    expand_argument_vars: false
  loop: "{{ groups['ovn_chassis'] | default([]) }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_databases_chassis
  changed_when: false # it only reads
  failed_when: false # the next task tells it
  check_mode: false
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play

- name: Check that no lost database is replaced by an empty one
  northbound.ovn.internal_plan:
    name: lost_databases
    reported: {found: __ovn_databases_earlier}
    given:
      empty: "{{ __ovn_databases_plan.creates_empty }}"
      mode: "{{ ovn_databases_mode }}"
      chassis: "{{ __ovn_databases_chassis.results | default([]) }}"
      copies: "{{ __ovn_databases_copies }}"
      confirmed: "{{ ovn_databases_start_empty | bool }}"
    refusal: No database was changed.
  register: __ovn_databases_lost
  run_once: true

# Existing clusters keep working with two different addresses, so only a new one is refused.
- name: Check the Raft address of a new cluster
  ansible.builtin.assert:
    that: ovn_databases_address == __ovn_databases_raft_address
    fail_msg: >-
      No database was changed. ovn_databases_address is {{ ovn_databases_address }}, but the Raft member of {{ inventory_hostname }} would use
      {{ __ovn_databases_raft_address }}. Set ovn_address in the inventory instead. To serve clients at another address, set ovn_databases_listen_addresses.
    quiet: true
  vars:
    __ovn_databases_raft_address: "{{ [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) | first }}"
  any_errors_fatal: true
  when: ovn_databases_mode == 'raft'
