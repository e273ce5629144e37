---
breaking_changes:
  - The modules and filters that are marked "Internal:" now have the ``internal_`` prefix, or are gone, and can change in any release. If you called one
    yourself, use the role or playbook that it belongs to.
  - The ``trace`` and ``rule_usage`` module names are gone. Use the ``trace_info`` module and the ``rule_usage`` playbook.
