---
# The plays of add_member, remove_member and replace_member. `__ovn_operation` is add, remove or replace.
- name: Check the inventory
  ansible.builtin.import_playbook: inventory.yml
  vars:
    __ovn_reads_role_defaults: true
    __ovn_run_on: [ovn_central]
    __ovn_host_required: true
    __ovn_patterns: {ovn_host: ovn_central}

- name: Plan the change of members
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/hosts.yml, ../vars/databases.yml, ../vars/members.yml]
  tasks:
    - name: Refuse wrong variables
      block:
        - name: Check ovn_host and the mode of the databases
          ansible.builtin.assert:
            that: __ovn_complaints | length == 0
            fail_msg: "Nothing was changed.\n{{ __ovn_complaints | join('\n') }}"
            quiet: true
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml

    - name: Connect to the hosts
      ansible.builtin.setup:
        gather_subset: ["!all", network]
      register: __ovn_reached
      ignore_unreachable: true

    - name: Read the members of the clusters
      northbound.ovn.internal_ovsdb_member_info:
        addresses: "{{ [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) }}"
      register: __ovn_found
      when: __ovn_reached is not unreachable

    - name: Refuse unsafe changes
      block:
        - name: Plan the steps
          northbound.ovn.internal_plan:
            name: member_steps
            reported: {found: __ovn_found.members, foreign_addresses: __ovn_found.foreign_addresses}
            given: {members: "{{ __ovn_names_raft }}", operation: "{{ __ovn_operation }}", hosts: "{{ __ovn_hosts }}"}
          register: __ovn_steps
          run_once: true

        - name: Check that new members can get certificates
          ansible.builtin.include_role: # an import would define ovn_pki_ca_host for the check above
            name: northbound.ovn.ovn_pki
            tasks_from: require_ca
          when: __ovn_operation != 'remove' and ovn_tls | default(true) | bool
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml

    - name: Exclude lost hosts from the next steps
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: ovn_unreachable
      loop: "{{ __ovn_steps.lost }}"
      changed_when: false # only this run has the group

    # The roles then exclude the host from the members, and from the remotes of ovn-northd and the chassis.
    - name: Exclude departing members from the deployment
      ansible.builtin.set_fact:
        ovn_databases_state: absent
      when: inventory_hostname in __ovn_steps.going

- name: Remove departing members
  hosts: ovn_central{{ __ovn_not_unreachable }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/hosts.yml, ../vars/together.yml]
  tasks:
    - name: Remove departing members
      when: __ovn_no_host_has_failed
      block:
        # The servers must see it disconnect before they close their ports to its host. Otherwise it keeps the lock of the active instance.
        - name: Stop ovn-northd on departing hosts
          ansible.builtin.systemd_service:
            name: ovn-northd
            state: stopped
          register: __ovn_northd_stopped
          failed_when: __ovn_northd_stopped is failed and 'Could not find the requested service' not in __ovn_northd_stopped.msg # a reinstalled host
          when: inventory_hostname in __ovn_steps.going

        # They stop first, so that the other members see them as dead. Their files move aside only after the removal, because an interrupted run needs the
        # server IDs in them.
        - name: Stop members that are cut off from their cluster
          ansible.builtin.systemd_service:
            name: "{{ __ovn_found.members[item.key].unit }}"
            state: stopped
          loop: &aside "{{ __ovn_steps.aside | dict2items }}"
          loop_control: &label
            label: "{{ item.key }}"
          when:
            - inventory_hostname in item.value
            - __ovn_found.members[item.key].unit is truthy

        # Dead servers count for the majority that must agree when a running member leaves, so they go first. The leader removes them; the others wait.
        - name: Remove dead servers
          northbound.ovn.ovsdb_cluster_member:
            database: "{{ item.0.key }}"
            sid: "{{ item.1 }}"
          loop: "{{ __ovn_steps.remove | dict2items | subelements('value') }}"
          loop_control:
            label: "{{ item.0.key }} {{ item.1 }}"
          when:
            - (__ovn_found.members[item.0.key].status or {}).quorate | default(false)
            - inventory_hostname not in __ovn_steps.aside[item.0.key]

        - name: Move the files of removed members aside
          northbound.ovn.internal_ovsdb_member:
            database: "{{ item.key }}"
            state: discarded
          loop: *aside
          loop_control: *label
          when: inventory_hostname in item.value

        - name: Remove running members, one at a time
          northbound.ovn.internal_ovsdb_member:
            database: "{{ item.key }}"
            state: absent
          loop: "{{ __ovn_steps.leave | dict2items }}"
          loop_control: *label
          when: inventory_hostname in item.value
          throttle: 1
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: Some of the departing members may be removed already, and no new one has joined.

# Before the deployment, so that it gives the new CA certificate to all chassis, and new certificates to replaced hosts.
- name: Lock out the certificates of departing members
  hosts: ovn_central{{ __ovn_not_unreachable }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/hosts.yml, ../vars/members.yml, ../vars/together.yml]
  tasks:
    - name: Lock out the certificates of departing members
      when: __ovn_no_host_has_failed and __ovn_operation != 'add' and ovn_tls | default(true) | bool
      vars:
        __ovn_lost_or_replaced: "{{ __ovn_hosts if __ovn_operation == 'replace' else __ovn_hosts | select('in', __ovn_steps.lost) | list }}"
      block:
        - name: Lock out the certificates of lost or replaced hosts
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: lock_out
          vars:
            __ovn_pki_removed_hosts: "{{ __ovn_lost_or_replaced }}"
          when:
            - __ovn_lost_or_replaced | length > 0
            - __ovn_operation == 'remove' or __ovn_steps.changes

        - name: Lock out the certificates of reachable hosts, and delete their keys
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: depart
          vars:
            __ovn_pki_was_in_use: "{{ __ovn_steps.changes }}"
            __ovn_pki_needs_evidence: true
          when: inventory_hostname in __ovn_steps.going
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The departing members are removed, but their certificates may still be valid.

# Check mode cannot predict how a host joins that must leave first.
- name: Deploy the inventory
  import_playbook: ../deploy.yml
  vars:
    __ovn_run_on: []
    __ovn_part_of_operation: true
    ovn_deploy_central: ovn_central{{ ':!ovn_central' if ansible_check_mode and __ovn_plan.again else __ovn_not_unreachable }}
    __ovn_plan: "{{ hostvars[groups['ovn_central'] | first].__ovn_steps }}"
    __ovn_remaining_groups: "{{ groups | combine({'ovn_central': groups['ovn_central'] | reject('in', __ovn_plan.going) | list}) }}"

- name: Report the result
  hosts: ovn_central:ovn_chassis{{ __ovn_others }}
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [../vars/hosts.yml, ../vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('members_answer', __ovn_steps | default({}), __ovn_lock_outs) }}"
      run_once: true
