# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the rows of a network as they are, and as a plan will leave them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property

from ...._base.ovsdb.changes import Changes, Operation, uuids_in
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.query import Query, including
from ...._base.ovsdb.view import View
from ...._ovn.network.row_marks import subnet_marks, uplink_marks
from ...._ovn.network.rows import NetworkRow, NetworkRows
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.result import identity_label, options
from ...topology.document.kinds import BY_TABLE
from ...topology.document.nodes import walk
from ...topology.planner.plan import TreePlan


def label_of(row: NetworkRow) -> str:
    """Return the name of a row, or the values that identify it."""
    entity = BY_TABLE[row.table].entity
    if entity.identity == ("name",) and row.name:
        return row.name
    shown = {}
    for option, value in options(entity, row.values, {}).items():
        if not entity.column(option).ref:
            shown[option] = option if value is True else value
    return identity_label(entity, shown)


def has_marks_of_a_network(client: Client, owner: str, operations: list[Operation]) -> bool:
    """Whether the module `network` has made the rows that an owner has before or after some operations."""
    columns = {"Logical_Switch": ("external_ids",), "Logical_Router": ("external_ids",)}
    after = View(client, columns, Changes(client.schema, operations))
    for view in (after, after.before()):
        for table in columns:
            (rows,) = view.search(_owned(table, owner))
            if any(subnet_marks(row.external_ids) or uplink_marks(row.external_ids) for row in rows):
                return True
    return False


class PlannedRows:
    """The rows of an owner before and after a plan that has not been written yet. They are read when first needed."""

    def __init__(self, client: Client, plan: TreePlan) -> None:
        self._client = client
        self._plan = plan

    @cached_property
    def before_and_after(self) -> tuple[NetworkRows, NetworkRows]:
        """The owner's rows, those of others that its document names, and those that are attached to its switches."""
        owner = str(self._plan.ownership.owner)
        changes = Changes(self._client.schema, self._plan.operations)
        after = View(self._client, {table: _columns(table) for table in BY_TABLE}, changes)
        before = after.before()
        old_rows = _own_and_written(before, owner, changes)
        new_rows = _own_and_written(after, owner, changes)
        attached = _attached_uuids([*old_rows.values(), *new_rows.values()])
        for uuids in (attached, _rows_of_others(self._plan)):
            old_rows.update(_get(before, uuids))
            new_rows.update(_get(after, uuids))
        return _with_children(before, owner, old_rows), _with_children(after, owner, new_rows)

    @cached_property
    def networks(self) -> tuple[StoredNetwork, StoredNetwork]:
        """The same rows, as the network before and after the plan."""
        before, after = self.before_and_after
        return StoredNetwork(before), StoredNetwork(after)


def _rows_of_others(plan: TreePlan) -> dict[str, list[str]]:
    """Return the uuids of the document's existing rows that lack the owner's mark, by table."""
    uuids: dict[str, list[str]] = {}
    for node in walk(plan.document):
        if node.row and not (node.own and node.kind.has_owner):
            uuids.setdefault(node.kind.entity.table, []).append(node.row.uuid)
    return uuids


def _owned(table: str, owner: str) -> Query:
    return including(table, "external_ids", [owner], OWNER_KEY)


def _columns(table: str) -> list[str]:
    kind = BY_TABLE[table]
    names = [column.name for column in kind.entity.columns]
    names += [branch.column for branch in kind.branches.values()]
    return list(dict.fromkeys(names))


def _own_and_written(view: View, network: str, changes: Changes) -> dict[str, NetworkRow]:
    tables = [table for table, kind in BY_TABLE.items() if kind.has_owner and view.schema.has(table, "external_ids")]
    uuids = dict(zip(tables, view.search_uuids(*(_owned(table, network) for table in tables))))
    for table in sorted(changes.tables & BY_TABLE.keys()):
        uuids[table] = [*uuids.get(table, ()), *changes.written(table), *changes.deleted(table)]
    return _get(view, uuids)


def _with_children(view: View, network: str, rows: dict[str, NetworkRow]) -> NetworkRows:
    rows.update(_get(view, _inline_uuids(rows)))
    return NetworkRows(network, rows, _held_uuids)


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
