---
# Debian 13 (OVN 25.03): one central host, TLS, RBAC, Geneve. The groups are those of examples/roles, whose playbook deploys the hosts.
all:
  vars:
    lab_prefix: ovn-basic
    lab_suite: trixie
    lab_net: "10.190"

controllers:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
hypervisors:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
ovn_central:
  children:
    controllers:
ovn_chassis:
  children:
    hypervisors:

lab:
  vars:
    lab_verify: [network, tunnel, guard, like_deploy]
    lab_verify_chassis: []
