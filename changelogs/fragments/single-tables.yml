---
minor_changes:
  - Modules for single tables and ``row`` - ``list_action`` adds entries to a list or removes them, and keeps the other entries.
  - Modules for single tables and ``row`` - the diff lists the rows and references that disappear with a removed row.
  - >-
    acl, connection, logical_router_policy, logical_router_static_route, nat, qos, sample_collector - warn if a task adds a row beside one that it was
    probably meant to replace. ``additional``, or ``ecmp`` for a route, states that both rows are wanted.
  - logical_switch_port - return the dynamic addresses and, with ``wait``, the tag that OVN has assigned.
