# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that load balancers send connections only to backends that can answer, also after the loss of a host."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import PoolMember, ServedAddress
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook

from .report import About, HealthReport
from .risks import Loss, Risk
from .site import CheckedSite


def _addresses(site: CheckedSite) -> list[ServedAddress]:
    return site.load_balancing.value.addresses if site.load_balancing.value else []


def check_balancers(report: HealthReport, site: CheckedSite) -> None:
    """Report each load balancer once, with its worst virtual address. It is in service if a backend is running."""
    by_balancer: dict[str, list[ServedAddress]] = {}
    for address in _addresses(site):
        by_balancer.setdefault(address.balancer, []).append(address)
    for addresses in by_balancer.values():
        members = [member for address in addresses for member in address.members]
        if addresses[0].is_of_network and any(member.chassis for member in members):
            _check_in_service(report, site, addresses, members)
        elif addresses[0].is_checked:
            text = "a load balancer sends connections to this backend, which has never started, and they time out."
            remedy = "Start it, or remove it from the load balancer."
            for port in sorted({member.name for member in members if _has_never_started(member)}):
                report.warning("backend_never_started", About.PORTS, text, port, remedy=remedy)


def _has_never_started(member: PoolMember) -> bool:
    return member.is_used and not member.chassis


def _check_in_service(
    report: HealthReport, site: CheckedSite, addresses: list[ServedAddress], members: list[PoolMember]
) -> None:
    name = addresses[0].balancer
    failing = {_obstacle(site, member) for member in members if member.is_used} - {""}
    offline = sorted({member.name for member in members if member.chassis and not member.is_used})
    if failing:
        text = f"it sends connections to backends that cannot answer: {few(sorted(failing))}."
        remedy = "Repair them, drain them with the backend module, or remove them."
        if not addresses[0].is_checked:
            remedy = "Repair or remove them, or turn on the health check."
        report.problem("balancer_loses_connections", About.LOAD_BALANCERS, text, name, remedy=remedy)
    elif any(not any(member.is_used for member in address.members) for address in addresses):
        text = f"it has no healthy backend, and drops all new connections. Offline: {few(offline) or 'none'}."
        remedy = "Check the service and the security groups of the backends, and whether they are drained."
        report.problem("balancer_loses_connections", About.LOAD_BALANCERS, text, name, remedy=remedy)
    elif dead := sorted({_obstacle(site, member) for member in members if member.is_accused}):
        text = f"it does not use the backends of a lost host: {few(dead)}."
        report.warning("backends_offline", About.LOAD_BALANCERS, text, name, remedy="Repair the host.")
    elif offline:
        text = f"it does not use {few(offline)}, because health checks get no answer."
        remedy = "Check the service there, and whether its port is disabled."
        report.warning("backends_offline", About.LOAD_BALANCERS, text, name, remedy=remedy)


def _obstacle(site: CheckedSite, member: PoolMember) -> str:
    if not member.chassis:
        return f"{member.name} is not running"
    if member.is_accused:
        return f"{member.name} is on {member.chassis}, which the other chassis cannot reach"
    is_watched = site.load_balancing.value and member.chassis in site.load_balancing.value.watched
    if not is_watched and site.inventory.host_of_chassis.get(member.chassis) in site.unreachable_hosts:
        return f"{member.name} is on {member.chassis}, which does not respond"
    return ""


def check_drained_backends(report: HealthReport, site: CheckedSite) -> None:
    """Remind of each drain."""
    text = "the backend is drained."
    remedy = "Put it back with the backend module, or with undrain_chassis if it was drained with its chassis."
    for port in sorted({port for address in _addresses(site) for port in address.drained}):
        report.warning("backend_drained", About.PORTS, text, port, remedy=remedy)


def check_watchers(report: HealthReport, site: CheckedSite) -> None:
    """Warn about stopped watchers, if they have work. One exits whenever a database server of its host stops."""
    if not any(address.is_of_network and address.is_checked for address in _addresses(site)):
        return
    text = "ovn-watcher is not running. It takes the backends of a dead chassis out of their load balancers."
    for host, is_running in site.watchers.ok.items():
        if not is_running:
            remedy = "See journalctl -u ovn-watcher."
            report.warning("watcher_down", About.DAEMONS, text, host, remedy=remedy, commands=[playbook("deploy")])


def backend_risks(site: CheckedSite) -> Iterator[Risk]:
    """Yield the hosts whose backends would keep their share of connections, although others could serve them."""
    watched = site.load_balancing.value.watched if site.load_balancing.value else ()
    watchers = {host for host, is_running in site.watchers.ok.items() if is_running}
    exposed = set()
    for address in _addresses(site):
        serving = {member.chassis for member in address.members if member.is_used and member.chassis}
        if not address.is_of_network or len(serving) < 2:
            continue
        for chassis in serving:
            host = site.inventory.host_of_chassis.get(chassis, chassis)
            if not (address.is_checked and chassis in watched and watchers - {host}):
                exposed.add((host, address.balancer))
    for host, balancer in sorted(exposed):
        yield Risk(host, Loss.BACKENDS, balancer)
