---
breaking_changes:
  - >-
    network, topology, apply, undo - a workload's disabled port stays disabled, unless a document sets its ``enabled``. To reconnect it, run
    ``logical_switch_port`` with ``enabled: true``.
  - >-
    health - fail if a network's load balancer has running backends, but no healthy one, or uses a backend that cannot answer. To keep the earlier result, add
    ``balancer_loses_connections`` to ``ovn_accept_warnings``.
minor_changes:
  - >-
    backend - new module, which drains a workload from its load balancers and puts it back. ``chassis_drain`` has the option ``backends``, and
    ``drain_chassis`` the variable ``ovn_drain_chassis_backends``.
  - >-
    ovn_northd - the ``ovn-watcher`` service takes the backends of a dead chassis out of the networks' load balancers.
  - >-
    network_info - return the ``state`` of each backend, and the DNS records as ``dns``. ``overview`` shows the state, and ``explain`` names drained backends
    and dead chassis.
  - The modules for single tables warn with ``row_has_owner`` if the next run of a network or repository resets their change.
bugfixes:
  - network, apply - before OVN 26.09, a new backend of a load balancer in service got connections before it had passed a health check.
  - health - BFD sessions of other routers counted for the failover of a gateway.
