---
# Moves all gateways from a chassis to other chassis, so that its host can be worked on, and lists the workloads that remain there.
# undrain_chassis moves the gateways back.
#
#   ansible-playbook northbound.ovn.drain_chassis -e ovn_host=gw1
#   ansible-playbook northbound.ovn.drain_chassis -e ovn_host=hv1 -e ovn_drain_chassis_backends=true
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]
    __ovn_host_required: true

- name: Gather missing addresses
  ansible.builtin.import_playbook: plays/addresses.yml

- name: Select a central host
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Find the reachable central hosts
      ansible.builtin.import_tasks: tasks/reachable.yml

    - name: Read the gateways and their next hops
      northbound.ovn.internal_host_info:
        round: gateways
        durations: &durations
          ovn_health_timeout: "{{ ovn_health_timeout | default(60) }}"
      register: __ovn_health_gateways
      when: inventory_hostname == __ovn_reachable[0] and not ovn_drain_chassis_unchecked | default(false) | bool

# OVN also moves a gateway to a chassis whose uplink is dead.
- name: Test the uplinks
  hosts: "{{ __ovn_chassis | northbound.ovn.internal_plan('takeover_hosts', hostvars, groups) if __ovn_first_reachable else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/chassis.yml]
  tasks:
    - name: Test the uplinks of the present and the next gateways
      northbound.ovn.internal_host_info:
        round: takeover
        durations: *durations
      register: __ovn_health_takeover

- name: Drain chassis
  hosts: "{{ __ovn_first_reachable }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/databases.yml, vars/chassis.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound | combine({'sb_remotes': __ovn_names_southbound.remotes}) }}"
    group/northbound.ovn.sb: "{{ __ovn_names_southbound }}"
  tasks:
    - name: Compare the uplinks
      ansible.builtin.set_fact:
        __ovn_takeover: "{{ __ovn_chassis | northbound.ovn.internal_plan('takeover_answer', hostvars, groups, ovn_host) }}"

    - name: Refuse to cut routers off
      ansible.builtin.include_tasks: tasks/answer.yml
      when: __ovn_takeover.failure is defined
      vars:
        __ovn_answer: "{{ __ovn_takeover }}"

    - name: Drain the chassis
      block:
        - name: Move the gateways to other chassis
          northbound.ovn.chassis_drain:
            names: "{{ __ovn_chassis }}"
            backends: "{{ ovn_drain_chassis_backends | default(false) }}"
            accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
          register: __ovn_drained

        - name: List the ports that remain on the chassis
          northbound.ovn.port_binding_info:
            chassis: "{{ item }}"
          loop: "{{ __ovn_chassis }}"
          register: __ovn_left
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

# ovn-controller would announce the MAC addresses of moved gateways until its next complete computation.
- name: Withdraw the addresses of the gateways from the fabric
  hosts: "{{ ovn_host | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Withdraw the addresses of the gateways from the fabric
      ansible.builtin.command: ovn-appctl --timeout=30 -t ovn-controller inc-engine/recompute
      changed_when: false # it only computes the same configuration again
      failed_when: false # a stopped ovn-controller announces nothing
      when: ovn_bgp_evpn | default({}) | length > 0 and not ansible_check_mode

- name: Report the result
  hosts: "{{ __ovn_first_reachable }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/chassis.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('drain_answer', ovn_host, __ovn_drained, __ovn_left.results) + __ovn_takeover.lines }}"
      run_once: true
