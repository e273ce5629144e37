---
# Removes a chassis. If its host is reachable, its gateways move to other chassis and ovn-controller removes its own rows. If the host is gone or
# reinstalled, its rows are removed from the Southbound on a central host. If workloads are still connected, the playbook lists them and changes nothing.
# The servers then reject the certificates of the host.
#
#   ansible-playbook northbound.ovn.remove_chassis -e ovn_host=hv7
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: "{{ ['ovn_central'] + (query('ansible.builtin.inventory_hostnames', ovn_host) if ovn_host is defined else []) }}"
    __ovn_host_required: true

- name: Gather missing addresses
  ansible.builtin.import_playbook: plays/addresses.yml

- name: Find reachable hosts
  hosts: "{{ ovn_host | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Connect to the host
      ansible.builtin.setup:
        gather_subset: ["!all", network]
      register: __ovn_reached

    - name: Group the hosts into reachable and unreachable ones
      ansible.builtin.group_by:
        key: ovn_remove_{{ 'gone' if __ovn_reached is unreachable else 'there' }}
      changed_when: false # only this run has the group

- name: Select a central host
  ansible.builtin.import_playbook: plays/central_host.yml

- name: Drain the chassis
  hosts: "{{ __ovn_chosen_host }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/chassis.yml, vars/central_host.yml]
  vars:
    __ovn_there: "{{ __ovn_hosts | select('in', groups['ovn_remove_there'] | default([])) | northbound.ovn.internal_plan('chassis_names', hostvars) }}"
    __ovn_registered: "{{ __ovn_southbound_has.chassis | map(attribute='name') | select('in', __ovn_there) | list }}"
    __ovn_gone: "{{ __ovn_hosts | reject('in', groups['ovn_remove_there'] | default([])) | reject('in', __ovn_hosts_of_other_groups) }}"
    __ovn_confirmed: "{{ ovn_remove_chassis_ports | default(false) | bool }}"
  module_defaults: &databases
    group/northbound.ovn.nb: "{{ __ovn_names_northbound | combine({'sb_remotes': __ovn_names_southbound.remotes}) }}"
    group/northbound.ovn.sb: "{{ __ovn_names_southbound }}"
  tasks:
    - name: Release the gateways and ports
      block:
        - name: Read the registered chassis
          northbound.ovn.chassis_info:
            names: "{{ __ovn_chassis }}"
          register: __ovn_southbound_has

        - name: List the workloads of the chassis
          northbound.ovn.port_binding_info:
            chassis: "{{ item }}"
          loop: "{{ __ovn_registered }}"
          register: __ovn_carried

        - name: Check that no workload would lose its network
          ansible.builtin.assert:
            that: __ovn_confirmed or __ovn_workloads | length == 0
            fail_msg: >-
              {{ __ovn_registered | join(', ') }}: still used by {{ __ovn_workloads | map('to_json') | join(', ') }}, which would lose their network.
              Move these workloads to other hosts first, or set -e ovn_remove_chassis_ports=true.
            quiet: true
          vars:
            __ovn_workloads: >-
              {{ __ovn_carried.results | map(attribute='ports') | flatten | rejectattr('type', 'in', ['chassisredirect', 'external', 'l3gateway'])
                 | map(attribute='logical_port') }}

        - name: Remove the rows of hosts that are gone
          northbound.ovn.stale_chassis:
            name: "{{ item }}"
            min_age: "{{ ovn_remove_chassis_age | default(600) }}"
            release_ports: "{{ __ovn_confirmed }}"
          loop: "{{ __ovn_chassis | reject('in', __ovn_there) | list }}"

        - name: Move the gateways to other chassis
          northbound.ovn.chassis_drain:
            names: "{{ __ovn_registered }}"
            accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
          when: __ovn_registered | length > 0

        # The ovn_controller role does this for reachable hosts. A host in another OVN group still needs its certificate.
        - name: Lock out the certificates of hosts that are gone
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: lock_out
          vars:
            __ovn_pki_removed_hosts: "{{ __ovn_gone }}"
            __ovn_pki_closes_connections: true
          when: __ovn_gone | length > 0 and __ovn_names_tls
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Remove the chassis
  hosts: "{{ ovn_host | default([]) }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml, vars/chassis.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Remove the chassis
      block:
        - name: Stop announcing addresses to the fabric
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_bgp
          vars:
            ovn_bgp_state: absent
          when: inventory_hostname in groups['ovn_remove_there'] | default([])

        - name: Remove ovn-controller from the host
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_controller
          vars:
            ovn_controller_state: absent
            __ovn_controller_was_registered: "{{ inventory_hostname in __ovn_registered_hosts }}"
            __ovn_pki_needs_evidence: true
          when: inventory_hostname in groups['ovn_remove_there'] | default([])

        - name: Group the hosts that no longer run ovn-controller
          ansible.builtin.group_by:
            key: ovn_remove_stopped
          changed_when: false # only this run has the group
          when: inventory_hostname in groups['ovn_remove_there'] | default([])
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The chassis is drained, but may still be registered.
            __ovn_others_continue: true

- name: Remove the rows that no ovn-controller has removed
  hosts: "{{ __ovn_chosen_host }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/chassis.yml, vars/central_host.yml]
  module_defaults: *databases
  tasks:
    - name: Remove the remaining rows
      block:
        # The drain has checked the workloads. The module still refuses a chassis that is running.
        - name: Remove rows that are left, as by a reinstalled host
          northbound.ovn.stale_chassis:
            name: "{{ item }}"
            min_age: 0
            release_ports: true
          loop: "{{ groups['ovn_remove_stopped'] | default([]) | northbound.ovn.internal_plan('chassis_names', hostvars) }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The chassis is drained, but still registered.

- name: Report the result
  hosts: "{{ [__ovn_chosen_host] + groups['ovn_remove_there'] | default([]) }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/chassis.yml, vars/central_host.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: >-
          {{ __ovn_run | northbound.ovn.internal_plan('chassis_removal_answer', __ovn_hosts, groups, __ovn_southbound_has | default({}),
             __ovn_lock_outs, __ovn_hosts | select('in', __ovn_hosts_of_other_groups) if ovn_tls | default(true) | bool else []) }}
      run_once: true
