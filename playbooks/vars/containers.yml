---
# The sender and the receiver of the playbook explain.
__ovn_ends:
  - "{{ ovn_explain_from | default('') or from | default('', true) }}"
  - "{{ ovn_explain_to | default('') or to | default('', true) }}"
# The containers among them, as HOST:CONTAINER, and the hosts of the inventory that have them. IPv6 addresses have several colons.
__ovn_containers_named: "{{ __ovn_ends | map('string') | select('match', '[^:]+:[^:]+$') | unique }}"
__ovn_container_hosts: "{{ __ovn_containers_named | map('split', ':') | map('first') | unique | select('in', groups['all']) }}"
# What these hosts have told.
__ovn_containers: >-
  {{ dict(__ovn_container_hosts | zip(__ovn_container_hosts | map('extract', hostvars) | map(attribute='__ovn_containers_found', default={}))) }}
