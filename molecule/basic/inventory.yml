---
# Debian 13 (OVN 25.03): one central host, TLS, RBAC, Geneve.
all:
  vars:
    lab_prefix: ovn-basic
    lab_suite: trixie
    lab_net: "10.190"

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    lab_verify: [network, tunnel, guard]
    lab_verify_chassis: []
