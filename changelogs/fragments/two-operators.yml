---
minor_changes:
  - apply - New next hops are probed before the change is written, also with ``--check``. This includes new uplinks, physical subnets and static routes.
  - apply - The Git commit is recorded with each change, and a run warns if it reverts a commit that its checkout lacks. With ``ovn_apply_refuse_stale``, it
    stops unless ``ovn_allow_reverts`` names that commit.
  - apply - A run warns if it undoes a manual edit, repeats a change that was rolled back, or removes the last workload of a chassis that two gateways need
    for their failover.
  - apply, drift - ``ovn_documents_refuse_templates`` refuses ``.j2`` files, which can run commands on the control node.
  - network, topology, apply, undo - ``only_own`` also covers other owners' next hops, gateways, DHCP servers, routed subnets, and ports named in strings.
    Without it, such a conflict is a warning. The ``network`` module does not choose these addresses.
  - network - Removing a running backend and setting ``link_local=eui64`` count as interruptions.
  - network, deploy - The chassis that limits the MTU is named, and a subnet's ``mtu`` that does not fit the tunnels causes a warning.
  - deploy - The summary names chassis that the site has and the inventory lacks.
  - topology_history_info - Each change has a ``commit``.
  - vif - The task warns if the port is running on another chassis. The ``explain`` playbook gives this as the cause.
bugfixes:
  - network - An open UDP flow follows a forward or backend that moves, with OVN 23.03 or later.
  - network - A backend that leaves its load balancer is no longer said to change its uplink.
  - apply - ``ovn_protect_running`` also stops an empty document that removes running workloads.
  - apply - The digest of a change that was rolled back no longer approves a part of it.
  - drift - Without ``ovn_documents_repository``, an owner without a directory is no longer said to belong to another repository.
  - The playbooks skip a reinstalled central host.
