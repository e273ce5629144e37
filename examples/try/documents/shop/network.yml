---
name: shop
uplink: {network: public, gateway: 203.0.113.254/24, addresses: 203.0.113.10-203.0.113.99, dns: [203.0.113.254]}
subnets:
  front: {cidr: 10.10.1.0/24}
  back: {cidr: 10.10.2.0/24}
workloads:
  web-1: {subnet: front, groups: [web], floating_ip: 203.0.113.20}
  db-1: {subnet: back, groups: [db]}
security_groups:
  web:
    - {direction: ingress, protocol: tcp, ports: [80]}
    - {direction: egress}
  db:
    - {direction: ingress, protocol: tcp, ports: [5432], from: {group: web}}
