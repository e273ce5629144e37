---
# The codes of all warnings and health findings. A code never changes its meaning.
# tools/warning-codes generates the lists in warnings.md and plugins/module_utils/_base/codes.py from this file.
#
# level: inform, stop or error; see warnings.md.
# repeat: the final message of `apply` repeats the warning, because the lines of the change do not show this harm.
- title: All tasks
  codes:
    accepted_code_unknown:
      level: inform
      meaning: The list of accepted warnings has a code that does not exist or cannot be accepted.
- title: Rows and documents
  codes:
    acl_drops_nothing:
      level: stop
      meaning: An ACL matches only packets that OVN always allows.
    backend_drained:
      level: inform
      meaning: A backend is drained.
      repeat: true
    backend_not_drained:
      level: stop
      meaning: A load balancer without a health check would keep using a drained workload.
    backends_offline:
      level: inform
      meaning: Running backends of a load balancer do not pass their health checks.
    backends_unknown:
      level: inform
      meaning: The state of a load balancer's backends could not be read.
    chassis_missing:
      level: inform
      meaning: A row or a network names a chassis that the Southbound does not have.
    drain_unconfirmed:
      level: inform
      meaning: Some chassis have not confirmed that they have stopped using a drained backend.
    dynamic_address_missing:
      level: inform
      meaning: OVN has not assigned an address to a port.
    dynamic_values_taken:
      level: inform
      meaning: Another port has a dynamic address or VLAN that the document lists.
    existing_row_invalid:
      level: inform
      meaning: An existing row has a value or a spelling that a new row could not have.
    floating_ip_is_router_address:
      level: inform
      meaning: A floating IP is an address of the router itself.
    health_check_incomplete:
      level: stop
      meaning: A load balancer's health check has no virtual address, or a backend gets no connections because `ip_port_mappings` lacks it.
    health_check_source_changes:
      level: stop
      meaning: The health checks of a running backend get another source address, and some updates of OVN 24.03 to 25.09 then take the backend offline.
    last_backend:
      level: stop
      meaning: A drain would leave a load balancer without a healthy backend.
    misspelled_key:
      level: stop
      meaning: An unknown key is one typo away from a known key, or is a DHCP option, with which OVN answers no requests.
    mac_bindings_not_deleted:
      level: inform
      meaning: An address has moved, but the task could not delete its old MAC address from the Southbound.
    name_not_canonical:
      level: inform
      meaning: A new name has surrounding spaces, is a number that YAML may have converted, or has a form that matches do not accept.
    name_or_vip_taken:
      level: stop
      meaning: Two rows of one switch or router, or a workload and a load balancer, have the same DNS name or virtual address, with different targets.
    named_row_missing:
      level: inform
      meaning: A value names a row or a template variable that does not exist.
    nat_translates_all_ports:
      level: stop
      meaning: A DNAT rule with a port range forwards all ports.
    network_function_ignored:
      level: stop
      meaning: An ACL needs another action for its network function.
    option_without_effect:
      level: inform
      meaning: An option has no effect together with the other values.
    port_group_not_in_switch:
      level: inform
      meaning: OVN skips a rule in a switch where one of its port groups has no port.
    port_group_lost:
      level: inform
      meaning: The Southbound lacks members of a port group, so its ACLs have no effect. The `health` playbook reports this too.
    removed_row_in_use:
      level: inform
      meaning: A rule still names a removed or renamed address set, port group or meter.
      repeat: true
    route_repeated:
      level: inform
      meaning: ovn-northd writes an existing route twice.
    row_has_owner:
      level: inform
      meaning: A task edits a row of a network or repository, whose next run resets it.
    routes_not_learned:
      level: inform
      meaning: This OVN release cannot learn routes under role-based access control.
    row_assumed:
      level: inform
      meaning: Check mode assumes that an earlier task creates a missing row.
    row_without_flows:
      level: inform
      meaning: OVN ignores a port, a route, a routing policy or a NAT rule.
    several_source_nat_rules:
      level: stop
      meaning: Several NAT rules translate the source address of one host.
    similar_row:
      level: stop
      meaning: A task adds a row beside one that it was probably meant to replace.
    spoofing_possible:
      level: inform
      meaning: Hosts in a physical network can use addresses that ACLs trust.
    stateful_acl_stops_evpn:
      level: inform
      meaning: With this OVN release, a stateful ACL stops the packets to an EVPN fabric.
    template_variables_removed:
      level: inform
      meaning: ovn-controller crashes if removed template variables return.
    tunnel_key_taken:
      level: stop
      meaning: Two rows request the same tunnel key.
    unknown_key:
      level: inform
      meaning: A key is unknown. It may belong to a newer OVN release or to another program.
    value_missing:
      level: inform
      meaning: A row lacks a value that it needs in order to work.
    value_needs_other_release:
      level: inform
      meaning: This OVN release ignores a key, a value or a combination of values.
    vip_ignored:
      level: stop
      meaning: A virtual address does not fit the load balancer's `template` option.
