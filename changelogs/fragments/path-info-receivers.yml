---
minor_changes:
  - path_info - returns the workloads that the question means (``receivers``, ``balancer``, ``via``, ``hosts``), ``entrances``, ``crossings`` and ``qos``.
  - path_info - returns faults that need not stop the packet in ``faults``. A late ``ovn-northd`` or chassis is such a fault, and no longer the cause.
  - path_info - finds duplicate addresses, DNS names that the sender cannot resolve, and load balancers with broken backends or without the service.
  - path_info - the option ``without_quorum`` reads the last state of a database that has no quorum.
  - path_info - with ``answer_by=drops``, a copy of the network only verifies a packet that ``ovn-trace`` drops.
bugfixes:
  - path_info - names disabled and unconnected ports between switches and routers, addresses outside the subnet, and stateless ACLs behind NAT.
  - path_info - ``internet`` is an IPv6 address for a sender without an IPv4 address, and a DNS name can stand for any address.
  - path_info - a route or policy to an appliance is no longer a cause, and causes name the floating IP or backend whose address no port has.
