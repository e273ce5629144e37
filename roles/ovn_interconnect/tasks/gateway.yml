---
# Runs on the chassis.
- name: Select the gateways to other sites
  northbound.ovn.chassis:
    external_ids:
      ovn-is-interconn: "{{ (ovn_interconnect_gateway | bool and ovn_interconnect_state == 'present') | ternary(true, none) }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
