---
# Debian 13 (OVN 25.03): raft of three, TLS, RBAC, Geneve.
all:
  vars:
    lab_prefix: ovn-default
    lab_suite: trixie
    lab_net: "10.191"

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
