# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dynamic addresses and VLANs in a document, which ovn-northd has assigned earlier, as in exports and backups.

ovn-northd keeps such a value if it finds it in a new port. In an existing port, the value that ovn-northd has assigned
since then stays.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import chain
from typing import Any, NamedTuple, Optional

from ...._base.addresses import ips_of, macs_of
from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.client import MANY, Client, Select
from ...._base.text import few
from ...._ovn.relations import ADDRESS_COLUMNS, address_entries
from ...rows.current import StoredRow
from ..document.kinds import DYNAMIC_ADDRESSES
from ..document.nodes import Kinds, Node, nodes_of

_TABLE = "Logical_Switch_Port"
_REQUESTS = {DYNAMIC_ADDRESSES: "addresses", "tag": "tag_request"}  # the column with which a port asks for each value


class _Write(NamedTuple):
    """An assigned value that the document would write into a port."""

    port: Node
    column: str

    @property
    def switch(self) -> Optional[StoredRow]:
        """The switch of the port, if it exists."""
        return self.port.parent.row if self.port.parent else None


def keep_assigned(client: Client, kinds: Kinds, removed: Container[str], restoring: bool) -> list[Diagnostic]:
    """Take those assigned values out of the desired ports that must not be written, and return warnings.

    :param restoring: the document is a backup, whose values also replace those of existing ports.
    """
    writes: list[_Write] = []
    for port in nodes_of(kinds, _TABLE):
        columns = port.desired.columns
        if DYNAMIC_ADDRESSES not in columns and "tag" not in columns:
            continue
        values = port.row.values if port.row else {}
        for column in _assigned_columns(columns):
            old_request = values.get(_REQUESTS[column])
            is_same_request = columns.get(_REQUESTS[column], old_request) == old_request
            if port.row and is_same_request and not restoring:
                _drop(port, column)
            elif values.get(column) != columns[column]:
                writes.append(_Write(port, column))
    return _drop_taken(writes, _taken(client, writes, removed)) if writes else []


def _assigned_columns(columns: dict[str, Any]) -> Iterator[str]:
    if DYNAMIC_ADDRESSES in columns:
        yield DYNAMIC_ADDRESSES
    if columns.get("tag") and columns.get("tag_request") == 0:
        yield "tag"


def _drop(port: Node, column: str) -> None:
    columns = {name: value for name, value in port.desired.columns.items() if name != column}
    port.desired = replace(port.desired, columns=columns)


def _drop_taken(writes: list[_Write], taken: Mapping[tuple[Any, ...], str]) -> list[Diagnostic]:
    """Drop the values that another port has, and return a warning about them."""
    lost = []
    for write in writes:
        holders = [taken[value] for value in _exclusive_values(write) if value in taken]
        if holders:
            lost.append(f"{write.port.label} ({write.port.desired.columns[write.column]}, which {holders[0]} has)")
            _drop(write.port, write.column)
    return (
        [
            Diagnostic(
                "dynamic_values_taken",
                "",
                f"OVN assigns other dynamic addresses or VLANs than the document has to {few(lost)}",
            )
        ]
        if lost
        else []
    )


def _exclusive_values(write: _Write) -> list[tuple[Any, ...]]:
    """Return what no other port may have: a VLAN of a parent, or the addresses in a switch."""
    columns = write.port.desired.columns
    if write.column == "tag":
        return [(columns.get("parent_name"), columns["tag"])]
    if write.switch is None:
        return []
    return [(write.switch.uuid, address) for address in _addresses([columns[write.column]])]


def _addresses(entries: list[str]) -> list[str]:
    return [*macs_of(entries), *ips_of(entries)]


def _taken(client: Client, writes: list[_Write], removed: Container[str]) -> dict[tuple[Any, ...], str]:
    """Return the names of the remaining ports, by the values that they have."""
    switch_of_port = _switch_of_neighbors(writes, removed)
    rewritten = {(write.port.row.uuid, write.column) for write in writes if write.port.row}
    taken: dict[tuple[Any, ...], str] = {}
    for uuid, port in _read_rivals(client, writes, switch_of_port, removed):
        if (uuid, DYNAMIC_ADDRESSES) not in rewritten:
            for address in _addresses(address_entries(port)):
                taken[switch_of_port.get(uuid), address] = port["name"]
        if (uuid, "tag") not in rewritten:
            taken[port["parent_name"], port["tag"]] = port["name"]
    return taken


def _switch_of_neighbors(writes: list[_Write], removed: Container[str]) -> dict[str, str]:
    """Return the uuid of the switch for each remaining port in the switches of the written ports."""
    switches = {write.switch.uuid: write.switch for write in writes if write.switch}
    switch_of_port = {}
    for switch in switches.values():
        for port in switch.values["ports"]:
            if port not in removed:
                switch_of_port[port] = switch.uuid
    return switch_of_port


def _read_rivals(
    client: Client, writes: list[_Write], neighbors: Iterable[str], removed: Container[str]
) -> Iterable[tuple[str, dict[str, Any]]]:
    """Read the remaining ports with the same switch or the same parent as a written port."""
    parents = {write.port.desired.columns.get("parent_name") for write in writes if write.column == "tag"} - {None, ""}
    columns = ("_uuid", "name", *ADDRESS_COLUMNS, "parent_name", "tag")
    if len(parents) > MANY:
        selects = [Select(_TABLE, (), columns)]
    else:
        selects = [Select(_TABLE, (("_uuid", "==", ["uuid", uuid]),), columns) for uuid in neighbors]
        selects += [Select(_TABLE, (("parent_name", "==", parent),), columns) for parent in parents]
    wires = chain.from_iterable(client.select(*selects))
    return client.schema.rows(_TABLE, [wire for wire in wires if wire["_uuid"][1] not in removed])
