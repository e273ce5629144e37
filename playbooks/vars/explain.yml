---
# The question. Its variables also have short names, but an inventory can use three of these for something else.
__ovn_short: >-
  {{ {'port': port | default(''), 'protocol': protocol | default(''), 'gateway': gateway | default('')}
     | northbound.ovn.not_from_inventory(hostvars[inventory_hostname]) }}
__ovn_question:
  from: "{{ __ovn_ends[0] }}"
  to: "{{ __ovn_ends[1] }}"
  port: "{{ ovn_explain_port | default('') or __ovn_short.port or '' }}"
  protocol: "{{ ovn_explain_protocol | default('') or __ovn_short.protocol or '' }}"
  gateway: "{{ ovn_explain_gateway | default('') or __ovn_short.gateway or '' }}"
  count: "{{ ovn_explain_count | default(20) }}"
  watch: "{{ ovn_explain_watch | default(0) }}"
__ovn_without_packets: >-
  {{ 'check mode' if ansible_check_mode
     else '' if ovn_explain_test_packet | default(test_packet) | default(true) | bool else 'ovn_explain_test_packet is false' }}

# What the central hosts have found: the path between the hosts, or their errors.
__ovn_central: "{{ groups['ovn_central'] | default([]) | map('extract', hostvars | default({})) }}"
__ovn_ways: >-
  {{ __ovn_central | map(attribute='__ovn_explain_first', default={}) | list + __ovn_central | map(attribute='__ovn_explain_other', default={}) | list }}
__ovn_way: "{{ __ovn_ways | selectattr('question', 'defined') | first | default({}) }}"
__ovn_checked: "{{ __ovn_central | selectattr('__ovn_explain_checked', 'defined') | map(attribute='__ovn_explain_checked') | first }}"

__ovn_part: "{{ __ovn_way | northbound.ovn.packet_on_path(inventory_hostname, hostvars, __ovn_checked.sender) }}"
__ovn_explanation: "{{ __ovn_way | northbound.ovn.explanation(groups['ovn_chassis'] | default([]), hostvars, __ovn_without_packets) }}"
