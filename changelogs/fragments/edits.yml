---
breaking_changes:
  - >-
    load_balancer, row and topology - from OVN 25.09, a task that identifies a load balancer by ``uuid`` cannot remove a ``hairpin_snat_ip`` with one IPv4
    address, or add an IPv6 address to it, because this crashed ``ovn-northd``. Identify the load balancer by its name. The task then replaces the row, and
    returns the new UUID. On OVN 23.09 to 24.09, the same applies to a change of ``neighbor_responder`` or ``add_route``.
  - >-
    network, topology, load_balancer and row - on OVN 24.03 to 25.09, a task stops with ``health_check_source_changes`` if the health checks of a running
    backend would get another source address, because OVN then takes the backend offline. Turn the health checks off for one run, or add the code to
    ``accept_warnings`` if all chassis run 24.03.8, 25.03.3, 25.09.3 or a later update.
bugfixes:
  - >-
    network, topology, load_balancer and row - ``ovn-northd`` 25.09 and later no longer crashes after a load balancer has lost its ``hairpin_snat_ip``, as when
    a workload with a ``forward`` loses its floating IP. If you have made such a change with an earlier release, restart ``ovn-northd`` once.
  - >-
    network - a router port keeps its MAC address when its IP address changes. Before, other networks on the uplink lost its floating IPs after a change of
    ``uplink.address``.
  - >-
    network, topology, and the apply and undo playbooks - an address that moves to another workload or network is reached there without a gratuitous ARP. The
    task deletes the outdated ``MAC_Binding`` rows from the Southbound.
  - from OVN 25.09, a change of a NAT rule or load balancer no longer stops the periodic IPv6 advertisements of its router.
  - network - Workloads reach the new floating IP of a backend that has connected to itself through the router's address.
