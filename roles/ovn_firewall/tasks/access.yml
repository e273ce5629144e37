---
- name: Find the hosts that may reach the databases
  ansible.builtin.set_fact:
    __ovn_firewall_access: "{{ __ovn_firewall_current_access }}"
  run_once: true
