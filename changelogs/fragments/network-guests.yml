---
bugfixes:
  - network - set ``mac_binding_age_threshold`` only with OVN 26.03 or newer. With OVN 25.03.0 and 24.03.6, a standby gateway sent the router's MAC address, and
    floating IPs stopped answering. Run the task of each network again; ``health`` names the routers that need it.
  - network - names without IPv6 resolve with musl, and with glibc before OVN 24.03. Their records also have the IPv4-mapped address.
  - network - guests with a random link-local address, such as those with dhcpcd or NetworkManager, get their IPv6 address. Port security therefore permits
    ``fe80::/64``, except in physical subnets. ``link_local=eui64`` of a subnet restricts it as before.
  - network - IPv6 guests get their DNS domain from router advertisements, because OVN encodes it wrongly in DHCPv6.
  - network - the router sends packets of at most 1500 bytes into the uplink, and answers larger ones with an ICMP error. Set ``uplink.mtu`` if the physical
    network has jumbo frames.
  - network - the result ``libvirt`` has the MTU of the subnet. A virtual machine got the smallest MTU of all workloads on its host.
  - logical_router_policy, logical_router_static_route, network - no false warning that a row has no effect if another router has an equal one
    that drops or allows.
minor_changes:
  - network - warn if a running workload gets a new address, because its guest keeps the old one.
  - network - warn if the two gateways of an uplink are the only chassis, because the failure of either then stops the uplink.
  - network - warn if the site's OVN does not answer DNS queries with EDNS.
  - health - warn of backends that have never started, and to which a load balancer sends connections.
