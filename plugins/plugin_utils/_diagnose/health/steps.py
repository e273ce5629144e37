# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the playbook health, in the order of the report. Pure.

A step takes the report and the site, and leaves out what only follows from a fault that an earlier step reports.
"""

from __future__ import annotations

from . import (
    access,
    backends,
    bgp,
    certificates,
    chassis,
    daemons,
    databases,
    evpn,
    hosts,
    kubernetes,
    members,
    next_hops,
    pair,
    ports,
    redundancy,
    routers,
    rules,
    southbound,
    subnets,
    tunnels,
    updates,
)
from .report import HealthReport
from .site import CheckedSite

STEPS = (
    # Hosts
    hosts.check_hosts_respond,
    hosts.check_clocks,
    certificates.check_certificates,
    certificates.check_ca_exists,
    access.check_databases_use_tls,
    access.check_chassis_certificates,
    access.check_removed_hosts_are_locked_out,
    access.check_port_filters,
    # Database servers
    members.check_servers_were_read,
    hosts.check_disks,
    members.check_files_exist,
    members.check_servers_work,
    members.check_quorum,
    databases.check_databases_and_backups,
    pair.check_pacemaker,
    # Daemons
    daemons.check_one_northd_is_active,
    daemons.check_one_ovn_ic_is_active,
    daemons.check_changes_reach_southbound,
    daemons.check_daemons_of_each_host,
    daemons.check_releases,
    updates.check_waiting_updates,
    # Chassis, as they see themselves
    chassis.check_identities,
    chassis.check_faults_of_each_chassis,
    chassis.check_forwarded_ports,
    chassis.check_offload,
    # Tunnels
    access.check_tunnels_are_encrypted,
    tunnels.check_packets_arrive,
    tunnels.check_loss,
    tunnels.check_large_packets,
    tunnels.check_round_trips,
    tunnels.check_bfd,
    tunnels.summarize_test,
    subnets.check_mtus_fit_tunnels,
    chassis.check_mtu,
    # Chassis, as the Southbound sees them
    southbound.check_queries_succeeded,
    southbound.check_chassis_are_registered,
    southbound.check_chassis_are_known_and_up_to_date,
    southbound.check_stale_chassis,
    southbound.check_chassis_are_distinct,
    southbound.check_hardware_vteps,
    southbound.check_gateways_have_their_networks,
    databases.check_relays,
    # Logical networks
    ports.check_physical_networks_exist,
    ports.check_vlans,
    routers.check_mac_aging,
    southbound.check_drained_chassis,
    subnets.check_disabled_links,
    subnets.check_routers_on_uplinks,
    ports.check_disabled_ports,
    ports.check_links_of_workloads,
    ports.check_some_workload_is_attached,
    ports.check_workloads_have_ports,
    ports.check_port_bindings,
    backends.check_balancers,
    backends.check_drained_backends,
    backends.check_watchers,
    next_hops.check_next_hops,
    rules.check_rules_can_be_parsed,
    rules.check_port_groups,
    rules.check_rules_are_enforced,
    routers.check_standby_gateways,
    routers.check_failover,
    routers.check_route_learning,
    ports.check_address_conflicts,
    ports.check_public_addresses,
    # Integrations
    bgp.check_announcements,
    bgp.check_enough_chassis,
    evpn.check_connections,
    evpn.check_duplicate_announcements,
    bgp.count_sessions,
    kubernetes.check_services,
    kubernetes.check_active_controller,
    # Last, because it depends on all other findings
    redundancy.check_redundancy,
)


def check(site: CheckedSite) -> HealthReport:
    """Return the problems, the warnings and the state of a site."""
    report = HealthReport()
    if site.hosts.failed and not site.hosts.ok:
        hosts.check_hosts_respond(report, site)
        report.unknown.append("nothing was checked, because no host could be read. OVN itself may be working")
        return report

    for step in STEPS:
        step(report, site)
    return report
