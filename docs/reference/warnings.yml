---
# The codes of all warnings and health findings. A code never changes.
# tools/warning-codes generates the lists in warnings.md and plugins/module_utils/_base/acceptable_codes.py from this file.
- title: All tasks
  codes:
    accepted_code_unknown: The list of accepted warnings has a code that does not exist or cannot be accepted.
- title: Rows and documents
  codes:
    acl_drops_nothing: An ACL matches only packets that OVN always allows.
    backends_offline: Backends of a load balancer have not passed their first health checks.
    backends_unknown: The state of a load balancer's backends could not be read.
    chassis_missing: A row or a network names a chassis that the Southbound does not have.
    dependent_row_removed: A row is removed together with the port that it needs.
    dynamic_address_missing: OVN has not assigned an address to a port.
    dynamic_values_taken: Another port has a dynamic address or VLAN that the document lists.
    existing_row_invalid: An existing row has a value that a new row could not have.
    floating_ip_is_router_address: A floating IP is an address of the router itself.
    health_check_source_taken: A port has the source address of health checks.
    load_balancer_with_several_gateways: This OVN release cannot balance load on a router with several gateway ports.
    multicast_querier_without_source: A switch sends no multicast queries, because it has no source addresses.
    name_has_spaces: A new name begins or ends with a space.
    name_is_number: YAML may have converted a new name to a number.
    name_not_canonical: A new name has a form that other tools or matches may not accept.
    name_or_vip_taken: Two rows of one switch or router have the same DNS name or virtual address.
    named_row_missing: A value names a row that does not exist.
    nat_translates_all_ports: A DNAT rule with a port range forwards all ports.
    network_function_ignored: An ACL needs another action for its network function.
    next_hops_unused: A routing policy uses only some of its next hops.
    option_without_effect: An option has no effect together with the other values.
    port_group_not_in_switch: OVN skips a rule in a switch where one of its port groups has no port.
    port_group_lost: The Southbound lacks members of a port group, so its ACLs have no effect. The `health` playbook reports this too.
    port_without_binding: OVN ignores a port.
    removed_row_in_use: A rule still names a removed or renamed address set, port group or meter.
    route_repeated: ovn-northd writes an existing route twice.
    router_port_without_addresses: A switch sends no packets to its router.
    routes_not_learned: This OVN release cannot learn routes under role-based access control.
    row_assumed: Check mode assumes that an earlier task creates a missing row.
    row_without_flows: OVN ignores a route, a routing policy or a NAT rule.
    several_source_nat_rules: Several NAT rules translate the source address of one host.
    similar_row: A task added a row beside one that it may have been meant to replace.
    spelling_ignored: The database has a value in a spelling that OVN does not read.
    spoofing_possible: Hosts in a physical network can use addresses that ACLs trust.
    stateful_acl_stops_evpn: With this OVN release, a stateful ACL stops the packets to an EVPN fabric.
    template_variable_missing: No chassis has a template variable of a load balancer.
    template_variables_removed: ovn-controller crashes if removed template variables return.
    tunnel_key_taken: Two rows request the same tunnel key.
    unknown_key: OVN does not know a key.
    value_missing: A row lacks a value that it needs in order to work.
    value_needs_other_release: This OVN release ignores a key or value.
    vip_ignored: A virtual address does not fit the load balancer's `template` option.
- title: Match expressions
  codes:
    match_address_set_type: An address set has another type of addresses than the match needs.
    match_contradiction: No packet can match.
    match_crashes_ovn: The match can crash a daemon.
    match_field_ignored: OVN does not compare a field.
    match_not_checked: The match has template variables, so it was not checked.
    match_outport_unknown: A `from-lport` rule compares `outport`.
    match_packet_mark: The packet mark is lost between chassis.
    match_port_group_empty: OVN skips the rule, because a port group has no ports.
    match_port_group_in_router: A router's rule names a port group.
    match_port_missing: The match names a port that does not exist.
    match_sender_group: A `to-lport` rule selects senders by port group, which works only within a chassis.
    match_set_missing: The match names an address set or port group that does not exist.
- title: Address conflicts
  codes:
    address_not_in_port_security: Port security drops the packets from a port's own address.
    address_outside_dhcp_options: A port's address is outside the subnet of its DHCP options.
    address_outside_subnet: A port's address is outside the subnets of its routers.
    address_with_two_uses: A floating IP is also another floating IP or a virtual address.
    dhcp_router_missing: No port has the gateway address that DHCP offers.
    dhcp_router_outside_subnet: DHCP offers a gateway outside its subnet.
    duplicate_address: Two ports of a switch have the same MAC or IP address.
    external_address_taken: An external address has two users.
    next_hop_is_router: A next hop is the router's own address.
    next_hop_outside_networks: A next hop is outside the router's networks.
    reserved_address: A port has the network or broadcast address of its subnet.
    subnet_without_router_port: Dynamic addresses come from a subnet that no router port has.
    subnets_overlap: Two subnets of a router overlap.
    target_without_port: No port has the address of a backend, or the inside address of a floating IP.
