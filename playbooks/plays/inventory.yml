---
# The first play of every playbook. It fails if the run has no host to work on: Ansible skips a play without hosts and reports success.
#
#   __ovn_run_on      host patterns; the run must include a host of each
#   __ovn_host_required: true    the playbook does not run without ovn_host
#   __ovn_run_on_all: true    the playbook refuses --limit if it excludes a host of the deployment
#   __ovn_not_with_pacemaker: true    the playbook does not support databases that Pacemaker runs
#   __ovn_patterns    variables that hold a host pattern, each with the hosts that it selects from
#
# It contacts no host, so it does not need their addresses. --limit would skip a play on localhost, so with --limit the play runs on the hosts that are
# left. If the inventory is empty as well, no play can run at all, and the error comes from `hosts`.
- name: Check the inventory
  hosts: "{{ 'localhost' if ansible_limit is not defined else 'all' if groups['all'] else undef(hint=__ovn_no_central) }}"
  gather_facts: false
  become: false
  tags: always
  vars_files: [../vars/hosts.yml, ../vars/backups.yml]
  vars:
    ansible_host: localhost
    __ovn_no_central: >-
      The inventory has no host in the group ovn_central. Put the hosts of the OVN databases (1, 3 or 5) into the group ovn_central, and the
      hypervisors and gateways into the group ovn_chassis.
    __ovn_run_hosts: "{{ ansible_play_hosts_all if ansible_limit is defined else groups['all'] }}"
  tasks:
    - name: Check the names of groups and variables
      northbound.ovn.plan:
        name: inventory_names
        given:
          groups: "{{ groups }}"
          variables: "{{ groups['all'] | map('extract', hostvars) | map('select', 'match', 'ovn_') | flatten | unique }}"
      run_once: true

    - name: Check that the group ovn_central has hosts
      ansible.builtin.assert:
        that: groups['ovn_central'] | default([]) | length > 0
        fail_msg: "{{ __ovn_no_central }}"
        quiet: true
      run_once: true

    - name: Check the options that select hosts
      ansible.builtin.include_tasks: ../tasks/selection.yml
      run_once: true
      when: __ovn_not_with_pacemaker is defined or __ovn_host_required is defined or __ovn_run_on_all is defined or __ovn_patterns is defined

    - name: Check that the run includes the hosts that the playbook needs
      ansible.builtin.assert:
        that: query('ansible.builtin.inventory_hostnames', item) | intersect(__ovn_run_hosts) | length > 0
        fail_msg: >-
          No host of this run matches '{{ item }}'.
          {{ "--limit '" ~ ansible_limit ~ "' excludes them. Add one to it, or run without --limit." if ansible_limit is defined
             else 'Add one to the inventory, or correct the variables that select hosts.' }}
        quiet: true
      loop: "{{ __ovn_run_on }}"
      run_once: true
