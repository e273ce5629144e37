---
minor_changes:
  - network - a warning names the workloads, subnets, outside addresses and protections that a change removes, and the command that undoes it.
  - network, topology - without the option ``backup``, a task that describes all rows of its owner writes a backup before it removes or replaces anything.
  - network, topology - warn if a task changes the rows of another owner, or adds a rule to them. ``network`` has the option ``only_own``, and the playbook
    ``apply`` the variable ``ovn_apply_only_own``.
  - network - list all mistakes of the options in one run.
  - network - warn if two networks share a physical network or a routed subnet, or if a new port has the name of one that another owner removed while it was up.
  - network, security_groups filter, reachability - port ranges can be written as ``8000-8010``.
  - topology - ``undo`` warns about later changes that it reverts too, and works on a full disk.
  - drift - fail for rules of others that apply to an owner's ports, and for an owner whose directory was deleted. ``ovn_drift_trusted`` lists intended rules.
breaking_changes:
  - network - the uplink drops packets whose source has no route behind the router, and incoming ones whose source has one. Add a route for the addresses
    behind a workload that routes. The next run of each network adds the policies.
  - network - a task without ``subnets`` fails if the network has some. Use ``state=absent`` to remove it.
  - network, topology, apply, drift, undo - a digest, site or prune limit that is given but empty is an error, except in a survey of AWX.
  - topology - ``only_own`` also refuses a rule in another owner's row. A task with an owner refuses an address that another owner has in the same
    physical network.
  - workloads inventory - with ``jump``, the entry of a workload in ``known_hosts`` is ``ADDRESS.NETWORK``. Accept the host keys again.
bugfixes:
  - network - the default of ``prune_limit`` counts the workloads that go, also if the task adds as many, and ``state=absent`` applies it to rows of
    ``topology``.
  - network - two concurrent runs no longer share port groups if the names of their networks differ only in ``-`` and ``_``.
  - network - on a host without a Northbound, the error names the group ``ovn_central``.
  - network, security_groups filter - ``stateful`` reads ``"false"`` in quotes. ``stateful`` and ``family`` without a value are errors.
  - network, topology - the diff of a large change shows all ACLs, NAT rules, routes and router policies.
  - network, topology - a task that fails after its change says that the change was written.
  - network, topology - the time of a backup no longer grows with the square of the DNS names.
  - network, topology - the backups of one site no longer replace those of another one. ``backup_keep`` does not remove files without a site in their name.
  - topology - ``undo`` takes no outside address or name that another network has got in the meantime.
  - topology, document lookup - a key such as ``no`` stays text, and ``0100`` is one hundred. The lookup reads UTF-16 too.
  - undo - find the last change of an owner after more than 200 changes of others.
  - ovn_kubernetes - hosts of the site cannot pass a network policy with the address of a pod.
  - collect - remove secrets from comments in the databases, and bearer tokens from logs.
  - workloads inventory - warn if two networks fill the same group.
