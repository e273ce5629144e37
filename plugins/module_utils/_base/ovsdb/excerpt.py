# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copy some rows of a database, with all rows that they refer to, into a database file."""

from __future__ import annotations

import hashlib
import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import chain
from typing import Any, Optional

from .client import Client, Select
from .schema import Schema

Clause = tuple[str, str, Any]  # a column, a function, and a value in wire format
Where = tuple[Clause, ...]
ALL: Where = ()
NONE = ["set", []]
_EMPTY = (NONE, ["map", []])


class VersionedRow:
    """A row as the server has sent it. `row[column]` is a native value, or `None` if the release lacks the column.

    :ivar version: changes with each change of the row, and is only valid on one server.
    """

    def __init__(self, schema: Schema, table: str, wire: dict[str, Any]) -> None:
        self._schema = schema
        self.table = table
        self.uuid: str = wire.pop("_uuid")[1]
        self.version: str = wire.pop("_version")[1]
        self.wire = wire

    def __getitem__(self, column: str) -> Any:
        if column not in self.wire:
            return None
        return self._schema.column(self.table, column).to_native(self.wire[column])

    def uuids(self, column: str) -> list[str]:
        """Return the references in a column of any type."""
        value = self[column]
        if isinstance(value, dict):
            return list(value.values())
        if isinstance(value, str):
            return [value]
        return value or []


@lru_cache(maxsize=256)
def reference_columns(schema: Schema, table: str) -> dict[str, str]:
    """Return the table to which each column with references leads."""
    targets = {name: schema.column(table, name).ref_table for name in schema.columns(table)}
    return {name: target for name, target in targets.items() if target}


def each_equal(column: str, values: Iterable[Any]) -> list[Where]:
    """Return a condition for each value of a column."""
    return [((column, "==", value),) for value in values]


def each_uuid(column: str, uuids: Iterable[str]) -> list[Where]:
    """Return a condition for each reference in a column, or for each row if the column is `_uuid`."""
    return each_equal(column, (["uuid", uuid] for uuid in uuids))


def read_versioned(
    client: Client, table: str, conditions: Sequence[Where] = (ALL,), columns: Optional[Iterable[str]] = None
) -> list[VersionedRow]:
    """Return the rows that meet any of the conditions, by default with all columns."""
    schema = client.schema
    if not schema.has(table):
        return []
    if columns is None:
        columns = schema.columns(table)
    existing = ("_uuid", "_version", *(name for name in columns if schema.has(table, name)))
    results = client.select(*(Select(table, where, existing) for where in conditions))
    return [VersionedRow(schema, table, wire) for wire in chain.from_iterable(results)]


class Excerpt:
    """Some rows of a database, and all that they refer to.

    :param memberships: the columns, each with its table, whose references are not followed. In the file, they only
        have the rows of the excerpt.
    """

    def __init__(self, client: Client, memberships: Collection[tuple[str, str]]) -> None:
        self._client = client
        self._schema = client.schema
        self._memberships = memberships
        self.tables: dict[str, dict[str, VersionedRow]] = defaultdict(dict)
        self._has_lost_rows = False

    def rows(self, *tables: str) -> Iterator[VersionedRow]:
        """Return the rows of some tables."""
        for table in tables:
            yield from self.tables[table].values()

    def take(self, table: str, conditions: Sequence[Where] = (ALL,)) -> None:
        """Add the rows that meet any of the conditions."""
        self.add(table, read_versioned(self._client, table, conditions))

    def take_uuids(self, table: str, uuids: Iterable[str]) -> None:
        """Add rows by their uuids."""
        missing = set(uuids).difference(self.tables[table])
        if missing:
            self.take(table, each_uuid("_uuid", missing))
            self._has_lost_rows |= not missing.issubset(self.tables[table])

    def add(self, table: str, rows: Iterable[VersionedRow]) -> None:
        """Add rows that were read with all their columns."""
        new = {row.uuid: row for row in rows if row.uuid not in self.tables[table]}
        if not new:
            return
        self.tables[table].update(new)
        for column, target in reference_columns(self._schema, table).items():
            if (table, column) not in self._memberships:
                self.take_uuids(target, chain.from_iterable(row.uuids(column) for row in new.values()))

    def is_current(self, rows: Iterable[VersionedRow]) -> bool:
        """Return whether all references have led to a row, and the database still has these rows as they were read."""
        versions = []
        selects = []
        for row in rows:
            versions.append([{"_version": ["uuid", row.version]}])
            selects.append(Select(row.table, (("_uuid", "==", ["uuid", row.uuid]),), ("_version",)))
        return not self._has_lost_rows and self._client.select(*selects) == versions

    def database_file(self) -> bytes:
        """Return the contents of a standalone database with the rows."""
        contents = {}
        for table, rows in list(self.tables.items()):
            if rows:
                contents[table] = {uuid: self._values(row) for uuid, row in rows.items()}
        return file_record(f"{self._schema.text}\n".encode()) + file_record(f"{json.dumps(contents)}\n".encode())

    def _values(self, row: VersionedRow) -> dict[str, Any]:
        values = {column: value for column, value in row.wire.items() if value not in _EMPTY}
        for column, target in reference_columns(self._schema, row.table).items():
            if (row.table, column) in self._memberships:
                values[column] = ["set", [["uuid", uuid] for uuid in row.uuids(column) if uuid in self.tables[target]]]
        return values


def file_record(text: bytes) -> bytes:
    """Return a record of a standalone database file, with its length and checksum."""
    return b"OVSDB JSON %d %s\n%s" % (len(text), hashlib.sha1(text).hexdigest().encode(), text)
