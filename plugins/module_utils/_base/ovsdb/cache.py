# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read rows from the server for a view, each of them once."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import Any, Optional

from .changes import Operation, Values
from .client import MANY, MANY_UUIDS, Client, Select, guard
from .query import Criterion, Query, Where, by_uuid, having
from .schema import SchemaColumn, is_uuid

Columns = Mapping[str, Sequence[str]]  # by table


class RowCache:
    """The rows that were read, as the server has stored them. See `View` for the parameters."""

    def __init__(self, client: Client, columns: Columns, guards: Optional[list[Operation]], scans: bool) -> None:
        self.client = client
        self.rows: dict[str, dict[str, Values]] = defaultdict(dict)  # by table and uuid
        self._schema = client.schema
        self._wanted_columns = columns
        self._guards = guards
        self._scans = scans
        self._columns: dict[str, dict[str, SchemaColumn]] = {}
        self._complete: set[str] = set()  # the tables of which all rows were read
        self._missing: set[str] = set()  # the uuids that no row has
        self._results: dict[Query, list[str]] = {}
        self._other_columns: dict[SchemaColumn, dict[str, Any]] = defaultdict(dict)  # their values, by uuid

    def columns(self, table: str) -> dict[str, SchemaColumn]:
        """Return the columns that are read with each row of a table: the named ones that the server has."""
        if table not in self._columns:
            names = [name for name in self._wanted_columns.get(table, ()) if self._schema.has(table, name)]
            self._columns[table] = {name: self._schema.column(table, name) for name in names}
        return self._columns[table]

    def read(self, queries: Sequence[Query], uuids: Mapping[str, Iterable[str]]) -> None:
        """Run queries and read rows by table and uuid, in one transaction; in none if all of them are known."""
        searches = {query: self._selects_of(query) for query in queries if query not in self._results}
        unknown = {table: self._unknown(table, wanted) for table, wanted in uuids.items()}
        lookups = {table: self._selects(table, self._wheres_by_uuid(wanted)) for table, wanted in unknown.items()}
        results = iter(self._run(list(chain(*searches.values(), *lookups.values()))))
        for query, selects in searches.items():
            self._results[query] = self._store(selects, results)
        for table, selects in lookups.items():
            self._store(selects, results)
            self._missing.update(uuid for uuid in unknown[table] if uuid not in self.rows[table])

    def result(self, query: Query) -> list[str]:
        """Return the uuids of the rows that a query has found in `read`."""
        if not self._can_match(query):
            return []
        if query.criterion is Criterion.NOTHING:
            return list(self.rows[query.table])
        if not self._needs_scan(query):
            return self._results[query]
        column = self._schema.column(query.table, query.column)
        values = self.values(column, self.rows[query.table])
        return [uuid for uuid, value in values.items() if query.matches(column, value)]

    def values(self, column: SchemaColumn, uuids: Iterable[str]) -> dict[str, Any]:
        """Return the values of any column by uuid, and read those that are not known. A missing row has empty ones."""
        uuids = list(uuids)
        unknown = [uuid for uuid in uuids if not self.has_value(column, uuid) and is_uuid(uuid)]
        if unknown:
            self._read_column(column, unknown)
        return {uuid: self._value(column, uuid) for uuid in uuids}

    def has_value(self, column: SchemaColumn, uuid: str) -> bool:
        """Whether a column of a row was read."""
        if uuid in self._other_columns[column]:
            return True
        return uuid in self.rows[column.table] and column.name in self.columns(column.table)

    def remember(self, table: str, rows: Mapping[str, Values]) -> None:
        """Use rows that the caller has read, all with the same columns.

        Each other column is read from the rows in which it is not empty.
        """
        first = next(iter(rows.values()))
        selects = []
        for name, column in self.columns(table).items():
            if name not in first:
                wheres = having(table, name).wheres(column) if column.has_default else [()]
                selects += [Select(table, where, ("_uuid", name)) for where in wheres]
        known = self.rows[table] = dict(rows)
        for wires in self.client.select(*selects):
            for uuid, values in self._schema.rows(table, wires):
                if uuid in known:
                    known[uuid] = {**known[uuid], **values}

    def _read_column(self, column: SchemaColumn, uuids: list[str]) -> None:
        values = self._other_columns[column]
        selects = [Select(column.table, where, ("_uuid", column.name)) for where in self._wheres_by_uuid(uuids)]
        for wires in self.client.select(*selects):
            for wire in wires:
                values.setdefault(wire["_uuid"][1], column.to_native(wire[column.name]))

    def _value(self, column: SchemaColumn, uuid: str) -> Any:
        row = self.rows[column.table].get(uuid, {})
        if column.name in row:
            return row[column.name]
        return self._other_columns[column].get(uuid, column.empty)

    def _can_match(self, query: Query) -> bool:
        return self._schema.has(query.table, query.column or None)

    def _needs_scan(self, query: Query) -> bool:
        """Whether a query is answered from all rows of its table."""
        if query.criterion is Criterion.NOTHING or (self._scans and len(query.values) > MANY):
            return True
        return query.table in self._complete and query.column in self.columns(query.table)

    def _selects_of(self, query: Query) -> list[Select]:
        if not self._can_match(query):
            return []
        if not self._needs_scan(query):
            return self._selects(query.table, query.wheres(self._schema.column(query.table, query.column)))
        if query.table in self._complete:
            return []
        return self._selects(query.table, [()])

    def _unknown(self, table: str, uuids: Iterable[str]) -> list[str]:
        if table in self._complete:
            return []
        rows = self.rows[table]
        return [uuid for uuid in uuids if uuid not in rows and uuid not in self._missing and is_uuid(uuid)]

    def _wheres_by_uuid(self, uuids: Collection[str]) -> list[Where]:
        if self._scans and len(uuids) > MANY_UUIDS:
            return [()]
        return [by_uuid(uuid) for uuid in uuids]

    def _selects(self, table: str, wheres: Iterable[Where]) -> list[Select]:
        columns = ("_uuid", *self.columns(table))
        return [Select(table, where, columns) for where in wheres]

    def _run(self, selects: list[Select]) -> list[list[dict[str, Any]]]:
        results = self.client.select(*selects)
        if self._guards is not None:
            for select, wires in zip(selects, results):
                self._guards.append(guard(select, [dict(wire) for wire in wires]))  # `_store` changes the originals
        return results

    def _store(self, selects: list[Select], results: Iterator[list[dict[str, Any]]]) -> list[str]:
        """Take the next results, those of selects in one table, and return the uuids. A known row keeps its values."""
        if not selects:
            return []
        table = selects[0].table
        wires = []
        for select in selects:
            wires += next(results)
            if not select.where:
                self._complete.add(table)
        rows = self.rows[table]
        uuids = []
        for uuid, values in self._schema.rows(table, wires):
            rows.setdefault(uuid, values)
            uuids.append(uuid)
        return uuids
