---
# Backs up each database, also those of the interconnection, on a host that serves it, on a follower if there is one. If nothing has changed since the
# newest backup of that host, it writes no new one. With one central host, the control node keeps a copy.
#
#   ansible-playbook northbound.ovn.backup
#
# docs/reference/playbooks.md lists the variables that copy the backups elsewhere.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_only_reads: true
    __ovn_run_on: ["{{ ovn_host | default('ovn_central', true) }}"]
    __ovn_patterns: {ovn_host: "{{ __ovn_servers }}", ovn_backup_copy: all}

- name: Back up the databases
  hosts: "{{ ovn_host | default(__ovn_servers, true) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/backups.yml, vars/operation.yml]
  tasks:
    - name: Read the address of the only central host
      ansible.builtin.import_tasks: tasks/addresses.yml
      when: groups['ovn_central'] == [inventory_hostname] and not ovn_address | default('')

    - name: Find the servers of the databases
      northbound.ovn.internal_ovsdb_member_info:
        databases: >-
          {{ (['OVN_Northbound', 'OVN_Southbound'] if inventory_hostname in groups['ovn_central'] else [])
             + (['OVN_IC_Northbound', 'OVN_IC_Southbound'] if inventory_hostname in groups['ovn_interconnect'] | default([]) else []) }}
      register: __ovn_found

    - name: Write and copy the backups
      block:
        - name: Check that a host of this run serves each database
          ansible.builtin.assert:
            that: __ovn_serving.values() | map('length') | min > 0
            fail_msg: >-
              {{ __ovn_serving | dict2items | rejectattr('value') | map(attribute='key') | join(' and ') }}: no server on
              {{ ansible_play_hosts | join(', ') }} is in contact with a majority of the cluster, so their data may be outdated. Include the other
              hosts of the databases. If they are lost, run northbound.ovn.recover_quorum.
            quiet: true
          run_once: true

        - name: Back up the databases
          northbound.ovn.ovsdb_backup:
            database: "{{ item }}"
            directory: "{{ __ovn_backups }}"
            keep: "{{ ovn_databases_backup_keep | default(0, true) }}"
            timeout: 600
          loop: "{{ __ovn_serving | dict2items | selectattr('value.0', 'eq', inventory_hostname) | map(attribute='key') }}"
          register: __ovn_backup

        - name: Copy the backups to the control node and to other hosts
          ansible.builtin.include_tasks: tasks/copy_backups.yml
          vars:
            __ovn_hosts_to_copy_to: "{{ __ovn_copies }}"
            __ovn_files_to_copy: "{{ __ovn_backup.results | map(attribute='file') | select | list }}"
          when: (__ovn_fetch_directories + __ovn_copies) | length > 0 and not ansible_check_mode
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('backup_answer', __ovn_results, __ovn_copies + __ovn_fetch_directories) }}"
      run_once: true
      vars:
        __ovn_results: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__ovn_backup', default={}) | list }}"
