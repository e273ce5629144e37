---
# A right network, and changes to it. Ports are in the switch web and other rows in the router edge, unless they name another one.
shop:
  dhcp_options:
    - {name: web, cidr: 10.1.0.0/24, options: &dhcp {server_id: 10.1.0.1, server_mac: "02:00:00:00:01:01", lease_time: 3600, router: 10.1.0.1}}
    - {name: db, cidr: 10.2.0.0/24, options: {<<: *dhcp, router: 10.2.0.1}}
  load_balancers:
    - {name: website, vips: {"192.0.2.80:80": "10.1.0.11:80"}}
  logical_switches:
    - name: web
      ports:
        - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
        - {name: web-1, addresses: ["02:00:00:00:01:aa 10.1.0.11 2001:db8:1::a"], dhcpv4_options: web}
    - name: db
      ports:
        - {name: db-edge, type: router, addresses: [router], options: {router-port: edge-db}}
        - {name: db-1, addresses: ["02:00:00:00:02:11 10.2.0.11"], dhcpv4_options: db}
    - name: public
      ports:
        - {name: public-net, type: localnet, addresses: [unknown], options: {network_name: public}}
        - {name: public-edge, type: router, addresses: [router], options: {router-port: edge-public}}
  logical_routers:
    - name: edge
      load_balancer: [website]
      ports:
        - {name: edge-web, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24, "2001:db8:1::1/64"]}
        - {name: edge-db, mac: "02:00:00:00:02:01", networks: [10.2.0.1/24]}
        - {name: edge-public, mac: "02:00:00:00:03:01", networks: [192.0.2.10/24], gateway_chassis: &gateway [{chassis_name: h1, priority: 10}]}
      static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
      nat: [{type: dnat_and_snat, external_ip: 192.0.2.20, logical_ip: 10.1.0.11}]

floating: &floating {type: dnat_and_snat, external_ip: 192.0.2.21, logical_ip: 10.2.0.11}
bank: &bank
  routers: [{name: bank}]
  links: [&uplink {router: bank, name: bank-public, mac: "02:00:00:00:03:02", networks: [192.0.2.11/24], gateway_chassis: *gateway}]
  ports: [&attachment {switch: public, name: public-bank, type: router, addresses: [router], options: {router-port: bank-public}}]

