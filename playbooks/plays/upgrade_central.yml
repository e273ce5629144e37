---
# Upgrades the databases and ovn-northd. Pinned chassis keep their flows meanwhile.
- name: Pin the chassis to the current ovn-northd
  hosts: "{{ __ovn_plan.pin | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/upgrade.yml]
  tasks:
    - name: Pin the chassis to the current ovn-northd
      block:
        # A pinned chassis keeps its flows while ovn-northd has another release. The second key marks pins that this playbook may remove.
        - name: Pin the chassis
          northbound.ovn.chassis:
            external_ids: {ovn-match-northd-version: "true", northbound-upgrade: pinned}
            accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The central hosts still run the old release.

- name: Install the packages on the central hosts
  hosts: "{{ __ovn_plan.central | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/hosts.yml, ../vars/upgrade.yml, ../vars/together.yml]
  tasks:
    - name: Install the packages on the central hosts
      when: __ovn_no_host_has_failed
      block:
        - name: Load the names of the distribution
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_names
            public: true

        # The host can have the programs of a chassis for tests. A new release can bring new units, such as ovsdb-server.socket.
        - name: Keep new units of a chassis disabled
          northbound.ovn.internal_packages:
            step: add_preset
          when: &idle inventory_hostname not in groups['ovn_chassis'] | default([]) and 'ovn-host' in __ovn_releases.packages | map(attribute='name')

        - name: Install the packages
          ansible.builtin.import_tasks: ../tasks/upgrade_packages.yml

        - name: Remove the preset that keeps units disabled
          northbound.ovn.internal_packages:
            step: remove_preset
          when: *idle

        - name: Start ovn-controller on central hosts that are chassis as well
          ansible.builtin.systemd_service:
            name: ovn-controller
            state: started
            daemon_reload: true
          when: inventory_hostname in __ovn_chassis

        - name: Read releases, databases and chassis again
          ansible.builtin.import_tasks: ../tasks/upgrade_state.yml

        - name: Plan the order of the restarts
          northbound.ovn.internal_plan:
            name: upgrade_plan
            given: "{{ __ovn_state }}"
            refusal: The packages are installed, but no server was restarted. Correct this, and run the upgrade again.
          register: __ovn_again
          run_once: true

        - name: Record the order of the restarts
          ansible.builtin.set_fact:
            __ovn_upgrade: "{{ __ovn_plan | combine({'central': __ovn_again.central}) }}"
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: Some central hosts may have the new packages. The schemas are not converted yet.

- name: Restart the database servers, one at a time
  hosts: "{{ __ovn_plan.central | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  vars_files: [../vars/databases.yml, ../vars/upgrade.yml]
  tasks:
    - name: Restart the database servers, one at a time
      block:
        - name: Restart the database server
          ansible.builtin.include_tasks: ../tasks/restart_server.yml
          loop: "{{ __ovn_names_databases.ovn_central }}"
          loop_control:
            label: "{{ item.name }}"
          when: __ovn_releases.daemons[item.stem ~ '_db'].replaced | default(true) or item.name in __ovn_converted_at_restart
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: One server may be down, and the remaining ones still run the old release.

- name: Convert the databases, and restart ovn-northd
  hosts: "{{ __ovn_plan.central | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/hosts.yml, ../vars/databases.yml, ../vars/upgrade.yml, ../vars/together.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound }}"
  tasks:
    - name: Convert the databases, and restart ovn-northd
      when: __ovn_no_host_has_failed
      block:
        # The schema is converted before ovn-northd restarts: the new ovn-northd needs the new schema, and the old one can work with it.
        - name: Convert the databases to the schema of the new release
          northbound.ovn.ovsdb_schema:
            database: "{{ item.name }}"
            timeout: 1800
          loop: "{{ __ovn_names_databases.ovn_central }}"
          loop_control:
            label: "{{ item.name }}"
          run_once: true

        - name: Restart ovn-northd, the active daemon last
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_daemon
            tasks_from: restart
          vars: {ovn_daemon: {name: ovn-northd}}
          when: __ovn_releases.daemons['ovn-northd'].replaced | default(true)

        - name: Wait until ovn-northd has updated the Southbound
          northbound.ovn.sync:
            wait: sb
            timeout: 300
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The database servers run the new release, but ovn-northd may not. Chassis keep their flows.
