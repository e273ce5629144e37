---
# Debian 13 (OVN 25.03). cases.py puts the hosts into their groups.
all:
  vars:
    lab_prefix: ovn-interrupted
    lab_suite: trixie
    lab_net: "10.152"
    lab_offline: true
    lab_kolla_volumes: /var/lib/docker/volumes

lab:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
  vars:
    ovn_databases_election_timer: 4000
    ovn_firewall_clients: []
