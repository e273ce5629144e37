---
breaking_changes:
  - network - the ``network_loss`` warning now repeats the lines of the summary that remove or replace something, instead of having its own wording. It no
    longer reports a wider link to a peer or a renamed port, which the summary still lists. If a program searches the warning's text, use its code instead.
  - Each network, and each topology document that ``apply`` writes, gets a ``Copp`` row named ``northbound.ovn:hashes:OWNER`` with its next change. The row
    has no meters and no effect on traffic. If your own tools compare or clean up the ``Copp`` table, exclude these rows.
minor_changes:
  - network - the ``changes`` result is now also returned without ``--diff``. The first change after an upgrade lists every changed row once.
  - apply - ``manual_edit_undone`` no longer needs the backup of the last change, so it works on any central host. It also finds edits in rows that the
    document changes too. The warning starts with an owner's second change after the upgrade.
bugfixes:
  - apply - no longer says that the Northbound matches the documents if ``drift`` would find a foreign rule or a row without an owner. Both playbooks name
    these rows, and print the command that removes each one.
  - network - the summary of a change omitted many rules that the task restored after a manual edit, if the definition had an unrelated change too.
