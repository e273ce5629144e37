# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict what the loss of any one host would break."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import quorum
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.failover import fatal_losses

from .backends import backend_risks
from .report import HealthReport, Severity
from .risks import Loss, Risk
from .server_results import WorkingServer
from .site import SOUTHBOUND, CheckedSite


def check_redundancy(report: HealthReport, site: CheckedSite) -> None:
    """Report the single points of failure. Hosts that do not respond count as lost already."""
    if site.excluded_hosts:
        return
    risks = [
        *_database_risks(site),
        *_remote_risks(site),
        *_daemon_risks(site),
        *_gateway_risks(site),
        *backend_risks(site),
        *_if_only(site.ca_holders, Loss.CA),
        *_backup_risks(site),
    ]
    if len(site.inventory.hosts) == 1:
        report.state.append(
            f"{site.inventory.hosts[0]} is the only host, so keep backups and a copy of the CA elsewhere"
        )
    elif risks:
        report.risks += risks
    elif site.registry.value and not report.groups(Severity.PROBLEM) and not report.unknown:
        report.state.append("the site can lose any one host, apart from the workloads on it")


def _if_only(hosts: Collection[str], loss: Loss, subject: str = "") -> Iterator[Risk]:
    if len(hosts) == 1:
        (host,) = hosts
        yield Risk(host, loss, subject)


def _database_risks(site: CheckedSite) -> Iterator[Risk]:
    for database in site.databases:
        if not database.serves:
            continue
        needed = quorum(database.size) if database.is_clustered else 1
        for lost in database.connected:
            survivors = [server for host, server in database.connected.items() if host != lost]
            if not any(_votes_for(candidate, survivors) >= needed for candidate in survivors):
                yield Risk(lost, Loss.DATABASE, database.name)


def _votes_for(candidate: WorkingServer, servers: Collection[WorkingServer]) -> int:
    """Two followers need no connection to each other until their leader fails."""
    return sum(server is candidate or server.hears(candidate) or candidate.hears(server) for server in servers)


def _remote_risks(site: CheckedSite) -> Iterator[Risk]:
    """Yield the members that are the only Southbound server of a chassis."""
    members = {}
    for database in site.databases:
        if database.name == SOUTHBOUND and database.is_clustered:
            members = {_address_in(server.raft_address): host for host, server in database.connected.items()}
    for host, chassis in site.chassis.ok.items():
        addresses = {_address_in(remote) for remote in chassis.remotes}
        if addresses <= members.keys():
            yield from _if_only({members[address] for address in addresses}, Loss.CHASSIS, host)


def _address_in(remote: str) -> str:
    return remote.partition(":")[2].rpartition(":")[0]


def _daemon_risks(site: CheckedSite) -> Iterator[Risk]:
    ready = []
    for host in site.hosts.ok.keys() & site.inventory.central:
        northd = site.hosts.ok[host].daemons["ovn-northd"]
        if northd.status in ("active", "standby") and not northd.disconnected:
            ready.append(host)
    yield from _if_only(ready, Loss.NORTHD)
    yield from _if_only(site.relays.ok, Loss.RELAY)


def _gateway_risks(site: CheckedSite) -> Iterator[Risk]:
    if site.registry.value is None:
        return
    hosts = site.inventory.host_of_chassis
    sessions: dict[str, dict[str, set[str]]] = {}  # by port and chassis
    for chassis in site.registry.value.own_chassis:
        state = site.chassis.ok.get(hosts.get(chassis.name, ""))
        if state is None:
            continue
        for role in chassis.gateways:
            sessions.setdefault(role.port, {})[chassis.name] = set(state.bfd_peers) - set(state.bfd_down)

    for port, of_port in sessions.items():
        counting = site.registry.value.counting_peers(port, set().union(*of_port.values()))
        for name in fatal_losses({gateway: peers & counting for gateway, peers in of_port.items()}):
            yield Risk(hosts[name], Loss.GATEWAY, site.gateway_titles.get(port, port))


def _backup_risks(site: CheckedSite) -> Iterator[Risk]:
    for database in site.databases:
        yield from _if_only(site.backup_holders(database.name), Loss.BACKUP)
