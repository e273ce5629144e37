---
# Checks that packets flow, that Open vSwitch has its database and its tunnel address, and that all daemons apply a change.
- name: Wait until packets pass between the chassis
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 2 10.1.0.12
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h1

- name: Read the Southbound in the database of Open vSwitch
  ansible.builtin.command: ovs-vsctl --timeout=10 get Open_vSwitch . external_ids:ovn-remote
  changed_when: false
  delegate_to: h1

- name: Check that the underlay has its address
  ansible.builtin.command: ip -brief address show to {{ lab_phy_address }}
  register: lab_underlay
  changed_when: false
  failed_when: lab_underlay.stdout is not match(lab_carrier ~ ' ')
  delegate_to: h1
  vars:
    lab_phy_address: "{{ hostvars['h1'].lab_phy_address }}"
    lab_carrier: "{{ 'br-phy' if hostvars['h1'].ovn_controller_datapath == 'netdev' else 'phy0' }}"

- name: Wait until all chassis have applied a change
  northbound.ovn.sync:
    wait: hv
    timeout: 120
