# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and remove the owner's rows that the document no longer contains.

The owner's rows are marked in external_ids; those in tables without external_ids are in a list.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain
from typing import Any, Optional

from ..._base.errors import few
from ..._base.ovsdb.client import Client, Select, guard, guard_existence
from ..._ovn.tables.columns import OWNER_KEY
from ..rows.current import StoredRow
from ..rows.operations import delete, update_references
from ..rows.other_owners import is_marked
from ..rows.parents import uuids_in
from ..rows.read import columns_of, row_of
from .diff import SHOWN, RowChange, label
from .document import Kinds, Node, Problems
from .journal import Journal
from .kinds import BY_TABLE, ROOTS, Branch, Kind, plural
from .losses import PrunedRow
from .lost_references import lost_names, lost_references
from .owners import describe, name_of_row
from .ownership import name_in_list, owned_names
from .plan import TreePlan
from .shared import shared_switches
from .snapshot import Snapshot


def kinds() -> Iterator[Kind]:
    """Return every kind of row that can have an owner, one for each table."""
    seen: set[str] = set()
    for root in ROOTS.values():
        for kind in (root, *(branch.kind for branch in root.branches.values() if branch.parent)):
            if kind.entity.table not in seen:
                seen.add(kind.entity.table)
                yield kind


# Shared inline rows with references to other rows: the table and column that hold them, and their table.
_SHARED = sorted(
    {
        (kind.entity.table, branch.column, branch.kind.entity.table)
        for kind in kinds()
        for branch in kind.branches.values()
        if branch.child and branch.child.shared and branch.kind.references
    }
)


def _branches(table: str) -> list[tuple[str, Branch]]:
    """Return the root tables and their branches that hold rows of `table`."""
    return [
        (root.entity.table, branch)
        for root in ROOTS.values()
        for branch in root.branches.values()
        if branch.parent and branch.kind.entity.table == table
    ]


