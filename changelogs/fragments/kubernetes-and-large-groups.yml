---
bugfixes:
  - collect - no longer makes ``ovs-vswitchd`` abort on a chassis with a load balancer of about 1,000 backends. The archive has ``dump-group-stats.txt`` instead
    of ``dump-groups.txt``.
  - reachability - questions by packets work beside a load balancer of any size. The answer about one with more than 512 backends is ``unknown``.
  - reachability - the copy of a network keeps the ``selection_fields`` of a load balancer after it has tested each backend.
  - ovn_kubernetes - nodes get the CNI plugins ``loopback`` and ``northbound-ovn`` in both ``/opt/cni/bin`` and ``/usr/lib/cni``.
  - ovn_kubernetes - the controller works with an uplink on OVN 22.03, and with release 37 of the library ``kubernetes``.
  - ovn_kubernetes - a backend at the ``ExternalIP`` of a node, such as the API server of k3s, is reached inside OVN.
  - evidence_fetch - reports ``ok`` instead of ``skipped`` for a database that another host has provided, because ansible-core deprecates that result.
