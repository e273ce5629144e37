---
minor_changes:
  - network - rules can drop or reject, have ``except``, and name a workload, ``internet`` or the group of a peer.
    ``unmatched`` rejects or logs what no rule allows.
  - network - ``peers`` connects two networks that both consent.
  - network - a workload has ``routes`` and ``names``, and a subnet ``groups`` and ``dhcp``. A route in ``document`` is open to the physical network; replace it
    by ``routes`` or ``peers``.
  - network - ranges in the names of workloads, and ``port_prefix``, make copies.
