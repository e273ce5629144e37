---
# Debian 12 (OVN 23.03): one central host, VXLAN; first without TLS, then with it.
all:
  vars:
    lab_prefix: ovn-vxlan
    lab_suite: bookworm
    lab_net: "10.192"

    ovn_tls: false
    ovn_databases_mode: standalone
    ovn_controller_encap_types: [vxlan]

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    # The address of tunnels is found by its network here.
    ovn_controller_encap_interface: ""
    ovn_controller_encap_network: "{{ lab_networks[lab_family].phy.subnet }}"
    ovn_controller_underlay_interface: phy0
    lab_tunnel: {name: VXLAN, port: 4789}
    # In plain TCP; what verify.yml looks at with TLS, it says itself.
    lab_verify: [network, tunnel, acl, acl_stateful, routing, snat, load_balancer, dhcp, reachability, document, releases, plain]
    lab_verify_chassis: []
    lab_absent_stopped: true
