---
# Routes and policies. tests/support/judges/upstream_cases.py describes the format.
- source: "ovn.at: 1 HV, 1 LS, 2 lport/LS, 1 LR"
  switches: {lan: {vm1: 10.0.1.11, vm2: 10.0.2.11}}
  routers: {core: {lan: 10.0.1.1/24 10.0.2.1/24}}
  states:
    - allow: [vm1 to vm2 udp/700]
    - routers: {core: {enabled: false}}
      deny: [vm1 to vm2 udp/700]

- source: "ovn.at: 1 HV, 2 LSs, 1 lport/LS, 1 LR"
  switches: {near: {vm1: 10.0.1.11}, far: {vm2: 10.0.2.11}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24}}
  states:
    - allow: [vm1 to vm2 udp/700]
    - routers: {core: {enabled: false}}
      deny: [vm1 to vm2 udp/700]

- source: "ovn.at: router port unreachable"
  switches: {near: {vm1: 10.0.1.11 fd00:0:1::11}, far: {vm2: 10.0.2.11 fd00:0:2::11 hv2}}
  routers: {core: {near: 10.0.1.1/24 fd00:0:1::1/64, far: 10.0.2.1/24 fd00:0:2::1/64}}
  deny: ["vm1 to 10.0.1.1,fd00:0:1::1 udp/700 by=ip_input verdict=rejected", "vm2 to 10.0.2.1,fd00:0:2::1 tcp/700 sctp/700 by=ip_input verdict=rejected"]

- source: "ovn.at: icmp_reply: 1 HVs, 2 LSs, 1 lport/LS, 1 LR"
  switches: {near: {vm1: 10.0.1.11}, far: {vm2: 10.0.2.11}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24}}
  allow: ["vm1,vm2 to 10.0.1.1,10.0.2.1 icmp verdict=answered"]

- source: "ovn.at: policy-based routing: 1 HVs, 2 LSs, 1 lport/LS, 1 LR"
  switches: {near: {vm1: 10.0.1.11}, far: {vm2: 10.0.2.11}, aside: {filter: 10.0.3.11}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24, aside: 10.0.3.1/24}}
  states:
    - routers: {core: {policies: [[5, drop, &across ip4.src == 10.0.1.0/24 && ip4.dst == 10.0.2.0/24]]}}
      deny: [vm1 to vm2 udp/700 by=policy]
    - routers: {core: {policies: [[5, drop, *across], [6, allow, *across]]}}
      allow: [vm1 to vm2 udp/700]
    - routers: {core: {policies: [[5, drop, *across], [6, allow, *across], [7, reroute, *across, {nexthops: [10.0.3.11]}]]}}
      arrives: [vm1 to 10.0.2.11 udp/700 at=filter verdict=unknown]
    - since: "25.03"
      routers: {core: {policies: [[1, drop, "1", {chain: shut}], [2, allow, "1", {chain: wide}], [5, jump, *across, {jump_chain: shut}]]}}
      deny: [vm1 to vm2 udp/700 by=policy]
    - since: "25.03"
      routers:
        core:
          policies:
            - [1, drop, "1", {chain: shut}]
            - [2, allow, "1", {chain: wide}]
            - [5, jump, *across, {jump_chain: shut}]
            - [6, jump, *across, {jump_chain: wide}]
      allow: [vm1 to vm2 udp/700]

- source: "ovn.at: policy-based routing IPv6: 1 HVs, 3 LSs, 1 lport/LS, 1 LR"
  switches: {near: {vm1: "fd00:0:1::11"}, far: {vm2: "fd00:0:2::11"}, aside: {filter: "fd00:0:3::11"}}
  routers: {core: {near: "fd00:0:1::1/64", far: "fd00:0:2::1/64", aside: "fd00:0:3::1/64"}}
  states:
    - routers: {core: {policies: [[5, drop, &across6 "ip6.src == fd00:0:1::/64 && ip6.dst == fd00:0:2::/64"]]}}
      deny: [vm1 to vm2 udp/700 by=policy]
    - routers: {core: {policies: [[5, drop, *across6], [6, allow, *across6]]}}
      allow: [vm1 to vm2 udp/700]
    - routers: {core: {policies: [[5, drop, *across6], [6, allow, *across6], [7, reroute, *across6, {nexthops: ["fd00:0:3::11"]}]]}}
      arrives: ["vm1 to fd00:0:2::11 udp/700 at=filter verdict=unknown"]

- source: "ovn.at: 3 HVs, 3 LRs connected via LS, source IP based routes"
  switches: {red: {red1: 10.0.1.11}, blue: {blue1: 10.0.2.11}, link: {}, west: {west1: 10.0.8.11 hv2}, east: {east1: 10.0.8.12 hv3}}
  routers:
    core:
      red: 10.0.1.1/24
      blue: 10.0.2.1/24
      link: 10.0.7.1/24
      static_routes: [[10.0.1.0/24, 10.0.7.2, {policy: src-ip}], [10.0.2.0/24, 10.0.7.3, {policy: src-ip}]]
    edge1: {link: 10.0.7.2/24, west: 10.0.8.1/24, options: {chassis: hv2}, static_routes: [[10.0.0.0/22, 10.0.7.1]]}
    edge2: {link: 10.0.7.3/24, east: 10.0.8.2/24, options: {chassis: hv3}, static_routes: [[10.0.0.0/22, 10.0.7.1]]}
  allow: ["red1 to blue1,west1 udp/700", blue1 to east1 udp/700]

