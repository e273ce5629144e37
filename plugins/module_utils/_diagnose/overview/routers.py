# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routers with what they connect, and their gateways."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..._manage.address_conflicts.model import RouterAddresses, RouterPort, is_default, option
from ..._manage.address_conflicts.rows import POLICY
from .read import BindingStates, NorthboundRows
from .scope import OverviewScope, natural, owner_of


def router_results(scope: OverviewScope) -> list[dict[str, Any]]:
    """Return the routers as the module does."""
    return [
        {
            "name": scope.names[router.uuid],
            "router": router.name,
            "owner": owner_of(router.row),
            "enabled": router.row["enabled"] is not False,
            "ports": [_port(scope, router, link) for link in _links(router)],
            "policies": sorted(
                (
                    {key: row[key] for key in ("priority", "match", "action")}
                    for row in scope.site.rows.get(POLICY, router.row["policies"]).values()
                ),
                key=lambda policy: (-policy["priority"], policy["match"]),
            ),
        }
        for router in scope.routers
    ]


def _links(router: RouterAddresses) -> list[RouterPort]:
    return sorted(router.links.values(), key=lambda link: natural(link.name))


def _port(scope: OverviewScope, router: RouterAddresses, link: RouterPort) -> dict[str, Any]:
    site = scope.site
    switch, peer = site.attached.get(link.uuid), site.peer(link)
    hops = [use for use in router.next_hops if is_default(use.row) and use.row.get("policy") != "src-ip"]
    return {
        "port": link.name,
        "addresses": link.row["networks"],
        "subnet": scope.names.get(switch.uuid, switch.name) if switch else None,
        "peer": scope.names.get(peer.uuid, peer.name) if peer else None,
        "enabled": link.enabled and link.uuid not in site.disabled,
        "default_via": sorted(
            use.row["nexthop"]
            for use in hops
            if (use.row["output_port"] == link.name if use.row["output_port"] else router.link_to(use.address) is link)
        ),
    }


def gateway_results(scope: OverviewScope, bindings: BindingStates) -> Iterator[dict[str, Any]]:
    """Return the router ports that work on one chassis, and the routers that do so as a whole."""
    for router in scope.routers:
        name, links, pinned = scope.names[router.uuid], _links(router), option(router.row, "chassis")
        if pinned:
            active = next(filter(None, (bindings.of(link.name).chassis for link in links)), None)
            yield _gateway(
                router, bindings, {"router": name, "port": None, "addresses": [], "chassis": [pinned], "active": active}
            )
        for link in () if pinned else links:
            if link.row["gateway_chassis"] or link.row["ha_chassis_group"]:
                found = {
                    "router": name,
                    "port": link.name,
                    "addresses": link.row["networks"],
                    "chassis": _candidates(scope.site, link),
                }
                yield _gateway(
                    router, bindings, {**found, "active": bindings.of(f"cr-{link.name}").chassis}, link.enabled
                )


def _gateway(
    router: RouterAddresses, bindings: BindingStates, found: dict[str, Any], enabled: bool = True
) -> dict[str, Any]:
    state = "active" if found["active"] else "unbound" if bindings.known else "unknown"
    return {
        **found,
        "chassis": [*map(bindings.title, found["chassis"])],
        "state": state if enabled and router.row["enabled"] is not False else "disabled",
    }


def _candidates(site: NorthboundRows, link: RouterPort) -> list[str]:
    """Return the chassis of a gateway, the preferred one first. A group overrides `gateway_chassis`."""
    group = site.tables["HA_Chassis_Group"].get(link.row["ha_chassis_group"])
    table, uuids = ("HA_Chassis", group["ha_chassis"]) if group else ("Gateway_Chassis", link.row["gateway_chassis"])
    rows = [site.tables[table][uuid] for uuid in uuids]
    return [row["chassis_name"] for row in sorted(rows, key=lambda row: (-row["priority"], row["chassis_name"]))]
