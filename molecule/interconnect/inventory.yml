---
# The site west, which also has the interconnection databases. The site east has its own inventory in east.yml.
ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    h4: {ansible_host: "{{ lab_prefix }}-h4"}
ovn_interconnect:
  hosts:
    c1:
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
    c4: {ansible_host: "{{ lab_prefix }}-c4"}
lab:
  children:
    ovn_interconnect:
  hosts: # Molecule creates the hosts of both sites
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    h3: {ansible_host: "{{ lab_prefix }}-h3"}
  vars:
    ovn_interconnect_zone: west
    ovn_firewall_sites: ["{{ lab_net }}.0.12"] # c2
