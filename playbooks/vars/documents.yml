---
# The connections of the playbooks apply, drift and undo: those of a deployment, unless ovn_northbound is set.
# Before 2.19, ansible-core evaluates each variable that an expression names. The lookups keep it from asking for the addresses of a deployment.
__ovn_northbound: "{{ ovn_northbound if ovn_northbound is defined else lookup('ansible.builtin.vars', '__ovn_names_northbound') }}"
__ovn_southbound: >-
  {{ __ovn_northbound | dict2items | rejectattr('key', 'in', ['remotes', 'leader_only']) | items2dict
     | combine(ovn_southbound | default({} if ovn_northbound is defined else lookup('ansible.builtin.vars', '__ovn_names_southbound'))) }}
__ovn_both: "{{ __ovn_northbound | combine({'sb_remotes': __ovn_southbound.remotes} if 'remotes' in __ovn_southbound else {}) }}"
__ovn_tests: "{{ __ovn_southbound | combine({'nb_remotes': __ovn_northbound.remotes} if 'remotes' in __ovn_northbound else {}) }}"
