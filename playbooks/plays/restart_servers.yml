---
# Restarts the database servers of a group, one at a time and the leader last. `__ovn_servers` has the name of the group and of its databases.
- name: Restart the database servers
  hosts: "{{ groups[__ovn_servers.group | default('')] | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    __ovn_hosts: >-
      {{ query('ansible.builtin.inventory_hostnames', ovn_host | default(__ovn_servers.group, true)) | select('in', groups[__ovn_servers.group]) | list }}
  tasks:
    - name: Read the members of the clusters
      northbound.ovn.internal_ovsdb_member_info:
        databases: "{{ __ovn_servers.databases }}"
        files: true
      register: __ovn_found
      ignore_unreachable: true
      ignore_errors: true # with any_errors_fatal, ignore_unreachable alone ends the play

    - name: Refuse unsafe restarts
      block:
        - name: Plan the order of the restarts, if the clusters can lose one member
          northbound.ovn.internal_plan:
            name: restart_steps
            reported: {found: __ovn_found.members}
            given: {hosts: "{{ __ovn_hosts }}"}
            refusal: Nothing was restarted.
          register: __ovn_restarts
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml

    - name: Restart the database servers
      block:
        - name: Restart the servers, one at a time
          ansible.builtin.include_tasks: ../tasks/restart_server.yml
          loop: "{{ __ovn_restarts.order }}"
          loop_control:
            label: "{{ item.host }} {{ item.name }}"
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: One server may be down, and the remaining ones were not restarted.
