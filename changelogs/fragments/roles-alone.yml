---
security_fixes:
  - >-
    ovn_databases - install the database port filter before new databases start, so that a chassis cannot write the unrestricted Southbound. ``ovn_pki`` and
    ``ovn_controller`` add new chassis to the filter. A running site without a filter gets a warning and a ``health`` finding, and keeps its access.
  - >-
    ovn_controller, ovn_pki - refuse a new chassis outside the ``ovn_chassis`` group, which would get a certificate for the Northbound. A deployed chassis gets
    a warning and a ``health`` finding.
  - ovn_databases - reject chassis certificates at the Northbound also if the location of the CA is set only for the ``ovn_pki`` role.
  - ovn_controller, ovn_ipsec - turn tunnel encryption on or off according to ``ovn_ipsec``, as ``deploy`` does.
minor_changes:
  - ovn_pki - copy the CA to all central hosts with ``ovn_pki_ca_copies``, as ``deploy`` does.
  - roles - gather the facts that they need, and name the inventory lines to add if a group is missing.
bugfixes:
  - roles - refuse ``ovn_address`` and other variables in a play or role parameter if other hosts would read a different value from the inventory.
  - ovn_databases - refuse to create a cluster whose Raft address would differ from ``ovn_databases_address``.
  - ovn_databases - refuse to replace lost databases with empty ones while there are backups, as ``deploy`` does.
  - ovn_databases - name ``serial`` as the reason why a member cannot be added, and refuse the ``free`` strategy.
  - ovn_northd - accept ``serial`` if the first host runs a standby instance.
