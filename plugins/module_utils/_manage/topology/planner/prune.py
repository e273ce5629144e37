# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and remove the owner's rows that the document no longer contains.

The owner's rows are marked in external_ids; those in tables without external_ids are in a list.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain, islice
from typing import Any, NamedTuple, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.client import Client, Select, guard, guard_existence
from ...._base.text import few
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.current import StoredRow
from ...rows.operations import delete, update_references
from ...rows.other_owners import is_marked
from ...rows.stored import columns_of, row_of
from ..document.diff import SHOWN, RowChange, label
from ..document.kinds import BY_TABLE, ROOTS, Branch, Kind, plural
from ..document.nodes import Kinds, Node, Problems
from ..ownership.journal import Journal
from ..ownership.shared_switches import shared_switches
from .owned_rows import name_in_list, owned_names
from .owners import describe, name_of_row
from .plan import TreePlan
from .pruned_row import PrunedRow
from .snapshot import Snapshot


def kinds() -> Iterator[Kind]:
    """Return every kind of row that can have an owner, one for each table."""
    seen: set[str] = set()
    for root in ROOTS.values():
        for kind in (root, *(branch.kind for branch in root.branches.values() if branch.parent)):
            if kind.entity.table not in seen:
                seen.add(kind.entity.table)
                yield kind


class _SharedColumn(NamedTuple):
    """A column that holds shared inline rows with references to other rows, such as the samples of an ACL."""

    table: str
    column: str
    inline_table: str


class _Holder(NamedTuple):
    """The parent of a row, with the branch that holds the row."""

    table: str
    uuid: str
    label: str
    branch: Branch


def _shared_columns() -> Iterator[_SharedColumn]:
    for kind in kinds():
        for branch in kind.branches.values():
            if branch.child and branch.child.shared and branch.kind.references:
                yield _SharedColumn(kind.entity.table, branch.column, branch.kind.entity.table)


_SHARED = sorted(_shared_columns())


def _branches(table: str) -> Iterator[tuple[str, Branch]]:
    """Return the root tables and their branches that hold rows of `table`."""
    for root in ROOTS.values():
        for branch in root.branches.values():
            if branch.parent and branch.kind.entity.table == table:
                yield root.entity.table, branch


