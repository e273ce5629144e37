---
# Networks with the defaults of the module. Only the order of the gateways and the target of the forwarded port are pinned.
- name: Create the networks
  hosts: c1
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Give the emulated gateways 20 seconds to answer BFD
      northbound.ovn.nb_global:
        options: {bfd-mult: 20}

    - name: Create the network in the VLAN
      northbound.ovn.network:
        name: shop
        uplink:
          network: public
          dns: []
          vlan: "{{ lab_vlan }}"
          gateway: [192.0.2.254/24, "2001:db8::1/64"]
          addresses: [192.0.2.10-192.0.2.99, "2001:db8::10-2001:db8::99"]
          chassis: [h1, h2]
        subnets:
          web: {cidr: [10.1.0.0/24, "fd00:1::/64"]}
          db: {cidr: [10.2.0.0/24, "fd00:2::/64"]}
        workloads:
          web-1: {subnet: web, groups: [web], floating_ip: auto}
          web-2: {subnet: web, groups: [web], floating_ip: auto}
          admin-1: {subnet: web, groups: [], floating_ip: auto}
          db-1: {subnet: db, groups: [db]}
          batch-1: {subnet: db, forward: {40000: 80, 40000/udp: 80}}
        load_balancers:
          website: {port: 80, to: {group: web}}
          stream: {port: 80, protocol: udp, to: {workloads: [web-2]}}
        security_groups:
          web:
            - {direction: ingress, protocol: tcp, ports: [80]}
            - {direction: ingress, protocol: udp, ports: [80]}
            - {direction: ingress, protocol: icmp}
            - {direction: ingress, protocol: icmp6}
            - {direction: egress}
          db:
            - {direction: ingress, protocol: tcp, ports: [5432], from: {group: web}}
            - {direction: ingress, protocol: udp, ports: [5432], from: {group: web}}
            - {direction: egress, protocol: tcp, ports: [80]}
      register: lab_shop_result

    - name: Create the network behind the host
      northbound.ovn.network:
        name: office
        uplink: {network: routed, gateway: 192.168.250.1/24, addresses: 192.168.250.10-192.168.250.99, dns: []}
        subnets:
          main: {cidr: 10.3.0.0/24}
        workloads:
          desk-1: {groups: [desks]}
          desk-2: {groups: [desks], floating_ip: 192.168.250.20}
        security_groups:
          desks:
            - {direction: ingress, protocol: tcp, ports: [80]}
            - {direction: ingress, protocol: udp, ports: [80]}
            - {direction: egress}
      register: lab_office_result

    - name: Create a network without connection tracking
      northbound.ovn.network:
        name: storage
        subnets:
          stores: {cidr: [10.4.0.0/24, "fd00:4::/64"]}
        workloads: {store-1: {}, store-2: {}}
      register: lab_storage_result
