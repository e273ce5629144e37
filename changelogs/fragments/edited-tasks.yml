---
breaking_changes:
  - acl, topology - a name now identifies an ACL in its switch or port group, so an edited task changes that ACL instead of adding a second one. Existing ACLs
    that share a name stay, but a task that creates another one would replace the first, or fail. Give each ACL its own name, or set ``additional`` in each of
    these tasks. In a document, list all ACLs that share the name.
  - logical_router_static_route, topology - prefix, policy and table now identify a route, so another next hop replaces the route instead of adding an ECMP
    route. Set ``ecmp`` in every task of an ECMP route. In a document, list all next hops.
  - The ``similar_row`` warning now stops a task, and applies to documents too. It also covers an ACL that differs only in ``tier`` or ``apply_after_lb``.
    Remove the old row, or keep both by setting ``additional`` in the task or listing both rows in the document.
  - A task whose ``state`` is ``absent`` now fails if it finds only a similar row, such as an ACL with the same name or in another tier. Correct the task. If it
    removed the predecessor of that row, delete the task or set ``additional``.
  - A task whose ``state`` is ``absent`` now fails if a list, ``vips`` or ``records`` has fewer entries than its row, or if its ``name``
    or allowing ``action`` contradicts the rule that it finds. Omit that option to remove the row.
  - Matches of ACLs, QoS rules, routing policies, NAT rules and mirror rules are now compared as expressions. A task in another spelling changes or removes the
    existing row. If earlier edits have left one rule in several spellings, list the rules with ``nb_info``, and remove the extra ones by ``uuid``.
bugfixes:
  - load_balancer, dns - with ``list_action``, an empty ``vips`` or ``records`` no longer removes all entries.
minor_changes:
  - acl - the parent and ``name`` are enough to change or remove an existing ACL.
