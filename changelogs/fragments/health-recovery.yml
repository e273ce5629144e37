---
minor_changes:
  - health - checks the IPsec certificates, and tells sites with provided certificates how to replace them.
breaking_changes:
  - >-
    health - now fails if no central host has the CA (``ca_missing``), if a database has no recent backup (``backup_missing``), if the port of a running
    workload does not exist (``port_missing``), or if a database accepts plain TCP (``databases_without_tls``). The former warnings
    ``chassis_has_full_access``, ``pacemaker_without_fencing``, ``forwarded_port_taken`` and ``uplink_service_stopped`` fail it too. Run ``health`` once by
    hand, and follow its remedies. To keep plain TCP, add ``databases_without_tls`` to ``ovn_accept_warnings``. If your backups run less often than every two
    days, raise ``ovn_health_backup_age``. ``docs/guides/check-health.md`` shows how to declare the other states as intended.
  - >-
    health, explain, controller_info - each fault now has one code. If a program or ``ovn_accept_warnings`` names an old code, replace it.
    ``vswitchd_off``, ``ovsdb_off`` and ``controller_off`` became ``daemon_down``, ``daemon_paused``, ``daemon_disconnected`` and ``chassis_not_registered``,
    and the findings of ``controller_info`` name the program in ``daemon``. ``relay_down`` and ``routing_daemon_down`` became ``daemon_down``,
    ``bridge_empty`` became ``no_flows``, ``disk_full`` became ``disk_space_low``, ``northd_slow`` became ``changes_stalled``, ``interface_without_link``
    became ``no_link``, ``workload_mtu_too_large`` became ``tunnel_mtu_too_small``, and ``chassis_name_differs`` became ``chassis_not_in_inventory``.
  - health - ``ingress_filter_unknown``, ``uplink_unknown`` and ``addresses_not_checked`` are no longer findings. Read them in the report's ``unknown``.
