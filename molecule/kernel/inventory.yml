---
# Debian 13 (OVN 25.03): the chassis h1 has the kernel datapath.
all:
  vars:
    lab_prefix: ovn-kernel
    lab_suite: trixie
    lab_net: "10.201"

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
  children:
    virtual:
      hosts:
        h1: {ansible_host: "{{ lab_prefix }}-h1"}

lab:
  vars:
    lab_verify: [network, reachability, tunnel, kernel_datapath, acl_stateful, snat, explain, rule_usage, recorded, reload_switch, kernel_datapath]
    # The emulated host is slow.
    lab_price: {packets: {lost: 200, still: 10}, conversation: {cuts: 0, still: 10}, writes: {still: 60}}
    lab_verify_chassis: []
    lab_closed: {name: web-1, host: h1, address: 10.1.0.11}
    lab_open: {name: db-1, host: h2, address: 10.2.0.11}
