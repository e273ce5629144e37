---
# The hosts that ovn_host selects, or the chassis of that name if it is no longer in the inventory.
__ovn_hosts: "{{ query('ansible.builtin.inventory_hostnames', ovn_host) | default([ovn_host], true) }}"
__ovn_chassis: "{{ __ovn_hosts | northbound.ovn.internal_plan('chassis_names', hostvars) }}"

# The host that moves gateways, after tasks/reachable.yml.
__ovn_first_reachable: >-
  {{ (groups['ovn_central'] | default([]) | map('extract', hostvars | default({}), '__ovn_reachable') | select('defined') | first | default([]))[:1] }}

# For remove_chassis.yml: the selected hosts that the Southbound had before the run, and the hosts that need their certificates for another purpose.
__ovn_registered_names: >-
  {{ (groups['ovn_central'] | map('extract', hostvars, '__ovn_southbound_has') | select('defined') | first).chassis | map(attribute='name') }}
__ovn_registered_hosts: "{{ __ovn_hosts | zip(__ovn_chassis) | selectattr('1', 'in', __ovn_registered_names) | map('first') }}"
__ovn_hosts_of_other_groups: >-
  {{ ['ovn_central', 'ovn_sb_relay', 'ovn_interconnect', 'ovn_vtep', 'ovn_clients'] | select('in', groups) | map('extract', groups) | flatten }}
