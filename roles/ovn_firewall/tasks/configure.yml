---
- name: Find the hosts that need each port
  ansible.builtin.set_fact:
    __ovn_firewall_rules: >-
      {{ __ovn_firewall_needed | northbound.ovn.internal_plan('firewall_rules', groups, hostvars, __ovn_firewall_sources) }}
  run_once: true

# Addresses that this run does not know keep their rules.
- name: Open the ports, or only compare the rules of the firewall
  northbound.ovn.internal_firewall:
    rules: "{{ __ovn_firewall_rules | northbound.ovn.internal_plan('host_rules', group_names, __ovn_firewall_neighbors, ovn_bgp_evpn | default({})) }}"
    prune: "{{ __ovn_firewall_rules.unknown | length == 0 }}"
  check_mode: "{{ ansible_check_mode or not __ovn_firewall_manage }}"
  register: __ovn_firewall_found
  changed_when: __ovn_firewall_manage and __ovn_firewall_found is changed
