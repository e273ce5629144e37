# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the existing rows of a document: by name for a small document, whole tables where that is faster."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, repeat
from typing import Any, NamedTuple, Optional

from ...._base.errors import GuardFailed, InvalidValue
from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.client import MANY, MANY_UUIDS, Client, Select
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.declare import Column, Entity, Ref
from ...rows.current import Current, StoredRow
from ...rows.desired import Desired
from ...rows.other_owners import is_ignored
from ...rows.stored import columns_of, comparable, conditions
from ..document.kinds import DYNAMIC_ADDRESSES, Branch, Kind
from ..document.nodes import Kinds, Node, Problems
from .settled_rows import is_settled

KnownRows = Mapping[str, Mapping[str, Mapping[str, Any]]]  # native values, by table and uuid
MANY_NAMES = 40  # selects by name that take as long as one of the whole table


class _Index(NamedTuple):
    """Rows by their values of some options.

    :param refs: the reference that each option is; empty if none of them is one.
    :param has_rows_beside: the table can have rows of other programs that tasks ignore.
    """

    rows: dict[tuple[Any, ...], list[StoredRow]]
    refs: list[Optional[Ref]]
    has_rows_beside: bool


class RowIndex:
    """Rows, indexed by the identity of desired rows.

    :param any_spelling: compare matches as expressions, which requires parsing all of them.
    """

    def __init__(self, rows: Iterable[StoredRow], current: Current, any_spelling: bool = False) -> None:
        self._any_spelling = any_spelling
        self._rows = list(rows)
        self._current = current
        self._indexes: dict[tuple[str, ...], _Index] = {}  # by their options

    def find(self, desired: Desired) -> list[StoredRow]:
        """Return the rows with the desired identity."""
        if desired.uuid:
            return [row for row in self._rows if row.uuid == desired.uuid]
        options = tuple(desired.identity)
        index = self._indexes.get(options)
        if index is None:
            index = self._indexes[options] = self._index(desired.entity, options)
        values = tuple(desired.identity.values())
        if index.refs:
            values = tuple(map(self._as_stored, index.refs, values))
        if self._any_spelling:
            values = _with_normal_matches(desired.entity, options, values)
        rows = index.rows.get(values, [])
        if index.has_rows_beside:
            return [row for row in rows if not is_ignored(desired, row.values)]
        return rows

    def _as_stored(self, ref: Optional[Ref], value: Any) -> Any:
        """Return the uuid for the name of a referenced row, and other values as they are."""
        return self._current.uuids.get((ref.table, value), value) if ref and value else value

    def _index(self, entity: Entity, options: tuple[str, ...]) -> _Index:
        columns = [entity.column(option) for option in options]
        rows: dict[tuple[Any, ...], list[StoredRow]] = {}
        identities = zip(*[_identifying(column, self._rows) for column in columns]) if columns else repeat(())
        for row, identity in zip(self._rows, identities):
            key = _with_normal_matches(entity, options, identity) if self._any_spelling else identity
            rows.setdefault(key, []).append(row)
        refs = [column.ref for column in columns]
        return _Index(rows, refs if any(refs) else [], any(foreign.beside for foreign in entity.foreign))


def _with_normal_matches(entity: Entity, options: tuple[str, ...], values: tuple[Any, ...]) -> tuple[Any, ...]:
    normal = []
    for column, value in zip(map(entity.column, options), values):
        normal.append(comparable(column, value) if column.match else value)
    return tuple(normal)


def _identifying(column: Column, rows: list[StoredRow]) -> Iterator[Any]:
    """Return the value of each row that is compared with an identity."""
    empty = "" if column.empty is None else column.empty
    check = None if column.ref else column.check
    for row in rows:
        value = row.values.get(column.name)
        if column.key:
            value = column.out_of_map(value or {})
        if value is None:
            yield empty
            continue
        try:
            yield check(value) if check else value
        except ValueError:
            yield value


def _is_identified_by_a_reference(kind: Kind) -> bool:
    return any(kind.options[option].ref is not None for option in kind.entity.identity)


