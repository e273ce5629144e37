---
# Switches and their port types. tests/support/judges/upstream_cases.py describes the format.
- source: "ovn.at: 3 HVs, 1 LS, 3 lports/HV"
  note: UDP ports replace the Ethernet types that select the ACLs.
  switches:
    lan:
      open1: 10.0.1.11 unknown
      open2: 10.0.1.21 unknown hv2
      tied1: {host: 10.0.1.12, port_security: [<tied1>]}
      tied2: {host: 10.0.1.22 hv2, port_security: [<tied2>]}
      tied3: {host: 10.0.1.33 hv3, port_security: [<tied3>]}
      acls:
        - [from-lport, 50, drop, udp.dst == 701]
        - [from-lport, 50, drop, udp.dst == 702 && inport == "open1"]
        - [to-lport, 50, drop, udp.dst == 703 && outport == "tied3"]
        - [to-lport, 50, drop, udp.dst == 704 && eth.src == $untied && outport == "tied3"]
        - [to-lport, 50, drop, udp.dst == 705 && outport == @shielded]
  address_sets: {untied: [<open1>, <open2>]}
  port_groups: {shielded: {ports: [tied2, tied3]}}
  allow: ["open1,tied1,tied2 to open2,tied3 udp/700", open2 to tied1 udp/702 udp/703 udp/704 udp/705, tied1 to tied3 udp/704]
  arrives:
    - open1 to tied2 udp/700 source_mac=02:00:00:00:99:01 at=tied2
    - tied1 to 255.255.255.255,224.0.0.99 udp/700 at=open1,open2,tied2,tied3
    - tied1 to 255.255.255.255 udp/703 at=open1,open2,tied2
  deny:
    - open1,tied2 to tied1,255.255.255.255 udp/701 by=acl
    - open1 to tied1,255.255.255.255 udp/702 by=acl
    - open2 to tied3 udp/703 udp/704 by=acl
    - tied1 to tied2,tied3 udp/705 by=acl
    - tied1 to open2,224.0.0.99 udp/700 source_mac=02:00:00:00:99:02 by=port_sec

- source: "ovn.at: portsecurity : 3 HVs, 1 LS, 3 lports/HV"
  switches:
    lan:
      open1: 10.0.1.11 fd00:0:1::11 unknown
      open2: 10.0.1.21 fd00:0:1::21 unknown hv2
      tied1: {host: 10.0.1.12, port_security: [<tied1>]}
      tied2: {host: 10.0.1.22 fd00:0:1::22 hv2, port_security: [<tied2>]}
      strict:
        host: hv3
        addresses: [<strict> 10.0.1.33, "02:00:00:00:98:33 fd00:0:1::33"]
        port_security: [<strict> 10.0.1.33, "02:00:00:00:98:33 fd00:0:1::33"]
      ranged: {host: 10.0.1.13, port_security: ["<ranged> 10.0.1.13 10.0.2.4/24 10.0.3.0/24 fd00:0:1::/64"]}
  allow: [strict to open2 udp/700 ip_version=6, open1 to strict udp/700 ip_version=6, strict to ranged udp/700]
  arrives:
    - open1 to open2 udp/700 source=10.0.1.77 at=open2
    - tied1 to tied2 udp/700 source=10.0.1.78 at=tied2
    - ranged to strict udp/700 source=10.0.3.14 at=strict
    - ranged to strict udp/700 source=fd00:0:1::14 at=strict
    - strict to 10.0.2.4,10.0.3.15 udp/700 at=ranged
  deny:
    - strict to tied2 udp/700 source=fd00:0:1::33 source_mac=<strict> by=port_sec
    - strict to open2 udp/700 source=fd00:0:1::99 source_mac=02:00:00:00:98:33 by=port_sec
    - strict to tied2 udp/700 source=10.0.1.33 source_mac=02:00:00:00:98:34 by=port_sec

