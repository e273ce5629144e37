---
# OVN leases the address of a port that has DHCP options, and does not respond if the port has none.
- name: Create the DHCP options
  northbound.ovn.dhcp_options:
    cidr: 10.1.0.0/24
    name: web
    options: {server_id: 10.1.0.1, server_mac: "02:00:00:00:01:01", lease_time: 3600, router: 10.1.0.1}

- name: Create a port without DHCP options
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-3
    addresses: ["02:00:00:00:01:13 10.1.0.13"]
    dhcpv4_options: ""

- name: Connect a workload without an address
  northbound.ovn.vif:
    name: web-3
    iface_id: web-3
    mac: "02:00:00:00:01:13"
    netns: web-3
    wait_installed: true
  delegate_to: h2

- name: Remove the address of an earlier lease
  ansible.builtin.command: ip -n web-3 -4 addr flush dev web-3
  changed_when: false
  delegate_to: h2

- name: Check that no lease is offered
  ansible.builtin.command: ip netns exec web-3 udhcpc -i web-3 -f -q -n -t 2 -T 1 -s /opt/lab/lease.sh
  register: lab_lease
  changed_when: false
  failed_when: "'no lease' not in lab_lease.stderr"
  delegate_to: h2

- name: Set the DHCP options of the port
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-3
    dhcpv4_options: web
    wait: hv

- name: Request a lease
  ansible.builtin.command: ip netns exec web-3 udhcpc -i web-3 -f -q -n -t 5 -T 1 -s /opt/lab/lease.sh
  register: lab_lease
  changed_when: false
  delegate_to: h2

- name: Check that the lease has the address of the port
  ansible.builtin.assert:
    that: "'lease of 10.1.0.13 obtained from 10.1.0.1, lease time 3600' in lab_lease.stderr"

- name: Check that the address works
  ansible.builtin.command: ip netns exec web-3 ping -n -c 3 -i 0.2 -W 2 10.1.0.11
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h2
