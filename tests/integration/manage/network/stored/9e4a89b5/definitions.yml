---
# Commit 9e4a89b5 has applied `released`, first with the workload `retired`, and then without it. northbound.json has the
# resulting rows, backups/ the backup of the second change, and addresses.json the results before and after that change.
retired: {subnet: db, groups: [db], floating_ip: auto, forward: {"2200": 443}, chassis: [h1]}

released:
  - &shop
    name: shop
    uplink: &uplink
      network: public
      gateway: [192.0.2.254/24, "2001:db8::1/64"]
      addresses: [192.0.2.10-192.0.2.99, "2001:db8::10-2001:db8::99"]
      dns: []
      chassis: [h1]
    subnets: &subnets
      web: {cidr: [10.1.0.0/24, "2001:db8:1::/64"]}
      db: {cidr: [10.1.1.0/24, "2001:db8:1:1::/64"]}
      dmz: {cidr: [10.1.2.0/24], outside: routed}  # no groups
      lan: {cidr: [10.1.3.0/24], physical: public, vlan: 13}  # no groups, and no addresses
    workloads: &workloads
      web-1: {subnet: web, groups: [web], floating_ip: auto, forward: {"2222": 8080}, chassis: [h1]}
      web-2: {subnet: web, groups: [web], port_security: [10.1.0.201, 10.1.0.200/32], chassis: [h1]}
      vpn: {subnet: web, groups: null, forward: {51820/udp: 80}, routes: [172.17.0.0/24], chassis: [h1]}
      db-1: {subnet: db, groups: [db], chassis: [h1]}
      cache: {subnet: db, floating_ip: auto, chassis: [h1]}  # no groups
      mail: {subnet: dmz, chassis: [h1]}
      printer: {subnet: lan, chassis: [h1]}
    load_balancers:
      website: {port: 443, to: {group: web, port: 8080}}
      sql: {port: 80, subnet: db, to: {workloads: [db-1]}, health_check: false}
    security_groups:
      web:
        - {direction: ingress, protocol: tcp, ports: [8080, 443, 80]}
        - {direction: egress}
        - {direction: egress, action: reject, to: [192.168.0.0/16, 10.1.1.0/24], protocol: tcp, ports: [8080]}  # IPv4 only
      db:
        - {direction: ingress, protocol: tcp, ports: [443, 80], from: [{group: web}, {group: crm/api}]}
        - {direction: ingress, protocol: tcp, ports: [8080], from: [10.1.0.13/24, "2001:db8:1::/64"]}  # host bits
        - {direction: ingress, protocol: udp, family: ipv6, from: [10.1.2.0/24, "2001:db8:1::/64"]}  # outside the family
        - {direction: egress, protocol: tcp, ports: [443]}  # canceled
        - {direction: egress, action: drop}
    peers:
      crm: {cidr: [10.2.0.0/16], subnets: [db]}
  - &crm
    name: crm
    uplink: *uplink
    subnets:
      main: {cidr: [10.2.0.0/24]}
    workloads:
      api: &api {subnet: main, groups: [api], chassis: [h1]}
      batch: {subnet: main, chassis: [h1]}  # no groups
    security_groups:
      api: [{direction: egress}]
    peers:
      shop: {cidr: [10.1.0.0/16], load_balancers: [sql]}

# After the steps of the porting notes that keep the traffic as it is.
ported:
  - <<: *shop
    subnets:
      <<: *subnets
      dmz: {cidr: [10.1.2.0/24], outside: routed, groups: []}
      lan: {cidr: [10.1.3.0/24], physical: public, vlan: 13, groups: [], addresses: [10.1.3.0/24]}
    workloads:
      <<: *workloads
      vpn: {subnet: web, forward: {51820/udp: 80}, routes: [172.17.0.0/24], chassis: [h1]}
      cache: {subnet: db, groups: [], floating_ip: auto, chassis: [h1]}
    security_groups:
      web:
        - {direction: ingress, protocol: tcp, ports: [8080, 443, 80]}
        - {direction: egress}
        - {direction: egress, action: reject, to: [192.168.0.0/16, 10.1.1.0/24], protocol: tcp, ports: [8080], family: ipv4}
      db:
        - {direction: ingress, protocol: tcp, ports: [443, 80], from: [{group: web}, {group: crm/api}]}
        - {direction: ingress, protocol: tcp, ports: [8080], from: [10.1.0.0/24, "2001:db8:1::/64"]}
        - {direction: ingress, protocol: udp, family: ipv6, from: ["2001:db8:1::/64"]}
        - {direction: egress, action: drop}
  - <<: *crm
    workloads:
      api: *api
      batch: {subnet: main, groups: [], chassis: [h1]}
