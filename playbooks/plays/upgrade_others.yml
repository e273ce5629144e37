---
# Upgrades relays and the interconnection.
- name: Upgrade the Southbound relays and the interconnection databases, one host at a time
  hosts: "{{ groups['ovn_sb_relay'] | default([]) + groups['ovn_interconnect'] | default([]) if __ovn_plan else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  vars_files: [../vars/databases.yml, ../vars/upgrade.yml]
  tasks:
    - name: Upgrade the Southbound relays and the interconnection databases
      block:
        - name: Update the package lists
          northbound.ovn.internal_packages:
            step: refresh

        - name: Read the installed, running and offered releases
          northbound.ovn.internal_release_info:
            release: "{{ ovn_upgrade_release | default(omit, true) }}"
          register: __ovn_releases

        - name: Install the packages
          ansible.builtin.import_tasks: ../tasks/upgrade_packages.yml

        - name: Restart the relay, whose chassis move to the others
          ansible.builtin.systemd_service:
            name: ovn-ovsdb-server-sb-relay
            state: restarted
          when:
            - inventory_hostname in groups['ovn_sb_relay'] | default([])
            - __ovn_installed is changed or __ovn_releases.daemons['ovnsb_relay_db'].replaced | default(true)

        - name: Restart the servers of the interconnection databases
          ansible.builtin.include_tasks: ../tasks/restart_server.yml
          loop: "{{ __ovn_names_databases.ovn_interconnect }}"
          loop_control:
            label: "{{ item.name }}"
          when:
            - inventory_hostname in groups['ovn_interconnect'] | default([])
            - __ovn_installed is changed or __ovn_releases.daemons[item.stem ~ '_db'].replaced | default(true)
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The central hosts are upgraded, but not all relays and interconnection daemons.

- name: Convert the interconnection databases
  hosts: "{{ (groups['ovn_interconnect'] | default([]))[:1] if __ovn_plan else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/upgrade.yml, ../vars/together.yml]
  tasks:
    - name: Convert the interconnection databases
      when: __ovn_no_host_has_failed
      block:
        - name: Check which databases need the schema of the new release
          northbound.ovn.ovsdb_schema:
            database: "{{ item }}"
            timeout: 1800
          loop: [OVN_IC_Northbound, OVN_IC_Southbound]
          check_mode: true
          register: __ovn_schemas

        - name: Back up the interconnection databases before the conversion
          northbound.ovn.ovsdb_backup:
            database: "{{ item.item }}"
            directory: "{{ ovn_databases_backup_directory | default(omit) }}"
            timeout: 600
          loop: &outdated "{{ __ovn_schemas.results | selectattr('changed') }}"
          loop_control: &short
            label: "{{ item.item }}"

        - name: Convert the interconnection databases to the schema of the new release
          northbound.ovn.ovsdb_schema:
            database: "{{ item.item }}"
            timeout: 1800
          loop: *outdated
          loop_control: *short
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The central hosts are upgraded, but not all relays and interconnection daemons.

- name: Restart ovn-ic
  hosts: "{{ groups['ovn_central'] if __ovn_plan else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/hosts.yml, ../vars/upgrade.yml, ../vars/together.yml]
  tasks:
    - name: Restart ovn-ic
      when: __ovn_no_host_has_failed
      block:
        - name: Restart ovn-ic, the active daemon last
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_daemon
            tasks_from: restart
          vars: {ovn_daemon: {name: ovn-ic}}
          when: __ovn_releases.daemons['ovn-ic'].replaced | default(false)
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The central hosts are upgraded, but not all relays and interconnection daemons.
