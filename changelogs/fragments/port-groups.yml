---
security_fixes:
  - >-
    apply playbook - a port group that moves to another owner keeps its row, so that its ACLs keep filtering on OVN 25.09 and 26.03. The ``health``
    and ``apply`` playbooks, and tasks with ``wait``, report a group whose members the Southbound lacks.
bugfixes:
  - network - from OVN 24.03, SNAT avoids the ports of forwards and of load balancers at the router's address, which took the replies to outgoing connections.
  - reachability and apply playbook - on OVN 26.09, a backend that has never started no longer fails a test by simulation.
  - apply playbook - a row that moves to another owner is kept even if the new owner has other changes. An exchange that would lose a row is refused.
  - reachability and apply playbook - a test of a planned change no longer counts a backend as healthy if it has failed its health check on the site.
  - address_set, meter and port_group - renaming a row causes a warning if a rule still uses the old name.
