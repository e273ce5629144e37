---
# Restarts the servers of both databases, one at a time and the leader last, and then ovn-northd. Each server must be back in its cluster before the next
# one restarts; if one does not return, the run ends. Nothing else is changed.
#
#   ansible-playbook northbound.ovn.rolling_restart
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: ["{{ ovn_host | default('ovn_central') }}"]
    __ovn_patterns: {ovn_host: ovn_central}

- name: Restart the database servers
  ansible.builtin.import_playbook: plays/restart_servers.yml
  vars:
    __ovn_servers: {group: ovn_central, databases: [OVN_Northbound, OVN_Southbound]}

- name: Restart ovn-northd
  hosts: ovn_central:&{{ ovn_host | default('ovn_central') }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/operation.yml, vars/together.yml]
  tasks:
    - name: Restart ovn-northd
      when: __ovn_no_host_has_failed
      block:
        - name: Restart ovn-northd, the active daemon last
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_daemon
            tasks_from: restart
          vars: {ovn_daemon: {name: ovn-northd}}

        - name: Verify that ovn-northd is active or standby
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_daemon
            tasks_from: verify
          vars: {ovn_daemon: {name: ovn-northd}}

        # Without a connection, it is standby too.
        - name: Wait until ovn-northd is connected to the databases
          ansible.builtin.command: ovn-appctl --timeout=10 -t ovn-northd {{ item }}-connection-status
          loop: [nb, sb]
          register: __ovn_connection
          changed_when: false # it only reads
          when: not ansible_check_mode
          until: __ovn_connection.stdout == 'connected'
          retries: 120
          delay: 1
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The database servers were restarted, but not every ovn-northd.

    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('restart_answer', __ovn_restarts.order) }}"
      run_once: true
