---
# For the ovn_databases role. A new site gets the filter before its servers start.
- name: Read the addresses of the hosts that may reach the databases
  ansible.builtin.setup:
    gather_subset: ["!all", network]
  loop: "{{ __ovn_firewall_admitted_without_facts }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
  register: __ovn_firewall_gathered
  run_once: true
  ignore_unreachable: true
  ignore_errors: true # a port closes only if all its clients are known

- name: Filter the database ports
  ansible.builtin.include_tasks:
    file: guard.yml
    apply:
      tags: [ovn_databases_install]
  vars: {__ovn_firewall_only_adds: true}

- name: Show the hosts that the databases refuse
  northbound.ovn.internal_plan:
    name: firewall_report
    reported: {guards: __ovn_firewall_guard}
    given:
      hosts: "{{ ansible_play_batch }}"
      listed: "{{ __ovn_firewall_sources }}"
  run_once: true
