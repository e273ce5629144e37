---
# Values that upgrade.yml derives from the results of tasks/upgrade_state.yml: __ovn_releases (internal_release_info),
# __ovn_clusters (ovsdb_cluster_info of each database, on central hosts) and __ovn_keys (the settings of ovn-controller, on chassis).
# The databases of an active server and its backup are converted when the server restarts, not while it runs.
__ovn_converted_at_restart: >-
  {{ __ovn_clusters.results | selectattr('cluster.schema.needs_conversion') | map(attribute='item')
     if ovn_databases_mode | default('raft') == 'active-backup' else [] }}

__ovn_central: "{{ groups['ovn_central'] | select('in', ansible_play_hosts) | list }}"
__ovn_chassis: "{{ groups['ovn_chassis'] | default([]) | select('in', ansible_play_hosts) | list }}"
__ovn_unreached: >-
  {{ query('ansible.builtin.inventory_hostnames', 'ovn_central:' ~ ovn_upgrade_chassis | default('ovn_chassis')) | reject('in', ansible_play_hosts) | list }}

# What the upgrade is planned from.
__ovn_state:
  releases: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, '__ovn_releases'))) }}"
  clusters: "{{ dict(__ovn_central | zip(__ovn_central | map('extract', hostvars, ['__ovn_clusters', 'results']))) }}"
  keys: "{{ dict(__ovn_chassis | zip(__ovn_chassis | map('extract', hostvars, ['__ovn_keys', 'row', 'external_ids']))) }}"
  restart_switch: "{{ ovn_upgrade_openvswitch | default(true) | bool }}"

# The plan, for plays on any host. Check mode carries out none of it.
__ovn_plan: "{{ {} if ansible_check_mode else hostvars[groups['ovn_central'] | first].__ovn_upgrade | default({}) }}"