class Snapshot:
    """The rows that were read, by table and uuid.

    :param complete: the document describes the whole rows of the owner, so all their columns are read.
    :param known: rows of the owner that the caller has just read, whose columns a scan need not read again.
    """

    def __init__(
        self, client: Client, current: Current, kinds: Kinds, owner: Optional[str], complete: bool, known: KnownRows
    ) -> None:
        self._owner = owner
        self._complete = complete
        self._known = known
        self._client = client
        self._schema = client.schema
        self._current = current
        self.rows: dict[str, dict[str, StoredRow]] = {}
        self._whole: set[str] = set()
        self._taken: dict[str, Node] = {}  # the first node for each row that was found, by uuid
        self._managed: dict[str, Counter[str]] = {}  # the number of the document's rows with each column, by table
        self._counts: Counter[str] = Counter()  # the number of the document's rows, by table
        # the most frequent external_ids, if the document does not contain them
        self._marks = {OWNER_KEY: owner} if owner else {}
        self._referred: set[str] = set()  # the tables that the document's columns refer to
        for kind, rows in kinds.items():
            self._counts[kind.entity.table] += len(rows)
            managed = self._managed.setdefault(kind.entity.table, Counter())
            managed.update(chain.from_iterable([node.desired.columns for node in rows]))
            managed.update([branch.column for branch in chain.from_iterable([node.branches for node in rows])])
            for _option, column in kind.references:
                if column.ref and column.name in managed:
                    self._referred.add(column.ref.table)

    def locate(self, roots: list[Node], problems: Problems) -> None:
        """Find the existing row of every node, from the roots downwards."""
        self._locate_anywhere(roots, problems)
        self._locate_all_below(roots, problems)

    def place(self, nodes: Mapping[str, Node], problems: Problems) -> None:
        """Give nodes these existing rows, by uuid, which their identity has not found."""
        for kind in {node.kind for node in nodes.values()}:
            self.fetch(kind, [uuid for uuid, node in nodes.items() if node.kind is kind])
        for uuid, node in nodes.items():
            node.row = self.rows[node.kind.entity.table].get(uuid)
            self._current.uuids.update({(node.kind.entity.table, name): uuid for name in node.names if node.row})
        self._locate_all_below(list(nodes.values()), problems)

    def _locate_all_below(self, level: list[Node], problems: Problems) -> None:
        while level:
            level = self._locate_below(level, problems)

    def _locate_anywhere(self, nodes: list[Node], problems: Problems, shared: bool = False) -> None:
        """Find rows by their identity in the whole table."""
        kinds: Kinds = {}
        for node in nodes:
            kinds.setdefault(node.kind, []).append(node)
        for kind, of_kind in kinds.items():
            self._read_roots(kind, of_kind, problems)
            rows = RowIndex(self.rows.get(kind.entity.table, {}).values(), self._current)
            for node in of_kind:
                self._choose(node, rows, problems, shared=shared)

    def _locate_below(self, level: list[Node], problems: Problems) -> list[Node]:
        """Find the existing rows one level below some rows, and return the nodes of this level."""
        self._read_below(level)
        by_value: list[tuple[Node, Branch]] = []
        by_reference: list[tuple[Node, Branch]] = []  # they go last, since it may refer to a row beside them
        for parent in level:
            for branch in parent.branches:
                if _is_identified_by_a_reference(branch.kind):
                    by_reference.append((parent, branch))
                else:
                    by_value.append((parent, branch))
        next_level: list[Node] = []
        for parent, branch in by_value + by_reference:
            below = parent.branches[branch]
            next_level += below
            if branch.child and branch.child.shared:
                self._locate_anywhere(below, problems, shared=True)
            elif parent.row and branch.kind.entity.identity:
                rows = RowIndex(parent.row.children.get(branch.option, []), self._current)
                for node in below:
                    self._choose(node, rows, problems, inline=branch.child is not None)
        return next_level

    def _read_below(self, level: list[Node]) -> None:
        """Read the rows below existing rows: inline rows, and those in branches that the document contains."""
        holders: dict[Kind, list[tuple[StoredRow, Branch]]] = {}  # by the kind of the rows below
        for node in level:
            row = node.row
            if row is None or node.settled:
                continue
            for branch in node.kind.branches.values():
                if row.values.get(branch.column) and (branch.child or branch in node.branches):
                    holders.setdefault(branch.kind, []).append((row, branch))
        for kind, of_kind in holders.items():
            self._read_members(kind, of_kind)

    def _read_members(self, kind: Kind, holders: list[tuple[StoredRow, Branch]]) -> None:
        """Read the rows that some rows hold in a branch, and make them their children."""
        held = [uuids_in(row.values[branch.column]) for row, branch in holders]
        self.fetch(kind, list(chain.from_iterable(held)))
        known = self.rows[kind.entity.table]
        for (row, branch), uuids in zip(holders, held):
            row.children[branch.option] = [known[uuid] for uuid in uuids if uuid in known]

    def _choose(
        self, node: Node, rows: RowIndex, problems: Problems, inline: bool = False, shared: bool = False
    ) -> None:
        """Give a node its existing row, if there is exactly one."""
        candidates = rows.find(node.desired)
        if not candidates:
            return
        if inline:  # nothing but the order distinguishes inline rows with the same identity
            candidates = [row for row in candidates if row.uuid not in self._taken][:1]
        elif self._complete and not shared:
            candidates = self._exactly(node, candidates)
        if len(candidates) > 1:
            uuids = ", ".join(row.uuid for row in candidates)
            problem = f"{len(candidates)} rows match {node.desired} ({uuids})"
            problems.add(node.path, problem, "give them different names first, or set uuid")
        elif candidates:
            node.row = row = candidates[0]
            node.settled = not inline and not shared and is_settled(node, row, self._schema, self._current, self._owner)
            table = node.kind.entity.table
            if table in self._referred:
                for name in node.names:
                    self._current.uuids[table, name] = row.uuid
            first = self._taken.setdefault(row.uuid, node)
            if first is not node and not shared:
                problems.add(node.path, f"{node.label} is the same row as {first.path} ({row.uuid})")

    def _exactly(self, node: Node, candidates: list[StoredRow]) -> list[StoredRow]:
        """Choose among rows that match, for `exact`.

        The owner's come first, and an option that the document omits is empty in them.

        Equal rows of the owner are pruned, except the first, unless they can contain rows and so are not
        interchangeable.
        """
        entity = node.kind.entity
        desired = node.desired
        if len(candidates) == 1 and len(desired.identity) >= len(entity.identity):
            return candidates
        own_rows = [
            row for row in candidates if row.values.get("external_ids", {}).get(OWNER_KEY) == self._marks[OWNER_KEY]
        ]
        if not own_rows or desired.uuid:
            return candidates
        omitted = [entity.column(option).name for option in entity.identity if option not in desired.identity]
        own_rows = [row for row in own_rows if not any(map(row.values.get, omitted))]
        own_rows.sort(key=lambda row: row.uuid)
        return own_rows if any(branch.parent for branch in node.kind.branches.values()) else own_rows[:1]

    def _read_roots(self, kind: Kind, nodes: list[Node], problems: Problems) -> None:
        table = kind.entity.table
        if len(nodes) > MANY_NAMES:
            self.scan(kind)
            return
        schema = self._schema
        columns = self.columns(kind)
        selects = []
        for node in nodes:
            try:
                selects.append(Select(table, tuple(conditions(node.desired, schema)), columns))
            except InvalidValue as e:
                problems.add_error(node.path, e)
        self.keep(table, [*chain.from_iterable(self._client.select(*selects))])

    def scan(self, kind: Kind) -> None:
        """Read a whole table."""
        if kind.entity.table not in self._whole:
            self.take(kind, self._client.select(*self.whole(kind)))

    def is_large(self, table: str) -> bool:
        """Whether the document has so many rows of a table that the whole table must be read."""
        return self._counts[table] > MANY_UUIDS

    def fetches_many(self, kind: Kind) -> bool:
        """Whether the document has many rows below parents, each of which needs a select unless it is known."""
        return bool(kind.entity.parents) and self._counts[kind.entity.table] > MANY_NAMES

    def whole(self, kind: Kind) -> list[Select]:
        """Return the selects that read a whole table.

        The first has most columns; it is split in two if the owner's rows are partly known. Each other one has one
        column of the rows that do not have its usual value.
        """
        table = kind.entity.table
        usual = self._usual(kind)
        columns = tuple(name for name in self.columns(kind) if name not in usual)
        selects = [Select(table, (), columns)]
        if reused := self._reused_columns(kind):
            mark = ["map", [[OWNER_KEY, self._owner]]]
            selects = [
                Select(
                    table, (("external_ids", "includes", mark),), tuple(name for name in columns if name not in reused)
                ),
                Select(table, (("external_ids", "excludes", mark),), columns),
            ]
        for name, value in usual.items():
            wire = self._schema.column(table, name).to_wire(value)
            selects.append(Select(table, ((name, "!=", wire),), ("_uuid", name)))
        return selects

    def _usual(self, kind: Kind) -> dict[str, Any]:
        """Return the columns that most rows of the document omit, with the value that most existing rows may have."""
        table = kind.entity.table
        managed = self._managed.get(table, Counter())
        few_rows = self._counts[table] / MANY
        usual = {}
        for name in self.columns(kind):
            if name == "_uuid" or managed[name] >= few_rows:
                continue
            column = self._schema.column(table, name)
            if column.has_default:
                usual[name] = self._marks if name == "external_ids" else column.empty
        return usual

    def take(self, kind: Kind, results: list[list[dict[str, Any]]]) -> None:
        """Store a whole table, given the results of its selects. This empties them."""
        table = kind.entity.table
        usual = self._usual(kind)
        if reused := self._reused_columns(kind):
            self._keep_known(table, results.pop(0), reused, usual)
        all_rows, *unusual_rows = results
        self._whole.add(table)
        self.keep(table, all_rows, usual)
        for name, wires in zip(usual, unusual_rows):
            column = self._schema.column(table, name)
            for wire in wires:
                self.rows[table][wire["_uuid"][1]].values[name] = column.to_native(wire[name])

    def _reused_columns(self, kind: Kind) -> set[str]:
        rows = self._known.get(kind.entity.table)
        if not rows:
            return set()
        return set(self.columns(kind)).difference(self._usual(kind)).intersection(*rows.values())

    def _keep_known(self, table: str, wires: list[dict[str, Any]], reused: set[str], usual: dict[str, Any]) -> None:
        rows = self.rows.setdefault(table, {})
        for uuid, values in self._schema.rows(table, wires):
            known = self._known[table].get(uuid)
            if known is None:
                raise GuardFailed(f"another run has changed the rows of {self._owner}", object=self._owner)
            for name in reused:
                values[name] = known[name]
            rows[uuid] = StoredRow(uuid, {**usual, **values})

    def fetch(self, kind: Kind, uuids: list[str]) -> None:
        """Read rows by uuid."""
        table = kind.entity.table
        known = self.rows.setdefault(table, {})
        missing = [uuid for uuid in uuids if uuid not in known]
        if len(missing) > MANY_UUIDS and table not in self._whole:
            self.scan(kind)
            return
        columns = self.columns(kind)
        results = self._client.select(*(Select(table, (("_uuid", "==", ["uuid", uuid]),), columns) for uuid in missing))
        self.keep(table, [*chain.from_iterable(results)])

    def columns(self, kind: Kind) -> tuple[str, ...]:
        """Return the columns to read: those in the document, and those that are needed to interpret them."""
        entity = kind.entity
        schema = self._schema
        needed = {"external_ids"}
        needed.update(entity.column(option).name for option in entity.identity)
        needed.update(foreign.column for foreign in entity.foreign)
        needed.update(self._managed.get(entity.table, ()))
        needed.update(entity.consults or ())
        if entity.prepare and entity.consults is None:
            needed.update(columns_of(entity, schema))
        if self._complete:
            needed.update(name for name in columns_of(entity, schema) if name != DYNAMIC_ADDRESSES)
            needed.update(branch.column for branch in kind.branches.values())
        return ("_uuid", *sorted(name for name in needed if schema.has(entity.table, name)))

    def keep(self, table: str, wires: list[dict[str, Any]], usual: Optional[dict[str, Any]] = None) -> None:
        """Store rows that were read.

        :param usual: the values of other columns.
        """
        known = self.rows.setdefault(table, {})
        for uuid, values in self._schema.rows(table, wires):
            known[uuid] = StoredRow(uuid, {**usual, **values} if usual else values)
