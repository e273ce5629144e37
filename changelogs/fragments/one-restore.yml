---
breaking_changes:
  - ovsdb_backup - the ``backup`` option of the internal ``ovsdb_member`` module, which this module's documentation showed, is gone. Restore a backup with
    the ``restore`` playbook, which also shows what would be lost, recreates the cluster and reconnects its clients. The playbook finds backups by name.
    To restore the output of ``ovsdb-client backup``, compress it to ``DATABASE-YYYYMMDDTHHMMSSZ.db.gz``, and write the output of ``sha256sum`` to a file
    with the same name plus ``.sha256``.
