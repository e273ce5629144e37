---
breaking_changes:
  - A task stops with ``drop_rule_skipped`` if OVN would skip a rule that drops or rejects afterwards, for example because of a missing address set. Create
    address sets and port groups before their drop rules, and remove them after these rules.
  - A task stops with ``contradicting_rules`` if it gives an allow rule and a drop rule the same priority, and both can match one packet. Give the rule that
    must win a higher priority.
  - A task stops if it writes a match with ``ip.dscp`` or ``ip.ecn`` (``match_field_ignored``), or a drop rule for packets that OVN always allows
    (``acl_drops_nothing``). Remove the term or the rule.
  - A match that ends in a ``//`` comment is an error, because OVN skips its rule. Write the comment as ``/* ... */``.
  - A match that crashes a daemon is an error (``match_crashes_ovn``). Remove the term, or set ``check_match=false`` if your OVN release has a fix.
