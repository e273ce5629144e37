---
security_fixes:
  - >-
    apply playbook - a port group that moves to another owner keeps its row, so that its ACLs keep filtering on OVN 25.09 and 26.03. The ``health``
    playbook, and tasks with ``wait``, report a group whose members the Southbound lacks.
minor_changes:
  - apply and drift playbooks - read each row once for all documents, and send no guards for rows that the same transaction inserts.
  - network and health - warn when an uplink has nearly more routers than OVN can serve.
