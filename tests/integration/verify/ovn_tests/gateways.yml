---
# Gateways and NAT. tests/support/judges/upstream_cases.py describes the format.
- source: "ovn.at: vlan traffic for external network with distributed router gateway port"
  switches: {lan: {wire1: localnet tenants 31, vm1: 10.0.1.11}, uplink: {wire2: localnet fabric}, beyond: {wire3: localnet fabric, hop: 10.0.8.254 hv3}}
  routers:
    core:
      lan: {host: 10.0.1.1/24, options: {reside-on-redirect-chassis: "true"}}
      uplink: 10.0.8.1/24 hv2
      static_routes: [[0.0.0.0/0, 10.0.8.254, {output_port: core-uplink}]]
      nat: [[snat, 10.0.8.1, 10.0.1.0/24]]
  arrives: [vm1 to 10.0.9.9 tcp/700 at=hop verdict=unknown]

- source: "ovn.at: ovn -- lr multiple gw ports"
  switches:
    lan: {vm1: {host: 10.0.1.11, port_security: [<vm1>]}}
    uplink1: {wire1: localnet fabric 31}
    uplink2: {wire2: localnet fabric 32}
    beyond1: {wire3: localnet fabric 31, peer1: 10.0.7.11}
    beyond2: {wire4: localnet fabric 32, peer2: 10.0.8.11}
  routers: {core: {lan: 10.0.1.1/24, uplink1: 10.0.7.1/24 hv2, uplink2: 10.0.8.1/24 hv3}}
  arrives: ["vm1 to peer1,peer2 udp/700"]

- source: "ovn.at: Stateless Floating IP"
  switches: {lan: {wire1: localnet fabric 31, vm1: 10.0.1.11}, uplink: {wire2: localnet fabric 32}, beyond: {wire3: localnet fabric 32, peer1: 10.0.8.11 hv3}}
  routers:
    core:
      lan: 10.0.1.1/24
      uplink: {host: 10.0.8.1/24 hv2, options: {redirect-type: bridged}}
      nat: [[dnat_and_snat, 10.0.8.50, 10.0.1.11, {options: {stateless: "true"}}]]
  arrives: [vm1 to peer1 udp/700]

- source: "system-ovn.at: 2 LRs connected via LS, gateway router, SNAT and DNAT"
  switches: {red: {red1: 10.0.1.11}, blue: {blue1: 10.0.2.11}, link: {}, west: {west1: 10.0.8.11}}
  routers:
    core: {red: 10.0.1.1/24, blue: 10.0.2.1/24, link: 10.0.7.1/24, static_routes: [[10.0.8.0/24, 10.0.7.2], [10.0.9.0/24, 10.0.7.2]]}
    edge:
      link: 10.0.7.2/24
      west: 10.0.8.1/24
      options: {chassis: hv1}
      static_routes: [[10.0.0.0/22, 10.0.7.1]]
      nat: [[dnat, 10.0.9.2, 10.0.1.11], [snat, 10.0.9.1, 10.0.2.11]]
  allow: ["west1 to red1,10.0.9.2 icmp at=red1", blue1 to west1 icmp, blue1 to 10.0.9.2 icmp at=red1]

- source: "system-ovn.at: multiple gateway routers, SNAT and DNAT"
  switches: {red: {red1: 10.0.1.11}, blue: {blue1: 10.0.2.11}, link: {}, west: {west1: 10.0.8.11}, east: {east1: 10.0.8.12}}
  routers:
    core:
      red: 10.0.1.1/24
      blue: 10.0.2.1/24
      link: 10.0.7.1/24
      static_routes: [[10.0.1.0/24, 10.0.7.2, {policy: src-ip}], [10.0.2.0/24, 10.0.7.3, {policy: src-ip}]]
    edge1:
      link: 10.0.7.2/24
      west: 10.0.8.1/24
      options: {chassis: hv1, dnat_force_snat_ip: 10.0.7.2}
      static_routes: [[10.0.0.0/22, 10.0.7.1]]
      nat: [[dnat, 10.0.9.2, 10.0.1.11], [snat, 10.0.9.1, 10.0.1.11]]
    edge2:
      link: 10.0.7.3/24
      east: 10.0.8.2/24
      options: {chassis: hv1, dnat_force_snat_ip: 10.0.7.3}
      static_routes: [[10.0.0.0/22, 10.0.7.1]]
      nat: [[dnat, 10.0.9.3, 10.0.1.11], [snat, 10.0.9.4, 10.0.2.11]]
  allow: [west1 to 10.0.9.2 icmp at=red1, east1 to 10.0.9.3 icmp at=red1, blue1 to east1 icmp, red1 to west1 icmp]