- title: Match expressions
  codes:
    contradicting_rules:
      level: stop
      meaning: An ACL drops packets that an ACL of the same priority allows, so OVN applies either one.
    drop_rule_skipped:
      level: stop
      meaning: OVN would skip a rule that drops or rejects, for example because its address set is missing or is being removed.
    match_address_set_type:
      level: inform
      meaning: An address set has another type of addresses than the match needs.
    match_contradiction:
      level: inform
      meaning: No packet can match.
    match_crashes_ovn:
      level: error
      meaning: The match can crash a daemon.
    match_field_ignored:
      level: stop
      meaning: OVN does not compare a field, so the rule applies to more packets.
    match_not_checked:
      level: inform
      meaning: The match has template variables, so it was not checked.
    match_outport_unknown:
      level: inform
      meaning: A `from-lport` rule compares `outport`.
    match_packet_mark:
      level: inform
      meaning: The packet mark is lost between chassis.
    match_port_group_empty:
      level: inform
      meaning: OVN skips the rule, because a port group has no ports.
    match_port_group_in_router:
      level: inform
      meaning: A router's rule names a port group.
    match_port_missing:
      level: inform
      meaning: The match names a port that does not exist.
    match_sender_group:
      level: inform
      meaning: A `to-lport` rule selects senders by port group, which works only within a chassis.
    match_set_missing:
      level: inform
      meaning: The match names an address set or port group that does not exist.
- title: Address conflicts
  codes:
    address_not_in_port_security:
      level: inform
      meaning: Port security drops the packets from a port's own address.
    address_outside_dhcp_options:
      level: inform
      meaning: A port's address is outside the subnet of its DHCP options.
    address_outside_subnet:
      level: inform
      meaning: A port's address, or the range of dynamic addresses, is outside the subnets of the switch's routers.
    dhcp_router_missing:
      level: inform
      meaning: No port has the gateway address that DHCP offers.
    dhcp_router_outside_subnet:
      level: inform
      meaning: DHCP offers a gateway outside its subnet.
    duplicate_address:
      level: stop
      meaning: An IP or MAC address has two users, such as ports, routers, floating IPs, virtual addresses or health checks.
    next_hop_is_router:
      level: stop
      meaning: A next hop is the router's own address.
    next_hop_outside_networks:
      level: inform
      meaning: A next hop is outside the router's networks.
    reserved_address:
      level: inform
      meaning: A port has the network or broadcast address of its subnet.
    subnets_overlap:
      level: inform
      meaning: Two subnets of a router overlap.
    target_without_port:
      level: inform
      meaning: No port has the address of a backend, or the inside address of a floating IP.
- title: Owners, backups and exports
  codes:
    address_of_other_owner:
      level: inform
      meaning: An address in a physical network also belongs to another owner.
      repeat: true
    backup_not_written:
      level: inform
      meaning: A rollback could not save the rows that it replaces.
    backup_of_other_site:
      level: inform
      meaning: A backup comes from another site.
    backup_written:
      level: inform
      meaning: A change has removed something, and can be undone with its backup.
    changes_other_owner:
      level: inform
      meaning: A document changes the rows of another owner, or their effect.
      repeat: true
    documents_conflict:
      level: inform
      meaning: Two documents of one run change the same rows.
    export_not_recreatable:
      level: inform
      meaning: An export has a row that `topology` would refuse to create.
    export_omits_rows:
      level: inform
      meaning: An export with `roots` omits rows that the exported ones depend on.
    manual_edit_undone:
      level: inform
      meaning: A change undoes an edit that was made outside the documents.
    owner_in_other_repository:
      level: inform
      meaning: A task changes a repository's owner, or takes it over.
    owner_without_directory:
      level: inform
      meaning: An owner of this repository has rows, but no directory.
    port_names_reused:
      level: stop
      meaning: New ports have the names of another owner's ports that were removed while they were up.
    prune_breaks_reference:
      level: inform
      meaning: "`prune` removes a row that a row of another owner refers to."
      repeat: true
    rows_not_reset:
      level: inform
      meaning: "`exact` does not reset rows without an owner, or those of another owner."
    stale_checkout:
      level: inform
      meaning: A run reverts a change that its Git checkout does not contain.
    undo_reverts_later_changes:
      level: inform
      meaning: A rollback also reverts later changes.
    undo_skips_other_owners:
      level: inform
      meaning: A rollback skips rows that belong to another owner now.
    undone_change_repeated:
      level: inform
      meaning: A run repeats a change that was rolled back.
    unowned_rows_kept:
      level: inform
      meaning: The owner's rows contain rows without an owner.
