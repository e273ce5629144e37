---
breaking_changes:
  - >-
    load_balancer, dns, row, topology - A task fails if ``vips`` or ``records`` has entries that the task does not list. Such entries used to stay in effect,
    even if you had deleted them from the task. To remove them, add ``"*": null`` to the map. If several tasks share the row, add ``"*": keep``
    instead. For ``topology``, set ``prune: false``, and for ``row``, set ``list_action: add``.
  - >-
    topology - A task with ``owner`` and without ``exact`` or ``prune`` fails if the owner has rows that the document does not list. To remove them, set
    ``exact: true`` or ``prune: true``. For a partial document, including one that adopts more rows, set ``prune: false``.
  - >-
    topology - ``exact`` removes an entry of ``vips`` or ``records`` from a row that is not the owner's, if the owner's document had the entry in an earlier
    run with this release and no longer has it. To keep the entry, list it in ``managed_elsewhere``.
  - >-
    load_balancer, row, topology - A change that leaves a backend of a checked virtual address out of ``ip_port_mappings`` stops with
    ``health_check_incomplete``, because OVN sends no connections to that backend. Add the entry that the message prints.
  - >-
    load_balancer, topology - Removing a virtual address also removes its health check, so list the check again when you add the address again. With ``row``,
    remove both in one task.
  - >-
    load_balancer - With ``list_action: remove``, an entry of ``ip_port_mappings`` is removed with its backend, instead of being set. Omit the option to keep
    the entry.
  - >-
    modules, topology - A task fails if it would leave a value that a new row could not have. Set that option in the same task: ``bfd`` or ``bfd_sessions``
    with another next hop, ``apply_after_lb`` with another direction,
    ``addresses`` of a port that is no longer a router port, ``mirror_rules`` of a mirror with another type, DHCP ``options`` with
    another IP version, and the source addresses in ``ip_port_mappings`` without ``distributed``.
bugfixes:
  - logical_router_policy - Changing ``action`` clears the next hops and other values of the old action, so that the export can be restored.
  - topology - Exports and backups restore a load balancer whose health check has no virtual address.
  - 'row - ``"*": null`` removes the keys of a map that are not given, as documented.'
  - kubernetes_objects - A virtual address gets no health check if one of its backends is not a switch port. OVN sent no connections to such a backend.
