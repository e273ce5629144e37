---
all:
  vars:
    ansible_user: root # or a user with sudo
    ansible_python_interpreter: /usr/bin/python3
    ovn_controller_datapath: netdev # only for the demo, which has no kernel module
    ovn_controller_encap_interface: phy0 # without it, the tunnels use ovn_address

outside:
  hosts:
    r1:

ovn_central:
  hosts:
    c1: {ovn_address: 10.194.0.11}
    c2: {ovn_address: 10.194.0.12}
    c3: {ovn_address: 10.194.0.13}

gateways:
  vars:
    ovn_controller_gateway: true
    ovn_controller_bridge_mappings:
      - {network: public, bridge: br-ex, interfaces: [ext0]}
  hosts:
    h1:
    h2:

ovn_chassis:
  hosts:
    h1: {ovn_address: 10.194.0.21}
    h2: {ovn_address: 10.194.0.22}