- title: Networks
  codes:
    addresses_not_routed_by_host:
      level: inform
      meaning: A host with a routed uplink does not route some of the network's addresses.
    dns_reply_too_large:
      level: stop
      meaning: A DNS reply does not fit into the MTU.
    dns_server_blocked:
      level: inform
      meaning: Rules keep guests from their DNS server.
    dns_server_not_set:
      level: inform
      meaning: Guests reach the internet, but have no DNS server.
    dns_without_edns:
      level: inform
      meaning: This OVN release does not answer DNS queries with EDNS.
    exception_without_effect:
      level: error
      meaning: An `except` entry does not have the intended effect.
    floating_ip_hides_routed_address:
      level: inform
      meaning: External clients cannot use the routed address of a workload with a floating IP.
    snat_ports_taken:
      level: inform
      meaning: The forwards and load balancers at the router's address leave no wide range of ports for outgoing connections.
    uplink_crowded:
      level: inform
      meaning: An uplink has nearly more routers than OVN can serve. The `health` playbook reports this too.
    gateways_fail_together:
      level: inform
      meaning: A router has two gateway chassis and no third chassis, so its uplink stops if either one fails.
    groups_allow_nothing:
      level: inform
      meaning: The security groups of a workload only drop or reject.
    groups_omitted:
      level: stop
      meaning: A workload would lose its protection, because its `groups` key was deleted.
    listener_unusable:
      level: inform
      meaning: The rules block a load balancer or forward for all clients, for clients that they seem to allow, or for only some backends.
    mtu_lowered:
      level: inform
      meaning: The tunnels of a chassis lower the MTU of a subnet.
      repeat: true
    network_loss:
      level: inform
      meaning: A change removes something, or replaces an address, a connection or a rule's limit.
    physical_network_shared:
      level: inform
      meaning: Subnets of several networks are in one VLAN.
    physical_network_unmapped:
      level: inform
      meaning: No chassis has a physical network, or a gateway chassis lacks that of its uplink.
    raw_route_open:
      level: stop
      meaning: A route in `document` opens a prefix to the physical network.
    rule_misses_alias:
      level: inform
      meaning: A rule covers a workload's own address, but not its floating IP, a shared address, or an address that its guest chooses.
    rule_misses_unknown_addresses:
      level: stop
      meaning: A deny rule, or the `except` of an allow rule, names a guest that can use addresses which OVN does not know.
    rule_names_load_balancer_as_source:
      level: error
      meaning: An ingress rule names a load balancer, which is never the source.
    rule_redundant:
      level: inform
      meaning: A group has the same rule for all addresses.
    rule_unusable:
      level: inform
      meaning: An allow rule lets nothing connect, because of a deny rule or the other end's rules.
    unmatched_without_groups:
      level: error
      meaning: "`unmatched` is set, but no workload has a security group."
- title: Peers
  codes:
    peer_cidr_too_wide:
      level: inform
      meaning: A peer's `cidr` covers public addresses or a DNS server that the link does not carry.
    peer_group_missing:
      level: inform
      meaning: A rule names a security group that the peer does not have.
      repeat: true
    peer_link_carries_nothing:
      level: inform
      meaning: A link cannot carry subnets, because the other side does not accept them or has the same addresses.
    peer_load_balancer_missing:
      level: inform
      meaning: One side wants a load balancer that the other does not offer.
    peer_load_balancers_confused:
      level: inform
      meaning: This OVN release can confuse load balancers that a peer starts or stops using.
    peer_needs_apply:
      level: inform
      meaning: The peer must be applied again.
    peer_not_consented:
      level: inform
      meaning: The peer does not name this network yet.
    peer_reaches_less_than_internet:
      level: inform
      meaning: A peer cannot reach something that the internet can.
