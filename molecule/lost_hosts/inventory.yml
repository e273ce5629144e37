---
# Debian 13 (OVN 25.03): the gateway chassis h1 and h2, and their upstream router r1. cases.py puts the hosts into their groups.
all:
  vars:
    lab_prefix: ovn-lost
    lab_suite: trixie
    lab_net: "10.151"
    lab_offline: true
    lab_fabrics: {ext: "{{ lab_net }}.2.0/24"}

lab:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    h3: {ansible_host: "{{ lab_prefix }}-h3"}
    r1: {ansible_host: "{{ lab_prefix }}-r1"}
  vars:
    lab_links: "{{ [lab_prefix ~ '-ext:interface_name=ext0'] if inventory_hostname in ['h1', 'h2', 'r1'] else [] }}"
    ovn_controller_gateway: "{{ inventory_hostname in ['h1', 'h2'] }}"
    ovn_controller_bridge_mappings: "{{ [{'network': 'public', 'bridge': 'br-ex', 'interfaces': ['ext0']}] if ovn_controller_gateway else [] }}"
    ovn_databases_election_timer: 4000
    ovn_firewall_clients: []
