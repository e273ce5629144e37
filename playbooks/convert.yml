---
# Converts a running deployment to the database mode and the protocol that the inventory sets: from standalone databases to clusters, or between plain
# TCP and TLS. Workloads keep their connectivity. Clients that the collection does not manage must be set to the new protocol afterwards.
#
#   ansible-playbook northbound.ovn.convert --check
#   ansible-playbook northbound.ovn.convert
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_reads_role_defaults: true
    __ovn_run_on: ["ovn_central[0]"]

- name: Check the hosts
  hosts: ovn_central:ovn_chassis{{ __ovn_others }}
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: true
  gather_subset: ["!all", network]
  tasks:
    - name: Refuse an incomplete conversion
      block:
        - name: Check that every host is reachable
          ansible.builtin.assert:
            that: __ovn_away | length == 0
            fail_msg: >-
              Nothing was changed. {{ __ovn_away | join(', ') }}: unreachable, and would keep the old addresses of the databases. Exclude an
              unreachable chassis with --limit, and run northbound.ovn.deploy for it when it is back.
            quiet: true
          vars:
            __ovn_away: "{{ ansible_play_hosts_all | reject('in', ansible_play_hosts) | list }}"
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Remove the databases from Pacemaker, and keep their files
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/together.yml]
  tasks:
    - name: Remove the databases from Pacemaker
      when: __ovn_no_host_has_failed
      block:
        - name: Remove the databases from Pacemaker, and keep their files
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_databases
            tasks_from: release.yml
          when: ovn_databases_mode | default('raft') != 'active-backup'
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The databases keep their files, but may be stopped. Chassis keep their flows.

- name: Plan the conversion
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/databases.yml, vars/backups.yml]
  tasks:
    - name: Read the members of the clusters
      northbound.ovn.internal_ovsdb_member_info:
      register: __ovn_found

    - name: Refuse an unsafe conversion
      block:
        - name: Plan which members change their protocol
          northbound.ovn.internal_plan:
            name: conversion_plan
            reported: {found: __ovn_found.members}
            given: {members: "{{ __ovn_names_raft }}"}
          register: __ovn_plan
          changed_when: ansible_check_mode and __ovn_plan.moves | default({}) | dict2items | selectattr('value') | length > 0
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Issue certificates
  hosts: ovn_central:ovn_chassis{{ __ovn_others }}
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml, vars/together.yml]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Issue certificates
      when: __ovn_no_host_has_failed
      block:
        - name: Issue the host certificate
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
          when: ovn_tls | default(true) | bool
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: No database server has been converted in this run.

- name: Install keys on the members
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/together.yml]
  tasks:
    - name: Install keys on the members
      when: __ovn_no_host_has_failed
      block:
        - name: Install the keys of the database servers
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_databases
            tasks_from: keys.yml
          when:
            - ovn_tls | default(true) | bool
            - __ovn_plan.moves.values() | flatten | length > 0
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: No member has changed its protocol in this run.

- name: Convert the members, one host at a time
  hosts: ovn_central
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  serial: 1
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Convert the members, one host at a time
      block:
        - name: Rejoin the clusters with the new protocol
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_databases
            tasks_from: move.yml
          vars:
            __ovn_databases_moves: "{{ __ovn_plan.moves }}"
          when:
            - inventory_hostname in __ovn_plan.moves.values() | flatten
            - not ansible_check_mode
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The conversion is incomplete, and this host may be outside its clusters. Chassis keep their flows.

# In check mode the members keep their old protocol, which the roles would refuse.
- name: Deploy the inventory
  ansible.builtin.import_playbook: deploy.yml
  vars: {__ovn_run_on: [], __ovn_part_of_operation: true, ovn_databases_drop_tls: true}
  when: not ansible_check_mode or hostvars[groups['ovn_central'] | first].__ovn_plan.moves.values() | flatten | length == 0

- name: Report the result
  hosts: ovn_central:ovn_chassis{{ __ovn_others }}
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/hosts.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: >-
          {{ __ovn_run | northbound.ovn.internal_plan('conversion_answer',
               __ovn_plan | default({}), ovn_databases_mode | default('raft'), ovn_tls | default(true) | bool) }}
      run_once: true
