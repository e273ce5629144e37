---
minor_changes:
  - >-
    reachability, topology_preview, failure_test, path_info, network_info - a question uses only the networks that it can reach, so it stays quick
    with many networks on one uplink. The limit of 2,000 ports for real packets counts only these networks.
  - >-
    topology_preview - a network that meets the changed one only through the uplink is named ``network NAME``, in place of its subnets and workloads,
    unless the site is small. In ``expected``, a connection of ``internet`` includes other networks, except peers.
bugfixes:
  - reachability, failure_test - a backend that is offline no longer counts for the workloads of other networks with the same address.
  - topology_preview - in ``expected``, the names of the changed network keep working if another network has them too.
  - path_info - a connection to the public load balancer of another network no longer has the fault ``balancer_bypassed``.
  - path_info - a route to the router of another network no longer has the cause ``no_peer``.
  - reachability, trace_info, path_info - with three IPv6 routers on one uplink, ``ovn-trace`` could use all memory for a packet to an address there.
  - topology_preview - a route to another network no longer lists the broadcast address of its subnet as a connection to the internet.
