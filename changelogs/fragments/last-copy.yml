---
breaking_changes:
  - >-
    ovsdb_backup - ``keep`` now defaults to ``0``, so the module deletes no backups. If you use it with a directory of your own, set ``keep: 7`` for the old
    behavior. If you have turned the timer off and run the ``backup`` playbook regularly, set ``ovn_databases_backup_keep``.
  - >-
    ovn_databases - ``ovn_databases_backup_keep`` is now unset by default, and the backups reach back eight weeks. A host then holds about 57 backups of each
    database instead of 7. If its disk is too small for that, set ``ovn_databases_backup_keep: 7``.
  - >-
    ovn_databases and the deploy playbook - an empty Northbound is not created while a chassis has workloads, while the control node has backups of the site,
    or if no chassis is reachable. Run ``restore``, or confirm the fresh start with ``-e ovn_databases_start_empty=true``.
  - >-
    ovn_databases and the deploy playbook - with ``ovn_databases_mode: active-backup``, the run stops if Pacemaker has neither fencing nor a third vote.
    Configure one of them, or add ``pacemaker_without_fencing`` to ``ovn_accept_warnings``.
minor_changes:
  - >-
    backup, upgrade and restore playbooks - with one central host, the control node keeps a copy of each backup in ``~/.local/state/northbound.ovn/backups``,
    and ``restore`` finds it.
  - ovn_databases - the role takes the first backup if no host has one.
bugfixes:
  - upgrade playbook - its backup no longer deletes all but seven of the site's backups.
  - restore playbook - if the CA was lost with the central hosts, chassis and relays get certificates of the new CA.
  - ovn_databases - if a server presents a wrong certificate, the error now says what is wrong.