- title: Tests and queries
  codes:
    archive_outdated:
      level: inform
      meaning: The databases in an archive may have been outdated.
    learned_routes_not_compared:
      level: inform
      meaning: A preview does not cover learned routes.
    simulated:
      level: inform
      meaning: A simulation has answered instead of real packets.
    southbound_unreadable:
      level: inform
      meaning: An overview lacks chassis and states.
- title: Roles and hosts
  codes:
    chassis_has_full_access:
      level: inform
      meaning: A chassis can write the Northbound.
    chassis_key_overridden:
      level: error
      meaning: A key for this chassis alone overrides a setting.
    encap_incomplete:
      level: inform
      meaning: A chassis has a tunnel type without an address, or the reverse.
    even_cluster_size:
      level: inform
      meaning: A cluster has an even number of members.
    filter_admits_more:
      level: inform
      meaning: The database filter admits hosts that the settings do not list.
    filter_not_extended:
      level: inform
      meaning: The filter of a database host lacks the hosts of this run.
    host_outside_group:
      level: inform
      meaning: A host is not in the inventory group of its role.
    listener_elsewhere:
      level: inform
      meaning: A server does not listen on the address that the other roles use.
    removed_host_has_access:
      level: inform
      meaning: A server still accepts the certificates of a removed host.
    port_on_other_chassis:
      level: stop
      meaning: "`vif` attaches a port that is running on another chassis."
    server_unresponsive:
      level: inform
      meaning: A database server does not respond to its leader, and is restarted.
    unknown_group:
      level: stop
      meaning: An inventory group has almost the name of an OVN group. Only `deploy` and the roles stop, and only for a single typo.
    unknown_variable:
      level: stop
      meaning: A variable has almost the name of an OVN variable. Only `deploy` and the roles stop, for a single typo on a host that lacks the correct variable.
    vlan_used_by_host:
      level: inform
      meaning: The host's own VLAN device takes the packets of a VLAN.
