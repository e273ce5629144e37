---
bugfixes:
  - trace_info, reachability - in the simulation, a host uses the ``router`` and ``classless_static_route`` of its DHCP options, unless ``gateway`` is set.
  - trace_info, reachability - simulate packets to an address that is only in ``port_security``, or behind a port with the address ``unknown``.
  - >-
    trace_info, reachability - in the simulation, ``port_security`` permits subnets, and several rules for one MAC address. Such packets were reported
    as dropped.
  - trace_info - a packet with the ``vlan`` of a child port or of a port of type ``localnet`` belongs to that port.
  - trace_info, reachability - in the simulation, the load balancer of a switch no longer takes packets that come from a router with NAT.
  - trace_info, reachability - simulate that ``external_port_range`` of a DNAT rule changes each destination port. Open ports were reported as closed.
  - >-
    trace_info, reachability - report ``unknown`` instead of ``dropped`` for the reply to a connection with SNAT, and for a load balancer template whose
    chassis is not known.
