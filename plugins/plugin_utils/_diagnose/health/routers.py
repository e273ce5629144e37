# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report routers without a standby gateway, and router options that do not work in the running release of OVN."""

from __future__ import annotations

from collections.abc import Collection

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import (
    nbctl,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.failover import ADD_THIRD_CHASSIS, stop_together
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.learned_routes import REMEDY
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.known_bugs import (
    AGING_LOSES_PACKETS,
    STANDBY_SENDS_ROUTER_MAC,
    Bug,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import parse_version

from .query_results import ChassisRegistry, RouterOptions
from .report import PLACEHOLDER, About, HealthReport
from .site import CheckedSite

_AGING = "mac_binding_age_threshold"
_TURN_OFF_AGING = (
    "If northbound.ovn.network has made the router, run that task again. Otherwise: "
    f"ovn-nbctl --no-leader-only remove Logical_Router {PLACEHOLDER} options {_AGING}"
)


def check_standby_gateways(report: HealthReport, site: CheckedSite) -> None:
    """Warn of routers with one gateway while another one is in service."""
    registry = site.registry.value
    networks = site.provider_networks.value
    choices = site.choices.value
    if registry is None or networks is None or choices is None:
        return
    hosts = site.inventory.host_of_chassis
    in_service = {name for name in hosts if hosts[name] not in site.faulty_chassis_hosts} - choices.drained_chassis
    owners = {router.name: router.owner for router in networks.routers}
    for single in registry.single_gateways:
        available = sorted(in_service.intersection(single.available))
        if not available:
            continue
        commands = []
        if owners.get(single.router):  # its next run would undo a command
            remedy = "Apply its network again; if that lists its gateways, add one there first."
        else:
            remedy = "Add a standby to the gateway chassis or the HA chassis group of its port."
            if single.port in networks.ports_with_own_gateways:
                commands.append(nbctl("lrp-set-gateway-chassis", single.port, available[0], "0"))
        text = f"the router has only the gateway {single.chassis}, although {few(available)} could be its standby."
        report.warning("gateway_without_standby", About.ROUTERS, text, single.router, remedy=remedy, commands=commands)


def check_failover(report: HealthReport, site: CheckedSite) -> None:
    """Warn about routers whose two gateway chassis have BFD sessions only with each other."""
    registry = site.registry.value
    if registry is None:
        return
    gateways: dict[str, list[str]] = {}  # by port
    bfd_peers: dict[str, set[str]] = {}
    for chassis in registry.chassis:
        state = site.chassis.ok.get(site.inventory.host_of_chassis.get(chassis.name, ""))
        for role in chassis.gateways:
            gateways.setdefault(role.port, []).append(chassis.name)
            bfd_peers.setdefault(role.port, set()).update(state.bfd_peers if state else ())

    for port, names in gateways.items():
        if stop_together(names, registry.counting_peers(port, bfd_peers[port])):
            text = (
                f"it stops if either {' or '.join(sorted(names))} fails, because they have BFD sessions only with "
                f"each other; {ADD_THIRD_CHASSIS}."
            )
            report.warning("gateways_fail_together", About.ROUTERS, text, site.gateway_titles.get(port, port))


def check_mac_aging(report: HealthReport, site: CheckedSite) -> None:
    """Report the routers with MAC aging that have a gateway to a physical network."""
    registry = site.registry.value
    networks = site.provider_networks.value
    if registry is None or networks is None:
        return
    controller_versions = _controller_versions(site)
    for router in networks.routers:
        if not _has_aging(router):
            continue
        connected = _chassis_on_gateway_networks(registry, router)
        # A chassis that was not checked is taken to have the version of ovn-northd.
        versions = {controller_versions.get(name) or registry.northd_version for name in connected}
        if len(connected) > 1 and (affected := _affected(versions, STANDBY_SENDS_ROUTER_MAC)):
            text = (
                f"the router has options:{_AGING}. With OVN {affected}, a chassis that is not its active gateway "
                "sends the router's MAC address, and floating IPs stop answering."
            )
            report.problem("mac_aging_bug", About.ROUTERS, text, router.name, remedy=_TURN_OFF_AGING)
        elif affected := _affected(versions, AGING_LOSES_PACKETS):
            text = f"the router has options:{_AGING}, with which OVN {affected} can lose packets."
            report.warning("mac_aging_bug", About.ROUTERS, text, router.name, remedy=_TURN_OFF_AGING)


def _controller_versions(site: CheckedSite) -> dict[str, str]:
    """Return the version of ovn-controller on each checked host, by chassis."""
    versions = {}
    for name, host in site.inventory.host_of_chassis.items():
        if host in site.hosts.ok:
            versions[name] = site.hosts.ok[host].daemons["ovn-controller"].release
    return versions


def _has_aging(router: RouterOptions) -> bool:
    """Return whether some MAC bindings expire.

    The value is a number of seconds, or a list of networks with one each; 0 turns aging off.
    """
    entries = router.options.get(_AGING, "").split(";")
    return any(entry.rpartition(":")[2].strip("0 ") for entry in entries)


def _chassis_on_gateway_networks(registry: ChassisRegistry, router: RouterOptions) -> list[str]:
    networks: set[str] = set()
    for port in router.ports:
        networks.update(registry.gateway_networks.get(f"cr-{port}", ()))
    return [chassis.name for chassis in registry.chassis if networks & chassis.networks]


def _affected(versions: Collection[str], bug: Bug) -> str:
    """Return the versions that have a bug, as text; empty if none has it."""
    return few(sorted({version.partition("-")[0] for version in versions if bug.affects(parse_version(version))}))


def check_route_learning(report: HealthReport, site: CheckedSite) -> None:
    """Report routers that are to learn routes, in a release whose access control prevents it."""
    registry = site.registry.value
    choices = site.choices.value
    if registry is None or choices is None:
        return
    if not registry.rbac_blocks_routes or not site.inventory.uses_rbac():
        return
    only_announcing = site.inventory.routers_that_only_announce(site.speakers.ok)
    text = "the router learns no routes: with role-based access control, this release does not let chassis write them."
    remedy = f"To correct this, {REMEDY}."
    for router in choices.dynamic_routers:
        if router not in only_announcing:
            report.warning("routes_not_learned", About.ROUTERS, text, router, remedy=remedy)
