---
minor_changes:
  - reachability - each check has ``answered_by`` and ``simulated_because``, and a ``deny`` that passes names the ACL, policy or route in ``decided_by``.
  - topology_preview - ``sb_remotes`` names the Southbound, from which the routes that BGP has learned are read.
  - reachability, trace_info, path_info - the copy of the network starts only the chassis that a question can reach, and at most 16.
security_fixes:
  - reachability - ``deny`` only passes if OVN was seen to stop the packet. A packet that is only lost has the verdict ``unknown``, which meets no expectation.
  - reachability - an expectation must hold for each ECMP route, and real packets test each backend.
  - reachability - ``deny`` must hold for each address of a port with the IP version of the expectation.
  - topology_preview - ``fail_on`` also fails for connections that may be opened, closed or moved.
bugfixes:
  - reachability, trace_info, path_info, topology_preview - warn if ``ovn-trace`` answers instead of real packets, and fail if a daemon of the copy dies.
  - >-
    reachability, trace_info, path_info - real packets work with dual-stack uplinks, learned routes, DHCP routes, link-local next hops, ports of other zones and
    of OVN-Kubernetes, broadcasts, addresses that only port security lists, load balancer templates and session affinity. Clients use ports from 49152.
  - path_info - name the ACL that drops a reply, also behind NAT and load balancers.
  - failure_test - ``fail_on`` fails if it is unknown why a service does not answer in the copy.
  - path_info - name disabled router ports and discard routes.
  - reachability - the sink of a mirror is not isolated from the mirrored port, and the simulation gives no effect to a match on ``ip.dscp`` that OVN rejects.
  - failure_test - try the ports that the ACLs of each workload allow, also those of ranges.
  - reachability, trace_info, path_info - an ACL with the action ``pass`` is not named as the cause of a drop.
  - reachability, topology_preview - proofs do not rely on an ACL that names a missing set, or whose ports ``acl_ct_translation`` changes.
  - path_info - the cause ``router_disabled`` names a disabled router.
