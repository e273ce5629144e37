# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the databases that clients can use, their backups, and the relays of the Southbound."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.problems import (
    election_timer_problems,
    member_differences,
    schema_problems,
    server_problems,
    write_problems,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import ghosts, quorum
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import on_host, playbook

from . import pair
from .report import About, HealthReport
from .server_results import DatabaseServers, WorkingServer
from .site import CheckedSite


def check_databases_and_backups(report: HealthReport, site: CheckedSite) -> None:
    """Check one database after the other."""
    for database in site.databases:
        if database.serves:
            _check_database(report, site, database)
            _check_backups(report, site, database)


def _check_database(report: HealthReport, site: CheckedSite, database: DatabaseServers) -> None:
    name = database.name
    # The leader knows the state of all members, a follower only that of the leader.
    witness = max(database.working.values(), key=lambda server: (server.is_leader, server.connected))
    for host, server in database.working.items():
        for text in write_problems(name, server.cluster):
            report.problem("server_cannot_write", About.DATABASES, text, host)
    for text in schema_problems(name, witness.cluster):
        report.warning("schema_outdated", About.DATABASES, text)

    if witness.is_clustered:
        _check_disconnected_servers(report, site, database)
        _check_missed_members(report, site, database, witness)
        _check_members_agree(report, database, witness)
        _check_raft_log(report, site, name, witness)
        report.state.append(_describe_cluster(database, witness))
    elif len(database.hosts) > 1:
        replication = {host: server.replication for host, server in database.working.items()}
        active = pair.check_replication(report, name, replication)
        report.state.append(
            f"{name}: {len(database.working)} of {len(database.hosts)} servers respond, active on {active}, "
            f"schema {witness.schema_version}"
        )
    else:
        report.state.append(f"{name}: standalone, schema {witness.schema_version}")


def _check_disconnected_servers(report: HealthReport, site: CheckedSite, database: DatabaseServers) -> None:
    for host, server in database.working.items():
        if server.connected or host in site.unreachable_hosts or host in site.untrusted_hosts:
            continue
        text = "the server is disconnected from its cluster."
        remedy = "Check that it reaches the other central hosts on the Raft ports, 6643/tcp and 6644/tcp."
        report.problem("server_disconnected", About.DATABASES, text, host, remedy=remedy)


def _check_missed_members(
    report: HealthReport, site: CheckedSite, database: DatabaseServers, witness: WorkingServer
) -> None:
    """Report the members that the cluster misses, unless the findings of their hosts explain all of them.

    :param witness: the server whose view of the cluster counts.
    """
    status = witness.cluster["status"]
    disconnected = database.working.keys() - database.connected.keys()
    reported_hosts = {*disconnected, *database.faults, *site.unreachable_hosts, *site.untrusted_hosts}
    missed = [peer.short_id for peer in witness.peers if not peer.alive]
    misses_more = len(missed) > len(reported_hosts.intersection(database.hosts))
    misses_working_server = any(server.short_id in missed for server in database.connected.values())
    if misses_more or misses_working_server or ghosts(status):
        for text in server_problems(database.name, status):
            report.problem("cluster_member_missing", About.DATABASES, text)


def _check_members_agree(report: HealthReport, database: DatabaseServers, witness: WorkingServer) -> None:
    """Compare the members with each other, and their number with the inventory."""
    name = database.name
    members = {host: _as_member(server) for host, server in database.connected.items()}
    for text in member_differences(name, witness.cluster["status"], members):
        report.problem("cluster_members_differ", About.DATABASES, text)
    if len(witness.peers) != len(database.hosts):
        text = (
            f"{name}: the cluster has {len(witness.peers)} servers, "
            f"but the group ovn_central has {len(database.hosts)} hosts."
        )
        report.problem("cluster_differs_from_inventory", About.DATABASES, text)


def _as_member(server: WorkingServer) -> dict[str, object]:
    """Return a server in the form of `members` in the result of ovsdb_cluster_info."""
    return {**server.cluster, "error": None, "leader": server.is_leader, "schema_version": server.schema_version}


def _check_raft_log(report: HealthReport, site: CheckedSite, name: str, witness: WorkingServer) -> None:
    """Check the election timer, and that the members commit what the leader writes."""
    for text in election_timer_problems(name, witness.cluster["status"], site.election_timer):
        report.warning("election_timer_differs", About.DATABASES, text)
    severity = site.thresholds.entries.severity(witness.not_committed)
    if severity:
        text = f"{name}: {witness.not_committed} log entries are not committed."
        remedy = "Check the disks of the members and the network between them."
        report.add(severity, "log_not_committed", About.DATABASES, text, remedy=remedy)


def _describe_cluster(database: DatabaseServers, witness: WorkingServer) -> str:
    leaders = [host for host, server in database.working.items() if server.is_leader]
    leader = leaders[0] if leaders else "unknown"
    text = (
        f"{database.name}: {len(database.connected)} of {len(database.hosts)} servers respond, leader {leader}, "
        f"schema {witness.schema_version}"
    )
    alive = sum(peer.alive for peer in witness.peers)
    if alive < len(witness.peers) and alive == quorum(len(witness.peers)):
        text += "; if one more stops, nothing can be written"
    return text


def _check_backups(report: HealthReport, site: CheckedSite, database: DatabaseServers) -> None:
    """Report a database that no host has backed up recently, unless the inventory turns its backups off."""
    if site.backup_holders(database.name):
        return
    for host in database.hosts:
        if host not in site.hosts.ok:  # it may have one
            return
        if host in site.backups.failed:
            report.unknown.append(f"the backups on {host} were not checked: {site.backups.failed[host].message}")
            return
    servers = {host: server for host, server in database.connected.items() if host in site.backups.ok}
    if not servers:
        return
    follower = min(servers, key=lambda host: servers[host].is_leader)  # the leader makes no backup
    text = "no host has a recent backup."
    remedy = (
        "Start the timers, and take a backup. If you back up less often, raise ovn_health_backup_age. If you back up "
        "in another way, set ovn_databases_backup: false."
    )
    commands = [playbook("deploy"), on_host("systemctl", "start", f"ovn-backup@{database.name}", host=follower)]
    report.problem("backup_missing", About.DATABASES, text, database.name, remedy=remedy, commands=commands)


def check_relays(report: HealthReport, site: CheckedSite) -> None:
    """Check that each relay has the configuration that the Southbound had before the relays were read."""
    registry = site.registry.value
    if registry is None:
        return
    up_to_date = 0
    for host in site.inventory.relays:
        if host in site.relays.failed:
            text = f"the relay of the Southbound does not serve: {site.relays.failed[host].message}."
            remedy = "Start ovn-ovsdb-server-sb-relay, or check its log in /var/log/ovn."
            report.problem("daemon_down", About.DATABASES, text, host, remedy=remedy)
        if host not in site.relays.ok:
            continue
        nb_cfg = site.relays.ok[host]
        if nb_cfg is not None and nb_cfg < registry.nb_cfg:
            text = "the relay has old data of the Southbound."
            remedy = "Check that a firewall admits it to port 16642 of the central hosts."
            report.problem("relay_outdated", About.DATABASES, text, host, remedy=remedy)
        else:
            up_to_date += 1
    if up_to_date:
        report.state.append(f"{up_to_date} of {len(site.inventory.relays)} relays of the Southbound are up to date")
