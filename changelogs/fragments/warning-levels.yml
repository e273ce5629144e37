---
breaking_changes:
  - Each warning code now has a level, which ``docs/reference/warnings.md`` lists. A task, or ``apply``, that would cause a warning with the level ``stop`` or
    ``error`` fails before it writes, in check mode too. Existing rows never stop a task. Run your playbooks with ``--check``, and correct what they report.
    To keep a change with the level ``stop``, add the entry that the message prints to ``accept_warnings`` or ``ovn_accept_warnings``.
