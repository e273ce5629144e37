---
# Load balancers. tests/support/judges/upstream_cases.py describes the format.
- source: "system-ovn.at: load-balancing - same subnet."
  switches: {lan: {client: 10.0.1.11, web1: 10.0.1.21, web2: 10.0.1.22, web3: 10.0.1.23, load_balancer: [service]}}
  routers: {core: {lan: 10.0.1.1/24}}
  load_balancers: {service: {vips: {10.0.9.1: "10.0.1.21,10.0.1.22,10.0.1.23", "10.0.9.2:701": "10.0.1.21:700,10.0.1.22:700,10.0.1.23:700"}}}
  allow: [client to 10.0.9.1 tcp/700, client to 10.0.9.2 tcp/701]

- source: "system-ovn.at: load balancing in gateway router"
  switches: {red: {web1: 10.0.1.11}, blue: {web2: 10.0.2.11}, link: {}, west: {client: 10.0.8.11}}
  routers:
    core: {red: 10.0.1.1/24, blue: 10.0.2.1/24, link: 10.0.7.1/24, static_routes: [[10.0.8.0/24, 10.0.7.2]]}
    edge:
      link: 10.0.7.2/24
      west: 10.0.8.1/24
      options: {chassis: hv1}
      static_routes: [[10.0.0.0/22, 10.0.7.1]]
      nat: [[snat, 10.0.9.2, 10.0.2.11]]
      load_balancer: [service]
  load_balancers: {service: {vips: {10.0.9.1: "10.0.1.11,10.0.2.11", "10.0.9.2:701": "10.0.1.11:700,10.0.2.11:700"}}}
  states:
    - allow: [client to 10.0.9.1 tcp/700, client to 10.0.9.2 tcp/701]
    - routers: {edge: {options: {lb_force_snat_ip: router_ip}}}
      allow: [client to 10.0.9.2 tcp/701]

- source: "system-ovn.at: load balancing in router with gateway router port"
  switches: {red: {web1: 10.0.1.11}, blue: {web2: 10.0.2.11}, uplink: {client: 10.0.8.11}}
  routers: {core: {red: 10.0.1.1/24, blue: 10.0.2.1/24, uplink: 10.0.8.1/24 hv1, load_balancer: [service]}}
  load_balancers: {service: {vips: {10.0.8.51: "10.0.1.11,10.0.2.11", "10.0.8.52:701": "10.0.1.11:700,10.0.2.11:700"}}}
  allow: [client to 10.0.8.51 tcp/700, client to 10.0.8.52 tcp/701]

- source: "system-ovn.at: Load Balancer LS hairpin IPv4"
  switches: {lan: {vm1: 10.0.1.11, load_balancer: [streams, datagrams, whole]}}
  routers: {core: {lan: 10.0.1.1/24}}
  load_balancers:
    streams: {protocol: tcp, vips: {"10.0.9.1:701": "10.0.1.11:700", "10.0.9.2:701": "10.0.1.11:700"}}
    datagrams: {protocol: udp, vips: {"10.0.9.1:703": "10.0.1.11:702"}}
    whole: {vips: {10.0.9.3: 10.0.1.11}}
  allow: ["vm1 to 10.0.9.1,10.0.9.2 tcp/701 at=vm1", vm1 to 10.0.9.3 tcp/700 at=vm1]
  arrives: [vm1 to 10.0.9.1 udp/703 at=vm1, vm1 to 10.0.9.3 udp/702 at=vm1]

- source: "system-ovn.at: Load balancer for container ports"
  switches:
    hosts: {node1: 10.0.1.11, node2: 10.0.1.12}
    pods:
      client: {host: 10.0.2.11, parent_name: node1, tag_request: 5}
      server: {host: 10.0.2.12, parent_name: node2, tag_request: 6}
      load_balancer: [service]
      acls: [[to-lport, 50, allow-related, ip]]
    far: {vm1: 10.0.3.11, load_balancer: [service]}
  routers: {core: {pods: 10.0.2.1/24, far: 10.0.3.1/24}}
  load_balancers: {service: {protocol: tcp, vips: {"10.0.3.50:700": "10.0.2.12:700"}}}
  allow: ["client to server,10.0.3.50 tcp/700 at=server"]

- source: "system-ovn.at: load-balancer template IPv4"
  switches: {near: {server: 10.0.1.11, vm1: 10.0.1.12, load_balancer: [service]}, far: {vm2: 10.0.2.11}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24, options: {chassis: hv1}, load_balancer: [service]}}
  load_balancers: {service: {protocol: tcp, options: {template: "true", address-family: ipv4}, vips: {"^front:^door": ^members}}}
  rows: {chassis_template_vars: [{chassis: hv1, variables: {front: 10.0.9.1, door: "701", members: "10.0.1.11:700"}}]}
  allow: ["server,vm1,vm2 to 10.0.9.1 tcp/701 at=server"]

- source: "system-ovn.at: load balancer with localnet port"
  switches: {lan: {server: 10.0.1.11}, uplink: {wire: localnet fabric, load_balancer: [service]}}
  routers: {core: {lan: 10.0.1.1/24, uplink: 10.0.8.1/24}}
  load_balancers: {service: {protocol: tcp, vips: {"10.0.9.1:700": "10.0.1.11:700"}}}
  allow: [wire to 10.0.9.1 tcp/700 source=10.0.8.200 source_mac=02:00:00:00:99:06 at=server]

- source: "system-ovn.at: ovn -- Loadbalancer add-route option"
  switches: {near: {client: 10.0.1.11}, far: {server: 10.0.2.11}, link: {}}
  routers:
    core1: {near: 10.0.1.1/24, link: 10.0.7.1/24 hv1, nat: [[dnat_and_snat, 10.0.7.50, 10.0.1.11, {options: {add_route: "true"}}]]}
    core2: {far: 10.0.2.1/24, link: 10.0.8.1/24 hv1, load_balancer: [service]}
  load_balancers: {service: {vips: {10.0.8.50: 10.0.2.11}}}
  states:
    - deny: [client to 10.0.8.50 icmp by=ip_routing]
    - load_balancers: {service: {options: {add_route: "true"}}}
      allow: [client to 10.0.8.50 icmp at=server]
