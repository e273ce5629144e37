---
bugfixes:
  - ovn_bgp role - new addresses in ``ovn_bgp_addresses`` take effect also if the BIRD configuration stays the same.
  - ovn_interconnect role - the tag ``ovn_interconnect_service`` works alone, and a removed site keeps no unit settings of ``ovn-ic``.
  - ovn_kubernetes role - the service of a node restarts when the chassis programs that it imports have changed.
  - ovn_interconnect role - it can read the IDs of the database clusters with ansible-core 2.16.
