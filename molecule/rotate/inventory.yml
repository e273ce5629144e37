---
# Debian 13 (OVN 25.03): certificates renewed, rotated and locked out, and the report about the whole deployment.
all:
  vars:
    lab_prefix: ovn-rotate
    lab_suite: trixie
    lab_net: "10.198"
    lab_offline: true

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    h3: {ansible_host: "{{ lab_prefix }}-h3"}

lab:
  vars:
    lab_verify: [../../resources/verify/network, lifetimes, certificates, removed_chassis, removed_member, authority, leaked, well, provided, unwell]
    lab_replace: [--extra-vars=ovn_rotate_certificates_authority=true, --extra-vars=ovn_rotate_certificates_age=0]
