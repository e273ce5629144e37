---
# From Debian 12 (OVN 23.03) over 13 (25.03) to sid, on the same hosts.
all:
  vars:
    lab_prefix: ovn-upgrade
    lab_suite: bookworm
    lab_net: "10.197"

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
# c3 is both, as in small sites.
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    c3:

lab:
  vars:
    lab_upgrades:
      - ../resources/verify/network.yml
      - ../resources/tasks/pairs.yml
      - tasks/refuse.yml
      - tasks/fail_safe.yml
      - tasks/rolling.yml
      - ../resources/verify/test_programs.yml
      - ../resources/verify/daemons_return.yml
