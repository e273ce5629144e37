---
minor_changes:
  - nat, topology - warn about ``external_port_range`` with the types ``dnat`` and ``dnat_and_snat``. OVN sends connections to all ports of the address to this
    range, so it does not forward a single port.