- source: "ovn.at: 2 HVs, 4 lports/HV, localnet ports"
  switches:
    flat: {wire1: localnet fabric, flat1: 10.0.1.11, flat2: 10.0.1.12, flat3: 10.0.1.13 hv2}
    tagged: {wire2: localnet fabric 30, tagged1: 10.0.1.21, tagged2: 10.0.1.22, tagged3: 10.0.1.23 hv2}
    beside: {wire3: localnet fabric, beside1: 10.0.1.31, beside2: 10.0.1.32 hv2}
  allow: ["flat1 to flat2,flat3,beside1,beside2 udp/700", "tagged1 to tagged2,tagged3 udp/700", beside2 to flat1 udp/700]
  misses: ["flat1,flat3 to tagged1,tagged3 udp/700", "tagged1,tagged3 to flat1,flat3 udp/700"]

- source: "ovn.at: 3 HVs, 1 VIFs/HV, 1 software GW, 1 LS"
  switches:
    lan:
      vm1: 10.0.1.11
      vm2: 10.0.1.12 hv2
      bridge: {type: l2gateway, addresses: [unknown], options: {network_name: rack, l2gateway-chassis: hv3}}
  allow: [vm1 to vm2 udp/700, "vm1,vm2 to 10.0.1.200 udp/700 at=bridge", "bridge to vm1,vm2 udp/700 source=10.0.1.201 source_mac=02:00:00:00:99:03"]
  arrives: ["vm1 to 255.255.255.255 udp/700 at=bridge,vm2"]

- source: "ovn.at: vtep: 3 HVs, 1 VIFs/HV, 1 GW, 1 LS"
  switches:
    lan:
      vm1: 10.0.1.11
      vm2: 10.0.1.12 hv2
      hardware: {type: vtep, addresses: [unknown], options: {vtep-physical-switch: rack, vtep-logical-switch: servers}}
  routers: {core: {lan: 10.0.1.1/24 hv1}}
  allow: [vm1 to vm2 udp/700]
  arrives: ["vm1,vm2 to 10.0.1.200 udp/700 at=hardware", "vm1 to 255.255.255.255 udp/700 at=hardware,vm2"]

- source: "ovn.at: spine-leaf: 3 HVs, 3 LSs, connected via distributed spine switch"
  since: "25.03"
  switches:
    trunk: {down1: {type: switch, peer: up1}, down2: {type: switch, peer: up2}}
    leaf1: {up1: {type: switch, peer: down1}, vm1: 10.0.1.11, vm2: 10.0.1.12}
    leaf2: {up2: {type: switch, peer: down2}, vm3: 10.0.1.13 hv2, vm4: 10.0.1.14 hv2}
  allow: [vm1 to vm3 udp/700 at=vm3]

- source: "ovn.at: nested containers"
  switches:
    hosts: {node1: 10.0.1.11, node2: 10.0.1.12 hv2}
    red:
      red1: {host: 10.0.2.11, parent_name: node1, tag_request: 5}
      red2: {host: 10.0.2.12, parent_name: node2, tag_request: 6}
    blue:
      blue1: {host: 10.0.3.11, parent_name: node1, tag_request: 6}
      blue2: {host: 10.0.3.12, parent_name: node2, tag_request: 5}
      plain: 10.0.3.13
  routers: {core: {hosts: 10.0.1.1/24, red: 10.0.2.1/24, blue: 10.0.3.1/24}}
  allow: ["red1 to red2,blue1,blue2,node1 udp/700", blue1 to plain udp/700, node1 to blue1 udp/700]
  arrives: [red1 to 255.255.255.255 udp/700 at=red2]

- source: "ovn.at: 2 HVs, 1 lport/HV, localport ports"
  switches:
    lan:
      agent: {host: 10.0.1.2, type: localport}
      vm1: {host: 10.0.1.11, port_security: [<vm1>]}
      vm2: {host: 10.0.1.12 hv2, port_security: [<vm2>]}
  allow: [vm1 to vm2 udp/700, "vm1,vm2 to agent udp/700"]

- source: "ovn.at: localport doesn't suppress ARP directed to external port"
  note: The replies of the localport replace its ARP frames to the MAC address of the external port.
  switches:
    lan: {wire: localnet fabric, agent: {host: 10.0.1.2, type: localport}, metal: {host: 10.0.1.11, type: external, ha_chassis_group: keepers}}
  rows: {ha_chassis_groups: [{name: keepers, ha_chassis: [{chassis_name: hv1, priority: 1}]}]}
  allow: [metal to agent udp/700]
