# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the ports of pools in the port groups of a document.

Without their groups, the workloads of a pool would not be filtered.
"""

from __future__ import annotations

from collections.abc import Container
from dataclasses import replace

from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import rows_of
from ..._ovn.tables.columns import POOL_GROUPS_KEY
from ..rows.current import Current
from .document import Kinds

_PORTS = Select("Logical_Switch_Port", (), ("name", "external_ids"))


def keep_pool_ports(client: Client, kinds: Kinds, current: Current, removed: Container[str]) -> None:
    """Add to each list of a group's ports those that `port_pool` has put in this group."""
    groups = [
        node
        for kind, nodes in kinds.items()
        if kind.entity.table == "Port_Group"
        for node in nodes
        if "ports" in node.desired.columns
    ]
    unlisted = [
        (
            node,
            node.row.values["name"],
            set(node.row.values["ports"])
            - {current.uuids.get((_PORTS.table, name)) for name in node.desired.columns["ports"]},
        )
        for node in groups
        if node.row
    ]
    uuids = {uuid for _node, _group, some in unlisted for uuid in some if uuid not in removed}
    pooled = [
        port for port in (rows_of(client, _PORTS, uuids) if uuids else ()) if POOL_GROUPS_KEY in port["external_ids"]
    ]
    current.uuids.update({(_PORTS.table, port["name"]): port["_uuid"] for port in pooled})
    for node, group, some in unlisted:
        kept = [
            port["name"]
            for port in pooled
            if port["_uuid"] in some and group in port["external_ids"][POOL_GROUPS_KEY].split()
        ]
        if kept:
            node.desired = replace(
                node.desired, columns={**node.desired.columns, "ports": sorted([*node.desired.columns["ports"], *kept])}
            )