- title: Health warnings
  note: "`health` also reports codes from the lists above. Some findings are problems if they affect traffic or pass a threshold."
  codes:
    backend_never_started:
      level: inform
      meaning: A load balancer that is not in service yet, or not of a network, sends connections to a backend that is not running.
    bgp_routes_not_announced:
      level: inform
      meaning: BIRD does not announce a router or a prefix.
    bgp_routes_stale:
      level: inform
      meaning: A routing table has old routes.
    ca_expires:
      level: inform
      meaning: The CA expires soon.
    certificate_expires:
      level: inform
      meaning: A host's certificate expires soon.
    changes_stalled:
      level: inform
      meaning: A test change has not reached the Southbound in time.
    chassis_drained:
      level: inform
      meaning: A chassis is drained.
    chassis_hostname_shared:
      level: inform
      meaning: Several chassis have the same hostname.
    chassis_not_in_inventory:
      level: inform
      meaning: A chassis is not in the inventory, or has another name there.
    chassis_private_stale:
      level: inform
      meaning: A stale row makes ovn-northd wait for a chassis.
    clock_differs:
      level: inform
      meaning: A host's clock differs from the others.
    daemon_needs_restart:
      level: inform
      meaning: A daemon runs with an old release or old settings.
    disk_space_low:
      level: inform
      meaning: A disk is full, or the disk with the databases is almost full.
    election_timer_differs:
      level: inform
      meaning: A cluster does not have the wanted election timer.
    evpn_mac_announced_twice:
      level: inform
      meaning: Several hosts announce one MAC address.
    evpn_vni_not_announced:
      level: inform
      meaning: No switch of the fabric announces a VNI.
    flow_drops_packets:
      level: inform
      meaning: A flow on a provider bridge has dropped packets.
    gateway_without_standby:
      level: inform
      meaning: A router has one gateway chassis, although it could have more.
    interface_down:
      level: inform
      meaning: An interface is down.
    kubernetes_objects_refused:
      level: inform
      meaning: ovn-kubernetes has refused objects.
    kubernetes_rows_missing:
      level: inform
      meaning: Switches or workloads of a Kubernetes cluster are missing.
    lacp_silent:
      level: inform
      meaning: An interface gets no LACP replies.
    log_not_committed:
      level: inform
      meaning: A cluster has log entries that are not committed.
    mac_aging_bug:
      level: inform
      meaning: With this OVN release, MAC binding aging loses packets.
    next_hop_down:
      level: inform
      meaning: A next hop does not respond to BFD.
    next_hop_silent:
      level: inform
      meaning: A next hop does not respond to a chassis.
    no_ingress_filter:
      level: inform
      meaning: The packets of a workload can reach its host.
    no_interface:
      level: inform
      meaning: An interface is missing.
    no_link:
      level: inform
      meaning: An interface or uplink has no link.
    offload_prevented:
      level: inform
      meaning: A routing policy can prevent hardware offload.
    pacemaker_action_failed:
      level: inform
      meaning: Pacemaker reports a failed action.
    pacemaker_node_unavailable:
      level: inform
      meaning: Pacemaker does not move the databases to a host.
    port_blocked:
      level: inform
      meaning: An OpenFlow port is set not to forward.
    port_disabled:
      level: inform
      meaning: A port or router is disabled.
      repeat: true
    port_down:
      level: inform
      meaning: A port is down.
    port_moves:
      level: inform
      meaning: Two chassis claim a port.
    releases_mixed:
      level: inform
      meaning: Several releases of OVN or Open vSwitch are running.
    rule_ignored:
      level: inform
      meaning: OVN cannot parse a rule.
    schema_outdated:
      level: inform
      meaning: A database has another schema than the installed one.
    security_groups_not_enforced:
      level: inform
      meaning: A network is in audit mode.
    spare_down:
      level: inform
      meaning: A spare uplink is down.
    standby_daemon_unusable:
      level: inform
      meaning: A standby daemon cannot take over.
    tunnel_delay:
      level: inform
      meaning: Tunnels have a long round-trip time.
    tunnel_down:
      level: inform
      meaning: BFD reports a tunnel as down.
    tunnel_drops_large_packets:
      level: inform
      meaning: Tunnels drop packets of full size.
    tunnel_loss:
      level: inform
      meaning: Tunnels lose packets.
    tunnel_mtu_too_small:
      level: inform
      meaning: Workloads have a larger MTU than a host's tunnels carry.
      repeat: true
    updates_waiting:
      level: inform
      meaning: The package lists have OVN or Open vSwitch updates, which only the `upgrade` playbook installs.
    watcher_down:
      level: inform
      meaning: The `ovn-watcher` service of a central host is not running.
    wrong_vlan:
      level: inform
      meaning: A next hop responds in another VLAN.
- title: Health problems that you can accept
  note: These findings make `health` fail, unless you accept them.
  codes:
    backup_missing:
      level: stop
      meaning: No host has a recent backup of a database.
    balancer_loses_connections:
      level: stop
      meaning: A network's load balancer sends connections to a backend that cannot answer, or has no healthy backend left.
    ca_missing:
      level: stop
      meaning: No central host has the CA.
    databases_without_tls:
      level: stop
      meaning: A database server accepts plain TCP from the network.
    forwarded_port_taken:
      level: stop
      meaning: The host itself uses a port that it forwards to OVN.
    pacemaker_without_fencing:
      level: stop
      meaning: Pacemaker has neither fencing nor a third vote.
    port_missing:
      level: stop
      meaning: The logical port of a running workload does not exist.