@dataclass
class Pruner:
    """Finds the owner's rows to remove, and adds their removal to a plan.

    It first reads all rows of the owner in one consistent view. So rows that others create while the document is
    compared are not removed. A table that must be read completely anyway is read only once.
    """

    client: Client
    owner: str
    kinds: Kinds
    snapshot: Snapshot
    problems: Problems
    journal: Journal
    exact: bool = False
    among: Optional[frozenset[str]] = None
    removed: dict[str, PrunedRow] = field(default_factory=dict)  # by uuid; set by `find`
    # the owner's ports that the document has in another switch or router
    moved: dict[str, PrunedRow] = field(default_factory=dict)
    shared: set[str] = field(default_factory=set)  # the shared rows that the owner uses
    _kept: dict[str, Node] = field(default_factory=dict)  # the document's rows, by uuid
    _owned: list[tuple[Kind, list[StoredRow]]] = field(init=False)
    _labels: dict[str, str] = field(default_factory=dict)  # of the parents that `_holders` has found
    _listed: int = 0

    def __post_init__(self) -> None:
        schema = self.client.schema
        marked = [
            kind for kind in kinds() if kind.has_owner and schema.has(kind.entity.table) and not kind.entity.permanent
        ]
        selects = [self._selects(kind) for kind in marked]
        results = iter(self.client.select(*chain.from_iterable(selects)))
        self._owned = [
            (kind, self._rows(kind, [next(results) for _select in some])) for kind, some in zip(marked, selects)
        ]

    def find(self) -> None:
        """Find the rows to remove, when the existing rows of the document are known."""
        self._kept = {node.row.uuid: node for nodes in self.kinds.values() for node in nodes if node.row}
        for kind, rows in self._owned:
            for row in rows:
                if (
                    row.uuid not in self._kept
                    and (self.among is None or row.uuid in self.among)
                    and not self._is_foreign(kind, row)
                ):
                    self.removed[row.uuid] = PrunedRow(kind, row, label(kind.entity, row))
        if self.exact:
            self._find_moved()
        self._find_abandoned()
        names = owned_names(self.journal.keys, self.owner)
        self._listed = sum(map(len, names.values()))
        known = {
            (kind.entity.table, name_in_list(node))
            for kind, nodes in self.kinds.items()
            if not kind.has_owner
            for node in nodes
        }
        for kind in kinds():
            entity = kind.entity
            for name in names.get(entity.table, []):
                if (entity.table, name) not in known:
                    parts = name.rsplit(" ", len(entity.identity) - 1)
                    where = tuple(
                        (entity.column(option).name, "==", part) for option, part in zip(entity.identity, parts)
                    )
                    for wire in self.client.select(Select(entity.table, where, ("_uuid",)))[0]:
                        self.removed[wire["_uuid"][1]] = PrunedRow(kind, StoredRow(wire["_uuid"][1], {}), name)

    def _find_abandoned(self) -> None:
        """Remove the shared switches that lose their last user."""
        for switch in shared_switches(
            self.client,
            {row.uuid for kind, rows in self._owned if kind.entity.table == "Logical_Switch_Port" for row in rows},
        ):
            self.shared.update(switch.rows)
            if self._kept.keys().isdisjoint(switch.rows) and all(
                uuid in self.removed or uuid in self.moved for uuid in switch.users
            ):
                self.removed.update(
                    {
                        uuid: PrunedRow(BY_TABLE[table], StoredRow(uuid, {}), name)
                        for uuid, (table, name) in switch.rows.items()
                    }
                )

    def _find_moved(self) -> None:
        """Keep the rows of ports that move.

        A new row would lack what others have set, and would not be in their port groups.
        """
        ports = {
            (row.kind.entity.table, row.label): uuid
            for uuid, row in self.removed.items()
            if row.kind.entity.unique and row.kind.entity.parents
        }
        new = (node for nodes in self.kinds.values() for node in nodes if ports and node.row is None and not node.child)
        found = {uuid: node for node in new if (uuid := ports.get((node.kind.entity.table, node.label)))}
        self.snapshot.place(found, self.problems)
        self._kept.update(found)
        self.moved = {uuid: self.removed.pop(uuid) for uuid in found}

    def take_out_moved(self, plan: TreePlan) -> None:
        """Plan the removal of moving ports from their old parents. The planner adds them to the new ones."""
        for uuid, holders in self._holders(self.moved).items():
            for table, parent, branch in holders:
                plan.moved[uuid] = self._labels[parent]
                plan.guards.append(guard_existence(branch.kind.entity.table, uuid))
                plan.operations += (
                    []
                    if parent in self.removed
                    else update_references(table, parent, branch.column, [], [["uuid", uuid]])
                )

    def _is_foreign(self, kind: Kind, row: StoredRow) -> bool:
        """Whether a daemon would create the row again.

        With `exact`, a port of the type `remote` with the owner's mark is the owner's.
        """
        marks = [mark for mark in kind.entity.foreign if is_marked(mark, row.values)]
        return any(not self.exact or isinstance(row.values[mark.column], dict) for mark in marks)

    @property
    def known(self) -> set[str]:
        """The uuids of the owner's rows and of those in the document, after `find`."""
        return {*self._kept, *self.removed}

    @property
    def owned(self) -> int:
        """The number of rows of the owner, after `find`."""
        return sum(len(rows) for _kind, rows in self._owned) + self._listed + len(self.shared & self.removed.keys())

    def add_to(self, plan: TreePlan) -> None:
        """Plan the removals."""
        removed, plan.shared = self.removed, self.shared
        plan.current.names.update({uuid: pruned.label for uuid, pruned in removed.items()})
        holders = self._holders(removed)
        content = self._content() if len(removed) <= SHOWN else {}
        self._refuse_with_foreign_rows(plan)
        for uuid, pruned in removed.items():
            table = pruned.kind.entity.table
            where: tuple[str, ...] = (plural(table), pruned.label)
            for parent_table, parent, branch in holders.get(uuid, []):
                above = (
                    self._kept[parent].where if parent in self._kept else (plural(parent_table), self._labels[parent])
                )
                where = (*above, branch.option, pruned.label)
                if parent not in removed:
                    plan.operations += update_references(parent_table, parent, branch.column, [], [["uuid", uuid]])
            # Rows that would disappear with their parent are deleted too. Otherwise, their references to removed rows
            # would be errors.
            plan.operations.append(delete(table, uuid))
            plan.guards.append(guard_existence(table, uuid))
            plan.changes.append(RowChange(pruned.kind.entity, where, content.get(uuid, {}), None, uuid))
        unreferenced = self._unreferenced(plan)
        plan.operations += [delete(table, uuid) for table, uuid in unreferenced]
        # ovsdb-server keeps weak references to a deleted row in rows that an earlier operation has changed
        plan.operations.sort(key=lambda operation: operation["op"] != "delete")
        self._refuse_required({uuid for _table, uuid in unreferenced})
        plan.current.warnings += lost_references(
            self.client, self.owner, removed, self._kept, self.exact, self.problems
        )
        plan.current.warnings += lost_names(self.client, self.owner, removed, self.kinds)

    def _content(self) -> dict[str, dict[str, Any]]:
        """Read the content of the rows to remove, without the owner's mark."""
        schema = self.client.schema
        entities = [pruned.kind.entity for pruned in self.removed.values()]
        columns = {entity.table: ("_uuid", *columns_of(entity, schema)) for entity in entities}
        selects = [
            Select(entity.table, (("_uuid", "==", ["uuid", uuid]),), columns[entity.table])
            for uuid, entity in zip(self.removed, entities)
        ]
        content = {}
        for entity, wires in zip(entities, self.client.select(*selects)):
            for row in (row_of(entity, wire, schema) for wire in wires):
                row.values.get("external_ids", {}).pop(OWNER_KEY, None)
                content[row.uuid] = {
                    name: value
                    for name, value in row.values.items()
                    if value != schema.column(entity.table, name).empty
                }
        return content

    def _unreferenced(self, plan: TreePlan) -> list[tuple[str, str]]:
        """Return the inline rows with references that only removed rows, or rows that no longer list them, still
        hold.
        """
        found = []
        for table, column, inner in _SHARED:
            may_lose_holders = (
                any(pruned.kind.entity.table == table for pruned in self.removed.values()) or plan.dropped
            )
            if not may_lose_holders or not self.client.schema.has(table, column):
                continue
            holders: dict[str, list[tuple[str, str]]] = {}
            for _table, other, kind in _SHARED:
                if kind == inner:
                    for wire in self.client.select(Select(table, (), ("_uuid", other)))[0]:
                        for uuid in uuids_in(self.client.schema.column(table, other).to_native(wire[other])):
                            holders.setdefault(uuid, []).append((wire["_uuid"][1], other))
            for uuid, rows in holders.items():
                if uuid not in plan.taken and all(
                    row in self.removed or (row, other, uuid) in plan.dropped for row, other in rows
                ):
                    found.append((inner, uuid))
            break
        return found

    def _refuse_required(self, unreferenced: set[str]) -> None:
        """Refuse to remove a row that is still required elsewhere.

        The server would also reject this, but only at commit, which check mode does not reach.
        """
        schema = self.client.schema
        users = [
            schema.column(*user)
            for table in sorted({pruned.kind.entity.table for pruned in self.removed.values()})
            for user in sorted(
                schema.strong_references(table) - {(home, branch.column) for home, branch in _branches(table)}
            )
        ]
        for column, rows in zip(
            users, self.client.select(*(Select(column.table, (), ("_uuid", column.name)) for column in users))
        ):
            for wire in rows:
                user = wire["_uuid"][1]
                if (
                    user in self.removed
                    or user in unreferenced
                    or (user in self._kept and column.name in self._kept[user].desired.columns)
                ):
                    continue
                for pruned in [
                    self.removed[uuid] for uuid in uuids_in(column.to_native(wire[column.name])) if uuid in self.removed
                ]:
                    name = name_of_row(self.client, column.table, user)
                    self.problems.add(
                        "",
                        f"prune: {pruned.kind.entity.table} {pruned.label} cannot be removed, "
                        f"since {column.name} of {column.table} {name} still refers to it; clear this column, "
                        "or keep the row in the document",
                    )

    def _selects(self, kind: Kind) -> list[Select]:
        entity, schema = kind.entity, self.client.schema
        if self.snapshot.is_large(entity.table):
            return self.snapshot.whole(kind)
        columns = [
            *(entity.column(option).name for option in entity.identity),
            *(foreign.column for foreign in entity.foreign),
        ]
        names = dict.fromkeys(["_uuid", *(name for name in columns if schema.has(entity.table, name))])
        return [Select(entity.table, (("external_ids", "includes", ["map", [[OWNER_KEY, self.owner]]]),), tuple(names))]

    def _rows(self, kind: Kind, results: list[list[dict[str, Any]]]) -> list[StoredRow]:
        """Return the owner's rows from the rows that were read."""
        table, schema = kind.entity.table, self.client.schema
        if self.snapshot.is_large(table):
            self.snapshot.take(kind, results)
            return [
                row
                for row in self.snapshot.rows[table].values()
                if row.values["external_ids"].get(OWNER_KEY) == self.owner
            ]
        return [
            StoredRow(
                wire["_uuid"][1], {name: schema.column(table, name).to_native(value) for name, value in wire.items()}
            )
            for wire in results[0]
        ]

    def _holders(self, rows: Mapping[str, PrunedRow]) -> dict[str, list[tuple[str, str, Branch]]]:
        """Return the parents of some rows: table and uuid of each parent, and the branch."""
        found: dict[str, list[tuple[str, str, Branch]]] = {}
        for table in {row.kind.entity.table for row in rows.values() if row.kind.entity.parents}:
            for parent_table, branch in _branches(table):
                for wire in self.client.select(Select(parent_table, (), ("_uuid", "name", branch.column)))[0]:
                    self._labels[wire["_uuid"][1]] = wire["name"] or wire["_uuid"][1]
                    for uuid in uuids_in(
                        self.client.schema.column(parent_table, branch.column).to_native(wire[branch.column])
                    ):
                        if uuid in rows:
                            found.setdefault(uuid, []).append((parent_table, wire["_uuid"][1], branch))
        return found

    def _refuse_with_foreign_rows(self, plan: TreePlan) -> None:
        """Refuse to remove a row that contains rows of others, which would be removed with it."""
        schema = self.client.schema
        below = [
            (uuid, pruned, branch)
            for uuid, pruned in self.removed.items()
            for branch in pruned.kind.branches.values()
            if branch.parent
        ]
        below = [
            (uuid, pruned, branch)
            for uuid, pruned, branch in below
            if schema.has(pruned.kind.entity.table, branch.column)
        ]
        selects = [
            Select(pruned.kind.entity.table, (("_uuid", "==", ["uuid", uuid]),), (branch.column,))
            for uuid, pruned, branch in below
        ]
        for (_uuid, pruned, branch), select, wires in zip(below, selects, self.client.select(*selects)):
            plan.guards.append(guard(select, wires))
            held = [
                uuid
                for wire in wires
                for uuid in uuids_in(schema.column(select.table, branch.column).to_native(wire[branch.column]))
            ]
            others = [uuid for uuid in held if uuid not in self.removed and uuid not in self.moved]
            if others:
                rows = describe(self.client, branch.kind.entity.table, others).values()
                some = few(sorted(row.with_owner for row in rows))
                problem = f"still has {branch.option} that do not belong to {self.owner} ({some}); remove them first"
                self.problems.add("", f"prune: {pruned.kind.entity.table} {pruned.label} {problem}")
