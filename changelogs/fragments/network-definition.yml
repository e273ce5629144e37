---
minor_changes:
  - network - a reference page lists all keys, and a JSON Schema gives editors completion and inline errors.
  - network - warn about an uplink without ``dns``, a DNS reply that is too large, and rules or peerings that allow less than they appear to.
  - network - rules with calculated addresses get an ACL for each IP version, which needs far fewer OpenFlow flows.
  - network_info - return the ``text`` of each security group rule, and the ``purpose`` of a network's internal port groups.
bugfixes:
  - network - ``except`` in an allow rule closes the load balancers and forwards that it names.
  - network - routed subnets reach the public addresses of peers.
  - network - never choose an address that another owner uses on the same router, or join a switch that only has the uplink's name by chance.
  - network - commas separate the names in ``chassis``.
  - topology - the spoofing warning covers the subnets behind static routes.
  - topology_preview - label connections with the user's names instead of internal port groups.
