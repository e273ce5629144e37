---
breaking_changes:
  - network - In a site with only two chassis, a new network gets one gateway chassis, because two would fail together. The next run after you add a third
    chassis adds the standby. An existing network keeps both, and the ``gateways_fail_together`` warning. To get both for a new network, for example to drain
    one, list them in ``uplink.chassis``.
  - network - With ``dhcp.server``, DHCPv6 replies pass the security groups only for workloads that pin another IPv6 address than the one from SLAAC. If other
    guests use DHCPv6, for example to get their DNS servers, add an ingress rule for UDP port 546 from ``fe80::/10`` before you upgrade.
  - network - A workload that is listed in ``dhcp.server`` now serves DHCP to its subnet without an allow rule, and the ``dhcp_server_filtered`` warning is
    gone. To block its leases, add a deny rule, or remove its address from ``dhcp.server``.
  - network - The name of a workload or load balancer that ends with the subnet's domain no longer gets the domain a second time, in forward or reverse records.
    If a client uses the doubled name, add that name to ``names``.
  - network - A change now stops if it adds a route for private addresses in ``document`` (``raw_route_open``), gives a name to more workloads than fit into a
    DNS reply (``dns_reply_too_large``), or gives a load balancer the name of a workload (``name_or_vip_taken``). Networks that already have these problems are
    not stopped. Follow the remedy in the message, or add the code to ``accept_warnings``.
  - network - With ``dhcp.server``, a change now stops if a guest that chooses its own addresses could evade a deny rule or an ``except`` that names it
    (``rule_misses_unknown_addresses``). Name its subnet in the rule, or give it fixed addresses. For allow rules, the warning now has the code
    ``rule_misses_alias``.
  - Four warning codes are merged into others. In ``accept_warnings`` and ``ovn_accept_warnings``, replace ``dns_name_taken`` with ``name_or_vip_taken``,
    ``gateway_lacks_physical_network`` with ``physical_network_unmapped``, ``peer_cidr_has_dns_server`` with ``peer_cidr_too_wide``, and
    ``peer_subnets_overlap`` with ``peer_link_carries_nothing``.
bugfixes:
  - network - SNAT no longer gives connections a source port below 1024 if the router's address has forwards or load balancers. The next run narrows the port
    range of existing networks.
  - health, deploy, chassis_info - A standby gateway is no longer recommended in a site with only two chassis.
  - The production checklist no longer suggests that ``link_local`` protects IPv6 guests from each other. No setting stops a guest's router advertisements.
