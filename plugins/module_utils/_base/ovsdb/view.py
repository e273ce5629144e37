# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of a database as objects, now or as a plan will leave them. Nothing is written.

    columns = {"Logical_Router": ("name", "ports"), "Logical_Router_Port": ("networks",)}
    view = View(client, columns, Changes(client.schema, operations))
    for router in view.find("Logical_Router", "name", ["edge"]):
        for port in router.ports:
            print(router.name, port.networks)

Each search, and each reference that is followed, takes at most one transaction, and none if its rows are known. In a
loop over many rows, read them first with `follow`, `get` or `search`. The reads are not one snapshot.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import copy
from typing import Any, Optional

from .cache import Columns, RowCache
from .changes import Changes, Operation, Values, columns_written, uuids_in
from .client import Client
from .query import Criterion, Query, all_rows, having, including
from .removals import Removals
from .schema import SchemaColumn


class Row:
    """A row of a view. A view has one object for each row, so rows can be compared, and be keys.

    `row.ports` is a column with its native value, in which references are rows. `row["ports"]` has their uuids instead,
    and does not read them. A column that the server's release lacks is an empty tuple.

    :param uuid: for a new row, its symbolic name.
    """

    def __init__(self, view: View, table: str, uuid: str) -> None:
        self.view = view
        self.table = table
        self.uuid = uuid

    def __repr__(self) -> str:
        return f"<{self.table} {self.uuid}>"

    def __getitem__(self, column: str) -> Any:
        return self.view.value(self, column)

    def __getattr__(self, column: str) -> Any:
        if column.startswith("_"):
            raise AttributeError(column)
        value = self.view.resolved_value(self, column)
        setattr(self, column, value)  # Python finds it there the next time
        return value

    def referrers(self, table: str, column: str) -> list[Row]:
        """Return the rows of a table whose column refers to this row, such as the switch of a port."""
        return self.view.find(table, column, [self.uuid])


