---
- name: Set the zone and the options of this site
  northbound.ovn.nb_global:
    name: "{{ ovn_interconnect_zone }}"
    options: "{{ ovn_interconnect_options }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  run_once: true
