---
# The hosts that ovn_host selects, or the chassis of that name if it is no longer in the inventory.
__ovn_hosts: "{{ query('ansible.builtin.inventory_hostnames', ovn_host) | default([ovn_host], true) }}"
__ovn_chassis: "{{ __ovn_hosts | northbound.ovn.internal_plan('chassis_names', hostvars) }}"

# The host that moves gateways, after tasks/reachable.yml.
__ovn_first_reachable: >-
  {{ (groups['ovn_central'] | default([]) | map('extract', hostvars | default({}), '__ovn_reachable') | select('defined') | first | default([]))[:1] }}
