---
# The connections of the playbooks apply, drift and undo: those of a deployment, unless ovn_northbound is set.
# Before 2.19, ansible-core evaluates each variable that an expression names. The lookups keep it from asking for the addresses of a deployment.
__ovn_northbound: "{{ ovn_northbound if ovn_northbound is defined else lookup('ansible.builtin.vars', '__ovn_names_northbound') }}"
__ovn_southbound: >-
  {{ __ovn_northbound | dict2items | rejectattr('key', 'in', ['remotes', 'leader_only']) | items2dict
     | combine(ovn_southbound | default({} if ovn_northbound is defined else lookup('ansible.builtin.vars', '__ovn_names_southbound'))) }}
__ovn_both: "{{ __ovn_northbound | combine({'sb_remotes': __ovn_southbound.remotes} if 'remotes' in __ovn_southbound else {}) }}"
__ovn_tests: "{{ __ovn_southbound | combine({'nb_remotes': __ovn_northbound.remotes} if 'remotes' in __ovn_northbound else {}) }}"

# The variables that all three playbooks check. A guard that is not defined is false.
__ovn_shared_settings:
  ovn_northbound: "{{ ovn_northbound | default({}) }}"
  ovn_southbound: "{{ ovn_southbound | default({}) }}"
  ovn_documents_site: "{{ ovn_documents_site | default(false) }}"
  ovn_production: "{{ __ovn_production }}"

__ovn_production: "{{ ovn_production | default(false) }}" # the default of all guards

# The options of all calls of the internal_repository_step module.
__ovn_topology: >-
  {{ __ovn_both | combine({'site': ovn_documents_site | default(none, true), 'managed_elsewhere': ovn_managed_elsewhere | default([], true),
                           'backup_dir': ovn_documents_backup_dir | default(none, true)}
                          | dict2items | selectattr('value') | items2dict) }}

# Scheduled jobs of AWX have no user. Without both, the plan uses the user of the controller.
__ovn_user: "{{ awx_user_name | default(awx_schedule_name | default(''), true) }}"
