# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make ovn-northd recompute everything after a change that it processes incorrectly by itself.

If only a NAT rule or load balancer of a router changes, ovn-northd 25.09 and later removes the settings for periodic
router advertisements from the router's port bindings. Guests lose their IPv6 default route 18 hours later.
"""

from __future__ import annotations

from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.view import Row, View
from ..._ovn.network.rows import ROUTER_PORTS, ROUTERS
from ..._ovn.relations import BALANCER_COLUMNS
from ..._ovn.tables.releases import older
from .operations import mutate

_BALANCERS = "Load_Balancer"
_GROUPS = "Load_Balancer_Group"
# A key in the options of NB_Global. If it is missing, ovn-northd recomputes, and writes it again.
_KEY_OF_NORTHD = "max_tunid"


def recompute_operations(client: Client, operations: list[Operation]) -> list[Operation]:
    """Return the operations to add to a transaction; none if it needs no recomputation."""
    schema = client.schema
    if schema.name != "OVN_Northbound" or older(schema.name, "25.09", schema.version):
        return []
    changes = Changes(schema, operations)
    if not changes.touches(ROUTERS, "NAT", _BALANCERS, _GROUPS):
        return []
    view = View(client, {ROUTERS: ("ports",), ROUTER_PORTS: ("ipv6_ra_configs",)}, changes)
    ports = view.follow(_routers_with_changed_translations(view), "ports")
    if not any(port.ipv6_ra_configs.get("send_periodic") == "true" for port in ports):
        return []
    (rows,) = client.select(Select("NB_Global", (), ("_uuid",)))
    removal = ["options", "delete", ["set", [_KEY_OF_NORTHD]]]
    return [mutate("NB_Global", row["_uuid"][1], removal) for row in rows]


def _routers_with_changed_translations(view: View) -> list[Row]:
    changes = view.changes
    balancers = changes.updated(_BALANCERS)
    groups = [group.uuid for group in view.find(_GROUPS, "load_balancer", balancers)]
    routers = [
        *view.find(ROUTERS, "nat", changes.updated("NAT")),
        *view.find(ROUTERS, "load_balancer", balancers),
        *view.find(ROUTERS, "load_balancer_group", [*groups, *changes.updated(_GROUPS)]),
    ]
    for column in ("nat", *BALANCER_COLUMNS):
        routers += view.get(ROUTERS, changes.updated_in(ROUTERS, column))
    return routers
