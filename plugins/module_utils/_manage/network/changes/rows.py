# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the rows of a network as they are, and as a plan will leave them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Optional

from ...._base.ovsdb.changes import Changes, Operation, uuids_in
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.query import Query, including
from ...._base.ovsdb.view import View
from ...._ovn import marks
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.result import identity_label, options
from ...topology.kinds import BY_TABLE

# The tables in which the keys of a network make rows. Of other tables, only the written rows are read.
_TABLES = (
    "ACL",
    "Address_Set",
    "DHCP_Options",
    "DNS",
    "Load_Balancer",
    "Logical_Router",
    "Logical_Router_Policy",
    "Logical_Router_Port",
    "Logical_Router_Static_Route",
    "Logical_Switch",
    "Logical_Switch_Port",
    "Meter",
    "NAT",
    "Port_Group",
)


@dataclass(eq=False)
class NetworkRow:
    """A row at one time.

    :param uuid: for a new row, its symbolic name.
    :param values: the native values of all columns that a document can set.
    :param parent: the row that holds it, if that was read.
    """

    table: str
    uuid: str
    values: Mapping[str, Any]
    parent: Optional[NetworkRow] = None
    children: list[NetworkRow] = field(default_factory=list)

    @property
    def ids(self) -> Mapping[str, str]:
        """The column `external_ids`."""
        return self.values.get("external_ids") or {}

    @property
    def owner(self) -> str:
        """The owner in its mark."""
        return self.ids.get(OWNER_KEY, "")

    def marked(self, mark: str) -> tuple[str, ...]:
        """Return the list in a mark."""
        return tuple(self.ids.get(mark, "").split())

    @cached_property
    def label(self) -> str:
        """Its name, or the values that identify it."""
        entity = BY_TABLE[self.table].entity
        if entity.identity == ("name",) and self.values.get("name"):
            return str(self.values["name"])
        shown = {}
        for option, value in options(entity, self.values, {}).items():
            if not entity.column(option).ref:
                shown[option] = option if value is True else value
        return identity_label(entity, shown)

    def below(self, table: str) -> list[NetworkRow]:
        """Return the rows of a table that this row holds."""
        return [child for child in self.children if child.table == table]


class NetworkRows:
    """The rows of a network at one time, with the rows of others that a plan writes."""

    def __init__(self, network: str, rows: Mapping[str, NetworkRow]) -> None:
        self.network = network
        self.by_uuid = rows
        self._own: dict[str, list[NetworkRow]] = {}
        for row in rows.values():
            if self.is_own(row):
                self._own.setdefault(row.table, []).append(row)

    def is_own(self, row: NetworkRow) -> bool:
        """Whether the network is the owner of a row."""
        return row.owner == self.network

    def own(self, table: str) -> list[NetworkRow]:
        """Return the network's rows of a table."""
        return self._own.get(table, [])

    def named(self, table: str, name: str) -> Optional[NetworkRow]:
        """Return the network's row with a name."""
        return next((row for row in self.own(table) if row.label == name), None)


def has_marks_of_a_network(client: Client, owner: str, operations: list[Operation]) -> bool:
    """Whether the module `network` has made the rows that an owner has before or after some operations."""
    columns = {"Logical_Switch": ("external_ids",), "Logical_Router": ("external_ids",)}
    after = View(client, columns, Changes(client.schema, operations))
    for view in (after, after.before()):
        for table in columns:
            (rows,) = view.search(_owned(table, owner))
            if any(marks.SUBNET in row.external_ids or marks.UPLINK in row.external_ids for row in rows):
                return True
    return False


def read_before_and_after(client: Client, network: str, operations: list[Operation]) -> tuple[NetworkRows, NetworkRows]:
    """Return the rows of a network before and after some operations, which must not have been sent yet."""
    changes = Changes(client.schema, operations)
    after = View(client, {table: _columns(table) for table in BY_TABLE}, changes)
    before = after.before()
    old_rows = _own_and_written(before, network, changes)
    new_rows = _own_and_written(after, network, changes)
    attached = _attached_uuids([*old_rows.values(), *new_rows.values()])
    old_rows.update(_get(before, attached))
    new_rows.update(_get(after, attached))
    return _with_children(before, network, old_rows), _with_children(after, network, new_rows)


def _owned(table: str, owner: str) -> Query:
    return including(table, "external_ids", [owner], OWNER_KEY)


def _columns(table: str) -> list[str]:
    kind = BY_TABLE[table]
    names = [column.name for column in kind.entity.columns]
    names += [branch.column for branch in kind.branches.values()]
    return list(dict.fromkeys(names))


def _own_and_written(view: View, network: str, changes: Changes) -> dict[str, NetworkRow]:
    uuids = dict(zip(_TABLES, view.search_uuids(*(_owned(table, network) for table in _TABLES))))
    for table in sorted(changes.tables & BY_TABLE.keys()):
        uuids[table] = [*uuids.get(table, ()), *changes.written(table), *changes.deleted(table)]
    return _get(view, uuids)


def _with_children(view: View, network: str, rows: dict[str, NetworkRow]) -> NetworkRows:
    rows.update(_get(view, _inline_uuids(rows)))
    for row in rows.values():
        for uuid in _held_uuids(row):
            if uuid in rows:
                rows[uuid].parent = row
                row.children.append(rows[uuid])
    return NetworkRows(network, rows)


def _get(view: View, uuids: Mapping[str, list[str]]) -> dict[str, NetworkRow]:
    """Return the existing rows with these uuids, which are listed by table."""
    rows = {}
    for table, wanted in uuids.items():
        existing_columns = [name for name in _columns(table) if view.schema.has(table, name)]
        empty = {name: view.schema.column(table, name).empty for name in existing_columns}
        for uuid, values in view.values(table, wanted).items():
            rows[uuid] = NetworkRow(table, uuid, {**empty, **values})
    return rows


def _attached_uuids(rows: Iterable[NetworkRow]) -> dict[str, list[str]]:
    """Return the uuids of the load balancers and DNS rows in some switches, by table. They can be those of peers."""
    uuids: dict[str, list[str]] = {"Load_Balancer": [], "DNS": []}
    for row in rows:
        if row.table == "Logical_Switch":
            uuids["Load_Balancer"] += row.values["load_balancer"]
            uuids["DNS"] += row.values["dns_records"]
    return uuids


def _inline_uuids(rows: Mapping[str, NetworkRow]) -> dict[str, list[str]]:
    """Return the uuids of the rows that are part of other rows, and have no owner of their own, by table."""
    uuids: dict[str, list[str]] = {}
    for row in rows.values():
        for branch in BY_TABLE[row.table].branches.values():
            if branch.child and row.values.get(branch.column):
                uuids.setdefault(branch.kind.entity.table, []).extend(uuids_in(row.values[branch.column]))
    return uuids


def _held_uuids(row: NetworkRow) -> Iterator[str]:
    for branch in BY_TABLE[row.table].branches.values():
        yield from uuids_in(row.values.get(branch.column))
