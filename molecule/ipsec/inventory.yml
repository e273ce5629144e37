---
# Debian 13 (OVN 25.03): all chassis have the kernel datapath, and encrypt their tunnels.
all:
  vars:
    lab_prefix: ovn-ipsec
    lab_suite: trixie
    lab_net: "10.205"
    lab_offline: true

    ovn_ipsec: true

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  children:
    virtual:
      hosts:
        h1: {ansible_host: "{{ lab_prefix }}-h1"}
        h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    lab_verify: [network, ipsec]
    lab_verify_chassis: []
