---
# Recreates databases from backups. All rows keep their UUIDs. By default it restores every database that is no longer served, from the newest backup on
# the central hosts or, for a site with one central host, on the control node. Old files are moved aside, not deleted.
#
#   ansible-playbook northbound.ovn.restore                                shows the age of the backups and what would be lost, and changes nothing
#   ansible-playbook northbound.ovn.restore -e ovn_restore_confirm=true
#
# docs/reference/playbooks.md lists the variables that select another backup.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_reads_role_defaults: true
    __ovn_not_with_pacemaker: true
    __ovn_run_on: ["{{ __ovn_remaining }}"]
    __ovn_patterns: {ovn_host: ovn_central}

- name: Plan the restore
  hosts: "{{ __ovn_remaining }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/backups.yml]
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: tasks/addresses.yml

    - name: Read the members of the clusters
      northbound.ovn.internal_ovsdb_member_info:
      register: __ovn_found

    - name: Refuse an unsafe or unconfirmed restore
      block:
        - name: Find backups
          northbound.ovn.ovsdb_backup_info:
            directory: "{{ __ovn_backups }}"
            not_after: "{{ ovn_restore_time | default(omit, true) }}"
          register: __ovn_kept

        - name: Find backups on the control node
          northbound.ovn.ovsdb_backup_info:
            directory: "{{ __ovn_restore_directory }}"
            not_after: "{{ ovn_restore_time | default(omit, true) }}"
          register: __ovn_fetched
          when: __ovn_restore_directory | length > 0
          run_once: true
          delegate_to: localhost
          vars:
            ansible_become: false
            ansible_connection: local
            ansible_python_interpreter: "{{ ansible_playbook_python }}"

        # In check mode the module returns the content and writes nothing.
        - name: Read the Northbound before the rollback
          northbound.ovn.ovsdb_backup:
            database: OVN_Northbound
            timeout: 600
          check_mode: true
          changed_when: false # check mode writes nothing
          register: __ovn_now
          when:
            - ovn_restore_time | default('') | string | length > 0
            - __ovn_serving.OVN_Northbound | length > 0
          run_once: true
          delegate_to: "{{ (__ovn_serving.OVN_Northbound + [inventory_hostname]) | first }}"

        - name: Plan which databases are restored
          northbound.ovn.internal_plan:
            name: restore_plan
            reported: {found: __ovn_found.members}
            given:
              hosts: "{{ __ovn_staying }}"
              lost: "{{ __ovn_lost }}"
              backups: "{{ __ovn_backups_found }}"
              now: "{{ {'OVN_Northbound': __ovn_now} if __ovn_now.content is defined else {} }}"
              directory: "{{ __ovn_backups }}"
              mode: "{{ ovn_databases_mode | default('raft') }}"
              confirmed: "{{ ovn_restore_confirm | default(false) | bool or ansible_check_mode }}"
          register: __ovn_plan
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Restore the databases
  hosts: "{{ __ovn_remaining }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/backups.yml, vars/central.yml, vars/databases.yml, vars/together.yml]
  tasks:
    - name: Restore the databases
      when: __ovn_no_host_has_failed
      block:
        - name: Back up the current Northbound
          northbound.ovn.ovsdb_backup:
            database: OVN_Northbound
            directory: "{{ __ovn_backups }}"
            timeout: 600
          register: __ovn_saved
          when:
            - __ovn_now.content is defined
            - "'OVN_Northbound' in __ovn_plan.source"
          run_once: true
          delegate_to: "{{ __ovn_plan.serving.OVN_Northbound | first | default(inventory_hostname) }}"

        - name: Copy backups from the control node
          ansible.builtin.copy:
            src: "{{ item.0.brought }}{{ item.1 }}"
            dest: "{{ __ovn_backups }}/"
            directory_mode: "0700"
            mode: "0600"
          diff: false
          loop: >-
            {{ __ovn_plan.source.values() | selectattr('brought', 'defined') | selectattr('host', 'eq', inventory_hostname)
               | product(['.sha256', '']) }}
          loop_control:
            label: "{{ item.0.brought }}{{ item.1 }}"

        - name: Recreate the databases and their clusters
          ansible.builtin.import_tasks: tasks/recreate_databases.yml
          vars: {__ovn_from_backups: true}
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The databases may be down. Their previous files are still in /var/lib/ovn. Chassis keep their flows.

- name: Connect relays and chassis to the recreated Southbound
  ansible.builtin.import_playbook: plays/reconnect.yml

- name: Lock out lost hosts
  ansible.builtin.import_playbook: plays/lock_out_lost.yml

- name: Report the result
  hosts: "{{ __ovn_staying + __ovn_southbound_clients }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/backups.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: >-
          {{ __ovn_run
             | northbound.ovn.internal_plan('restore_answer', __ovn_plan | default({}), __ovn_saved | default({}), __ovn_staying, __ovn_lost, __ovn_lock_outs,
               needs_deploy=__ovn_all_new or __ovn_has_new_ca) }}
      run_once: true
      vars:
        __ovn_all_new: "{{ __ovn_staying | map('extract', hostvars) | map(attribute='__ovn_central_found.new', default=false) is all }}"
        __ovn_has_new_ca: "{{ 0 in ansible_play_hosts | map('extract', hostvars) | map(attribute='__ovn_uncertified.rc', default=1) }}"
