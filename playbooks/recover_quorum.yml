---
# Recreates the clusters of the databases after most of their members were lost, from the member with the newest log. All rows keep their UUIDs. The other
# hosts join the new cluster. Old files are moved aside, not deleted. If a majority is still running, the clusters stay unchanged.
#
#   ansible-playbook northbound.ovn.recover_quorum --check     shows the members and the plan
#   ansible-playbook northbound.ovn.recover_quorum
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_reads_role_defaults: true
    __ovn_not_with_pacemaker: true
    __ovn_run_on: ["{{ __ovn_remaining }}"]
    __ovn_patterns: {ovn_host: ovn_central}

- name: Plan the recovery
  hosts: "{{ __ovn_remaining }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/backups.yml]
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: tasks/addresses.yml

    - name: Read the members and their logs
      northbound.ovn.internal_ovsdb_member_info:
        logs: true
      register: __ovn_found

    - name: Refuse an unsafe recovery
      block:
        - name: Plan the new clusters
          northbound.ovn.internal_plan:
            name: recovery_plan
            reported: {found: __ovn_found.members}
            given: {hosts: "{{ __ovn_staying }}", lost: "{{ __ovn_lost }}", mode: "{{ ovn_databases_mode | default('raft') }}"}
          register: __ovn_plan
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Recreate the clusters
  hosts: "{{ __ovn_remaining }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/backups.yml, vars/central.yml, vars/together.yml]
  tasks:
    - name: Recreate the clusters
      when: __ovn_no_host_has_failed
      block:
        - name: Recreate the databases and their clusters
          ansible.builtin.import_tasks: tasks/recreate_databases.yml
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
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('recovery_answer', __ovn_plan | default({}), __ovn_staying, __ovn_lost, __ovn_lock_outs) }}"
      run_once: true
