---
minor_changes:
  - logical_router_port, topology - warn if a router port has the network or broadcast address of its IPv4 subnet.
  - topology - errors name the cause for a MAC address without quotes, and for the short form of a network in place of tables.
bugfixes:
  - nat, topology - accept an SNAT rule of the same subnet at each gateway port of a router, without ``gateway_port``.
  - reachability - ``source``, ``source_mac`` and the destinations of one expectation no longer change the answer to another.
  - reachability - a packet from the internet that another router only sends back neither fails ``deny`` nor meets ``allow``.
  - reachability - in a simulation, a virtual port without a parent makes its own checks ``unknown``, instead of ending the task.
  - reachability, trace_info - a packet to a router port without a peer is ``dropped``.
  - reachability, trace_info - real packets reach a next hop at a virtual port, and the physical server of a DHCP relay.
  - reachability, trace_info - answers name the rule of the right switch or router if several have equal rules.
  - trace_info - a real packet that reaches the outside is ``delivered``, not ``unresolved``.
  - topology - with ``wait``, equal NAT rules and policies of several routers, and recreated rows, no longer get the warning that they have no effect.
