---
minor_changes:
  - deploy - a first deployment needs half as many tasks. Hosts record what the roles have installed in ``/var/lib/northbound-ovn``.
bugfixes:
  - deploy - restores the mode and owner of each installed file, and deleted links. It restarts a service whose files are newer than its process.
  - deploy - skips no host after a change of the roles or their variables, or after an interrupted run.
