---
breaking_changes:
  - network, security_groups filter - an address with host bits in a rule, such as ``10.1.0.13/24``, is now an error, and the ``address_means_subnet`` warning
    is gone. Write ``10.1.0.0/24`` to keep the rule as it is, or ``10.1.0.13`` for the host alone.
  - network, security_groups filter - a rule key without a value is now an error, except for ``name`` and ``comment``. In the filter, this includes a group's
    ``ports`` and ``rules``. Set a value, or remove the key. So is ``type`` or ``code`` beside ``ports``, which had no effect.
  - network, security_groups filter - a listed address outside the rule's ``family`` is now an error, instead of being discarded. This includes IPv4 addresses
    with ``icmp6``, and IPv6 addresses with an ICMPv4 type. Remove the address to keep the rule as it is, or remove ``family`` to cover both IP versions.
  - "network - a deny rule, or the ``except`` of an allow rule, is now an error if it lists the addresses of one IP version and leaves the same traffic open in
    the other. The ``rule_misses_ip_version`` warning is gone. Add the other version's addresses. To keep the traffic as it is, set ``family`` on a deny rule,
    or split an allow rule into one rule for each ``family``."
  - network - an allow rule is now an error if the deny rules of its own group match all its packets. Remove the allow rule to keep the traffic as it is. If the
    deny rule was meant for the remaining packets, remove it, and use ``unmatched``.
  - "network - an allow rule now takes the IP version of an address set from the set's addresses. A rule for an IPv6 set without ``family``, which OVN skipped,
    now takes effect; preview the next run with ``--check --diff``. A set outside the rule's ``family`` is an error. If the set is empty or missing and the
    group's members have both IP versions, add ``family: ipv4`` to keep the rule as it is."
  - "security_groups filter - a rule with an address set now needs ``family``. Add ``family: ipv4`` to keep the rule as it is, and move its groups and IPv6
    addresses to another rule. The ``topology`` module refuses to write such a rule if the set has the other IP version."
  - network - ``exception_without_effect``, ``rule_names_load_balancer_as_source`` and ``unmatched_without_groups`` are now errors that stop a change. Correct
    the entry as the message says, or remove it.
  - network - the ``load_balancer_not_allowed`` and ``some_backends_blocked`` warnings now have the code ``listener_unusable``. Use that code in
    ``accept_warnings``.
  - network - a workload without port security in a physical subnet now drops the incoming packets that its rules or ``unmatched`` would reject, because a
    reject also reset its neighbors' connections. Remove ``flooded_packets_rejected`` from ``accept_warnings``; the warning is gone.
minor_changes:
  - network - the ``rule_unusable`` warning also reports an allow rule that the deny rules of its members' other groups cancel.
bugfixes:
  - network, security_groups filter - another order or spelling of a rule's addresses, ports or protocol no longer replaces its ACLs.
  - network, security_groups filter - a rule's ``comment`` without a value is no longer stored as ``None``.
