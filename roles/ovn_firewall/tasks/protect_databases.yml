---
# For the ovn_databases role. A new site gets the filter before its servers start. A running site without a filter gets a warning instead, because unknown
# programs on its chassis may depend on the databases.
- name: Find the port filter
  ansible.builtin.stat:
    path: /etc/systemd/system/northbound-ovn-guard.service
    get_checksum: false
  register: __ovn_firewall_stored

- name: Read the addresses of the hosts that may reach the databases
  ansible.builtin.setup:
    gather_subset: ["!all", network]
  loop: "{{ __ovn_firewall_admitted_without_facts if __ovn_firewall_protects else [] }}"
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
  when: __ovn_firewall_protects

- name: Show the hosts that the databases refuse
  northbound.ovn.internal_plan:
    name: firewall_report
    reported: {guards: __ovn_firewall_guard, packages: __ovn_firewall_packages}
    given:
      hosts: "{{ ansible_play_batch if __ovn_firewall_protects else [] }}"
      unfiltered: "{{ [] if __ovn_firewall_protects or not __ovn_firewall_refuses else ansible_play_batch | select('in', __ovn_firewall_servers) }}"
      check_mode: "{{ ansible_check_mode }}"
  run_once: true
