---
# An imitation of Enterprise Linux 9 (OVN 25.03, then sid's release): image/ shows what is like the real one.
# h1 is a central host and a chassis, whose daemons share directories.
all:
  vars:
    lab_prefix: ovn-el
    lab_suite: enterprise_linux
    lab_net: "10.202"

ovn_central:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
ovn_chassis:
  hosts:
    h1:
    h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    lab_verify: [network, tunnel, guard]
    lab_verify_chassis: []
