---
- name: Read the services of the host
  ansible.builtin.service_facts:

- name: Remove the chassis from the Southbound and the host
  when:
    - "'ovn-controller.service' in ansible_facts['services']"
    - __ovn_controller_switch_state.status != 'disabled' or __ovn_controller_switch_state.state == 'running' # otherwise the host has only the test programs
  vars:
    __ovn_controller_switch_state: "{{ ansible_facts['services'][__ovn_names_own.switch_unit ~ '.service'] }}"
  block:
    - name: Configure ovn-controller to remove its rows when it exits
      northbound.ovn.chassis:
        external_ids:
          ovn-cleanup-on-exit: null
        accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
      register: __ovn_controller_before

    # A stopped chassis is still registered, and only ovn-controller itself may remove its rows.
    - name: Start ovn-controller to remove its rows
      ansible.builtin.systemd_service:
        name: ovn-controller
        state: started
      when: "'ovn-remote' in __ovn_controller_before.row.external_ids"

    - name: Remove the rows of the chassis from the Southbound
      ansible.builtin.command:
        cmd: ovn-appctl --timeout=30 -t ovn-controller exit
        removes: /var/run/ovn/ovn-controller.pid # lets check mode predict the change
      when: >-
        'ovn-remote' in __ovn_controller_before.row.external_ids
        or ansible_facts['services']['ovn-controller.service'].state == 'running'

    - name: Wait until ovn-controller has exited
      ansible.builtin.wait_for:
        path: /var/run/ovn/ovn-controller.pid
        state: absent
        timeout: 60
        msg: >-
          ovn-controller did not exit, because it cannot remove its rows from the Southbound. Make the Southbound reachable and run this
          again, or stop the service and run ovn-sbctl --no-leader-only chassis-del {{ ovn_controller_system_id }} on a central host.
      when: not ansible_check_mode

    - name: Disable the services of the chassis
      northbound.ovn.internal_installation:
        list: "{{ __ovn_controller_list }}"
        parts: [underlay, controller, boot]
        steps: [services]
        state: absent

    - name: Remove the chassis configuration and its own bridges
      northbound.ovn.chassis:
        state: absent
        bridges: "{{ __ovn_controller_plan.own_bridges }}"
        accept_warnings: "{{ ovn_accept_warnings | default([]) }}"

    - name: Turn off the hardware offload that the role has turned on
      ansible.builtin.include_tasks: offload.yml

- name: Remove the uplinks into a Linux bridge and through the host
  ansible.builtin.include_tasks: remove_uplinks.yml

- name: Remove the program of a Kubernetes node, which cannot run without the chassis programs
  ansible.builtin.file:
    path: /usr/local/libexec/ovn/kubernetes_node.py
    state: absent

- name: Remove the files and services of the role
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    state: absent

- name: Lift the hold on the packages
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_packages
  vars: {__ovn_packages_names: []}
  when: __ovn_names_departs and __ovn_controller_manages_packages
