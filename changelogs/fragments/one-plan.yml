---
minor_changes:
  - apply, drift and undo playbooks - plan all owners together, and write them in one transaction. The answer names each skipped directory.
  - apply and undo playbooks - name the chassis that are already unresponsive, and wait only for the others.
  - undo playbook - ``ovn_owner`` takes all owners of a run. Rows are printed only with ``--diff``.
bugfixes:
  - apply playbook - the digest covers all owners, and the answer has the addresses that were written.
  - apply, drift and undo playbooks - reject an empty ``ovn_owner`` outside AWX, an empty digest in an AWX workflow, and a misspelled guard given with ``-e``.
  - network - the summary of a change shows the added and removed entries of a list, and omits no name.
  - topology - restoring a network follows the current consent of its peers.
