---
breaking_changes:
  - network, topology - ``only_own`` defaults to ``true``. A task that changes another owner's rows on purpose needs ``only_own=false``. This includes a
    document of the ``security_groups`` or ``kubernetes_objects`` filter for the ports of another owner.
  - network, topology, apply - ``only_own`` no longer refuses changes to rows without an owner, unless Neutron, ovn-kubernetes, Incus or LXD has marked them.
    To keep other tasks away from such rows, give them an owner with ``adopt``.
  - network, topology - A task cannot edit an owner that belongs to a repository. Change it in the repository, or set ``repository`` to an empty string to
    take it out.
  - network, topology - ``protect_running`` defaults to ``true``, and also covers the ports of topology documents. Confirm a lasting interruption with
    ``allow_interruptions``, or set ``protect_running=false`` in a test lab. The warning ``prune_removes_running_ports`` is gone; accept ``interruption``
    instead.
  - network, topology, apply, undo - ``protect_running`` no longer stops ``state=absent``, an unchanged task, or a brief interruption such as the removal of a
    backend. To stop a pipeline for these, test ``interruptions`` after a run in check mode.
  - network, topology - A task with ``exact`` or ``prune``, and every ``network`` task, backs up each change, and fails if it cannot. Set ``backup_dir`` to a
    writable directory, or set ``backup=false``. ``backup`` has no default value any more, and omitting it works as before for a partial document.
  - topology, undo - A rollback after a rollback changes nothing, and returns ``already_undone``. To repeat the change, apply it again, or apply the rollback's
    ``backup_file`` with ``exact``.
minor_changes:
  - network, topology - Each entry of ``interruptions`` has ``guarded``, which says whether it needs a confirmation.
  - topology - ``adopt`` can be combined with ``only_own``.
