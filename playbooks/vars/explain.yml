---
# The question. Its variables also have short names, but an inventory can use three of these for something else.
__ovn_short: >-
  {{ {'port': port | default(''), 'protocol': protocol | default(''), 'gateway': gateway | default('')}
     | northbound.ovn.internal_plan('not_from_inventory', hostvars[inventory_hostname]) }}
__ovn_ends:
  - "{{ ovn_explain_from | default('') or from | default('', true) }}"
  - "{{ ovn_explain_to | default('') or to | default('', true) }}"
__ovn_explain_archive: "{{ ovn_archive | default('', true) }}"
__ovn_question:
  from: "{{ __ovn_ends[0] }}"
  to: "{{ __ovn_ends[1] }}"
  port: "{{ ovn_explain_port | default('') or __ovn_short.port or '' }}"
  protocol: "{{ ovn_explain_protocol | default('') or __ovn_short.protocol or '' }}"
  gateway: "{{ ovn_explain_gateway | default('') or __ovn_short.gateway or '' }}"
  count: "{{ ovn_explain_count | default(20) }}"
  watch: "{{ ovn_explain_watch | default(0) }}"
  timeout: "{{ ovn_explain_timeout | default(60) }}"
  fail: "{{ ovn_explain_fail | default(false) | bool }}"
  test_packet: "{{ ovn_explain_test_packet | default(test_packet) | default(true) | bool }}"
  check_mode: "{{ ansible_check_mode }}"
  archive: "{{ __ovn_explain_archive }}"
  is_scratch_site: "{{ ovn_scratch_environment is defined }}"
__ovn_containers: "{{ __ovn_ends | northbound.ovn.internal_plan('named_containers', [] if __ovn_explain_archive else groups['all']) }}"

# The results that the plans below receive.
__ovn_registers:
  question: __ovn_explain_checked
  containers: __ovn_explain_containers
  path: __ovn_explain_path
  controller: __ovn_explain_controller
  sent: __ovn_explain_sent
  observed: __ovn_explain_observed

# The hosts that can read the databases. --limit would skip a play on localhost, and the run would succeed without an answer.
__ovn_readers: "{{ __ovn_archive_readers if __ovn_explain_archive else groups['ovn_central'] | default([]) }}"
__ovn_archive_readers: "{{ undef(hint='ovn_archive: no host is contacted; leave out --limit.') if ansible_limit is defined else ['localhost'] }}"
__ovn_progress: "{{ __ovn_readers | northbound.ovn.internal_plan('explain_progress', hostvars, __ovn_registers, inventory_hostname) }}"

__ovn_all_chassis: "{{ [] if __ovn_explain_archive else groups['ovn_chassis'] | default([]) }}"
__ovn_test: >-
  {{ __ovn_readers | northbound.ovn.internal_plan('hosts_on_path', hostvars | default({}), __ovn_registers, __ovn_all_chassis, ansible_limit is defined) }}
__ovn_part: "{{ __ovn_readers | northbound.ovn.internal_plan('packet_on_path', hostvars, __ovn_registers, inventory_hostname) }}"
__ovn_explained: "{{ __ovn_readers | northbound.ovn.internal_plan('explanation', hostvars, __ovn_registers, __ovn_all_chassis) }}"

__ovn_explain_connection: >-
  {{ {'remotes': [ovn_scratch_environment.OVN_SB_DB], 'nb_remotes': [ovn_scratch_environment.OVN_NB_DB]} if ovn_scratch_environment is defined
     else __ovn_names_southbound | combine({'nb_remotes': __ovn_names_northbound.remotes}) }}
