---
minor_changes:
  - network, apply and undo - name the running workloads that a change interrupts. ``protect_running`` and ``ovn_protect_running`` require a confirmation.
  - apply playbook - probe a changed uplink from its gateway chassis, and roll back if it has gone dead.
  - topology_preview - list a listener that leads to another inside port, and a subnet that moves to another VLAN.
bugfixes:
  - network - a subnet keeps its gateway when it grows, and its switch when it is renamed.
  - topology_preview - ``expected`` compares workloads and port ranges, so one expected port does not accept all ports.
  - reachability - ``deny`` tests the ranges in ``port_security``, and the simulation answers ``unknown`` for load balancers that it cannot follow.
