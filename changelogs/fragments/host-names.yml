---
minor_changes:
  - ovn_interconnect - accept host names in ``ovn_interconnect_addresses``.
  - roles - name the variable and the reason before any change if a host name is given where an IP address is needed.
bugfixes:
  - >-
    modules, inventory plugins, event source - resolve host names in remotes, instead of failing with "Connection refused". Every IPv4 and IPv6 address is
    tried within the timeout. A name that does not resolve fails with the ``name_not_resolved`` code.
  - ovn_controller - the container and libvirt drivers continue with the next address or remote if a server or the resolver does not respond.
  - ovsdb_cluster_info, tls_info - try every address of a host name within the timeout, and report a name that does not resolve.