@dataclass
class Pruner:
    """Finds the owner's rows to remove, and adds their removal to a plan.

    It first reads all rows of the owner in one consistent view. So rows that others create while the document is
    compared are not removed. Where the document has many rows, the snapshot keeps them, so they are read only once.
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
    _marked: dict[Kind, list[StoredRow]] = field(default_factory=dict)  # the rows with the owner's mark
    _listed: int = 0  # the number of rows in the owner's list

    def __post_init__(self) -> None:
        selects = {}
        for kind in kinds():
            if kind.has_owner and self.client.schema.has(kind.entity.table) and not kind.entity.permanent:
                selects[kind] = self._selects(kind)
        results = iter(self.client.select(*chain.from_iterable(selects.values())))
        for kind, of_kind in selects.items():
            self._marked[kind] = self._rows(kind, list(islice(results, len(of_kind))))

    def find(self) -> None:
        """Find the rows to remove, when the existing rows of the document are known."""
        self.find_unlisted()
        if self.exact:
            self._find_moved()
        self._find_abandoned()

    def find_unlisted(self) -> None:
        """Find only the owner's rows that the document does not have."""
        for nodes in self.kinds.values():
            self._kept.update({node.row.uuid: node for node in nodes if node.row})
        self._find_marked()
        self._find_listed()

    def _find_marked(self) -> None:
        """Remove the rows with the owner's mark that the document does not have."""
        for kind, rows in self._marked.items():
            for row in rows:
                if row.uuid in self._kept or (self.among is not None and row.uuid not in self.among):
                    continue
                if not self._is_foreign(kind, row):
                    self.removed[row.uuid] = PrunedRow(kind, row, label(kind.entity, row))

    def _find_listed(self) -> None:
        """Remove the rows in the owner's list that the document does not have."""
        listed = owned_names(self.journal.keys, self.owner)
        self._listed = sum(map(len, listed.values()))
        in_document: set[tuple[str, str]] = set()
        for kind, nodes in self.kinds.items():
            if not kind.has_owner:
                in_document.update((kind.entity.table, name_in_list(node)) for node in nodes)
        for kind in kinds():
            for name in listed.get(kind.entity.table, []):
                if (kind.entity.table, name) not in in_document:
                    self._remove_listed(kind, name)

    def _remove_listed(self, kind: Kind, name: str) -> None:
        entity = kind.entity
        values = name.rsplit(" ", len(entity.identity) - 1)
        where = tuple((entity.column(option).name, "==", value) for option, value in zip(entity.identity, values))
        (wires,) = self.client.select(Select(entity.table, where, ("_uuid",)))
        for wire in wires:
            uuid = wire["_uuid"][1]
            self.removed[uuid] = PrunedRow(kind, StoredRow(uuid, {}), name)

    def _find_abandoned(self) -> None:
        """Remove the shared switches that lose their last user."""
        own_ports: set[str] = set()
        for kind, rows in self._marked.items():
            if kind.entity.table == "Logical_Switch_Port":
                own_ports.update(row.uuid for row in rows)
        for switch in shared_switches(self.client, own_ports):
            self.shared.update(switch.rows)
            loses_all_users = all(uuid in self.removed or uuid in self.moved for uuid in switch.users)
            if loses_all_users and self._kept.keys().isdisjoint(switch.rows):
                for uuid, (table, name) in switch.rows.items():
                    self.removed[uuid] = PrunedRow(BY_TABLE[table], StoredRow(uuid, {}), name)

    def _find_moved(self) -> None:
        """Keep the rows of ports that move.

        A new row would lack what others have set, and would not be in their port groups.
        """
        removed_ports = {}
        for uuid, pruned in self.removed.items():
            if pruned.kind.entity.unique and pruned.kind.entity.parents:
                removed_ports[pruned.kind.entity.table, pruned.label] = uuid
        if not removed_ports:
            return
        moving = {}
        for node in chain.from_iterable(self.kinds.values()):
            if node.row is None and not node.child and (node.kind.entity.table, node.label) in removed_ports:
                moving[removed_ports[node.kind.entity.table, node.label]] = node
        self.snapshot.place(moving, self.problems)
        self._kept.update(moving)
        self.moved = {uuid: self.removed.pop(uuid) for uuid in moving}

    def take_out_moved(self, plan: TreePlan) -> None:
        """Plan the removal of moving ports from their old parents. The planner adds them to the new ones."""
        for uuid, holders in self._holders(self.moved).items():
            for holder in holders:
                plan.moved[uuid] = holder.label
                plan.guards.append(guard_existence(holder.branch.kind.entity.table, uuid))
                self._take_out(uuid, holder, plan)

    def _take_out(self, uuid: str, holder: _Holder, plan: TreePlan) -> None:
        """Plan the removal of a row from its parent, unless the parent goes too."""
        if holder.uuid not in self.removed:
            plan.operations += update_references(holder.table, holder.uuid, holder.branch.column, [], [["uuid", uuid]])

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
        return sum(map(len, self._marked.values())) + self._listed + len(self.shared & self.removed.keys())

    def add_to(self, plan: TreePlan) -> None:
        """Plan the removals."""
        removed = self.removed
        plan.shared = self.shared
        plan.current.names.update({uuid: pruned.label for uuid, pruned in removed.items()})
        holders = self._holders(removed)
        content = self._content() if len(removed) <= SHOWN else {}
        self._refuse_with_foreign_rows(plan)
        for uuid, pruned in removed.items():
            table = pruned.kind.entity.table
            where: tuple[str, ...] = (plural(table), pruned.label)
            for holder in holders.get(uuid, []):
                where = (*self._where_in_diff(holder), holder.branch.option, pruned.label)
                self._take_out(uuid, holder, plan)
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
        if removed:
            plan.current.warnings += self._losses_of_others()

    def _losses_of_others(self) -> Iterator[Diagnostic]:
        from .lost_references import lost_names, lost_references

        yield from lost_references(self.client, self.owner, self.removed, self._kept, self.problems)
        yield from lost_names(self.client, self.owner, self.removed, self.kinds)

    def _where_in_diff(self, holder: _Holder) -> tuple[str, ...]:
        if holder.uuid in self._kept:
            return self._kept[holder.uuid].where
        return plural(holder.table), holder.label

    def _content(self) -> dict[str, dict[str, Any]]:
        """Read the values of the rows to remove, without empty ones and the owner's mark."""
        schema = self.client.schema
        selects = []
        for uuid, pruned in self.removed.items():
            columns = ("_uuid", *columns_of(pruned.kind.entity, schema))
            selects.append(Select(pruned.kind.entity.table, (("_uuid", "==", ["uuid", uuid]),), columns))
        content = {}
        for pruned, wires in zip(self.removed.values(), self.client.select(*selects)):
            table = pruned.kind.entity.table
            for wire in wires:
                row = row_of(pruned.kind.entity, wire, schema)
                row.values.get("external_ids", {}).pop(OWNER_KEY, None)
                values = row.values.items()
                content[row.uuid] = {name: value for name, value in values if value != schema.column(table, name).empty}
        return content

    def _unreferenced(self, plan: TreePlan) -> list[tuple[str, str]]:
        """Return table and uuid of the shared inline rows with references that lose their last holder."""
        for shared in _SHARED:
            loses_rows = any(pruned.kind.entity.table == shared.table for pruned in self.removed.values())
            if (loses_rows or plan.dropped) and self.client.schema.has(shared.table, shared.column):
                return [(shared.inline_table, uuid) for uuid in self._losing_all_holders(shared, plan)]
        return []

    def _losing_all_holders(self, shared: _SharedColumn, plan: TreePlan) -> list[str]:
        """Return the rows of an inline table that only removed rows, or rows that no longer list them, still hold."""
        is_still_held: dict[str, bool] = {}
        for column in [other.column for other in _SHARED if other.inline_table == shared.inline_table]:
            (wires,) = self.client.select(Select(shared.table, (), ("_uuid", column)))
            for wire in wires:
                holder = wire["_uuid"][1]
                for uuid in self._uuids_in(wire, shared.table, column):
                    keeps_it = holder not in self.removed and (holder, column, uuid) not in plan.dropped
                    is_still_held[uuid] = is_still_held.get(uuid, False) or keeps_it
        return [uuid for uuid, is_held in is_still_held.items() if not is_held and uuid not in plan.taken]

    def _uuids_in(self, wire: dict[str, Any], table: str, column: str) -> list[str]:
        """Return the references in a column of a row that was read."""
        return uuids_in(self.client.schema.column(table, column).to_native(wire[column]))

    def _refuse_required(self, unreferenced: set[str]) -> None:
        """Refuse to remove a row that is still required elsewhere.

        The server would also reject this, but only at commit, which check mode does not reach.
        """
        columns = self._requiring_columns()
        results = self.client.select(*(Select(table, (), ("_uuid", column)) for table, column in columns))
        for (table, column), wires in zip(columns, results):
            for wire in wires:
                user = wire["_uuid"][1]
                is_rewritten = user in self._kept and column in self._kept[user].desired.columns
                if user in self.removed or user in unreferenced or is_rewritten:
                    continue
                for uuid in self._uuids_in(wire, table, column):
                    if uuid in self.removed:
                        name = name_of_row(self.client, table, user)
                        problem = f"cannot be removed, since {column} of {table} {name} still refers to it"
                        self._refuse(self.removed[uuid], problem, "clear this column, or keep the row in the document")

    def _requiring_columns(self) -> list[tuple[str, str]]:
        """Return table and column of the strong references to the tables of the removed rows, except from parents."""
        columns = []
        for table in sorted({pruned.kind.entity.table for pruned in self.removed.values()}):
            of_parents = {(parent_table, branch.column) for parent_table, branch in _branches(table)}
            columns += sorted(self.client.schema.strong_references(table) - of_parents)
        return columns

    def _refuse(self, pruned: PrunedRow, problem: str, remedy: str) -> None:
        """Report why a row cannot be removed. It has no path, since the document does not have it."""
        row = self.problems.wording.pruned_row(pruned.kind.entity.table, pruned.label)
        self.problems.add("", f"{row} {problem}", remedy)

    def _selects(self, kind: Kind) -> list[Select]:
        """Return the selects that read the rows with the owner's mark."""
        entity = kind.entity
        if self.snapshot.is_large(entity.table):
            return self.snapshot.whole(kind)
        marked = (("external_ids", "includes", ["map", [[OWNER_KEY, self.owner]]]),)
        if self.snapshot.fetches_many(kind):
            return [Select(entity.table, marked, self.snapshot.columns(kind))]
        names = [entity.column(option).name for option in entity.identity]
        names += [foreign.column for foreign in entity.foreign]
        columns = ("_uuid", *(name for name in dict.fromkeys(names) if self.client.schema.has(entity.table, name)))
        return [Select(entity.table, marked, columns)]

    def _rows(self, kind: Kind, results: list[list[dict[str, Any]]]) -> list[StoredRow]:
        """Return the owner's rows from the results of `_selects`."""
        table = kind.entity.table
        if self.snapshot.is_large(table):
            self.snapshot.take(kind, results)
            all_rows = self.snapshot.rows[table].values()
            return [row for row in all_rows if row.values["external_ids"].get(OWNER_KEY) == self.owner]
        if self.snapshot.fetches_many(kind):
            self.snapshot.keep(table, results[0])
            return list(self.snapshot.rows[table].values())
        rows = []
        for wire in results[0]:
            values = {name: self.client.schema.column(table, name).to_native(value) for name, value in wire.items()}
            rows.append(StoredRow(wire["_uuid"][1], values))
        return rows

    def _holders(self, rows: Mapping[str, PrunedRow]) -> dict[str, list[_Holder]]:
        """Return the parents of some rows, by the uuid of each row."""
        holders: dict[str, list[_Holder]] = {}
        for table in {row.kind.entity.table for row in rows.values() if row.kind.entity.parents}:
            for parent_table, branch in _branches(table):
                (wires,) = self.client.select(Select(parent_table, (), ("_uuid", "name", branch.column)))
                for wire in wires:
                    holder = _Holder(parent_table, wire["_uuid"][1], wire["name"] or wire["_uuid"][1], branch)
                    for uuid in self._uuids_in(wire, parent_table, branch.column):
                        if uuid in rows:
                            holders.setdefault(uuid, []).append(holder)
        return holders

    def _refuse_with_foreign_rows(self, plan: TreePlan) -> None:
        """Refuse to remove a row that contains rows of others, which would be removed with it."""
        branches = []
        selects = []
        for uuid, pruned in self.removed.items():
            table = pruned.kind.entity.table
            for branch in pruned.kind.branches.values():
                if branch.parent and self.client.schema.has(table, branch.column):
                    branches.append((pruned, branch))
                    selects.append(Select(table, (("_uuid", "==", ["uuid", uuid]),), (branch.column,)))
        for (pruned, branch), select, wires in zip(branches, selects, self.client.select(*selects)):
            plan.guards.append(guard(select, wires))
            for wire in wires:
                self._refuse_foreign_members(pruned, branch, self._uuids_in(wire, select.table, branch.column))

    def _refuse_foreign_members(self, pruned: PrunedRow, branch: Branch, members: list[str]) -> None:
        foreign = [uuid for uuid in members if uuid not in self.removed and uuid not in self.moved]
        if foreign:
            rows = describe(self.client, branch.kind.entity.table, foreign).values()
            names = few(sorted(row.with_owner for row in rows))
            problem = f"still has {branch.option} that do not belong to {self.owner} ({names})"
            self._refuse(pruned, problem, "remove them first")