- title: Health problems
  acceptable: false
  codes:
    backup_server_not_replicating:
      level: error
      meaning: A backup server does not replicate the active one.
    bgp_session_down:
      level: error
      meaning: A BGP session is down.
    certificate_invalid:
      level: error
      meaning: A host's certificate cannot be used.
    certificate_refused:
      level: error
      meaning: The Southbound refuses the certificate of a chassis.
    chassis_identity_shared:
      level: error
      meaning: Several hosts have the same chassis name or tunnel address.
    chassis_late:
      level: error
      meaning: A chassis has not installed the current configuration.
    chassis_not_registered:
      level: error
      meaning: A chassis is missing from the Southbound, or is registered with other settings.
    cluster_differs_from_inventory:
      level: error
      meaning: A cluster has another number of servers than the inventory.
    cluster_member_missing:
      level: error
      meaning: A cluster misses a member, or has a stale one.
    cluster_members_differ:
      level: error
      meaning: The members of a cluster disagree.
    conntrack_full:
      level: error
      meaning: The connection tracking table is full.
    daemon_disconnected:
      level: error
      meaning: A daemon is not connected to its database or server.
    daemon_down:
      level: error
      meaning: A daemon is not running or does not respond.
    daemon_paused:
      level: error
      meaning: A daemon is paused, or waits for its flows to be restored.
    database_file_missing:
      level: error
      meaning: The file of a running database server is missing.
    database_filter_changed:
      level: error
      meaning: The rules of the database filter were deleted or changed.
    database_ports_unfiltered:
      level: error
      meaning: Unlisted hosts reach the unrestricted database ports.
    evpn_broadcasts_lost:
      level: error
      meaning: Broadcasts do not reach some hosts of a VNI.
    evpn_devices_down:
      level: error
      meaning: The devices of a VNI are missing or down.
    external_address_answers:
      level: error
      meaning: Another machine answers for an external address.
    host_failed:
      level: error
      meaning: A check has failed on a host.
    host_lacks_library:
      level: error
      meaning: A host lacks the Python libraries.
    host_unreachable:
      level: error
      meaning: A host is unreachable.
    ipsec_incomplete:
      level: error
      meaning: A chassis with IPsec does not encrypt its tunnels, or does not block clear text.
    lock_out_missed:
      level: error
      meaning: A central host was down while another host was removed, and still accepts its certificates.
    no_active_daemon:
      level: error
      meaning: No instance of ovn-northd or ovn-ic is active.
    no_active_server:
      level: error
      meaning: Neither server of an active-backup pair is active.
    no_bridge:
      level: error
      meaning: A bridge is missing.
    no_flows:
      level: error
      meaning: The integration bridge or a provider bridge has no flows.
    no_quorum:
      level: error
      meaning: A database has no quorum.
    no_tunnel:
      level: error
      meaning: A tunnel is missing.
    no_uplink:
      level: error
      meaning: A bridge has no uplink.
    northd_rejects_rows:
      level: error
      meaning: ovn-northd cannot apply the Northbound.
    relay_outdated:
      level: error
      meaning: A relay has old data.
    server_cannot_write:
      level: error
      meaning: A database server cannot write.
    server_disconnected:
      level: error
      meaning: A database server is disconnected from its cluster.
    server_down:
      level: error
      meaning: A database server is not running, does not respond, or has lost its file.
    several_active_daemons:
      level: error
      meaning: Several instances of ovn-northd or ovn-ic are active.
    several_active_servers:
      level: error
      meaning: Both servers of an active-backup pair are active.
    southbound_not_checked:
      level: error
      meaning: The Southbound could not be read.
    southbound_silent:
      level: error
      meaning: A chassis gets no response from the Southbound.
    stale_mac:
      level: error
      meaning: A router has an outdated MAC address for a neighbor.
    tunnel_address:
      level: error
      meaning: A tunnel address is wrong.
    tunnel_silent:
      level: error
      meaning: No packet crosses some tunnels.
    uplink_down:
      level: error
      meaning: An uplink is down.
    uplink_service_stopped:
      level: error
      meaning: The ovn-uplinks service is not running.
    vtep_not_registered:
      level: error
      meaning: A hardware VTEP switch is missing from the Southbound.
- title: Interruptions and faults
  note: These cannot be accepted.
  acceptable: false
  codes:
    backup_damaged:
      level: inform
      meaning: A backup file of a database is damaged.
    interruption:
      level: inform
      meaning: A change interrupts running workloads.
    service_not_running:
      level: inform
      meaning: A service is not running after a role has started it.
- title: Filters and inventories
  note: These plugins run outside of tasks, so their warnings cannot be accepted.
  acceptable: false
  codes:
    input_not_supported:
      level: inform
      meaning: A filter leaves out a part of its input that restricts no traffic.
    input_without_effect:
      level: inform
      meaning: A policy, Service or security group has no effect.
    inventory_group_shared:
      level: inform
      meaning: An inventory group has workloads of two networks.
    inventory_host_problem:
      level: inform
      meaning: A row is ignored or renamed in an inventory.
    stateless_rules_drop_replies:
      level: inform
      meaning: Stateless and stateful rules can drop each other's replies.
