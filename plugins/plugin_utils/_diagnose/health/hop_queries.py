# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which gateway resolves which next hop."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery, RouterHop

from .task_results import Result

_MOST_ADDRESSES = 256  # for one gateway chassis, since each request is a broadcast


def query_for(hop: RouterHop, networks: Collection[str]) -> Optional[HopQuery]:
    """Return the query for a gateway with these physical networks; `None` if none of them has the next hop."""
    for network, vlan in sorted(hop.vlans.items()):
        if network in networks:
            return HopQuery(network, vlan, hop.address)
    return None


def _hops_of_chassis(observed: Mapping[str, Result], name: str) -> Iterator[tuple[RouterHop, HopQuery, bool]]:
    """Yield each next hop that a gateway chassis can ask, with its query, and whether the chassis is active."""
    registered = {chassis["name"]: chassis for chassis in observed.get("chassis", {}).get("chassis", ())}
    if name not in registered:
        return
    is_active = {port["port"]: port["active"] for port in registered[name]["gateway_ports"]}
    for hop in map(RouterHop.parse, observed["hops"].get("hops", ())):
        query = query_for(hop, registered[name]["bridge_mappings"])
        if query and hop.gateway_port in is_active:
            yield hop, query, is_active[hop.gateway_port]


def queries_of_chassis(observed: Mapping[str, Result], name: str) -> list[HopQuery]:
    """Return the queries of a chassis, from the observations of a central host."""
    queries: dict[str, HopQuery] = {}
    for hop, query, is_active in _hops_of_chassis(observed, name):
        if is_active:
            queries[query.key] = query._replace(
                gateway_port=hop.gateway_port, router_mac=hop.router_mac, router_ip=hop.router_ip
            )
        else:
            queries.setdefault(query.key, query)
    return list(queries.values())


def address_queries(observed: Mapping[str, Result], name: str) -> list[HopQuery]:
    """Return a query for each public address of the routers whose active gateway is this chassis."""
    queries: set[HopQuery] = set()
    for hop, query, is_active in _hops_of_chassis(observed, name):
        if is_active:
            queries.update(query._replace(address=address) for address in hop.public_addresses)
    return sorted(queries)[:_MOST_ADDRESSES]
