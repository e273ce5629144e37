---
# ACLs, port groups and address sets. tests/support/judges/upstream_cases.py describes the format.
- source: "ovn.at: ACL reject rule test"
  switches:
    lan:
      muted1: 10.0.1.11 fd00:0:1::11
      muted2: 10.0.1.21 fd00:0:1::21 hv2
      deaf: 10.0.1.12
      free: 10.0.1.31 hv3
      acls:
        - [to-lport, 50, reject, outport == "deaf", {log: true}]
        - [from-lport, 50, reject, inport == "muted1", {log: true}]
        - [from-lport, 50, reject, inport == "muted2", {log: true}]
  deny:
    - muted1,muted2 to muted1,muted2 icmp tcp/700 sctp/700 by=acl
    - muted1 to muted2 icmp ip_version=6 by=acl
    - free to deaf icmp tcp/700 sctp/700 by=acl

- source: "ovn.at: Port Groups"
  switches:
    left: {ward1: 10.0.1.11, other1: 10.0.1.12 hv2, acls: [[to-lport, 50, drop, outport == @wards && ip4.src == $guests_ip4]]}
    middle: {ward2: 10.0.2.11 hv2, guest2: 10.0.2.12 hv3, acls: [[to-lport, 50, drop, outport == @wards && ip4.src == $guests_ip4]]}
    right: {other3: 10.0.3.11, guest3: 10.0.3.12 hv2}
  routers: {core: {left: 10.0.1.1/24, middle: 10.0.2.1/24, right: 10.0.3.1/24}}
  port_groups: {wards: {ports: [ward1, ward2]}, guests: {ports: [guest2, guest3]}}
  allow: ["other1,other3 to ward1,ward2,guest2 udp/700", ward1 to ward2 udp/700, "guest2 to guest3,other1 udp/700"]
  arrives: ["ward1,ward2 to guest2 udp/700 at=guest2"]
  deny: ["guest2,guest3 to ward1,ward2 udp/700 by=acl"]

- source: "ovn.at: ACLs on Port Groups"
  note: The drop is limited to IP, since the hosts of the source need no ARP.
  switches:
    left: {ward1: 10.0.1.11, other1: 10.0.1.12 hv2}
    middle: {ward2: 10.0.2.11 hv2, nurse2: 10.0.2.12 hv3}
    right: {other3: 10.0.3.11, nurse3: 10.0.3.12 hv2}
  routers: {core: {left: 10.0.1.1/24, middle: 10.0.2.1/24, right: 10.0.3.1/24}}
  port_groups:
    wards:
      ports: [ward1, ward2]
      acls: [[to-lport, 50, drop, outport == @wards && ip], [to-lport, 60, allow-related, outport == @wards && ip4.src == $nurses_ip4]]
    nurses: {ports: [nurse2, nurse3]}
  allow: ["nurse2,nurse3 to ward1,ward2 icmp", "ward1,ward2 to other1,other3,nurse2 icmp"]
  deny: ["other1,other3,ward1 to ward1,ward2 icmp by=acl"]

- source: "ovn.at: ACL conjunction"
  switches:
    lan:
      vm1: 10.0.1.11 secured
      vm2: 10.0.1.13 secured
      acls: [[to-lport, 50, allow, ip4.src == $inner && ip4.dst == $inner], [to-lport, 50, drop, ip4.src == $inner && ip4.dst == $outer]]
  address_sets: {inner: [10.0.1.11, 10.0.1.12, 10.0.1.13], outer: [10.0.1.21, 10.0.1.22, 10.0.1.23]}
  states:
    - allow: [vm1 to vm2 udp/700]
    - switches: {lan: {vm2: 10.0.1.21 10.0.2.11 secured}}
      deny: [vm1 to 10.0.1.21 udp/700 by=acl]

- source: "ovn.at: L2 Drop and Allow ACL w/ Stateful ACL"
  note: A UDP port replaces the Ethernet type that selects the ACLs. The second drop is limited to IP, since the hosts of the source need no ARP.
  switches: {lan: {vm1: 10.0.1.11 unknown, vm2: 10.0.1.12 unknown hv2, vm3: 10.0.1.13 unknown hv3}}
  port_groups: {pair: {ports: [vm1, vm2]}}
  address_sets: {cards: [<vm1>, <vm2>]}
  states:
    - switches:
        lan:
          acls: [[to-lport, 50, drop, outport == @pair && eth.src == $cards && udp.dst == 700], [from-lport, 20, allow-related, inport == "vm3" && ip]]
      allow: ["vm1,vm2 to vm3 udp/700", "vm3 to vm1,vm2 udp/700"]
      arrives: [vm1 to 255.255.255.255 udp/700 at=vm3, "vm3 to 255.255.255.255,224.0.0.99 udp/700 at=vm1,vm2"]
      deny: ["vm1,vm2 to vm1,vm2 udp/700 by=acl"]
    - switches:
        lan:
          acls:
            - [to-lport, 50, drop, outport == @pair && eth.src == $cards && ip]
            - [to-lport, 60, allow, outport == @pair && eth.src == $cards && udp.dst == 700]
      arrives: [vm1 to vm2 udp/700 at=vm2, "vm2 to 255.255.255.255 udp/700 at=vm1,vm3"]