- title: Owners, backups and exports
  codes:
    address_of_other_owner: An address in a physical network also belongs to another owner.
    backup_not_written: A change has no backup, so it cannot be undone.
    backup_of_other_site: A backup comes from another site.
    backup_written: A change has removed something, and can be undone with its backup.
    changes_other_owner: A document changes the rows of another owner, or their effect.
    documents_conflict: Two documents of one run change the same rows.
    export_not_recreatable: An export has a row that `topology` would refuse to create.
    export_omits_rows: An export with `roots` omits rows that the exported ones depend on.
    list_without_value: A list in a document has no value, which removes its rows.
    manual_edit_undone: A change undoes an edit that was made outside the documents.
    owner_in_other_repository: A task takes an owner over from another repository.
    owner_without_directory: An owner of this repository has rows, but no directory.
    port_names_reused: New ports have the names of another owner's ports that were removed while they were up.
    prune_breaks_reference: "`prune` removes a row that a row of another owner refers to."
    prune_removes_drop_rules: "`prune` removes rules that drop or reject."
    rows_not_reset: "`exact` does not reset rows that belong to nobody or to another owner."
    stale_checkout: A run reverts a change that its Git checkout does not contain.
    undo_reverts_later_changes: A rollback also reverts later changes.
    undo_skips_other_owners: A rollback skips rows that belong to another owner now.
    undone_change_repeated: A run repeats a change that was rolled back.
    unowned_rows_kept: The owner's rows contain rows without an owner.
- title: Networks
  codes:
    address_means_subnet: A rule has a host address with a prefix length, which stands for the whole subnet.
    addresses_not_routed_by_host: A host with a routed uplink does not route some of the network's addresses.
    dhcp_server_filtered: The security groups of a DHCP server may block its leases.
    dns_name_taken: A load balancer has the name of a workload.
    dns_reply_too_large: A DNS reply does not fit into the MTU.
    dns_server_blocked: Rules keep guests from their DNS server.
    dns_server_not_set: Guests reach the internet, but have no DNS server.
    dns_without_edns: This OVN release does not answer DNS queries with EDNS.
    exception_without_effect: An `except` entry does not have the intended effect.
    floating_ip_hides_routed_address: External clients cannot use the routed address of a workload with a floating IP.
    flooded_packets_rejected: A workload without port security makes OVN reject the packets of its neighbors.
    snat_ports_taken: The forwards and load balancers at the router's address leave no wide range of ports for outgoing connections.
    uplink_crowded: An uplink has nearly more routers than OVN can serve. The `health` playbook reports this too.
    gateway_lacks_physical_network: A gateway chassis lacks the physical network of its uplink.
    gateways_fail_together: With only two chassis, an uplink stops if either one fails.
    groups_allow_nothing: The security groups of a workload only drop or reject.
    key_without_value: A key has no value, so its default applies.
    listener_unusable: The rules let no client use a load balancer or forward.
    load_balancer_not_allowed: A rule does not allow the load balancer or forward that it seems to allow.
    mtu_lowered: The tunnels of a chassis lower the MTU of a subnet.
    network_loss: A change removes workloads, addresses or protections.
    physical_network_shared: Subnets of several networks are in one VLAN.
    physical_network_unmapped: No chassis has a physical network.
    raw_route_open: A route in `document` opens a prefix to the physical network.
    rule_misses_alias: A rule covers a workload's own address, but not its floating IP or shared address.
    rule_misses_ip_version: A rule names the addresses of only one IP version.
    rule_misses_unknown_addresses: A rule names a guest that can use addresses which OVN does not know.
    rule_names_load_balancer_as_source: An ingress rule names a load balancer, which is never the source.
    rule_redundant: A group has the same rule for all addresses.
    rule_unusable: An allow rule for groups, subnets or workloads lets none of them connect.
    some_backends_blocked: A client reaches only some backends of a load balancer.
    unmatched_without_groups: "`unmatched` is set, but no workload has a security group."
- title: Peers
  codes:
    peer_cidr_has_dns_server: A peer's `cidr` contains a DNS server that the peer does not have.
    peer_cidr_too_wide: A peer's `cidr` covers public addresses that the link does not carry.
    peer_group_missing: A rule names a security group that the peer does not have.
    peer_link_carries_nothing: The two sides of a link have no subnet in common.
    peer_load_balancer_missing: One side wants a load balancer that the other does not offer.
    peer_load_balancers_confused: This OVN release can confuse load balancers that a peer starts or stops using.
    peer_needs_apply: The peer must be applied again.
    peer_not_consented: The peer does not name this network yet.
    peer_reaches_less_than_internet: A peer cannot reach something that the internet can.
    peer_subnets_overlap: Both networks have the same addresses.
