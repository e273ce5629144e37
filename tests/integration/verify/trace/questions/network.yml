---
# The network of questions.yml. hv1 and hv2 have workloads, gw1 and gw2 are gateways, and a physical network connects them.
chassis: [hv1, hv2, gw1, gw2]
# Logical ports by chassis. A child port is reached through an interface of its parent, and the ports of physical networks through `world`, with a VLAN.
places:
  hv1: [vm1, vm2, safe, meta, "off", a1, pv, w1, x1, x3, o1, cam]
  hv2: [vm3, open, a2, spy, x2, x4, n1]
behind:
  box: [vm2, 7]
  float: [vm1, null]
  pub-net: [world, null]
  metal: [world, null]
  far-net: [world, 20]
  wide-net: [world, 30]
  ext-net: [world, 40]
  cast-net: [world, 50]
# Outside hosts. Routers have learned their addresses when they asked for `to`.
outside:
  - {source: 203.0.113.99, source_mac: "02:00:00:00:99:99", to: 203.0.113.1}
  - {source: "2001:db8:3::99", source_mac: "02:00:00:00:99:99", to: "2001:db8:3::1"}
  - {source: 198.51.100.99, source_mac: "02:00:00:00:99:20", to: 198.51.100.1, vlan: 20}
  - {source: 192.0.2.99, source_mac: "02:00:00:00:99:40", to: 192.0.2.2, vlan: 40}
  - {source: 203.0.113.98, source_mac: "02:00:00:00:99:98"}
  - {source: 10.6.0.99, source_mac: "02:00:00:00:99:30", vlan: 30}
  - {source: 203.0.113.44, source_mac: "02:00:00:00:03:44"}
  - {source: 10.6.0.21, source_mac: "02:00:00:00:06:21"} # n1 in another switch: the first one sends its packets to the physical network, too
claims: {vm1: 10.1.0.50}
later:
  - since: 25.03
    document:
      dhcp_relays:
        - {name: office, servers: 10.2.0.12}
      logical_switches:
        - name: office
          other_config: {dhcp_relay_port: office-r}
          ports:
            - {name: o1, addresses: ["02:00:00:00:0a:11 10.7.0.11"]}
            - {name: office-r, type: router, addresses: [router], options: {router-port: r-office}}
      logical_routers:
        - name: r
          ports: [{name: r-office, mac: "02:00:00:00:0a:01", networks: [10.7.0.1/24], dhcp_relay: office}]
  - since: 26.03
    document:
      mirrors:
        - {name: spy, type: lport, filter: both, sink: spy}
      load_balancers:
        - name: spread
          protocol: tcp
          vips: {"10.96.0.20:80": "10.1.0.11:8080,10.1.0.12:8080"}
          ip_port_mappings: {10.1.0.11: x1, 10.1.0.12: x2}
          options: {distributed: "true"}
      logical_switches:
        - {name: lan, ports: [{name: vm2, mirror_rules: [spy]}]}
        - {name: probe, ports: [{name: spy}]}
        - {name: wide, ports: [{name: wide-next, type: switch, peer: next-wide}]}
        - name: next
          ports:
            - {name: next-wide, type: switch, peer: wide-next}
            - {name: n1, addresses: ["02:00:00:00:06:21 10.6.0.21"]}
      logical_routers:
        - {name: t, load_balancer: [spread]}