- source: "system-ovn.at: ACL reject"
  switches:
    near: {vm1: 10.0.1.11 fd00:0:1::11 secured, vm2: 10.0.1.12 fd00:0:1::12 secured}
    far: {vm3: 10.0.2.11 secured, acls: [[from-lport, 70, allow-related, ip], [to-lport, 70, allow-related, ip]]}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24}}
  port_groups:
    closed: {ports: [vm1, vm2], acls: [[from-lport, 50, drop, inport == @closed && ip], [to-lport, 50, drop, outport == @closed && ip]]}
    ruled:
      ports: [vm1, vm2]
      acls:
        - [from-lport, 60, allow-related, inport == @ruled && ip]
        - [from-lport, 70, reject, inport == @ruled && tcp.dst == 701]
        - [from-lport, 70, reject, inport == @ruled && udp.dst == 702]
        - [to-lport, 70, reject, inport == @ruled && tcp.dst == 703]
        - [to-lport, 70, reject, inport == @ruled && udp.dst == 704]
        - [to-lport, 70, reject, outport == @ruled && tcp.dst == 703]
  deny:
    - vm1 to vm2 tcp/701 udp/702 tcp/703 udp/704 by=acl verdict=rejected
    - vm2 to vm1 tcp/701 udp/702 udp/704 ip_version=6 by=acl verdict=rejected
    - vm3 to vm2 tcp/703 by=acl verdict=rejected

- source: "system-ovn.at: ACL all drop and allow related - acl after lb"
  switches:
    near: {client: 10.0.1.11}
    far:
      server: 10.0.2.11
      acls:
        - [from-lport, 50, drop, inport == "server" && ip4, {apply_after_lb: true}]
        - [to-lport, 60, allow-related, ip4 && tcp.dst == 700]
        - [to-lport, 50, drop, ip4]
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24}}
  allow: [client to server tcp/700]

- source: "system-ovn.at: ACL default_acl_drop"
  default_acl_drop: true
  switches:
    lan:
      vm1: 10.0.1.11
      vm2: 10.0.1.12
      acls:
        - [from-lport, 5, allow, "1"]
        - [from-lport, 5, allow, "1", {apply_after_lb: true}]
        - [to-lport, 50, allow-related, icmp4]
        - [to-lport, 50, allow, arp]
  allow: [vm1 to vm2 icmp]

- source: "system-ovn.at: Tiered ACLs"
  since: "23.06"
  switches: {lan: {vm1: 10.0.1.11, vm2: 10.0.1.12}}
  port_groups: {pair: {ports: [vm1, vm2]}}
  states:
    - switches: {lan: {acls: [[from-lport, 50, drop, ip4.dst == 10.0.1.12, {tier: 3}]]}}
      deny: [vm1 to vm2 icmp by=acl]
    - port_groups: {pair: {acls: [[to-lport, 50, drop, ip4.dst == 10.0.1.12, {tier: 3}], [to-lport, 5, allow, ip4.dst == 10.0.1.12]]}}
      allow: [vm1 to vm2 icmp]
    - port_groups:
        pair:
          acls:
            - [from-lport, 50, drop, ip4.dst == 10.0.1.12, {tier: 3, apply_after_lb: true}]
            - [from-lport, 5, allow, ip4.dst == 10.0.1.12, {apply_after_lb: true}]
            - [from-lport, 50, pass, ip4.dst == 10.0.1.12, {apply_after_lb: true}]
      deny: [vm1 to vm2 icmp by=acl]
    - switches: &passed {lan: {acls: [[to-lport, 50, drop, ip4.dst == 10.0.1.12, {tier: 3}], [to-lport, 60, pass, ip4.dst == 10.0.1.12, {tier: 3}]]}}
      allow: [vm1 to vm2 icmp]
    - switches: *passed
      default_acl_drop: true
      deny: [vm1 to vm2 icmp by=acl]

- source: "system-ovn.at: omit connection tracking for stateless flows v4"
  switches: {near: {client: 10.0.1.11, load_balancer: [service]}, far: {server: 10.0.2.11}}
  routers: {core: {near: 10.0.1.1/24, far: 10.0.2.1/24}}
  load_balancers: {service: {protocol: tcp, vips: {"10.0.9.1:700": "10.0.2.11:700"}}}
  states:
    - allow: ["client to server,10.0.9.1 tcp/700 at=server"]
    - switches: {near: {acls: [[from-lport, 5, allow-stateless, "1"], [to-lport, 5, allow-stateless, "1"]]}}
      deny: [client to 10.0.9.1 tcp/700]
