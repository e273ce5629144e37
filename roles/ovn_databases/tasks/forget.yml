---
# Before empty databases replace lost ones.

# The daemons reject a database that is older than their copy. A reset has no effect on a daemon that is connected.
- name: Reset the clients' cluster state
  ansible.builtin.shell:
    cmd: |
      ovn-appctl --timeout=10 -t ovn-controller sb-cluster-state-reset
      ovn-appctl --timeout=10 -t ovn-northd nb-cluster-state-reset
      ovn-appctl --timeout=10 -t ovn-northd sb-cluster-state-reset
      systemctl try-restart --no-block ovn-ovsdb-server-sb-relay
  loop: "{{ __ovn_databases_lost.clients | union(groups['ovn_sb_relay'] | default([])) }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_databases_reset
  changed_when: false # it only drops caches
  failed_when: false # each host has only some of these daemons
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play

- name: Set aside the control node's backups of the lost databases
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/retire_copies.yml"
  when: __ovn_databases_lost.retires_copies