class View:
    """The rows of a database after some changes.

    :param columns: the columns to read with each row, by table. Any other column costs a transaction when it is first
        used. Leave out large sets that few rows need, such as the ports of switches.
    :param changes: those of a plan; without them, the view shows the database as it is.
    :param guards: gets a `wait` operation for each select that finds rows, which fails if its result has changed.
    :param scans: read a whole table where that is faster than a select for each of many values.
    """

    def __init__(
        self,
        client: Client,
        columns: Columns,
        changes: Optional[Changes] = None,
        guards: Optional[list[Operation]] = None,
        scans: bool = True,
    ) -> None:
        self.schema = client.schema
        self._cache = RowCache(client, columns, guards, scans)
        self._show(changes or Changes(self.schema))

    def _show(self, changes: Changes) -> None:
        self.changes = changes
        self._removals = Removals(self._cache, self.changes)
        self._rows: dict[str, dict[str, Row]] = defaultdict(dict)
        self._written: dict[str, dict[str, Values]] = {}

    def before(self) -> View:
        """Return the view without the changes. Both share what they read."""
        view = copy(self)
        view._show(Changes(self.schema))
        return view

    def remember(self, table: str, rows: Mapping[str, Values]) -> None:
        """Use stored rows that the caller has read, all with the same columns. Call this before any search."""
        self._cache.remember(table, rows)

    # -- find rows ---------------------------------------------------------------------

    def all(self, table: str) -> list[Row]:
        """Return all rows of a table."""
        return self.search(all_rows(table))[0]

    def having(self, table: str, column: str) -> list[Row]:
        """Return the rows in which a column is not empty."""
        return self.search(having(table, column))[0]

    def find(self, table: str, column: str, values: Iterable[Any], key: str = "") -> list[Row]:
        """Return the rows in which a column has one of the values: alone, in its set, or at a key of its map."""
        return self.search(including(table, column, values, key))[0]

    def search(self, *queries: Query) -> list[list[Row]]:
        """Run queries in one transaction, and return the rows of each. The view remembers the results."""
        return [self._objects(query.table, uuids) for query, uuids in zip(queries, self.search_uuids(*queries))]

    def get(self, table: str, uuids: Collection[str]) -> list[Row]:
        """Return the existing rows with these uuids."""
        return self._objects(table, self._existing(table, uuids))

    def removed(self, table: str) -> set[str]:
        """Return the uuids of the rows that the changes delete, or leave to the server's garbage collection."""
        return self.changes.deleted(table) | self._removals.unreferenced(table)

    def follow(self, rows: Sequence[Row], column: str) -> list[Row]:
        """Return the rows to which a column of some rows of one table refers. They are read together."""
        if not rows or not self.schema.has(rows[0].table, column):
            return []
        self.read(rows, column)
        uuids: dict[str, None] = {}
        for row in rows:
            uuids.update(dict.fromkeys(uuids_in(row[column])))
        return self.get(str(self.schema.column(rows[0].table, column).ref_table), uuids)

    def read(self, rows: Sequence[Row], column: str) -> None:
        """Read a column that the view does not name, for some rows of one table together."""
        if rows and self.schema.has(rows[0].table, column):
            self._values_after(self.schema.column(rows[0].table, column), [row.uuid for row in rows])

    # -- without objects, for loops over thousands of rows -------------------------------

    def search_uuids(self, *queries: Query) -> list[list[str]]:
        """Run queries in one transaction, and return the uuids of the rows of each."""
        # the server cannot tell whether a row matches after the operations
        updated: dict[str, list[str]] = defaultdict(list)
        for query in queries:
            updated[query.table] += self.changes.updated_in(query.table, query.column)
        self._cache.read(queries, updated)
        return [self._result(query) for query in queries]

    def values(self, table: str, uuids: Collection[str]) -> dict[str, Values]:
        """Return the named columns of the existing rows with these uuids. An empty column can be missing."""
        if table not in self._written:
            self._written[table] = self._written_rows(table)
        written = self._written[table]
        stored = self._cache.rows[table]
        return {uuid: written[uuid] if uuid in written else stored[uuid] for uuid in self._existing(table, uuids)}

    # -- columns of one row --------------------------------------------------------------

    def value(self, row: Row, name: str) -> Any:
        """Return the native value of a column."""
        if not self.schema.has(row.table, name):
            return ()
        column = self.schema.column(row.table, name)
        can_be_large = column.is_set and column.ref_table
        is_new = row.uuid in self.changes.inserted(row.table)
        if not (can_be_large or is_new or self._cache.has_value(column, row.uuid)):
            self.read(list(self._rows[row.table].values()), name)  # a loop will probably ask for the others too
        return self._values_after(column, [row.uuid])[row.uuid]

    def resolved_value(self, row: Row, name: str) -> Any:
        """Return the value of a column, with rows in place of uuids. References to missing rows are left out."""
        value = self.value(row, name)
        if not value:
            return value
        column = self.schema.column(row.table, name)
        if not column.ref_table:
            return value
        targets = {target.uuid: target for target in self.get(column.ref_table, uuids_in(value))}
        if column.is_set:
            return list(targets.values())
        if column.is_map:
            return {key: targets[uuid] for key, uuid in value.items() if uuid in targets}
        return targets.get(value)

    # -- the effect of the operations ----------------------------------------------------

    def _result(self, query: Query) -> list[str]:
        """Return the uuids of the rows that a query finds: the server's result, corrected for written rows."""
        table = query.table
        if not self.schema.has(table, query.column or None):
            return []
        uuids = dict.fromkeys(self._cache.result(query))
        if query.criterion is Criterion.NOTHING:
            uuids.update(dict.fromkeys(self.changes.inserted(table)))
            return self._remaining(table, uuids)
        column = self.schema.column(table, query.column)
        updated = [uuid for uuid in self.changes.updated_in(table, column.name) if uuid in self._cache.rows[table]]
        for uuid, value in self._values_after(column, [*updated, *self.changes.inserted(table)]).items():
            if query.matches(column, value):
                uuids[uuid] = None
            else:
                uuids.pop(uuid, None)
        return self._remaining(table, uuids)

    def _existing(self, table: str, uuids: Collection[str]) -> list[str]:
        """Read the rows with these uuids, and return the uuids of those that exist after the operations."""
        stored = self._cache.rows[table]
        inserted = self.changes.inserted(table)
        unknown = [uuid for uuid in uuids if uuid not in stored and uuid not in inserted]
        if unknown:
            self._cache.read([], {table: unknown})
            uuids = [uuid for uuid in uuids if uuid in stored or uuid in inserted]
        return self._remaining(table, uuids)

    def _remaining(self, table: str, uuids: Collection[str]) -> list[str]:
        removed = self._removals.among(table, uuids)
        if not removed:
            return list(uuids)
        return [uuid for uuid in uuids if uuid not in removed]

    def _values_after(self, column: SchemaColumn, uuids: Collection[str]) -> dict[str, Any]:
        """Return the values of a column in new rows and in rows that were read."""
        inserted = self.changes.inserted(column.table)
        stored = self._cache.values(column, [uuid for uuid in uuids if uuid not in inserted])
        if column.table not in self.changes.tables:
            return stored
        empty = column.empty
        return {uuid: self.changes.value_after(column, uuid, stored.get(uuid, empty)) for uuid in uuids}

    def _written_rows(self, table: str) -> dict[str, Values]:
        """Return the named columns of the rows that the operations insert or change."""
        columns = self._cache.columns(table)
        rows: dict[str, Values] = {}
        for uuid, insert in self.changes.inserted(table).items():
            wires = insert["row"].items()
            rows[uuid] = {name: columns[name].to_native(wire) for name, wire in wires if name in columns}
        updated = self.changes.updated(table)
        self._cache.read([], {table: updated})
        for uuid, operations in updated.items():
            before = rows.get(uuid, self._cache.rows[table].get(uuid))
            if before is not None:
                rows[uuid] = self._updated_row(table, uuid, before, operations)
        return rows

    def _updated_row(self, table: str, uuid: str, before: Values, operations: list[Operation]) -> Values:
        columns = self._cache.columns(table)
        written: set[str] = set()
        for operation in operations:
            written.update(columns_written(operation))
        row = dict(before)
        for name in columns.keys() & written:
            row[name] = self.changes.value_after(columns[name], uuid, before.get(name, columns[name].empty))
        return row

    def _objects(self, table: str, uuids: Iterable[str]) -> list[Row]:
        known = self._rows[table]
        rows = []
        for uuid in uuids:
            if uuid not in known:
                known[uuid] = Row(self, table, uuid)
            rows.append(known[uuid])
        return rows
