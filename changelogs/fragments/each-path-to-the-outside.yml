---
bugfixes:
  - >-
    failure_test - tests each path to the outside, so that it finds a single gateway that only some workloads, switches, route tables, IP versions or routes of
    ECMP depend on. It also finds the workloads in VLANs behind a router.
  - path_info - a sender outside OVN reaches a workload in a VLAN behind a router through this router.
  - path_info - names the route or routing policy whose next hop is wrong, and SNAT on a router without a gateway.
