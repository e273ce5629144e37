---
# Recreates databases from backups. All rows keep their UUIDs. By default it restores every database that is no longer served, from the newest backup on
# the central hosts. Old files are moved aside, not deleted.
#
#   ansible-playbook northbound.ovn.restore                                shows the age of the backups and what would be lost, and changes nothing
#   ansible-playbook northbound.ovn.restore -e ovn_restore_confirm=true
#
# docs/playbooks.md lists the variables that select another backup.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_not_with_pacemaker: true
    __ovn_run_on: ["{{ __ovn_remaining }}"]
    __ovn_patterns: {ovn_host: ovn_central}

- name: Plan the restore
  hosts: "{{ __ovn_remaining }}"
  become: true
  gather_facts: false
  vars_files: [vars/backups.yml]
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: tasks/addresses.yml

    - name: Read the members of the clusters
      northbound.ovn.ovsdb_member_info:
      register: __ovn_found

    - name: Find backups
      northbound.ovn.ovsdb_backup_info:
        directory: "{{ __ovn_backups }}"
        not_after: "{{ ovn_restore_time | default(omit, true) }}"
      register: __ovn_kept

    - name: Find backups on the controller
      northbound.ovn.ovsdb_backup_info:
        directory: "{{ ovn_restore_from | realpath }}"
        not_after: "{{ ovn_restore_time | default(omit, true) }}"
      register: __ovn_fetched
      when: ovn_restore_from is defined
      run_once: true
      delegate_to: localhost
      become: false

    # In check mode the module returns the content and writes nothing.
    - name: Read the Northbound before the rollback
      northbound.ovn.ovsdb_backup:
        database: OVN_Northbound
        timeout: 600
      check_mode: true
      changed_when: false
      register: __ovn_now
      when:
        - ovn_restore_time | default('') | string | length > 0
        - __ovn_serving.OVN_Northbound | length > 0
      run_once: true
      delegate_to: "{{ (__ovn_serving.OVN_Northbound + [inventory_hostname]) | first }}"

    - name: Plan which databases are restored
      northbound.ovn.plan:
        name: restore_plan
        reported: {found: __ovn_found.members}
        given:
          hosts: "{{ __ovn_staying }}"
          backups: "{{ __ovn_backups_found }}"
          now: "{{ {'OVN_Northbound': __ovn_now} if __ovn_now.content is defined else {} }}"
          directory: "{{ __ovn_backups }}"
          mode: "{{ ovn_databases_mode | default('raft') }}"
      register: __ovn_plan
      run_once: true

    - name: Check that the loss of data is confirmed
      ansible.builtin.assert:
        that: __ovn_plan.losses | length == 0 or ovn_restore_confirm | default(false) | bool or ansible_check_mode
        fail_msg: "Nothing was changed.\n{{ __ovn_plan.losses | join('\n') }}\nTo confirm this loss, run again with -e ovn_restore_confirm=true"
        success_msg: "{{ __ovn_plan.losses }}"
      run_once: true

- name: Restore the databases
  hosts: "{{ __ovn_remaining }}"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/backups.yml, vars/databases.yml]
  tasks:
    - name: Back up the current Northbound
      northbound.ovn.ovsdb_backup:
        database: OVN_Northbound
        directory: "{{ __ovn_backups }}"
        keep: 0
        timeout: 600
      when:
        - __ovn_now.content is defined
        - "'OVN_Northbound' in __ovn_plan.source"
      run_once: true
      delegate_to: "{{ (__ovn_serving.OVN_Northbound + [inventory_hostname]) | first }}"

    - name: Create the backup directory
      ansible.builtin.file:
        path: "{{ __ovn_backups }}"
        state: directory
        mode: "0700"

    - name: Copy backups from the controller
      ansible.builtin.copy:
        src: "{{ item.0.brought }}{{ item.1 }}"
        dest: "{{ item.0.contents }}{{ item.1 }}"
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

- name: Connect relays and chassis to the recreated Southbound
  ansible.builtin.import_playbook: plays/reconnect.yml
