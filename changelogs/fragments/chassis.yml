---
minor_changes:
  - acl, qos, topology - warn about ``inport == @group`` and ``pkt.mark`` in ``to-lport`` rules, which only work within one chassis.
bugfixes:
  - chassis_drain - also refuse to move a gateway to a chassis without its physical network while the gateway is failing over.
  - reachability, trace_info - simulations and proofs no longer assume that all ports share a chassis. If a rule depends on that, real packets test
    workloads without a known chassis both on one chassis and on two.
  - reachability - proofs keep ``pkt.mark`` from one switch or router to the next, and marked packets pass the tunnels of a copy.
security_fixes:
  - network - a workload whose groups allow no DNS could send queries to a DNS server in its subnet if that ran on another chassis. The next run replaces
    two ACLs. Such a workload now resolves the network's names only from its own addresses.
