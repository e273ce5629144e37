# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dynamic addresses and VLANs in a document, which ovn-northd has assigned earlier, as in exports and backups.

ovn-northd keeps such a value if it finds it in a new port. In an existing port, the value that ovn-northd has assigned
since then stays.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import replace
from typing import Any

from ..._base.addresses import ips_of, macs_of
from ..._base.errors import few
from ..._base.ovsdb.client import MANY, Client, Select
from .document import Kinds, Node
from .kinds import DYNAMIC_ADDRESSES

_TABLE = "Logical_Switch_Port"
_REQUESTS = {DYNAMIC_ADDRESSES: "addresses", "tag": "tag_request"}  # the column with which a port asks for each value


def keep_assigned(client: Client, kinds: Kinds, removed: Container[str], restoring: bool) -> list[str]:
    """Take those assigned values out of the desired ports that must not be written, and return warnings.

    :param restoring: the document is a backup, whose values also replace those of existing ports.
    """
    writes: list[tuple[Node, str]] = []
    for node in (node for kind, nodes in kinds.items() if kind.entity.table == _TABLE for node in nodes):
        columns = node.desired.columns
        if DYNAMIC_ADDRESSES not in columns and "tag" not in columns:
            continue
        values = node.row.values if node.row else {}
        for name in _given(columns):
            is_same_request = columns.get(_REQUESTS[name], values.get(_REQUESTS[name])) == values.get(_REQUESTS[name])
            if node.row and is_same_request and not restoring:
                _drop(node, name)
            elif values.get(name) != columns[name]:
                writes.append((node, name))
    taken = _taken(client, writes, removed) if writes else {}
    lost = []
    for node, name in writes:
        holder = next((taken[value] for value in _values(node, name) if value in taken), None)
        if holder is not None:
            lost.append(f"{node.label} ({node.desired.columns[name]}, which {holder} has)")
            _drop(node, name)
    return [f"OVN assigns other dynamic addresses or VLANs than the document has to {few(lost)}"] if lost else []


def _given(columns: dict[str, Any]) -> Iterator[str]:
    if DYNAMIC_ADDRESSES in columns:
        yield DYNAMIC_ADDRESSES
    if columns.get("tag") and columns.get("tag_request") == 0:
        yield "tag"


def _drop(node: Node, name: str) -> None:
    node.desired = replace(
        node.desired, columns={column: value for column, value in node.desired.columns.items() if column != name}
    )


def _values(node: Node, name: str) -> list[tuple[Any, ...]]:
    """Return what no other port may have: a VLAN of a parent, or the addresses in a switch."""
    columns, switch = node.desired.columns, node.parent[0].row if node.parent else None
    if name == "tag":
        return [(columns.get("parent_name"), columns["tag"])]
    return (
        [(switch.uuid, address) for address in (*macs_of([columns[name]]), *ips_of([columns[name]]))] if switch else []
    )


def _taken(client: Client, writes: list[tuple[Node, str]], removed: Container[str]) -> dict[tuple[Any, ...], str]:
    """Return the names of the remaining ports, by the values that they have."""
    switches = {
        node.parent[0].row.uuid: node.parent[0].row for node, _name in writes if node.parent and node.parent[0].row
    }
    switch_of = {port: uuid for uuid, row in switches.items() for port in row.values["ports"] if port not in removed}
    parents = {node.desired.columns.get("parent_name") for node, name in writes if name == "tag"} - {None, ""}
    conditions = [(("_uuid", "==", ["uuid", uuid]),) for uuid in switch_of] + [
        (("parent_name", "==", parent),) for parent in parents
    ]
    columns = ("_uuid", "name", "addresses", DYNAMIC_ADDRESSES, "parent_name", "tag")
    results = client.select(
        *(Select(_TABLE, where, columns) for where in ([()] if len(parents) > MANY else conditions))
    )
    rewritten = {(node.row.uuid, name) for node, name in writes if node.row}
    taken: dict[tuple[Any, ...], str] = {}
    for uuid, port in client.schema.rows(
        _TABLE, [wire for wires in results for wire in wires if wire["_uuid"][1] not in removed]
    ):
        entries = [] if (uuid, DYNAMIC_ADDRESSES) in rewritten else [*port["addresses"], port[DYNAMIC_ADDRESSES]]
        taken.update(
            {(switch_of.get(uuid), address): port["name"] for address in (*macs_of(entries), *ips_of(entries))}
        )
        if (uuid, "tag") not in rewritten:
            taken[port["parent_name"], port["tag"]] = port["name"]
    return taken
