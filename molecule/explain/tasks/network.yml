---
# A site in small: web servers, applications, a database behind ACLs, load balancers, DNS, and a router with SNAT and floating IPs.
- name: Create the network
  northbound.ovn.topology:
    document:
      dhcp_options:
        - cidr: 198.51.100.0/26
          name: web
          options: {server_id: 198.51.100.1, server_mac: "02:00:00:00:01:01", lease_time: 3600, router: 198.51.100.1}
      dns:
        - {name: shop, records: {app.shop: 198.51.100.141, db.shop: 198.51.100.71}}
      load_balancers:
        - name: shop
          vips: {"192.0.2.80:80": "198.51.100.13:80,198.51.100.142:80"}
        - name: www
          vips: {"198.51.100.200:80": "198.51.100.11:80,198.51.100.12:80"}
          ip_port_mappings: {198.51.100.11: "web-1:198.51.100.2", 198.51.100.12: "web-2:198.51.100.2"}
          health_checks:
            - {vip: "198.51.100.200:80", options: {interval: 1, timeout: 1, success_count: 1, failure_count: 1}}
      logical_switches:
        - name: web # without load balancers, which would let replies pass its ACLs
          dns_records: [shop]
          ports:
            - name: web-1
              addresses: &web-1 ["02:00:00:00:01:11 198.51.100.11 2001:db8:1::11"]
              port_security: *web-1
              dhcpv4_options: web
            - name: web-2
              addresses: &web-2 ["02:00:00:00:01:12 198.51.100.12 2001:db8:1::12"]
              port_security: *web-2
              dhcpv4_options: web
            - {name: web-3, addresses: ["02:00:00:00:01:13 198.51.100.13 2001:db8:1::13"]}
            - {name: web-4, addresses: ["02:00:00:00:01:14 198.51.100.14 2001:db8:1::14"]}
            - {name: vm-1, addresses: ["02:00:00:00:01:15 198.51.100.15 2001:db8:1::15"]}
            - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
        - name: db
          load_balancer: [www, shop]
          ports:
            - {name: db-1, addresses: &db-1 ["02:00:00:00:02:11 198.51.100.71 2001:db8:2::71"], port_security: *db-1}
            - {name: db-edge, type: router, addresses: [router], options: {router-port: edge-db}}
          acls:
            - {name: postgres, direction: to-lport, priority: 1000, match: 'outport == "db-1" && ip4 && tcp.dst == 5432', action: allow-related}
            - {name: ping, direction: to-lport, priority: 1000, match: 'outport == "db-1" && icmp4', action: allow-related}
            - {name: out, direction: from-lport, priority: 1000, match: 'inport == "db-1" && ip4', action: allow-related}
            - {name: others, direction: to-lport, priority: 900, match: 'outport == "db-1" && ip4', action: drop}
        - name: app
          dns_records: [shop]
          ports:
            - {name: app-1, addresses: ["02:00:00:00:04:41 198.51.100.141 2001:db8:4::141"]}
            - {name: app-2, addresses: ["02:00:00:00:04:42 198.51.100.142 2001:db8:4::142"]}
            - {name: spare, addresses: ["02:00:00:00:04:43 198.51.100.143 2001:db8:4::143"]}
            - {name: vm-2, addresses: ["02:00:00:00:04:44 198.51.100.144 2001:db8:4::144"]}
            - {name: app-edge, type: router, addresses: [router], options: {router-port: edge-app}}
        - name: public
          ports:
            - {name: public-net, type: localnet, addresses: [unknown], options: {network_name: public}}
            - {name: public-edge, type: router, addresses: [router], options: {router-port: edge-public}}
      logical_routers:
        - name: edge
          load_balancer: [shop]
          ports:
            - {name: edge-web, mac: "02:00:00:00:01:01", networks: [198.51.100.1/26, "2001:db8:1::1/64"]}
            - {name: edge-db, mac: "02:00:00:00:02:01", networks: [198.51.100.65/26, "2001:db8:2::1/64"]}
            - {name: edge-app, mac: "02:00:00:00:04:01", networks: [198.51.100.129/26, "2001:db8:4::1/64"]}
            - name: edge-public
              mac: "02:00:00:00:03:01"
              networks: [192.0.2.10/24, "2001:db8:3::10/64"]
              gateway_chassis: [{chassis_name: h3, priority: 20}, {chassis_name: h4, priority: 10}]
          nat:
            - {type: snat, external_ip: 192.0.2.10, logical_ip: 198.51.100.0/24}
            - {type: dnat_and_snat, external_ip: 192.0.2.20, logical_ip: 198.51.100.12}
            - {type: dnat_and_snat, external_ip: 192.0.2.21, logical_ip: 198.51.100.141}
          static_routes:
            - {ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}
            - {ip_prefix: "::/0", nexthop: "2001:db8:3::254"}
    wait: hv
