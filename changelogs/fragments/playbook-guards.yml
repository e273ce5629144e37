---
breaking_changes:
  - apply, undo - ``ovn_apply_only_own`` and ``ovn_protect_running`` default to ``true``. Confirm an interruption with ``ovn_allow_interruptions``, and a change
    of another owner's rows with ``-e ovn_apply_only_own=false``.
  - apply - ``ovn_apply_refuse_stale`` defaults to ``true``. Pull before you apply, or confirm a revert with ``ovn_allow_reverts``.
  - apply - A run that repeats a change which a user has rolled back stops. Revert the commit, or name it in ``ovn_allow_reverts``.
  - apply - Documents without Git cannot replace a change that came from another directory. Keep them in Git, or set ``ovn_apply_refuse_stale`` to ``false``.
  - apply - A change from a checkout that Git cannot read stops. Install Git and add the checkout to ``safe.directory``, or set ``ovn_apply_refuse_stale`` to
    ``false``.
  - apply, drift - ``ovn_documents_refuse_templates`` defaults to ``true``. If your documents have ``.j2`` files, set it to ``false`` in the inventory.
  - The ``ovn_production`` variable is removed, because its settings are the defaults. It is ignored in an inventory, but must be deleted from the parameters
    of a role. To turn a guard off, set its own variable to ``false``.
  - apply - ``ovn_apply_probe_uplinks`` must be a boolean. Replace any other value with ``true``.
bugfixes:
  - apply - An up-to-date checkout is no longer called outdated after a rebase, a squash or an amended commit, or because of a symbolic link or a submodule.
  - apply - An outdated checkout is detected after a run from a checkout that Git refuses, from a Git hook or a shallow clone, or by an AWX job on another
    branch.
  - apply, drift - The lookups in a template find the files of the repository.
