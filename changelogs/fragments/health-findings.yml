---
minor_changes:
  - controller_info - returns the faults of a chassis in ``findings``, and what is fine in ``checked``. New options ``ports``, ``peers`` and ``networks``.
  - controller_info - a stopped or frozen ``ovsdb-server``, and a refused certificate, are now in ``problems``; the task no longer fails.
  - daemon_info, ovsdb_cluster_info - tell a stopped, a frozen and a busy daemon apart, in ``fault``.
  - ovsdb_cluster_info - returns in ``file`` whether the database file is damaged or missing. New options ``check_file`` and ``data_directory``.
  - health playbook - names each cause first and once, with its remedy, and lists what it could not check in ``unknown``.
  - health playbook - finds a lost quorum, damaged database files, ports that move between chassis, loss in tunnels, and tunnels that drop large packets.
bugfixes:
  - health playbook - no longer waits for frozen daemons, or for databases without a quorum.
  - health playbook - no longer reports in check mode that changes reach the Southbound, which it does not test there.
