# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give a copy the routes that the chassis of a site have learned, as static routes.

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
    (rows,) = native_rows(southbound, _LEARNED) if _LEARNED.table in southbound.schema.tables() else [[]]
    names = (
        {
            row["_uuid"]: row["logical_port"]
            for row in rows_of(southbound, _BINDINGS, {row["logical_port"] for row in rows})
        }
        if rows
        else {}
    )
    return [
        LearnedRoute(names[row["logical_port"]], row["ip_prefix"], row["nexthop"])
        for row in rows
        if row["logical_port"] in names
    ]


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
    static = {
        row["_uuid"]: _network(row["ip_prefix"])
        for row in routes
        if row["policy"] != "src-ip" and not row["route_table"]
    }
    changes: list[dict[str, Any]] = []
    for router in filter(can_learn, routers):
        own, taken = {names[uuid] for uuid in router["ports"]}, {static.get(uuid) for uuid in router["static_routes"]}
        new = {
            f"route{number}": route
            for number, route in enumerate(learned)
            if route.output_port in own and _network(route.ip_prefix) not in taken
        }
        changes += [
            {"op": "insert", "table": "Logical_Router_Static_Route", "uuid-name": name, "row": route._asdict()}
            for name, route in new.items()
        ]
        mutation = ["static_routes", "insert", ["set", [["named-uuid", name] for name in new]]]
        changes.append(
            {
                "op": "mutate",
                "table": "Logical_Router",
                "where": [["_uuid", "==", ["uuid", router["_uuid"]]]],
                "mutations": [mutation],
            }
        )
    northbound.transact(changes)


def _network(prefix: str) -> object:
    try:
        return ip_network(prefix, strict=False)
    except ValueError:  # OVN ignores such a route
        return prefix