- source: "system-ovn.at: DNAT and SNAT on distributed router - N/S"
  switches: {red: {red1: 10.0.1.11, red2: 10.0.1.12}, blue: {blue1: 10.0.2.11}, uplink: {peer1: 10.0.8.11}}
  routers:
    core:
      red: 10.0.1.1/24
      blue: 10.0.2.1/24
      uplink: 10.0.8.1/24 hv1
      static_routes: [[10.0.9.0/24, 10.0.8.11]]
      nat:
        - [dnat_and_snat, 10.0.8.51, 10.0.1.11, {logical_port: red1, external_mac: "02:00:00:00:97:01"}]
        - [dnat_and_snat, 10.0.8.52, 10.0.1.12, {logical_port: red2, external_mac: "02:00:00:00:97:02"}]
        - [snat, 10.0.8.1, 0.0.0.0/0]
  allow: [peer1 to 10.0.8.51 icmp tcp/700 udp/700 at=red1, "red2,blue1 to peer1 icmp tcp/700 udp/700", red1 to 10.0.9.9 icmp at=peer1]
  states:
    - {}
    - since: "25.03"
      allow: ["peer1 to red1,blue1 icmp tcp/700 udp/700"]

- source: "system-ovn.at: DNAT and SNAT on distributed router - E/W - IPv6"
  switches: {red: {red1: "fd00:0:1::11", red2: "fd00:0:1::12"}, blue: {blue1: "fd00:0:2::11"}, uplink: {peer1: "fd00:0:8::11"}}
  routers: {core: {red: "fd00:0:1::1/64", blue: "fd00:0:2::1/64", uplink: "fd00:0:8::1/64 hv1"}}
  states:
    - note: As in the test of OVN 23.03.
      routers:
        core:
          nat:
            - &first [dnat_and_snat, "fd00:0:8::51", "fd00:0:1::11", {logical_port: red1, external_mac: "02:00:00:00:97:03"}]
            - &second [dnat_and_snat, "fd00:0:8::52", "fd00:0:2::11", {logical_port: blue1, external_mac: "02:00:00:00:97:04"}]
            - [snat, "fd00:0:8::1", "fd00:0:1::/64"]
            - [snat, "fd00:0:8::1", "fd00:0:2::/64"]
    - since: "25.03"
      routers: {core: {nat: [*first, *second, [snat, "fd00:0:8::1", "::/0"]]}}
  allow: ["red1,red2 to blue1,fd00:0:8::52 icmp at=blue1", blue1 to red2 icmp]

- source: "system-ovn.at: DNAT LR hairpin IPv4"
  switches: {lan: {vm1: 10.0.1.11, vm2: 10.0.1.12}, uplink: {hop: 10.0.8.254}}
  routers: {core: {lan: 10.0.1.1/24, uplink: 10.0.8.1/24 hv1, static_routes: [[0.0.0.0/0, 10.0.8.254]]}}
  states:
    - routers: {core: {nat: [[snat, 10.0.8.1, 10.0.1.0/24], [dnat_and_snat, 10.0.9.50, 10.0.1.12]]}}
      allow: [vm1 to 10.0.9.50 icmp at=vm2]
    - routers: {core: {nat: [[snat, 10.0.8.1, 10.0.1.0/24], [dnat_and_snat, 10.0.9.50, 10.0.1.12, {options: {stateless: "true"}}]]}}
      allow: ["vm1,vm2 to 10.0.9.50 icmp at=vm2"]

- source: "system-ovn.at: virtual port with floating IP"
  switches:
    lan: {vm1: 10.0.1.11, vm2: 10.0.1.12, shared: {host: 10.0.1.50, type: virtual, options: {virtual-ip: 10.0.1.50, virtual-parents: "vm1,vm2"}}}
    uplink: {wire: localnet fabric}
  routers:
    core: {lan: 10.0.1.1/24, uplink: 10.0.8.1/24 hv1, nat: [[dnat_and_snat, 10.0.8.50, 10.0.1.50, {logical_port: shared, external_mac: "02:00:00:00:97:05"}]]}
  allow: ["wire to 10.0.1.50,10.0.8.50 icmp source=10.0.8.200 source_mac=02:00:00:00:99:04"]

- source: "system-ovn.at: NAT arbitrary match - IPv4"
  note: The rules match the destination port instead of the source port.
  since: "24.09"
  switches: {lan: {vm1: 10.0.1.11, vm2: 10.0.1.12}, uplink: {wire: localnet fabric}}
  routers: {core: {lan: 10.0.1.1/24, uplink: 10.0.8.1/24 hv1, nat: [[dnat, 10.0.8.50, 10.0.1.11], [dnat, 10.0.8.50, 10.0.1.12, {match: tcp.dst == 701}]]}}
  allow:
    - wire to 10.0.8.50 tcp/700 source=10.0.8.200 source_mac=02:00:00:00:99:05 at=vm1
    - wire to 10.0.8.50 tcp/701 source=10.0.8.200 source_mac=02:00:00:00:99:05 at=vm2

- source: "system-ovn.at: Gateway router with dynamic_neigh_routers"
  switches: {node: {pod: 10.0.1.11}, link: {}, uplink: {wire: localnet fabric}}
  routers:
    core: {node: 10.0.1.1/24 hv1, link: 10.0.7.1/24, static_routes: [[10.0.1.0/24, 10.0.7.2, {policy: src-ip}]]}
    edge:
      link: 10.0.7.2/24
      uplink: 10.0.8.1/24
      options: {chassis: hv1, lb_force_snat_ip: router_ip, snat-ct-zone: "0", dynamic_neigh_routers: "true"}
      static_routes: [[10.0.0.0/22, 10.0.7.1]]
      nat: [[snat, 10.0.8.1, 10.0.0.0/22]]
  allow: [pod to 10.0.8.200 icmp at=wire]
