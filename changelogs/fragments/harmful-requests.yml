---
breaking_changes:
  - ovn_controller role, chassis - Adding several interfaces to a bridge without ``bond`` is refused, because they can form a loop. Set ``bond`` to
    ``active-backup`` or ``lacp``, or to ``none`` if the interfaces lead to separate network segments. Existing ports are not affected. The ``uplink_loop``
    code is gone; remove it from the accepted warnings.
  - ovn_controller role - ``ovn_controller_state=absent`` is refused while workloads are connected. Move them first, or set ``ovn_remove_chassis_ports=true``.
  - ovn_controller role - A new chassis is refused if ``ovn_controller_system_id`` or ``ovn_pki_common_name`` gives it another name than its certificate has.
    Set ``ovn_system_id`` instead. The ``chassis_name_not_certified`` code is gone; remove it from the accepted warnings.
  - ovn_controller role, chassis - Changing a setting that a ``KEY-SYSTEM_ID`` key overrides is refused, and ``chassis_key_overridden`` can no longer be
    accepted. Name the overriding key in ``ovn_controller_external_ids`` or ``external_ids``, with its value or with ``null``.
  - ovn_controller role, controller_info, health - The ``boot_deadlock`` code is gone; remove it from the accepted warnings. Run ``deploy`` or the role once to
    install a systemd drop-in that clears OVN's ``flow-restore-wait`` before ``ovs-vswitchd`` starts.
  - vif - Connecting a port that is running on another chassis stops the task. Remove the old interface first, set ``requested-chassis`` for a live migration,
    or accept ``port_on_other_chassis`` if the other host is down.
  - vif, container drivers - With the userspace datapath, a new device is refused if the host cannot add the ingress filter. Install ``tc`` and the kernel
    modules ``sch_ingress`` and ``cls_bpf``.
  - deploy, roles - A group or variable whose name is one typo away from an OVN name stops the run. Correct it, or add ``unknown_group`` or ``unknown_variable``
    to ``ovn_accept_warnings``.
bugfixes:
  - ovn_controller role, chassis - A listed CMS option, bridge mapping or transport zone that another program had added first is now removed when you no longer
    list it. The next run records such items, which restarts nothing. A new value such as ``availability-zones=az2`` replaces the old one.
