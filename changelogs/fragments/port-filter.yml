---
breaking_changes:
  - "ovn_firewall, ovn_databases - ``ovn_firewall_refuse`` defaults to ``unlisted``, and ``ovn_databases`` also installs the filter on running databases.
    Connected clients keep their access, and the run prints the line to add. Before you deploy, add the hosts that connect only now and then, such as a
    control node or AWX that runs modules, to ``ovn_firewall_clients``, and the other sites of an interconnection to ``ovn_firewall_sites``."
  - "ovn_firewall, ovn_databases - a central host that cannot load the port filter fails the run. Install nftables, or set ``ovn_firewall_refuse: nobody``."
  - "health - ``database_ports_unfiltered`` is a problem, and also reports ports that are open to unlisted hosts. Run ``deploy`` to close them."