- source: "ovn.at: /32 router IP address"
  switches: {near: {vm1: 10.0.1.11}, far: {vm2: 10.0.5.11 hv2}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/32, static_routes: [[0.0.0.0/0, 10.0.5.11, {output_port: core-far}]]}}
  arrives: [vm1 to vm2 udp/700 at=vm2]

- source: "ovn.at: ECMP static routes"
  switches: {near: {vm1: 10.0.1.11}, far: {hop1: 10.0.2.11, hop2: 10.0.2.12}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24, static_routes: [[10.0.9.0/24, 10.0.2.11], [10.0.9.0/24, 10.0.2.12]]}}
  arrives: [vm1 to 10.0.9.9 tcp/700]

- source: "ovn.at: route tables -- <main> route table routes"
  switches: {near: {vm1: 10.0.1.11}, far: {hop1: 10.0.2.11, hop2: 10.0.2.12}}
  routers:
    core:
      near: {host: 10.0.1.1/24, options: {route_table: own}}
      far: 10.0.2.1/24
      static_routes: [[0.0.0.0/0, 10.0.2.11], [10.0.8.8/32, 10.0.2.12, {route_table: own}]]
  arrives: [vm1 to 10.0.8.8 icmp at=hop2, hop1 to 10.0.9.9 icmp at=hop1]
  deny: [vm1 to 10.0.9.9 icmp by=ip_routing]

- source: "ovn.at: route tables IPv6 -- overlapping subnets"
  switches: {red: {red1: "fd00:0:1::11"}, blue: {blue1: "fd00:0:2::11"}, west: {hop1: "fd00:0:3::11"}, east: {hop2: "fd00:0:4::11"}}
  routers:
    core:
      red: {host: "fd00:0:1::1/64", options: {route_table: first}}
      blue: {host: "fd00:0:2::1/64", options: {route_table: second}}
      west: fd00:0:3::1/64
      east: fd00:0:4::1/64
      static_routes: [["fd00:0:9::/64", "fd00:0:3::11", {route_table: first}], ["fd00:0:9::/64", "fd00:0:4::11", {route_table: second}]]
  arrives: ["red1 to fd00:0:9::9 icmp at=hop1", "blue1 to fd00:0:9::9 icmp at=hop2"]

- source: "ovn.at: 2 HVs, 2 LS, 1 lport/LS, 2 peer LRs, IPv4 over IPv6"
  since: "25.03"
  switches: {near: {vm1: 10.0.1.11}, far: {vm2: 10.0.2.11 hv2}}
  routers:
    core1: {near: 10.0.1.1/24, core2: "fd00:0:7::1/64", static_routes: [[0.0.0.0/0, "fd00:0:7::2"]]}
    core2: {far: 10.0.2.1/24, core1: "fd00:0:7::2/64", static_routes: [[0.0.0.0/0, "fd00:0:7::1"]]}
  states: &disabled
    - allow: [vm1 to vm2 udp/700]
    - switches: {far: {vm2: {host: 10.0.2.11 hv2, enabled: false}}}
      deny: [vm1 to vm2 udp/700]

- source: "ovn.at: 2 HVs, 2 LS, 1 lport/LS, LRs connected via LS, IPv4 over IPv6, ECMP"
  since: "25.03"
  switches: {near: {vm1: 10.0.1.11}, far: {vm2: 10.0.2.11 hv2}, link1: {}, link2: {}}
  routers:
    core1: {near: 10.0.1.1/24, link1: "fd00:0:7::1/64", link2: "fd00:0:8::1/64", static_routes: [[0.0.0.0/0, "fd00:0:7::2"], [0.0.0.0/0, "fd00:0:8::2"]]}
    core2: {far: 10.0.2.1/24, link1: "fd00:0:7::2/64", link2: "fd00:0:8::2/64", static_routes: [[0.0.0.0/0, "fd00:0:7::1"], [0.0.0.0/0, "fd00:0:8::1"]]}
  states: *disabled

- source: "ovn.at: 2 HVs, 2 lports/HV, localnet ports, DVR chassis mac"
  switches:
    red: {wire1: localnet fabric 31, vm1: {host: 10.0.1.11, port_security: [<vm1>]}}
    blue: {wire2: localnet fabric 32, vm2: {host: 10.0.2.11 hv2, port_security: [<vm2>]}}
  routers: {core: {red: 10.0.1.1/24, blue: 10.0.2.1/24}}
  allow: [vm1 to vm2 udp/700]
