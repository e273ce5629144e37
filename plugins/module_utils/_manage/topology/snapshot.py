# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the existing rows of a document: by name for a small document, whole tables where that is faster."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, repeat
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import MANY, MANY_UUIDS, Client, Select
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.declare import Column, Entity, Ref
from ..rows.current import Current, StoredRow
from ..rows.desired import Desired
from ..rows.other_owners import owner
from ..rows.parents import uuids_in
from ..rows.read import columns_of, conditions
from .document import Kinds, Node, Problems
from .fast_path import is_settled
from .kinds import DYNAMIC_ADDRESSES, Branch, Kind

MANY_NAMES = 40  # selects by name that take as long as one of the whole table


class RowIndex:
    """Rows, indexed by the identity of desired rows."""

    def __init__(self, rows: Iterable[StoredRow], current: Current) -> None:
        self._rows = list(rows)
        self._current = current
        self._indexes: dict[
            tuple[str, ...], tuple[list[Optional[Ref]], bool, dict[tuple[Any, ...], list[StoredRow]]]
        ] = {}

    def find(self, desired: Desired) -> list[StoredRow]:
        """Return the rows with the desired identity."""
        if desired.uuid:
            return [row for row in self._rows if row.uuid == desired.uuid]
        options, values = tuple(desired.identity), tuple(desired.identity.values())
        if options not in self._indexes:
            self._indexes[options] = self._index(desired.entity, options)
        refs, beside, index = self._indexes[options]
        if refs:
            uuids = self._current.uuids
            values = tuple(
                [uuids.get((ref.table, value), value) if ref and value else value for ref, value in zip(refs, values)]
            )
        found = index.get(values, [])
        return (
            [row for row in found if not ((foreign := owner(desired, row.values)) and foreign.beside)]
            if beside
            else found
        )

    def _index(
        self, entity: Entity, options: tuple[str, ...]
    ) -> tuple[list[Optional[Ref]], bool, dict[tuple[Any, ...], list[StoredRow]]]:
        """Return the references among the options, whether tasks ignore some rows of other programs, and the rows by
        the values of the options.
        """
        columns = [entity.column(option) for option in options]
        index: dict[tuple[Any, ...], list[StoredRow]] = {}
        identities = zip(*[_identifying(column, self._rows) for column in columns]) if columns else repeat(())
        for row, identity in zip(self._rows, identities):
            index.setdefault(identity, []).append(row)
        refs = [column.ref for column in columns]
        return refs if any(refs) else [], any(foreign.beside for foreign in entity.foreign), index


def _identifying(column: Column, rows: list[StoredRow]) -> Iterator[Any]:
    """Return the value of each row that is compared with an identity."""
    empty = "" if column.empty is None else column.empty
    check = None if column.ref else column.check
    for row in rows:
        value = row.values.get(column.name)
        if column.key:
            value = column.out_of_map(value or {})
        try:
            yield empty if value is None else check(value) if check else value
        except ValueError:
            yield value


