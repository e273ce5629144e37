---
bugfixes:
  - >-
    ovn_controller - the service ``ovn-ingress-filter`` restores a filter or qdisc that another program has removed. Until the next restart of the
    service, the workload could reach its host past all ACLs. ``health`` and ``controller_info`` report a missing filter as ``no_ingress_filter``,
    and ``deploy`` restores it.
