# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answer the selects of many plans with few requests."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Sequence
from typing import Any

from .changes import selected_uuid
from .client import Client, Select
from .wire import elements_of, matches

WireRow = dict[str, Any]
# The server passes through all rows of a table for each search. Sending all of them costs about this many searches.
MOST_SEARCHES = 50


class SharedRows:
    """Sends each select only once. After many searches in a table, it reads the whole table, and searches by itself."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._results: dict[str, list[WireRow]] = {}  # by the text of the select
        self._searches: Counter[str] = Counter()
        self._tables: dict[str, _Table] = {}

    def select(self, selects: Sequence[Select]) -> list[list[WireRow]]:
        """Return the rows of each select, which the caller may change."""
        keys = [*map(repr, selects)]
        unknown = {key: select for key, select in zip(keys, selects) if key not in self._results}
        self._count_searches(unknown.values())
        for_server = {key: select for key, select in unknown.items() if not self._can_answer(select)}
        if for_server:
            self._results.update(zip(for_server, self._client.select(*for_server.values())))

        results = []
        for key, select in zip(keys, selects):
            if key in self._results:
                results.append([*map(dict, self._results[key])])
            else:
                results.append(self._tables[select.table].select(select))
        return results

    def _count_searches(self, selects: Iterable[Select]) -> None:
        for select in selects:
            if select.table in self._tables or selected_uuid(select.where) or not select.can_match(self._client.schema):
                continue
            self._searches[select.table] += 1
            if self._searches[select.table] > MOST_SEARCHES:
                self._tables[select.table] = _Table(self._client, select.table)

    def _can_answer(self, select: Select) -> bool:
        table = self._tables.get(select.table)
        return table is not None and table.columns.issuperset(
            [*select.columns, *(clause[0] for clause in select.where)]
        )


class _Table:
    """All rows of a table."""

    def __init__(self, client: Client, name: str) -> None:
        self._schema = client.schema
        self._name = name
        columns = ("_uuid", "_version", *self._schema.columns(name))
        self.columns = frozenset(columns)
        (self._rows,) = client.select(Select(name, (), columns))
        self._indexes: dict[str, dict[Hashable, list[WireRow]]] = {}

    def select(self, select: Select) -> list[WireRow]:
        """Return what the server would."""
        conditions = []
        rows = self._rows
        for name, function, wire in select.where:
            column = self._schema.column(self._name, name)
            argument = column.to_native(wire)
            conditions.append((column, function, argument))
            if function in ("==", "includes"):
                for element in elements_of(argument):
                    rows = min(rows, self._index(name).get(element, []), key=len)

        for column, function, argument in conditions:
            rows = [row for row in rows if matches(column.to_native(row[column.name]), function, argument)]
        return with_columns(rows, select.columns)

    def _index(self, name: str) -> dict[Hashable, list[WireRow]]:
        """Return the rows that have each element in a column."""
        if name not in self._indexes:
            to_native = self._schema.column(self._name, name).to_native
            index = self._indexes[name] = defaultdict(list)
            for row in self._rows:
                for element in elements_of(to_native(row[name])):
                    index[element].append(row)
        return self._indexes[name]


def with_columns(rows: Iterable[WireRow], columns: Sequence[str]) -> list[WireRow]:
    """Return some columns of rows. Like the server, it returns equal results only once."""
    results = [{name: row[name] for name in columns} for row in rows]
    if "_uuid" in columns:
        return results
    return list({repr(row): row for row in results}.values())
