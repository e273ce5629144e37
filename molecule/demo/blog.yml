---
name: blog
uplink: {network: public, gateway: 203.0.113.254/24, addresses: 203.0.113.100-203.0.113.199, dns: [], chassis: [h1, h2]}
subnets:
  www: {cidr: 10.30.1.0/24}
  sql: {cidr: 10.30.2.0/24}
workloads:
  www-[1:2]: {subnet: www, groups: [www]}
  sql-1: {subnet: sql, groups: [sql]}
load_balancers:
  website: {port: 80, to: {group: www}, address: 203.0.113.180}
security_groups:
  www: [{direction: ingress, protocol: tcp, ports: [80]}, {direction: egress}]
  sql: [{direction: ingress, protocol: tcp, ports: [5432], from: {group: www}}]
