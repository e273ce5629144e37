---
# Moves the gateways that drain_chassis has moved away back to their chassis, and puts back the backends that it has drained.
#
#   ansible-playbook northbound.ovn.undrain_chassis -e ovn_host=gw1
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]
    __ovn_host_required: true

- name: Gather missing addresses
  ansible.builtin.import_playbook: plays/addresses.yml

- name: Select a central host
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Find the reachable central hosts
      ansible.builtin.import_tasks: tasks/reachable.yml

- name: Undrain chassis
  hosts: "{{ __ovn_first_reachable }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/databases.yml, vars/chassis.yml, vars/operation.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound | combine({'sb_remotes': __ovn_names_southbound.remotes}) }}"
  tasks:
    - name: Undrain the chassis
      block:
        - name: Move the gateways back to the chassis
          northbound.ovn.chassis_drain:
            names: "{{ __ovn_chassis }}"
            state: absent
            accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
          register: __ovn_undrained
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('undrain_answer', __ovn_chassis, __ovn_undrained) }}"
      run_once: true