- title: Tests and queries
  codes:
    archive_outdated: The databases in an archive may have been outdated.
    learned_routes_not_compared: A preview does not cover learned routes.
    simulated: A simulation has answered instead of real packets.
    southbound_unreadable: An overview lacks chassis and states.
- title: Roles and hosts
  codes:
    chassis_has_full_access: A chassis can write the Northbound.
    chassis_key_overridden: A key for this chassis alone overrides a setting.
    chassis_name_not_certified: The name of a chassis differs from the name in its certificate.
    database_ports_unfiltered: Any chassis can write the whole Southbound.
    encap_incomplete: A chassis has a tunnel type without an address, or the reverse.
    encryption_not_enabled: The run has not turned IPsec on.
    even_cluster_size: A cluster has an even number of members.
    filter_admits_more: The database filter admits hosts that the play does not name.
    filter_not_extended: The filter of a database host may not refuse new chassis.
    host_outside_group: A host is not in the inventory group of its role.
    listener_elsewhere: A server does not listen on the address that the other roles use.
    port_on_other_chassis: "`vif` attaches a port that is running on another chassis."
    server_unresponsive: A database server does not respond to its leader, and is restarted.
    unknown_group: An inventory group has almost the name of an OVN group.
    unknown_variable: A variable has almost the name of an OVN variable.
    uplink_loop: Several interfaces of a bridge can form a loop.
    vlan_used_by_host: The host's own VLAN device takes the packets of a VLAN.
- title: Health warnings
  note: "`health` also reports codes from the lists above. Some findings are problems if they affect traffic or pass a threshold."
  codes:
    addresses_not_checked: The search for address conflicts has failed.
    backend_never_started: A load balancer sends connections to a backend that has never started.
    backup_missing: No host has a recent backup of a database.
    bgp_routes_not_announced: BIRD does not announce a router or a prefix.
    bgp_routes_stale: A routing table has old routes.
    boot_deadlock: The host can hang at its next boot.
    ca_expires: The CA expires soon.
    ca_missing: No responding host has the CA.
    certificate_expires: A host's certificate expires soon.
    changes_stalled: A test change has not reached the Southbound.
    chassis_drained: A chassis is drained.
    chassis_hostname_shared: Several chassis have the same hostname.
    chassis_name_differs: A chassis has another name than its host has in the inventory.
    chassis_not_in_inventory: A chassis is not in the inventory.
    chassis_private_stale: A stale row makes ovn-northd wait for a chassis.
    clock_differs: A host's clock differs from the others.
    daemon_needs_restart: A daemon runs with an old release or old settings.
    disk_space_low: The disk with the databases is almost full.
    election_timer_differs: A cluster does not have the wanted election timer.
    evpn_mac_announced_twice: Several hosts announce one MAC address.
    evpn_vni_not_announced: No switch of the fabric announces a VNI.
    flow_drops_packets: A flow on a provider bridge has dropped packets.
    forwarded_port_taken: The host itself uses a port that it forwards to OVN.
    gateway_without_standby: A router has one gateway chassis, although it could have more.
    ingress_filter_unknown: It is unknown whether an interface has its ingress filter.
    interface_down: An interface is down.
    interface_without_link: A member of a bond or another uplink interface has no link.
    kubernetes_objects_refused: ovn-kubernetes has refused objects.
    kubernetes_rows_missing: Switches or workloads of a Kubernetes cluster are missing.
    lacp_silent: An interface gets no LACP replies.
    log_not_committed: A cluster has log entries that are not committed.
    mac_aging_bug: With this OVN release, MAC binding aging loses packets.
    next_hop_down: A next hop does not respond to BFD.
    next_hop_silent: A next hop does not respond to a chassis.
    no_ingress_filter: The packets of a workload can reach its host.
    no_interface: An interface is missing.
    no_link: An interface or uplink has no link.
    northd_slow: ovn-northd has not applied a change in time.
    offload_prevented: A routing policy can prevent hardware offload.
    pacemaker_action_failed: Pacemaker reports a failed action.
    pacemaker_node_unavailable: Pacemaker does not move the databases to a host.
    pacemaker_without_fencing: Pacemaker has no fencing.
    port_blocked: An OpenFlow port is set not to forward.
    port_disabled: A port or router is disabled.
    port_down: A port is down.
    port_moves: Two chassis claim a port.
    releases_mixed: Several releases of OVN or Open vSwitch are running.
    rule_ignored: OVN cannot parse a rule.
    schema_outdated: A database has another schema than the installed one.
    security_groups_not_enforced: A network is in audit mode.
    spare_down: A spare uplink is down.
    standby_daemon_unusable: A standby daemon cannot take over.
    tunnel_delay: Tunnels have a long round-trip time.
    tunnel_down: BFD reports a tunnel as down.
    tunnel_drops_large_packets: Tunnels drop packets of full size.
    tunnel_loss: Tunnels lose packets.
    tunnel_mtu_too_small: Workloads have a larger MTU than a host's tunnels carry.
    uplink_service_stopped: The ovn-uplinks service is not running.
    uplink_unknown: The state of an uplink is unknown.
    workload_mtu_too_large: Interfaces of workloads have a larger MTU than the tunnels carry.
    wrong_vlan: A next hop responds in another VLAN.
