---
breaking_changes:
  - "network - a workload that has a floating IP, or that is in a routed or physical subnet or in a subnet that is shared with a peer, now needs ``groups`` on
    itself or on its subnet. So does the target of a DNAT rule in ``document``. The task fails before it writes, and lists these workloads. Put them into
    security groups, or write ``groups: []`` to keep them open, which changes no row."
  - "network - deleting the ``groups`` key of a workload now stops the task with ``groups_omitted`` if the workload would be left in no group, or a deny
    rule would no longer cover it. Write ``groups: []`` on the workload instead."
  - "network - a key or list entry without a value, or with an empty string, is now an error, and the ``key_without_value`` warning is gone. This includes a
    security group without a list of rules, a forward without an inside port, a column in ``document``, ``outside: {}``, and a load balancer's ``address: []``
    and ``to: {port: []}``. Set a value, write ``[]`` for an empty list, or remove the key; for an optional variable, use ``default(omit)``. A bare workload
    name is still valid."
  - network - a physical subnet with ``vlan`` now needs ``addresses``, unless every workload has an ``address``, because physical hosts may use any other
    address. List the free range and the addresses that the workloads already have, or the whole subnet if the VLAN has no other hosts. The workloads keep
    their addresses.
  - network - an address with ``/32`` or ``/128`` in ``port_security`` now means the same as the bare address, so deny rules that name the workload or its
    group also block this address. Preview the next run with ``--check --diff``, and add the address to the rule's ``except`` if it must stay reachable.
minor_changes:
  - network - a physical subnet no longer needs ``addresses`` if every workload has an ``address``.
bugfixes:
  - network - another order or spelling of ``port_security``, or a repeated entry, no longer counts as a change.
