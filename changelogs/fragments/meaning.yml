---
security_fixes:
  - network - An address with a prefix length in ``port_security``, such as ``10.1.0.100/24``, permits only that address. It used to permit the whole subnet.
    The task reports an interruption for a running workload; write ``10.1.0.0/24`` to keep the subnet.
  - network - In a physical subnet, a workload could send UDP past its egress rules by using the MAC address of health checks.
  - network - A workload on the gateway chassis could reach backends that its egress rules exclude, by sending a multicast frame to their load balancer.
minor_changes:
  - network - The task warns about a load balancer, forward or allow rule that nobody can use, and about clients that reach only some backends.
  - network - The task warns about an address with host bits in a rule, a shared address that a workload already has, and a floating IP in a routed subnet.
  - network - The task warns if a workload without port security in a physical subnet makes OVN reject the packets of its neighbors.
bugfixes:
  - network - A network with both drop and reject rules no longer crashes ``ovn-controller`` 23.03.
  - network - Workloads behind SNAT reach a floating IP on the gateway chassis, even if the network has a forward or a load balancer at the router's address.
  - network - Workloads behind SNAT still reach a floating IP after its workload has connected to itself through the router's address. Such a connection now
    comes from the subnet's gateway address, so one that is open ends with the first run.
  - network - A dual-stack subnet with an IPv4-only uplink no longer causes a warning that each change opens it.
  - reachability - The verdict is ``unknown`` if every router sends a packet from ``internet`` back. ``allow`` used to pass for an address that no network has.
  - topology_preview - Packets to the broadcast address of another subnet are not listed as connections.
