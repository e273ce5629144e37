---
# Plans the upgrade in `__ovn_upgrade`, and backs up the databases.
- name: Plan the upgrade
  hosts: ovn_central:{{ ovn_upgrade_chassis | default('ovn_chassis') }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: true
  gather_subset: ["!all", network]
  vars_files: [../vars/hosts.yml, ../vars/databases.yml, ../vars/upgrade.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound }}"
  tasks:
    - name: Refuse an incomplete upgrade
      block:
        - name: Check that every host is reachable
          ansible.builtin.assert:
            that: __ovn_unreached | length == 0
            fail_msg: >-
              Nothing was changed. This run does not reach {{ __ovn_unreached | join(', ') }}, and would leave them with a release that may be
              incompatible with the others. Start every host and run without --limit. To leave out a chassis that stays down, use
              -e 'ovn_upgrade_chassis=ovn_chassis:!NAME', and upgrade it before it is used again.
            quiet: true
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml

    - name: Load the names of the distribution
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_names
        public: true

    # Otherwise the plan would leave out a host that fails here.
    - name: Read all hosts
      any_errors_fatal: true
      block:
        - name: Check that the package manager is supported
          ansible.builtin.assert:
            that: ansible_facts['pkg_mgr'] == __ovn_names_own.package_manager | default('')
            fail_msg: >-
              Nothing was changed. {{ inventory_hostname }} runs {{ ansible_facts['distribution'] }} with {{ ansible_facts['pkg_mgr'] }}, but this playbook
              supports only apt and dnf 4: Debian, Ubuntu and Enterprise Linux.
            quiet: true

        # deploy installs ovn_release on new hosts, so the inventory must have the new release.
        - name: Check that the names of the packages have the wanted release
          ansible.builtin.assert:
            that: __ovn_wanted.startswith(__ovn_named) or __ovn_named.startswith(__ovn_wanted)
            fail_msg: >-
              Nothing was changed. ovn_upgrade_release is {{ __ovn_wanted }}, but ovn_release of {{ inventory_hostname }} is {{ __ovn_named }}. On
              Enterprise Linux, set ovn_release in the inventory to the new release, such as "26.03".
            quiet: true
          vars:
            __ovn_wanted: "{{ ovn_upgrade_release | default('', true) | string }}"
            __ovn_named: "{{ __ovn_names_own.releases.ovn | string }}"
          when: __ovn_names_own.releases | length > 0

        - name: Update the package lists
          northbound.ovn.internal_packages:
            step: refresh
          check_mode: false # outdated lists would not offer the new release

        - name: Read releases, databases and chassis
          ansible.builtin.import_tasks: ../tasks/upgrade_state.yml

        - name: Read the files of the database servers
          northbound.ovn.internal_ovsdb_member_info:
            files: true
          register: __ovn_files
          when: inventory_hostname in __ovn_central
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars: {__ovn_after_failure: [No package was upgraded. Correct this and run the same command again.]}

    - name: Refuse an unsafe upgrade
      block:
        - name: Check that the database servers can restart
          northbound.ovn.internal_plan:
            name: restart_check
            reported: {found: __ovn_files.members}
          run_once: true

        - name: Plan the procedure
          northbound.ovn.internal_plan:
            name: upgrade_plan
            given: "{{ __ovn_state }}"
          register: __ovn_upgrade
          changed_when: ansible_check_mode and __ovn_upgrade.procedure | default('none') != 'none'
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml

    - name: Keep the VLAN tags of all ports
      ansible.builtin.include_tasks: ../tasks/upgrade_tags.yml
      when: __ovn_upgrade.from is version('26.03.2', '<') and __ovn_upgrade.to is version('26.03.2', '>=')
      run_once: true

- name: Back up the databases
  hosts: "{{ (__ovn_plan.central | default([]))[:1] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/upgrade.yml, ../vars/backups.yml]
  tasks:
    - name: Back up the databases
      block:
        - name: Back up the databases
          northbound.ovn.ovsdb_backup:
            database: "{{ item }}"
            directory: "{{ __ovn_backups }}"
            timeout: 600
          loop: [OVN_Northbound, OVN_Southbound]
          register: __ovn_backup

        - name: Copy the backups to the control node
          ansible.builtin.include_tasks: ../tasks/copy_backups.yml
          vars:
            __ovn_files_to_copy: "{{ __ovn_backup.results | map(attribute='file') | list }}"
            __ovn_hosts_to_copy_to: []
          when: __ovn_fetch_directories | length > 0
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: Nothing was upgraded in this run.
