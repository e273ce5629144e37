---
# The modules network and vif work without connection options, as in the quick start, and workloads reach each other by name.
- name: Test a network definition
  module_defaults:
    group/northbound.ovn.nb: {}
  vars:
    lab_placement: {first-1: h1, first-2: h2}
  block:
    - name: Create the network
      northbound.ovn.network:
        name: first
        subnets: {left: {cidr: 10.40.1.0/24}, right: {cidr: 10.40.2.0/24}}
        workloads: {first-1: {subnet: left}, first-2: {subnet: right}}
        wait: hv

    - name: Connect the workloads
      northbound.ovn.vif:
        port: "{{ item }}"
      loop: "{{ lab_placement | list }}"
      delegate_to: "{{ lab_placement[item] }}"

    - name: Ping by name, through the router and the tunnel
      ansible.builtin.command: ip netns exec first-1 ping -n -c 1 -w 300 first-2
      changed_when: false # it only sends packets
      delegate_to: h1

    - name: Disconnect the workloads
      northbound.ovn.vif:
        port: "{{ item }}"
        state: absent
      loop: "{{ lab_placement | list }}"
      delegate_to: "{{ lab_placement[item] }}"

    - name: Remove the network
      northbound.ovn.network:
        name: first
        state: absent
