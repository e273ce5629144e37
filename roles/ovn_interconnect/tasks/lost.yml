---
# No host has a member. That is normal before the first deployment, but if the site already has transit switches, the databases are lost: ovn-ic would
# delete the switches that a new, empty database lacks.
- name: Read the transit switches of this site
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/site.yml"

- name: Find backups
  northbound.ovn.ovsdb_backup_info:
    databases: [OVN_IC_Northbound, OVN_IC_Southbound]
    directory: "{{ ovn_databases_backup_directory | default('/var/backups/ovn') }}"
  register: __ovn_interconnect_backups
  when: ovn_interconnect_restore | bool

- name: Plan the restore
  northbound.ovn.internal_plan:
    name: restore_plan
    reported: {found: __ovn_interconnect_members.members, backups: __ovn_interconnect_backups.newest}
    given: {hosts: "{{ ansible_play_hosts }}"}
    refuse: "{{ __ovn_interconnect_switches | length > 0 }}"
  register: __ovn_interconnect_plan
  run_once: true
  when: ovn_interconnect_restore | bool

- name: Check that a lost database is restored, not replaced by an empty one
  ansible.builtin.assert:
    that: __ovn_interconnect_switches | length == 0 or ovn_interconnect_restore | bool
    fail_msg: >-
      Nothing was changed. The interconnection databases are lost, but this site has the transit switches
      {{ __ovn_interconnect_switches | map('to_json') | join(', ') }}.
      To restore the newest backup of these hosts, run again with -e ovn_interconnect_restore=true.
    quiet: true

- name: Restore the databases
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_databases
    tasks_from: replace.yml
  vars:
    __ovn_databases_group: ovn_interconnect
    __ovn_databases_sources: "{{ __ovn_interconnect_plan.source }}"
  when: ovn_interconnect_restore | bool