- title: Health problems
  note: These cannot be accepted.
  acceptable: false
  codes:
    backup_server_not_replicating: A backup server does not replicate the active one.
    bgp_session_down: A BGP session is down.
    bridge_empty: A provider bridge has no interface.
    certificate_invalid: A host's certificate cannot be used.
    certificate_refused: The Southbound refuses the certificate of a chassis.
    chassis_identity_shared: Several hosts have the same chassis name or tunnel address.
    chassis_late: A chassis has not installed the current configuration.
    chassis_not_registered: A chassis is missing from the Southbound.
    cluster_differs_from_inventory: A cluster has another number of servers than the inventory.
    cluster_member_missing: A cluster misses a member, or has a stale one.
    cluster_members_differ: The members of a cluster disagree.
    conntrack_full: The connection tracking table is full.
    controller_off: ovn-controller is not running or not registered.
    daemon_disconnected: A daemon is not connected to its database or server.
    daemon_down: A daemon is not running or does not respond.
    daemon_paused: A daemon is paused.
    database_file_missing: The file of a running database server is missing.
    database_filter_changed: The rules of the database filter were deleted or changed.
    disk_full: A disk is full.
    evpn_broadcasts_lost: Broadcasts do not reach some hosts of a VNI.
    evpn_devices_down: The devices of a VNI are missing or down.
    external_address_answers: Another machine answers for an external address.
    host_failed: A check has failed on a host.
    host_lacks_library: A host lacks the Python libraries.
    host_unreachable: A host is unreachable.
    no_active_daemon: No instance of ovn-northd or ovn-ic is active.
    no_active_server: Neither server of an active-backup pair is active.
    no_bridge: A bridge is missing.
    no_flows: The integration bridge has no flows.
    no_quorum: A database has no quorum.
    no_tunnel: A tunnel is missing.
    no_uplink: A bridge has no uplink.
    northd_rejects_rows: ovn-northd cannot apply the Northbound.
    ovsdb_off: The database of Open vSwitch is not running.
    relay_down: A relay does not serve.
    relay_outdated: A relay has old data.
    routing_daemon_down: BIRD or FRR does not respond.
    server_cannot_write: A database server cannot write.
    server_disconnected: A database server is disconnected from its cluster.
    server_down: A database server is not running, does not respond, or has lost its file.
    several_active_daemons: Several instances of ovn-northd or ovn-ic are active.
    several_active_servers: Both servers of an active-backup pair are active.
    southbound_not_checked: The Southbound could not be read.
    southbound_silent: A chassis gets no response from the Southbound.
    stale_mac: A router has an outdated MAC address for its next hop.
    tunnel_address: A tunnel address is wrong.
    tunnel_silent: No packet crosses some tunnels.
    uplink_down: An uplink is down.
    vswitchd_off: ovs-vswitchd is not running or does not respond.
    vtep_not_registered: A hardware VTEP switch is missing from the Southbound.
- title: Interruptions and faults
  note: These cannot be accepted.
  acceptable: false
  codes:
    backup_damaged: A backup file of a database is damaged.
    interruption: A change interrupts running workloads.
    prune_removes_running_ports: "`prune` removes ports that are up."
    service_not_running: A service is not running after a role has started it.
- title: Filters and inventories
  note: These plugins run outside of tasks, so their warnings cannot be accepted.
  acceptable: false
  codes:
    cluster_ips_published: Outside hosts can reach the cluster IPs of Services.
    input_not_supported: A filter leaves out a part of its input.
    input_without_effect: A policy, Service or security group has no effect.
    inventory_group_shared: An inventory group has workloads of two networks.
    inventory_host_problem: A row is ignored or renamed in an inventory.
    service_can_take_address: A Service can take over any address of the site.
    stateless_rules_drop_replies: Stateless and stateful rules can drop each other's replies.
