---
# Upgrades the chassis of a phase, in batches: `__ovn_phase` is first or last.
- name: Upgrade the chassis
  hosts: "{{ __ovn_plan[__ovn_phase | default('first')] | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: "{{ ovn_upgrade_batch | default([1, '10%'], true) }}"
  vars_files: [../vars/hosts.yml, ../vars/databases.yml, ../vars/upgrade.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound }}"
    group/northbound.ovn.sb: "{{ __ovn_names_southbound }}"
    northbound.ovn.controller_info: "{{ __ovn_names_identity }}"
  tasks:
    - name: Load the names of the distribution
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_names
        public: true

    - name: Upgrade the chassis
      block:
        - name: Upgrade the chassis
          ansible.builtin.import_tasks: ../tasks/upgrade_chassis.yml
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The chassis of this batch are only partly upgraded, and may still be drained. Later batches are unchanged.
