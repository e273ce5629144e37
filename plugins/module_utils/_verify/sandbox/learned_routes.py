# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give a sandbox the routes that the chassis of a site have learned, as static routes.

Its own chassis would remove rows of Learned_Route.
"""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import ip_network
from typing import Any, NamedTuple

from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import native_rows, rows_of

_LEARNED = Select("Learned_Route", (), ("logical_port", "ip_prefix", "nexthop"))
_BINDINGS = Select("Port_Binding", (), ("logical_port",))
_ROUTING = (
    Select("Logical_Router", (), ("_uuid", "ports", "static_routes", "options")),
    Select("Logical_Router_Port", (), ("_uuid", "name")),
    Select("Logical_Router_Static_Route", (), ("_uuid", "ip_prefix", "policy", "route_table")),
)


class LearnedRoute(NamedTuple):
    """A route, with the columns of a static one."""

    output_port: str
    ip_prefix: str
    nexthop: str


def learned_routes(southbound: Client) -> list[LearnedRoute]:
    """Return the routes that a site has learned."""
    if _LEARNED.table not in southbound.schema.tables():
        return []
    (rows,) = native_rows(southbound, _LEARNED)
    if not rows:
        return []
    ports = rows_of(southbound, _BINDINGS, {row["logical_port"] for row in rows})
    names = {port["_uuid"]: port["logical_port"] for port in ports}
    routes = []
    for row in rows:
        if row["logical_port"] in names:
            routes.append(LearnedRoute(names[row["logical_port"]], row["ip_prefix"], row["nexthop"]))
    return routes


def can_learn(router: dict[str, Any]) -> bool:
    """Return whether a row of Logical_Router accepts routes of a routing protocol."""
    return bool(
        router["options"].get("dynamic-routing") == "true"
        and router["options"].get("dynamic-routing-no-learning") != "true"
    )


def add_learned_routes(northbound: Client, learned: Sequence[LearnedRoute]) -> None:
    """Add the routes to the routers that still learn routes.

    As in OVN, a static route to the same network has priority.
    """
    if not learned:
        return
    routers, ports, routes = native_rows(northbound, *_ROUTING)
    names = {row["_uuid"]: row["name"] for row in ports}
    main_routes = [row for row in routes if row["policy"] != "src-ip" and not row["route_table"]]
    static = {row["_uuid"]: _network(row["ip_prefix"]) for row in main_routes}
    changes: list[dict[str, Any]] = []
    for router in filter(can_learn, routers):
        router_ports = {names[uuid] for uuid in router["ports"]}
        taken = {static.get(uuid) for uuid in router["static_routes"]}
        new = {}
        for number, route in enumerate(learned):
            if route.output_port in router_ports and _network(route.ip_prefix) not in taken:
                new[f"route{number}"] = route
        changes += _insertions(router["_uuid"], new)
    northbound.transact(changes)


def _insertions(router: str, routes: dict[str, LearnedRoute]) -> list[dict[str, Any]]:
    """Return the operations that add routes, given by their names in the transaction, to the router with a uuid."""
    operations: list[dict[str, Any]] = []
    for name, route in routes.items():
        row = route._asdict()
        operations.append({"op": "insert", "table": "Logical_Router_Static_Route", "uuid-name": name, "row": row})
    mutation = ["static_routes", "insert", ["set", [["named-uuid", name] for name in routes]]]
    where = [["_uuid", "==", ["uuid", router]]]
    operations.append({"op": "mutate", "table": "Logical_Router", "where": where, "mutations": [mutation]})
    return operations


def _network(prefix: str) -> object:
    try:
        return ip_network(prefix, strict=False)
    except ValueError:  # OVN ignores such a route
        return prefix
