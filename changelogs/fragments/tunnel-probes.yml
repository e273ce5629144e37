---
breaking_changes:
  - controller_info - ``probed`` now counts only the probes of the module's new ``probe`` option, so other traffic no longer hides a lost probe. Replace the
    ``daemon_info`` task that had ``probe_tunnels`` with two ``controller_info`` tasks on all chassis, first ``probe=listen`` and then ``probe=send``.
