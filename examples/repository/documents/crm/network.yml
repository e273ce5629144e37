# yaml-language-server: $schema=../../network.schema.json
---
name: crm
subnets:
  services: {cidr: 10.20.1.0/24}
workloads:
  api-1: {subnet: services, groups: [api]}
security_groups:
  api:
    - {direction: ingress, protocol: tcp, ports: [443], from: {group: shop/web}}
    - {direction: ingress, protocol: icmp, from: {group: shop/web}}
    - {direction: egress}
peers:
  shop: {cidr: 10.10.0.0/16}
