---
- name: Verify the chassis
  block:
    - name: Verify that the chassis is registered in the Southbound
      northbound.ovn.controller_info: &check
        private_key: "{{ ovn_controller_tls_private_key if ovn_controller_tls | bool else omit }}"
        certificate: "{{ ovn_controller_tls_certificate if ovn_controller_tls | bool else omit }}"
        ca_cert: "{{ ovn_controller_tls_ca_cert if ovn_controller_tls | bool else omit }}"
        wait: true
      register: __ovn_controller_info
      failed_when: &failed __ovn_controller_info is failed or __ovn_controller_info.problems | length > 0
  rescue:
    # Only an administrator of the Southbound may change the hostname of a chassis, if the Southbound uses role-based access control.
    - name: Check whether only the hostname in the Southbound is wrong
      ansible.builtin.assert:
        that:
          - __ovn_controller_info.problems | default([]) | length == 1
          - __ovn_controller_info.chassis.wrong_hostname
          - groups['ovn_central'] | default([]) | length > 0
        fail_msg: "{{ __ovn_controller_info.msg }}"
        quiet: true

    # The host itself reports its new hostname, by which other systems find the chassis of a workload.
    - name: Find chassis that have this hostname
      ansible.builtin.command:
        argv: [ovn-sbctl, --timeout=30, --no-leader-only, --bare, --columns=name, find, Chassis, "hostname={{ __ovn_controller_hostname | to_json }}"]
      delegate_to: "{{ groups['ovn_central'][0] }}"
      register: __ovn_controller_namesakes
      changed_when: false # it only reads

    - name: Check that no other chassis has this hostname
      ansible.builtin.assert:
        that: __ovn_controller_namesakes.stdout | length == 0
        fail_msg: >-
          {{ inventory_hostname }} has the hostname {{ __ovn_controller_hostname }}, which the Southbound has for the chassis
          {{ __ovn_controller_namesakes.stdout_lines | select | map('to_json') | join(', ') }}. Give each host a hostname of its own, or remove the other
          chassis if it is gone.
        quiet: true

    # Facts take precedence over the inventory, and could name the row of another chassis.
    - name: Check that the host reports no facts with the names of variables
      ansible.builtin.assert:
        that: ansible_facts | select('match', '(__)?ovn_') | length == 0
        fail_msg: >-
          {{ inventory_hostname }} reports the facts {{ ansible_facts | select('match', '(__)?ovn_') | map('to_json') | join(', ') }}. No host may do that:
          check which program returns them.
        quiet: true

    - name: Correct the hostname of the chassis in the Southbound
      ansible.builtin.command:
        argv: [ovn-sbctl, --timeout=30, --no-leader-only, set, Chassis, "{{ ovn_controller_system_id }}", "hostname={{ __ovn_controller_hostname | to_json }}"]
      delegate_to: "{{ groups['ovn_central'][0] }}"
      changed_when: true

    - name: Verify the chassis again
      northbound.ovn.controller_info: *check
      register: __ovn_controller_info
      failed_when: *failed

# The cause may be a cable, or a firewall of the administrator, so it does not stop the deployment.
- name: Show physical networks without a working uplink
  northbound.ovn.internal_answer:
    lines:
      - "{{ inventory_hostname }}: {{ item.text }} {{ item.seen }} {{ item.remedy }}"
  loop: "{{ __ovn_controller_info.findings | default([]) | selectattr('network') }}"
  loop_control:
    label: "{{ item.network }}"

# The playbook health reports the smallest value of all chassis.
- name: Show the largest MTU of workloads
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}:
        Workloads can have an MTU of up to {{ __ovn_controller_info.chassis.mtu.workloads }}: the underlay has
        {{ __ovn_controller_info.chassis.mtu.underlay }}, and the encapsulation adds {{ __ovn_controller_info.chassis.mtu.encapsulation }} bytes.
  run_once: true
  when: __ovn_controller_info.chassis.mtu | default(none) is not none
