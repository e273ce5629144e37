---
minor_changes:
  - health playbook - warn if the two gateway chassis of a router have BFD sessions only with each other, so that they cannot fail over.
bugfixes:
  - take_over playbook - write no drop-ins for daemons that stay in their units. They kept the databases from starting until the first deployment.
  - replace_member playbook - check the CA before removing a member, and continue a run that ended before the new member started.
  - health playbook - a host that is no longer a member does not count against the quorum.
