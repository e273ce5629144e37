---
# Debian sid: raft of three, and no host has an IPv4 address.
all:
  vars:
    lab_prefix: ovn-sid
    lab_suite: sid
    lab_net: "10.193"
    lab_family: ipv6

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    # The address of tunnels is said here, instead of found.
    ovn_controller_encap_interface: ""
    ovn_controller_encap_ips: ["{{ lab_phy_address }}"]
    ovn_controller_underlay_interface: phy0

    # Elections are faster here than by default.
    ovn_databases_election_timer: 2000

    lab_verify: "{{ lab_verify_network + ['rbac', 'tls', 'failover', '../tasks/pairs', 'daemons_return'] }}"
    lab_verify_chassis: [proxmox_boot]
