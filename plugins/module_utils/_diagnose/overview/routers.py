# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routers with what they connect, and their gateways."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional

from ..._manage.address_conflicts.model import RouterAddresses, RouterPort, is_default
from ..._manage.address_conflicts.rows import POLICY
from ..._ovn.network.row_marks import owner_of
from ..._ovn.relations import bound_chassis, gateway_chassis_of
from .read import BindingStates, NorthboundRows
from .scope import OverviewScope, natural


def router_results(scope: OverviewScope) -> list[dict[str, Any]]:
    """Return the routers as the module does."""
    return [_router(scope, router) for router in scope.routers]


def _router(scope: OverviewScope, router: RouterAddresses) -> dict[str, Any]:
    policies = []
    for row in scope.site.rows.get(POLICY, router.row["policies"]).values():
        policies.append({"priority": row["priority"], "match": row["match"], "action": row["action"]})
    return {
        "name": scope.names[router.uuid],
        "router": router.name,
        "owner": owner_of(router.row),
        "enabled": router.row["enabled"] is not False,
        "ports": [_port(scope, router, link) for link in _links(router)],
        "policies": sorted(policies, key=lambda policy: (-policy["priority"], policy["match"])),
    }


def _links(router: RouterAddresses) -> list[RouterPort]:
    return sorted(router.links.values(), key=lambda link: natural(link.name))


def _port(scope: OverviewScope, router: RouterAddresses, link: RouterPort) -> dict[str, Any]:
    site = scope.site
    switch = site.attached.get(link.uuid)
    peer = site.peer(link)
    return {
        "port": link.name,
        "addresses": link.row["networks"],
        "subnet": scope.names.get(switch.uuid, switch.name) if switch else None,
        "peer": scope.names.get(peer.uuid, peer.name) if peer else None,
        "enabled": link.enabled and link.uuid not in site.disabled,
        "default_via": _default_hops(router, link),
    }


def _default_hops(router: RouterAddresses, link: RouterPort) -> list[str]:
    """Return the next hops of the default routes that leave through a router port."""
    hops = []
    for use in router.next_hops:
        route = use.row
        if not is_default(route) or route.get("policy") == "src-ip":
            continue
        if route["output_port"]:
            leaves_here = route["output_port"] == link.name
        else:
            leaves_here = router.link_to(use.address) is link
        if leaves_here:
            hops.append(route["nexthop"])
    return sorted(hops)


def gateway_results(scope: OverviewScope, bindings: BindingStates) -> Iterator[dict[str, Any]]:
    """Return the router ports that work on one chassis, and the routers that do so as a whole."""
    for router in scope.routers:
        if bound_chassis(router.row):
            yield _gateway_router(scope, bindings, router)
            continue
        for link in _links(router):
            if link.is_gateway:
                yield _gateway_port(scope, bindings, router, link)


def _gateway_router(scope: OverviewScope, bindings: BindingStates, router: RouterAddresses) -> dict[str, Any]:
    active = None
    addresses = []
    for link in _links(router):
        switch = scope.site.attached.get(link.uuid)
        if switch and switch.physical:
            addresses += link.row["networks"]
        active = active or bindings.of(link.name).chassis or None
    return {
        "router": scope.names[router.uuid],
        "port": None,
        "addresses": addresses,
        "chassis": [bindings.title(bound_chassis(router.row))],
        "active": active,
        "state": _state(bindings, active, enabled=router.row["enabled"] is not False),
    }


def _gateway_port(
    scope: OverviewScope, bindings: BindingStates, router: RouterAddresses, link: RouterPort
) -> dict[str, Any]:
    active = bindings.of(f"cr-{link.name}").chassis
    return {
        "router": scope.names[router.uuid],
        "port": link.name,
        "addresses": link.row["networks"],
        "chassis": [bindings.title(name) for name in _candidates(scope.site, link)],
        "active": active,
        "state": _state(bindings, active, enabled=link.enabled and router.row["enabled"] is not False),
    }


def _state(bindings: BindingStates, active_chassis: Optional[str], enabled: bool) -> str:
    if not enabled:
        return "disabled"
    if active_chassis:
        return "active"
    return "unbound" if bindings.known else "unknown"


def _candidates(site: NorthboundRows, link: RouterPort) -> list[str]:
    """Return the chassis of a gateway port, the preferred one first."""
    group = site.tables["HA_Chassis_Group"].get(link.row["ha_chassis_group"], {})
    own = [site.tables["Gateway_Chassis"][uuid] for uuid in link.row["gateway_chassis"]]
    of_group = [site.tables["HA_Chassis"][uuid] for uuid in group.get("ha_chassis", ())]
    return gateway_chassis_of(link.row, own, of_group)