mirrors: [spy]
document:
  nb_global:
    options: {bfd-mult: 60} # a busy machine must not cause a failover
  address_sets:
    - {name: partners, addresses: [198.18.7.0/24]}
  dhcp_options:
    - {name: lan4, cidr: 10.1.0.0/24, options: {server_id: 10.1.0.1, server_mac: "02:00:00:00:01:01", lease_time: 3600, router: 10.1.0.1}}
    - {name: lan6, cidr: "2001:db8:1::/64", options: {server_id: "02:00:00:00:01:01"}}
    - {name: pub4, cidr: 203.0.113.0/24, options: {server_id: 203.0.113.1, server_mac: "02:00:00:00:03:01", lease_time: 3600, router: 203.0.113.1}}
  ha_chassis_groups:
    - {name: outer, ha_chassis: [{chassis_name: gw1, priority: 2}, {chassis_name: gw2, priority: 1}]}
  chassis_template_vars:
    - {chassis: hv1, variables: {NODE: 10.77.0.1, BACK: "10.2.0.11:8080"}}
    - {chassis: hv2, variables: {NODE: 10.77.0.2, BACK: "10.2.0.12:8080"}}
  load_balancers:
    - {name: shop, protocol: tcp, vips: {"10.96.0.9:80": "10.2.0.11:8080,10.2.0.12:8080"}}
    - {name: shop6, protocol: tcp, vips: {"[2001:db8:96::9]:80": "[2001:db8:2::11]:8080"}}
    - {name: front, protocol: tcp, vips: {"203.0.113.30:80": "10.2.0.11:8080", "198.51.100.30:80": "10.2.0.11:8080"}}
    - {name: front6, protocol: tcp, vips: {"[2001:db8:3::30]:80": "[2001:db8:2::11]:8080"}}
    - {name: near, protocol: tcp, vips: {"10.96.0.10:80": "10.2.0.11:8080,10.2.0.12:8080", "10.1.0.100:80": "10.2.0.11:8080"}}
    - {name: near6, protocol: tcp, vips: {"[2001:db8:96::10]:80": "[2001:db8:2::12]:8080"}}
    - {name: names, protocol: udp, vips: {"10.96.0.9:53": "10.2.0.12:5353"}}
    - {name: flows, protocol: sctp, vips: {"10.96.0.9:99": "10.2.0.12:8080"}}
    - {name: whole, vips: {"10.96.0.11": "10.2.0.12"}}
    - {name: closed, protocol: tcp, vips: {"10.96.0.12:80": ""}}
    - {name: refuses, protocol: tcp, vips: {"10.96.0.13:80": ""}, options: {reject: "true"}}
    - {name: sticky, protocol: tcp, vips: {"10.96.0.14:80": "10.2.0.11:8080"}, options: {affinity_timeout: "60"}}
    - {name: hairpin, protocol: tcp, vips: {"10.96.0.15:80": "10.1.0.11:8080"}, options: {hairpin_snat_ip: 169.254.0.9}}
    - {name: fields, protocol: tcp, vips: {"10.96.0.16:80": "10.2.0.12:8080"}, selection_fields: [ip_src, ip_dst]}
    - {name: events, protocol: tcp, vips: {"10.96.0.17:80": ""}, options: {event: "true"}}
    - {name: nodes, protocol: tcp, vips: {"^NODE:30080": "^BACK"}, options: {template: "true", address-family: ipv4}}
    - {name: gate, protocol: tcp, vips: {"192.0.2.30:80": "10.2.0.11:8080"}}
    - {name: plain, protocol: tcp, vips: {"192.0.2.31:80": "10.2.0.11:8080"}, options: {skip_snat: "true"}}
    - {name: silent, protocol: tcp, vips: {"192.0.2.32:80": "10.2.0.11:8080"}, options: {neighbor_responder: none}}
    - {name: all, protocol: tcp, vips: {"10.96.0.18:80": "10.2.0.11:8080"}, options: {neighbor_responder: all, add_route: "true", ct_flush: "true"}}
    - {name: loose, protocol: tcp, vips: {"203.0.113.32:80": "10.2.0.11:8080"}, options: {use_stateless_nat: "true"}}
    - name: sick
      protocol: tcp
      vips: {"10.96.0.19:80": "10.2.0.11:8080,10.2.0.12:8080"}
      ip_port_mappings: {10.2.0.11: "a1:10.2.0.2", 10.2.0.12: "a2:10.2.0.2"}
      health_checks: [{vip: "10.96.0.19:80", options: {interval: 1, timeout: 1, success_count: 1, failure_count: 1}}]
  port_groups:
    - name: apps
      ports: [a1, a2]
      acls:
        - {direction: to-lport, priority: 1001, match: "outport == @apps && tcp.dst == {80, 8080}", action: allow-related}
        - {direction: to-lport, priority: 1001, match: "outport == @apps && udp", action: allow-related}
        - {direction: to-lport, priority: 1001, match: "outport == @apps && (icmp4 || icmp6)", action: allow-related}
        - {direction: to-lport, priority: 1001, match: "outport == @apps && sctp.dst == 8080", action: allow-related}
        - {direction: to-lport, priority: 1000, match: "outport == @apps && tcp.dst == 23", action: reject}
        - {direction: to-lport, priority: 1000, match: "outport == @apps && sctp.dst == 23", action: reject}
        - {direction: to-lport, priority: 999, match: "outport == @apps && ip", action: drop}
        - {direction: from-lport, priority: 1000, match: "inport == @apps && tcp.dst == 25", action: reject}
  logical_switches:
    - name: lan
      load_balancer: [near, near6, names, flows, whole, closed, refuses, sticky, hairpin, fields, events, nodes, all, sick]
      ports:
        - {name: vm1, addresses: ["02:00:00:00:01:11 10.1.0.11 2001:db8:1::11"], dhcpv4_options: lan4, dhcpv6_options: lan6}
        - {name: vm2, addresses: ["02:00:00:00:01:12 10.1.0.12 2001:db8:1::12"]}
        - {name: vm3, addresses: ["02:00:00:00:01:13 10.1.0.13 2001:db8:1::13"]}
        - name: safe
          addresses: ["02:00:00:00:01:14 10.1.0.14 2001:db8:1::14"]
          port_security: ["02:00:00:00:01:14 10.1.0.14 2001:db8:1::14"]
          dhcpv4_options: lan4
          dhcpv6_options: lan6
        - {name: meta, type: localport, addresses: ["02:00:00:00:01:15 10.1.0.15"]}
        - {name: "off", addresses: ["02:00:00:00:01:16 10.1.0.16"], enabled: false}
        - {name: open, addresses: [unknown]}
        - {name: box, parent_name: vm2, tag_request: 7, addresses: ["02:00:00:00:01:18 10.1.0.18"], dhcpv4_options: lan4}
        - {name: ghost, addresses: ["02:00:00:00:01:19 10.1.0.19"]}
        - {name: float, type: virtual, options: {virtual-ip: 10.1.0.50, virtual-parents: "vm1,vm2"}}
        - {name: idle, type: virtual, options: {virtual-ip: 10.1.0.51, virtual-parents: "vm1,vm2"}}
        - {name: lan-r, type: router, addresses: [router], options: {router-port: r-lan}}
    - name: app
      ports:
        - {name: a1, addresses: ["02:00:00:00:02:11 10.2.0.11 2001:db8:2::11"]}
        - {name: a2, addresses: ["02:00:00:00:02:12 10.2.0.12 2001:db8:2::12"]}
        - {name: app-r, type: router, addresses: [router], options: {router-port: r-app}}
    - name: pub
      ports:
        - {name: pv, addresses: ["02:00:00:00:03:60 203.0.113.60"]}
        - {name: pub-r, type: router, addresses: [router], options: {router-port: r-pub}}
        - {name: pub-net, type: localnet, addresses: [unknown], options: {network_name: phys}}
        - {name: metal, type: external, addresses: ["02:00:00:00:03:44 203.0.113.44"], ha_chassis_group: outer, dhcpv4_options: pub4}
    - name: far
      ports:
        - {name: far-r, type: router, addresses: [router], options: {router-port: r-far}}
        - {name: far-net, type: localnet, addresses: [unknown], tag_request: 20, options: {network_name: phys}}
    - name: wide
      ports:
        - {name: w1, addresses: ["02:00:00:00:06:11 10.6.0.11"]}
        - {name: wide-net, type: l2gateway, addresses: [unknown], tag_request: 30, options: {network_name: phys, l2gateway-chassis: hv2}}
    - name: join
      ports:
        - {name: join-r, type: router, addresses: [router], options: {router-port: r-join}}
        - {name: join-g, type: router, addresses: [router], options: {router-port: g-join}}
    - name: ext
      ports:
        - {name: ext-g, type: router, addresses: [router], options: {router-port: g-ext}}
        - {name: ext-net, type: localnet, addresses: [unknown], tag_request: 40, options: {network_name: phys}}
    - name: film
      ports:
        - {name: cam, addresses: ["02:00:00:00:0b:11 10.8.0.11 2001:db8:8::11"]}
        - {name: film-m, type: router, addresses: [router], options: {router-port: m-film}}
    - name: cast
      ports:
        - {name: cast-m, type: router, addresses: [router], options: {router-port: m-cast}}
        - {name: cast-net, type: localnet, addresses: [unknown], tag_request: 50, options: {network_name: phys}}
    - name: tenant
      ports:
        - {name: x1, addresses: ["02:00:00:00:09:11 10.1.0.11"]}
        - {name: x2, addresses: ["02:00:00:00:09:12 10.1.0.12"]}
        - {name: x3, addresses: ["02:00:00:00:09:13 10.1.0.13"]}
        - {name: x4, addresses: ["02:00:00:00:09:14 10.1.0.14"]}
        - {name: tenant-t, type: router, addresses: [router], options: {router-port: t-tenant}}
  logical_routers:
    - name: r
      load_balancer: [shop, shop6, front, front6, loose]
      ports:
        - name: r-lan
          mac: "02:00:00:00:01:01"
          networks: [10.1.0.1/24, "2001:db8:1::1/64"]
          ipv6_ra_configs: {address_mode: slaac, send_periodic: "false"}
        - {name: r-app, mac: "02:00:00:00:02:01", networks: [10.2.0.1/24, "2001:db8:2::1/64"]}
        - {name: r-join, mac: "02:00:00:00:07:01", networks: [100.64.0.1/24, 100.65.0.1/24]}
        - name: r-pub
          mac: "02:00:00:00:03:01"
          networks: [203.0.113.1/24, "2001:db8:3::1/64"]
          gateway_chassis: [{chassis_name: gw1, priority: 2}, {chassis_name: gw2, priority: 1}]
        - {name: r-far, mac: "02:00:00:00:04:01", networks: [198.51.100.1/24], gateway_chassis: [{chassis_name: gw2, priority: 1}]}
      static_routes:
        - {ip_prefix: 0.0.0.0/0, nexthop: 203.0.113.99}
        - {ip_prefix: "::/0", nexthop: "2001:db8:3::99"}
        - {ip_prefix: 198.18.0.0/24, nexthop: 198.51.100.99}
        - {ip_prefix: 198.18.1.0/24, nexthop: 203.0.113.98}
        - {ip_prefix: 198.18.2.0/24, nexthop: 203.0.113.97}
        - {ip_prefix: 192.88.98.0/24, nexthop: 203.0.113.97}
        - {ip_prefix: 198.18.3.0/24, nexthop: discard}
        - {ip_prefix: 198.18.4.0/24, nexthop: 10.1.0.12}
        - {ip_prefix: 198.19.0.0/16, nexthop: 100.64.0.2}
        - {ip_prefix: 192.0.2.0/24, nexthop: 100.64.0.2}
      policies:
        - {priority: 200, match: "ip4.dst == 198.18.5.0/24", action: drop}
        - {priority: 200, match: "ip4.dst == 198.18.6.0/24", action: reroute, nexthops: [198.51.100.99]}
      nat:
        - {type: snat, external_ip: 203.0.113.10, logical_ip: 10.1.0.0/24, gateway_port: r-pub}
        - {type: dnat_and_snat, external_ip: 203.0.113.21, logical_ip: 10.1.0.11, gateway_port: r-pub}
        - {type: dnat_and_snat, external_ip: 203.0.113.23, logical_ip: 10.1.0.13, logical_port: vm3, external_mac: "02:00:00:00:03:13", gateway_port: r-pub}
        - {type: dnat, external_ip: 203.0.113.24, logical_ip: 10.2.0.12, gateway_port: r-pub}
        - {type: dnat_and_snat, external_ip: 203.0.113.25, logical_ip: 10.2.0.11, gateway_port: r-pub, options: {stateless: "true"}}
        - {type: dnat_and_snat, external_ip: "2001:db8:3::21", logical_ip: "2001:db8:1::11", gateway_port: r-pub}
        - {type: dnat_and_snat, external_ip: 192.88.99.5, logical_ip: 10.1.0.12, gateway_port: r-pub}
        - {type: dnat_and_snat, external_ip: 192.88.98.5, logical_ip: "10.1.0.14", gateway_port: r-pub}
        - {type: snat, external_ip: 203.0.113.11, logical_ip: 10.2.0.12, gateway_port: r-pub, allowed_ext_ips: partners}
    - name: g
      options: {chassis: gw2, lb_force_snat_ip: router_ip, dnat_force_snat_ip: 100.64.0.2}
      load_balancer: [gate, plain, silent]
      ports:
        - {name: g-join, mac: "02:00:00:00:07:02", networks: [100.64.0.2/24, 100.65.0.2/24]}
        - {name: g-ext, mac: "02:00:00:00:08:01", networks: [192.0.2.2/24]}
      static_routes:
        - {ip_prefix: 10.0.0.0/8, nexthop: 100.65.0.1}
        - {ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.99}
      nat:
        - {type: snat, external_ip: 192.0.2.2, logical_ip: 10.0.0.0/8}
        - {type: dnat_and_snat, external_ip: 192.0.2.21, logical_ip: 10.1.0.12}
        - {type: dnat, external_ip: 192.0.2.22, logical_ip: 10.2.0.12}
    - name: m
      options: {mcast_relay: "true"}
      ports:
        - {name: m-film, mac: "02:00:00:00:0b:01", networks: [10.8.0.1/24, "2001:db8:8::1/64"], options: {mcast_flood: "true"}}
        - name: m-cast
          mac: "02:00:00:00:0c:01"
          networks: [192.0.2.129/25]
          options: {mcast_flood: "true"}
          gateway_chassis: [{chassis_name: gw1, priority: 1}]
    - name: t
      ports:
        - {name: t-tenant, mac: "02:00:00:00:09:01", networks: [10.1.0.1/24]}
  static_mac_bindings:
    - {logical_port: r-pub, ip: 203.0.113.98, mac: "02:00:00:00:99:98"}