wrong:
  duplicate IP address: {names: [10.1.0.11, web-1, web-2], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.11"]}]}
  duplicate with a prefix length: {names: [10.1.0.11], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12 10.1.0.11/24"]}]}
  duplicate IPv6 address: {names: ["2001:db8:1::a"], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 2001:DB8:1:0::A"]}]}
  duplicate MAC address: {names: ["02:00:00:00:01:aa"], ports: [{name: web-2, addresses: ["02:00:00:00:01:AA 10.1.0.12"]}]}
  duplicate with a dynamic MAC address: {names: [10.1.0.11], ports: [{name: web-2, addresses: ["dynamic 10.1.0.11"]}]}
  duplicate with a dynamic IP address: {names: ["02:00:00:00:01:aa"], ports: [{name: web-2, addresses: ["02:00:00:00:01:aa dynamic"]}]}
  address of the router: {names: [10.1.0.1, edge-web], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.1"]}]}
  router takes the address of a workload: {names: [10.2.0.11, db-1], links: [{name: edge-db, networks: [10.2.0.1/24, 10.2.0.11/24]}]}
  outside of the subnet: {names: [10.3.0.12, 10.1.0.0/24], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12 10.3.0.12"]}]}
  outside of the IPv6 subnet: {names: ["2001:db8:2::c"], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12 2001:db8:2::c"]}]}
  in the wrong switch: {names: [10.2.0.12], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.2.0.12"], dhcpv4_options: db}]}
  broadcast address: {names: [10.1.0.255], ports: [{name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.255"]}]}
  router port gets a smaller subnet: {names: [10.2.0.11, db-1, 10.2.0.0/29], links: [{name: edge-db, networks: [10.2.0.1/29]}]}
  router port gets another address: {names: [10.2.0.1, 10.2.0.254], links: [{name: edge-db, networks: [10.2.0.254/24]}]}
  router attaches after the workloads:
    names: [10.4.0.11, app-1]
    switches: [{name: app}]
    links: [{name: edge-app, mac: "02:00:00:00:05:01", networks: [10.5.0.1/24]}]
    ports:
      - {switch: app, name: app-1, addresses: ["02:00:00:00:05:11 10.4.0.11"]}
      - &app {switch: app, name: app-edge, type: router, addresses: [router], options: {router-port: edge-app}}
  overlapping subnets:
    names: [10.2.0.0/16, edge-db]
    beyond_the_switch: true
    switches: [{name: app}]
    links: [{name: edge-app, mac: "02:00:00:00:05:01", networks: [10.2.5.1/16]}]
    ports: [{switch: app, name: app-1, addresses: ["02:00:00:00:05:11 10.2.5.11"]}, *app]
  dynamic addresses of another subnet:
    names: [10.3.0.0/24]
    switches: [{name: web, other_config: {subnet: 10.3.0.0/24}}]
    ports: [{name: web-2, addresses: [dynamic]}]
  dynamic address with other DHCP options:
    names: [10.2.0.0/24, web-2]
    switches: [{name: web, other_config: {subnet: 10.1.0.0/24}}]
    ports: [{name: web-2, addresses: [dynamic], dhcpv4_options: db}]
  port security with another IP address: {names: [10.1.0.11, 10.1.0.13], ports: [{name: web-1, port_security: ["02:00:00:00:01:aa 10.1.0.13/24"]}]}
  port security with another MAC address: {names: ["02:00:00:00:01:aa"], ports: [{name: web-1, port_security: ["02:00:00:00:01:ab"]}]}
  port security without IPv6: {names: ["2001:db8:1::a"], ports: [{name: web-1, port_security: ["02:00:00:00:01:aa 10.1.0.11"]}]}
  DHCP options of another subnet: {names: [10.1.0.11, 10.2.0.0/24], ports: [{name: web-1, dhcpv4_options: db}]}
  DHCP options get another subnet: {names: [10.1.0.11, web-1], dhcp: [{name: web, cidr: 10.1.0.0/29}]}
  DHCPv6 options of another subnet:
    names: ["2001:db8:1::a", "2001:db8:2::/64"]
    dhcp: [{name: six, cidr: "2001:db8:2::/64", options: {server_id: "02:00:00:00:01:01"}}]
    ports: [{name: web-1, dhcpv6_options: six}]
  DHCP router of another subnet: {names: [10.2.0.1], dhcp: [{name: web, options: {router: 10.2.0.1}}]}
  DHCP router that no port has: {names: [10.1.0.254], dhcp: [{name: web, options: {router: 10.1.0.254}}]}
  backend without a port: {names: [10.1.0.99, website], balancers: [{name: website, vips: {"192.0.2.80:80": "10.1.0.11:80,10.1.0.99:80"}}]}
  IPv6 backend without a port: {names: ["2001:db8:1::b"], balancers: [{name: website, vips: {"[2001:db8::80]:80": "[2001:db8:1::b]:80"}}]}
  backend in another switch: {names: [10.2.0.99], balancers: [{name: sql, switches: [web], vips: {"10.96.0.1:5432": "10.2.0.99:5432"}}]}
  backend changes its address: {names: [10.1.0.11], warnings: 2, beyond_the_switch: true, ports: [{name: web-1, addresses: ["02:00:00:00:01:aa 10.1.0.12"]}]}
  floating IP without a port: {names: [10.1.0.98, 192.0.2.21], nat: [{<<: *floating, logical_ip: 10.1.0.98}]}
  floating IP is the next hop: {names: [192.0.2.254], nat: [{<<: *floating, external_ip: 192.0.2.254}]}
  next hop is a floating IP: {names: [192.0.2.20], routes: [{ip_prefix: 203.0.113.0/24, nexthop: 192.0.2.20}]}
  floating IP is a VIP: {names: [192.0.2.80, website], nat: [{<<: *floating, external_ip: 192.0.2.80}]}
  VIP is a floating IP: {names: [192.0.2.20, website], balancers: [{name: website, vips: {"192.0.2.20:443": "10.2.0.11:443"}}]}
  two types of one floating IP: {names: [192.0.2.20], nat: [{<<: *floating, type: dnat, external_ip: 192.0.2.20}]}
  port takes a floating IP: {names: [192.0.2.20, host], ports: [{switch: public, name: host, addresses: ["02:00:00:00:03:11 192.0.2.20"]}]}
  next hop outside of the link: {names: [198.51.100.1], routes: [{ip_prefix: 203.0.113.0/24, nexthop: 198.51.100.1}]}
  uplink gets another subnet: {names: [192.0.2.254], links: [{name: edge-public, networks: [192.0.2.10/25]}]}
  next hop is the router: {names: [192.0.2.10], routes: [{ip_prefix: 203.0.113.0/24, nexthop: 192.0.2.10}]}
  next hop of a policy: {names: [198.51.100.1], policies: [{priority: 5, match: ip4, action: reroute, nexthops: [198.51.100.1]}]}
  two routers with one address: {<<: *bank, names: [192.0.2.10, edge-public, bank-public], links: [{<<: *uplink, networks: [192.0.2.10/24]}]}
  router port takes a floating IP: {<<: *bank, names: [192.0.2.20, bank-public], links: [{<<: *uplink, networks: [192.0.2.20/24]}]}
  two routers with one floating IP: {<<: *bank, names: [192.0.2.20, bank, edge], nat: [{<<: *floating, router: bank, external_ip: 192.0.2.20}]}
  SNAT address of another router: {<<: *bank, names: [192.0.2.10], nat: [{router: bank, type: snat, external_ip: 192.0.2.10, logical_ip: 10.9.0.0/24}]}
  floating IP is the VIP of another router: {<<: *bank, names: [192.0.2.80], nat: [{<<: *floating, router: bank, external_ip: 192.0.2.80}]}
  floating IP is the gateway of another router: {<<: *bank, names: [192.0.2.254], nat: [{<<: *floating, router: bank, external_ip: 192.0.2.254}]}
  two routers with one routed floating IP:
    <<: *bank
    names: [203.0.113.7]
    nat: [{<<: *floating, external_ip: 203.0.113.7}, {<<: *floating, router: bank, external_ip: 203.0.113.7}]
  one floating IP in two switches of a physical network:
    <<: &second
      routers: [{name: bank}]
      switches: [{name: outside}]
      links: [*uplink]
      nat: [{<<: *floating, router: bank, external_ip: 192.0.2.20}]
    names: [192.0.2.20, bank, edge]
    ports:
      - &outside {<<: *attachment, switch: outside}
      - &net {switch: outside, name: net, type: localnet, addresses: [unknown], options: {network_name: public}}

right:
  one floating IP in two VLANs: {<<: *second, ports: [*outside, {<<: *net, tag_request: 7}]}
  forwards and routed addresses of Incus:
    switches: [{name: web, other_config: {subnet: 10.1.0.0/24, exclude_ips: 10.1.0.1 10.1.0.40}}]
    routes: [{ip_prefix: 192.0.2.80/32, nexthop: 10.1.0.1}]
    balancers: [{name: website, vips: {"192.0.2.81": 10.1.0.40}}]
    nat: [{type: dnat_and_snat, external_ip: 10.2.0.11, logical_ip: 10.2.0.11, options: {stateless: true}}]
  forwarding group as a backend:
    forwarding: [{name: pair, vip: 10.1.0.200, vmac: "02:00:00:00:01:c8", child_port: [web-1]}]
    balancers: [{name: website, vips: {"192.0.2.81": 10.1.0.200}}]
  virtual port and its parents:
    ports:
      - {name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12 10.1.0.100"]}
      - {name: web-3, addresses: ["02:00:00:00:01:13 10.1.0.13"], port_security: ["02:00:00:00:01:13 10.1.0.13 10.1.0.100 10.1.0.101"]}
      - {name: shared, type: virtual, addresses: ["02:00:00:00:01:12 10.1.0.100"], options: {virtual-ip: 10.1.0.100, virtual-parents: "web-2,web-3"}}
    nat: [{<<: *floating, logical_ip: 10.1.0.100}, {<<: *floating, external_ip: 192.0.2.22, logical_ip: 10.1.0.101}]
  shared MAC addresses:
    ports:
      - {name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12", "02:00:00:00:01:ff", "00:00:5e:00:01:07 10.1.0.100"]}
      - {name: web-3, addresses: ["02:00:00:00:01:13 10.1.0.13", "02:00:00:00:01:ff", "00:00:5e:00:01:07 10.1.0.100"]}
  port security with a subnet: {ports: [{name: web-1, port_security: ["02:00:00:00:01:AA 10.1.0.0/24", "02:00:00:00:01:aa 2001:db8:1::/64"]}]}
  port security with a MAC address: {ports: [{name: web-1, port_security: ["02:00:00:00:01:aa"]}]}
  unknown addresses: {ports: [{name: web-2, addresses: [unknown]}, {name: web-3, addresses: [unknown]}], nat: [{<<: *floating, logical_ip: 10.1.0.98}]}
  dynamic addresses:
    switches: [{name: web, other_config: {subnet: 10.1.0.0/24}}]
    ports: [{name: web-2, addresses: [dynamic], dhcpv4_options: web}, {name: web-3, addresses: [dynamic]}]
    nat: [{<<: *floating, logical_ip: 10.1.0.2}]
  metadata ports:
    ports:
      - {name: meta-1, type: localport, addresses: ["02:00:00:00:01:fe 10.1.0.2 169.254.169.254"]}
      - {name: meta-2, type: localport, addresses: ["02:00:00:00:01:fe 10.1.0.2 169.254.169.254"]}
  nested container: {ports: [{name: pod, parent_name: web-1, tag_request: 7, addresses: ["02:00:00:00:01:aa 10.1.0.12"]}]}
  disabled port: {ports: [{name: web-2, enabled: false, addresses: ["02:00:00:00:01:aa 10.1.0.11"]}]}
  second subnet: {links: [{name: edge-db, networks: [10.2.0.1/24, 10.3.0.1/24]}], ports: [{switch: db, name: db-2, addresses: ["02:00:00:00:02:12 10.3.0.12"]}]}
  subnet without a router:
    dhcp: [{name: storage, cidr: 10.3.0.0/24, options: {server_id: 10.3.0.1, server_mac: "02:00:00:00:01:01", lease_time: 3600}}]
    ports:
      - {name: web-2, addresses: ["02:00:00:00:01:12 10.3.0.12"], dhcpv4_options: storage}
      - {name: web-3, addresses: ["02:00:00:00:01:13 10.4.0.13"], external_ids: {"neutron:cidrs": 10.4.0.13/24}}
      - {switch: db, name: db-2, addresses: ["02:00:00:00:02:12 10.2.0.12 fd00::12"]}
  switch without a router:
    switches: [{name: app}]
    ports: [{switch: app, name: app-1, addresses: ["02:00:00:00:01:aa 10.1.0.11"]}, {switch: app, name: app-2, addresses: ["02:00:00:00:05:12 10.7.0.1"]}]
  tenant with the same range:
    routers: [{name: bank}]
    switches: [{name: app}]
    links: [*uplink, {router: bank, name: edge-app, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24]}]
    ports: [*attachment, *app, {switch: app, name: app-1, addresses: ["02:00:00:00:01:aa 10.1.0.11"]}]
    routes: [{router: bank, ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}, {router: bank, ip_prefix: 10.2.0.0/24, nexthop: 192.0.2.10}]
    nat: [{<<: *floating, router: bank, logical_ip: 10.1.0.11}]
  shared SNAT addresses:
    nat:
      - {type: snat, external_ip: 192.0.2.10, logical_ip: 10.0.0.0/8}
      - {type: snat, external_ip: 192.0.2.80, logical_ip: 10.1.0.0/24}
      - {type: snat, external_ip: 192.0.2.80, logical_ip: 10.2.0.0/24}
  VIP is the address of the router: {balancers: [{name: website, vips: {"192.0.2.10:80": "10.1.0.11:80"}}]}
  backends outside of OVN: {balancers: [{name: website, vips: {"192.0.2.80:80": "192.0.2.99:80,198.51.100.9:80,169.254.169.2:80,10.1.0.1:80"}}]}
  backends behind a workload:
    routes: [{ip_prefix: 10.1.0.128/25, nexthop: 10.1.0.11}, {ip_prefix: 10.8.0.0/16, nexthop: 10.1.0.11}]
    balancers: [{name: website, vips: {"192.0.2.80:80": "10.1.0.200:80,10.8.0.1:80"}}]
  floating IP of a VIP:
    ports: [{name: vip, enabled: false, addresses: ["02:00:00:00:01:50 10.1.0.50"]}]
    balancers: [{name: website, vips: {"10.1.0.50:80": "10.1.0.11:80", "192.0.2.21:80": "10.1.0.11:80"}}]
    nat: [{<<: *floating, logical_ip: 10.1.0.50}]
  port of a floating IP of Neutron:
    ports: [{switch: public, name: fip, addresses: ["02:00:00:00:03:20 192.0.2.20"], external_ids: {"neutron:device_owner": "network:floatingip"}}]
  other subnet of the provider: {ports: [{switch: public, name: host, addresses: ["02:00:00:00:03:11 198.51.100.7"]}]}
  next hops without a subnet:
    routes:
      - {ip_prefix: 10.0.0.0/8, nexthop: discard}
      - {ip_prefix: "::/0", nexthop: "fe80::1", output_port: edge-public}
      - {ip_prefix: 203.0.113.0/24, nexthop: 198.51.100.1, output_port: edge-public}
