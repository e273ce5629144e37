---
minor_changes:
  - topology_preview - ``from`` and ``to`` in ``expected`` take addresses, subnets and address ranges. If the task fails, the message lists the names that match
    nothing.
bugfixes:
  - topology_preview - An empty value in ``expected``, such as an empty list of ``ports``, is an error. It used to accept every port or sender. Omit the key
    instead.
  - topology_preview - A swap of two floating IPs is listed as opened and closed connections, instead of ``unknown``.
  - topology_preview - The preview lists new UDP egress rules in a physical subnet.
  - reachability, path_info - A packet from ``internet`` to a shared address in ``port_security`` is followed to its workload. In a physical subnet, ``deny``
    used to pass without a test.
  - reachability, trace_info, path_info - The verdict is ``unknown`` if a packet for another network ends at a next hop, such as the host of a rented server.
  - reachability - A proof with ``packets=any`` covers load balancer backends that are offline.
  - path_info - If a rule blocks only some backends of a load balancer, the result says that some connections fail, and a ``backend_fails`` fault names the
    blocked backend.
