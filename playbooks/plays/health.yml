---
# Checks the deployment, and sets __ovn_health to the report. No problem makes it fail. plugins/plugin_utils/_diagnose/health/rounds.py has the
# observations of each round. On a host that is unreachable or frozen, __ovn_health_first.silent is true.
- name: Check the hosts and the databases
  hosts: "{{ [] if __ovn_without_site | default(false) else 'ovn_central:ovn_chassis' ~ __ovn_others }}"
  strategy: ansible.builtin.linear
  vars_files: [../vars/hosts.yml]
  become: true
  gather_facts: false
  module_defaults:
    northbound.ovn.internal_host_info:
      durations:
        ovn_health_timeout: "{{ ovn_health_timeout | default(60) }}"
        ovn_health_backup_age: "{{ ovn_health_backup_age | default('2d') }}"
  tasks:
    - name: Read the state of each host
      northbound.ovn.internal_host_info:
        round: first
      register: __ovn_health_first

    - name: Read the databases, and send test packets through the tunnels
      northbound.ovn.internal_host_info:
        round: second
      register: __ovn_health_second
      when: __ovn_health_first.incomplete is undefined

    - name: Count the test packets, and test the uplinks of the gateways
      northbound.ovn.internal_host_info:
        round: third
      register: __ovn_health_third
      when: __ovn_health_second is not skipped and __ovn_health_second.incomplete is undefined

    - name: Evaluate the results
      ansible.builtin.set_fact:
        __ovn_health: >-
          {{ hostvars | northbound.ovn.internal_plan('health', central=groups['ovn_central'], chassis=groups['ovn_chassis'] | default([]),
                                              groups=groups,
                                              accepted=ovn_accept_warnings | default([]),
                                              limits=ovn_health_limits | default({}),
                                              election_timer=ovn_databases_election_timer | default(10000)) }}
      run_once: true
