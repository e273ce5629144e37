# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the ports of pools in the port groups of a document.

Without their groups, the workloads of a pool would not be filtered.
"""

from __future__ import annotations

from collections.abc import Container
from itertools import chain

from ...._base.ovsdb.client import Client, Select
from ...._ovn.southbound.read import Row, rows_of
from ...._ovn.tables.columns import POOL_GROUPS_KEY
from ...rows.current import Current
from ..document.nodes import Kinds, Node, nodes_of

_PORTS = Select("Logical_Switch_Port", (), ("name", "external_ids"))


def keep_pool_ports(client: Client, kinds: Kinds, current: Current, removed: Container[str]) -> None:
    """Add to each list of a group's ports those that `port_pool` has put in this group."""
    unlisted = _unlisted_members(kinds, current)
    uuids = {uuid for uuid in chain.from_iterable(unlisted.values()) if uuid not in removed}
    if not uuids:
        return
    pooled = [port for port in rows_of(client, _PORTS, uuids) if POOL_GROUPS_KEY in port["external_ids"]]
    current.uuids.update({(_PORTS.table, port["name"]): port["_uuid"] for port in pooled})
    for group, lost in unlisted.items():
        kept = [port["name"] for port in pooled if port["_uuid"] in lost and _was_put_in(port, group)]
        if kept:
            group.set_column("ports", sorted([*group.desired.columns["ports"], *kept]))


def _unlisted_members(kinds: Kinds, current: Current) -> dict[Node, set[str]]:
    """Return the uuids of the ports that each existing group of the document would lose."""
    unlisted = {}
    for group in nodes_of(kinds, "Port_Group"):
        if group.row and "ports" in group.desired.columns:
            listed = {current.uuids.get((_PORTS.table, name)) for name in group.desired.columns["ports"]}
            unlisted[group] = set(group.row.values["ports"]) - listed
    return unlisted


def _was_put_in(port: Row, group: Node) -> bool:
    """Whether the pool of a port has put it in an existing group."""
    return group.row is not None and group.row.values["name"] in port["external_ids"][POOL_GROUPS_KEY].split()
