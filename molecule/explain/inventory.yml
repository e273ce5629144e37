---
# Debian 13 (OVN 25.03): a Raft cluster on c1, h1 and h4, workloads on h1 and h2, the gateways h3 and h4, and r1, the router of their physical network,
# without OVN. They reach nothing else.
all:
  vars:
    lab_prefix: ovn-explain
    lab_suite: trixie
    lab_net: "10.218"
    lab_offline: true
    lab_fabrics: {ext: "{{ lab_net }}.2.0/24"}

    ovn_databases_election_timer: 4000 # cases wait for elections

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    h1:
    h4:
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    h3: {ansible_host: "{{ lab_prefix }}-h3"}
    h4: {ansible_host: "{{ lab_prefix }}-h4"}
lab:
  hosts:
    r1: {ansible_host: "{{ lab_prefix }}-r1"}
  vars:
    ovn_controller_gateway: "{{ inventory_hostname in ['h3', 'h4'] }}"
    lab_links: "{{ [lab_prefix ~ '-ext:interface_name=ext0'] if inventory_hostname in ['h3', 'h4', 'r1'] else [] }}"
    ovn_controller_bridge_mappings: "{{ [{'network': 'public', 'bridge': 'br-ex', 'interfaces': ['ext0']}] if ovn_controller_gateway else [] }}"
