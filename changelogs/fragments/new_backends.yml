---
bugfixes:
  - >-
    With OVN 26.09, where a new backend is offline until it has answered a health check, ``wait: hv`` after a change of a load balancer also waits for
    these checks, and warns about running backends that stay offline. The playbook ``apply`` would otherwise roll back each new load balancer.
  - >-
    reachability, topology_preview - with OVN 26.09, a copy of the network uses the backends of a load balancer that no health check has reached, as it does
    with earlier releases. A simulation reported each load balancer with health checks as without backends.
