---
- name: Show closed ports, and the hosts that the databases refuse
  northbound.ovn.internal_plan:
    name: firewall_report
    reported: {firewalls: __ovn_firewall_found, guards: __ovn_firewall_guard}
    given:
      hosts: "{{ ansible_play_batch }}"
      unknown: "{{ __ovn_firewall_rules.unknown | default([]) if __ovn_firewall_manage else [] }}"
      listed: "{{ __ovn_firewall_sources }}"
  run_once: true