class Snapshot:
    """The rows that were read, by table and uuid.

    :param complete: the document describes the whole rows of the owner, so all their columns are read.
    """

    def __init__(
        self, client: Client, current: Current, kinds: Kinds, owner: Optional[str] = None, complete: bool = False
    ) -> None:
        self._complete = complete
        self._client = client
        self._current = current
        self.rows: dict[str, dict[str, StoredRow]] = {}
        self._whole: set[str] = set()
        self._taken: dict[str, str] = {}  # the path of the node for each row that was found
        self._managed: dict[str, Counter[str]] = {}  # the number of the document's rows with each column, by table
        self._counts: Counter[str] = Counter()  # the number of the document's rows, by table
        # the most frequent external_ids, if the document does not contain them
        self._marks = {OWNER_KEY: owner} if owner else {}
        self._referred: set[str] = set()  # the tables that the document's columns refer to
        for kind, rows in kinds.items():
            self._counts[kind.entity.table] += len(rows)
            managed = self._managed.setdefault(kind.entity.table, Counter())
            managed.update(chain.from_iterable([node.desired.columns for node in rows]))
            managed.update([branch.column for node in rows for branch in node.branches])
            self._referred.update(
                [column.ref.table for _option, column in kind.references if column.ref and column.name in managed]
            )

    def locate(self, roots: list[Node], problems: Problems) -> None:
        """Find the existing row of every node, from the roots downwards."""
        self._locate_anywhere(roots, problems)
        self._locate_all_below(roots, problems)

    def place(self, nodes: Mapping[str, Node], problems: Problems) -> None:
        """Give nodes these existing rows, by uuid, which are below other parents."""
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
        for kind, some in kinds.items():
            self._read_roots(kind, some, problems)
            rows = RowIndex(self.rows.get(kind.entity.table, {}).values(), self._current)
            for node in some:
                self._choose(node, rows, problems, shared=shared)

    def _locate_below(self, level: list[Node], problems: Problems) -> list[Node]:
        pairs = [(node, branch, inner) for node in level for branch, inner in node.branches.items()]
        self._read_below(level)
        # rows that are identified by a reference go last, since it may refer to a row beside them
        pairs.sort(
            key=lambda pair: any(
                pair[1].kind.options[option].ref is not None for option in pair[1].kind.entity.identity
            )
        )
        below: list[Node] = []
        for node, branch, inner in pairs:
            below += inner
            if branch.child and branch.child.shared:
                self._locate_anywhere(inner, problems, shared=True)
            elif node.row and branch.kind.entity.identity:
                rows = RowIndex(node.row.children.get(branch.option, []), self._current)
                for one in inner:
                    self._choose(one, rows, problems, inline=branch.child is not None)
        return below

    def _read_below(self, level: list[Node]) -> None:
        """Read the rows below existing rows: inline rows, and those in branches that the document contains."""
        holding: dict[Kind, list[tuple[StoredRow, Branch, list[str]]]] = {}
        for node in level:
            row = node.row
            if row is None or node.settled:
                continue
            for branch in node.kind.branches.values():
                held = row.values.get(branch.column)
                if held and (branch.child or branch in node.branches):
                    holding.setdefault(branch.kind, []).append((row, branch, uuids_in(held)))
        for kind, some in holding.items():
            self.fetch(kind, [uuid for _row, _branch, uuids in some for uuid in uuids])
            known = self.rows[kind.entity.table]
            for row, branch, uuids in some:
                row.children[branch.option] = [known[uuid] for uuid in uuids if uuid in known]

    def _choose(
        self, node: Node, rows: RowIndex, problems: Problems, inline: bool = False, shared: bool = False
    ) -> None:
        found = rows.find(node.desired)
        if inline:  # nothing but the order distinguishes inline rows with the same identity
            found = [row for row in found if row.uuid not in self._taken][:1]
        elif (
            self._complete
            and not shared
            and (len(found) > 1 or len(node.desired.identity) < len(node.kind.entity.identity))
        ):
            found = self._exactly(node, found)
        if len(found) > 1:
            uuids = ", ".join(row.uuid for row in found)
            problems.add(
                node.path,
                f"{len(found)} rows match {node.desired} ({uuids}); give them different names first, or set uuid",
            )
        elif found:
            node.row = row = found[0]
            node.settled = not inline and not shared and is_settled(node, row, self._client.schema)
            for name in node.names if node.kind.entity.table in self._referred else ():
                self._current.uuids[node.kind.entity.table, name] = row.uuid
            first = self._taken.setdefault(row.uuid, node.path)
            if first != node.path and not shared:
                problems.add(node.path, f"{node.label} is the same row as {first} ({row.uuid})")

    def _exactly(self, node: Node, found: list[StoredRow]) -> list[StoredRow]:
        """Choose among rows that match, for `exact`: the owner's come first, and an option that the document omits is
        empty in them.

        Equal rows of the owner are pruned, except the first, unless they can contain rows and so are not
        interchangeable.
        """
        entity, desired = node.kind.entity, node.desired
        own = [row for row in found if row.values.get("external_ids", {}).get(OWNER_KEY) == self._marks[OWNER_KEY]]
        if not own or desired.uuid:
            return found
        omitted = [entity.column(option).name for option in entity.identity if option not in desired.identity]
        own = sorted(
            (row for row in own if not any(row.values.get(name) for name in omitted)), key=lambda row: row.uuid
        )
        return own if any(branch.parent for branch in node.kind.branches.values()) else own[:1]

    def _read_roots(self, kind: Kind, nodes: list[Node], problems: Problems) -> None:
        table = kind.entity.table
        if len(nodes) > MANY_NAMES:
            self.scan(kind)
            return
        schema, columns = self._client.schema, self._columns(kind)
        selects = []
        for node in nodes:
            try:
                selects.append(Select(table, tuple(conditions(node.desired, schema)), columns))
            except InvalidValue as e:
                problems.add(node.path, e.message)
        self._keep(table, [*chain.from_iterable(self._client.select(*selects))])

    def scan(self, kind: Kind) -> None:
        """Read a whole table."""
        if kind.entity.table not in self._whole:
            self.take(kind, self._client.select(*self.whole(kind)))

    def is_large(self, table: str) -> bool:
        """Whether the document has so many rows of a table that the whole table must be read."""
        return self._counts[table] > MANY_UUIDS

    def whole(self, kind: Kind) -> list[Select]:
        """Return the selects that read a whole table: first most columns, and then each other column from the rows that
        do not have its usual value.
        """
        table, usual = kind.entity.table, self._usual(kind)
        columns = [(self._client.schema.column(table, name), value) for name, value in usual.items()]
        rest = [
            Select(table, ((column.name, "!=", column.to_wire(value)),), ("_uuid", column.name))
            for column, value in columns
        ]
        return [Select(table, (), tuple(name for name in self._columns(kind) if name not in usual)), *rest]

    def _usual(self, kind: Kind) -> dict[str, Any]:
        """Return the columns that most rows of the document do not contain, with the value that most existing rows
        probably have.
        """
        table, schema = kind.entity.table, self._client.schema
        managed, few = self._managed.get(table, Counter()), self._counts[table] / MANY
        columns = [schema.column(table, name) for name in self._columns(kind)[1:] if managed[name] < few]
        return {
            column.name: self._marks if column.name == "external_ids" else column.empty
            for column in columns
            if column.has_default
        }

    def take(self, kind: Kind, results: list[list[dict[str, Any]]]) -> None:
        """Store a whole table, given the results of its selects. This empties them."""
        table, usual = kind.entity.table, self._usual(kind)
        self._whole.add(table)
        self._keep(table, results[0], usual)
        for name, wires in zip(usual, results[1:]):
            for wire in wires:
                self.rows[table][wire["_uuid"][1]].values[name] = self._client.schema.column(table, name).to_native(
                    wire[name]
                )

    def fetch(self, kind: Kind, uuids: list[str]) -> None:
        """Read rows by uuid."""
        table = kind.entity.table
        known = self.rows.setdefault(table, {})
        missing = [uuid for uuid in uuids if uuid not in known]
        if len(missing) > MANY_UUIDS and table not in self._whole:
            self.scan(kind)
            return
        columns = self._columns(kind)
        results = self._client.select(*(Select(table, (("_uuid", "==", ["uuid", uuid]),), columns) for uuid in missing))
        self._keep(table, [*chain.from_iterable(results)])

    def _columns(self, kind: Kind) -> tuple[str, ...]:
        """Return the columns to read: those in the document, and those that are needed to interpret them."""
        entity, schema = kind.entity, self._client.schema
        needed = (
            {entity.column(option).name for option in entity.identity}
            | {foreign.column for foreign in entity.foreign}
            | {"external_ids"}
        )
        needed |= self._managed.get(entity.table, Counter()).keys() | (entity.consults or set())
        if entity.prepare and entity.consults is None:
            needed.update(columns_of(entity, schema))
        if self._complete:
            needed.update(
                {*columns_of(entity, schema), *(branch.column for branch in kind.branches.values())}
                - {DYNAMIC_ADDRESSES}
            )
        return ("_uuid", *sorted(name for name in needed if schema.has(entity.table, name)))

    def _keep(self, table: str, wires: list[dict[str, Any]], usual: Optional[dict[str, Any]] = None) -> None:
        """Store rows that were read.

        :param usual: the values of other columns.
        """
        known = self.rows.setdefault(table, {})
        for uuid, values in self._client.schema.rows(table, wires):
            known[uuid] = StoredRow(uuid, {**usual, **values} if usual else values)
