---
# The hosts of `make demo`: a Raft cluster, the gateways h1 and h2, and r1, the router of their physical network, without OVN. They reach nothing else.
# The demo deploys them with the inventory of examples/repository. The same settings are here for `tools/lab demo`.
all:
  vars:
    lab_prefix: ovn-demo
    lab_suite: trixie
    lab_net: "10.194"
    lab_offline: true
    lab_fabrics: {ext: "{{ lab_net }}.2.0/24"}

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
lab:
  hosts:
    r1: {ansible_host: "{{ lab_prefix }}-r1"}
    h3: {ansible_host: "{{ lab_prefix }}-h3"} # exists after `make demo-host`
  vars:
    lab_links: "{{ [lab_prefix ~ '-ext:interface_name=ext0'] if inventory_hostname in ['h1', 'h2', 'r1'] else [] }}"
    ovn_controller_gateway: true
    ovn_controller_bridge_mappings: [{network: public, bridge: br-ex, interfaces: [ext0]}]
    ovn_firewall_clients: []
