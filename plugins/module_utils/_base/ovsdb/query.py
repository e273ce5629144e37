# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches in one table, which the server can run on stored rows, and the client on rows that a plan changes. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum
from typing import Any, NamedTuple

from .schema import SchemaColumn, is_uuid

Where = tuple[tuple[str, str, Any], ...]  # the conditions of one select


class Criterion(Enum):
    """What a query requires of its column."""

    NOTHING = "nothing"
    NOT_EMPTY = "not empty"
    INCLUDES = "includes"
    EQUALS = "equals"


class Query(NamedTuple):
    """A search for rows. Create it with `all_rows`, `having`, `including` or `with_set`."""

    table: str
    criterion: Criterion = Criterion.NOTHING
    column: str = ""
    values: frozenset[Any] = frozenset()
    key: str = ""

    def wheres(self, column: SchemaColumn) -> list[Where]:
        """Return the conditions of the selects that together find the rows."""
        if self.criterion is Criterion.NOT_EMPTY:
            return [((column.name, "!=", _empty_wire(column)),)]
        values = sorted(self.values)
        if self.criterion is Criterion.EQUALS:
            return [((column.name, "==", column.to_wire(list(value))),) for value in values]
        if self.key:
            return [((column.name, "includes", ["map", [[self.key, value]]]),) for value in values]
        if column.atomic_type == "uuid":
            # no stored row refers to a new one, which has a symbolic name
            return [((column.name, "includes", ["uuid", value]),) for value in values if is_uuid(value)]
        function = "==" if column.is_plain else "includes"
        return [((column.name, function, value),) for value in values]

    def matches(self, column: SchemaColumn, value: Any) -> bool:
        """Whether the query finds a row that has this native value in the column."""
        if self.criterion is Criterion.NOT_EMPTY:
            return bool(value != column.empty)
        if self.criterion is Criterion.EQUALS:
            return tuple(value) in self.values
        if self.key:
            return value.get(self.key) in self.values
        if column.is_set:
            return not self.values.isdisjoint(value)
        return value in self.values


def all_rows(table: str) -> Query:
    """Return the query for all rows of a table."""
    return Query(table)


def having(table: str, column: str) -> Query:
    """Return the query for the rows in which a column is not empty."""
    return Query(table, Criterion.NOT_EMPTY, column)


def including(table: str, column: str, values: Iterable[Any], key: str = "") -> Query:
    """Return the query for the rows in which a column has one of the values: alone, in its set, or at a key of its map.

    The value of a reference is a uuid.
    """
    return Query(table, Criterion.INCLUDES, column, frozenset(values), key)


def with_set(table: str, column: str, sets: Iterable[Iterable[Any]]) -> Query:
    """Return the query for the rows in which a set column has exactly the elements of one of the sets."""
    return Query(table, Criterion.EQUALS, column, frozenset(tuple(sorted(elements)) for elements in sets))


def by_uuid(uuid: str) -> Where:
    """Return the condition of a select for one row."""
    return (("_uuid", "==", ["uuid", uuid]),)


def _empty_wire(column: SchemaColumn) -> Any:
    if column.is_map:
        return ["map", []]
    if column.is_plain:
        return column.to_wire(column.empty)
    return ["set", []]
