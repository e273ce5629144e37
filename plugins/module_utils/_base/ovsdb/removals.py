# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows that a transaction removes: by `delete`, or because they lose their last strong reference."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from .cache import RowCache
from .changes import Changes, uuids_in
from .client import MANY, Select
from .query import having, including
from .schema import SchemaColumn


class Removals:
    """The server's garbage collection (RFC 7047 section 3.2, `isRoot`), for the rows that a caller asks about.

    The server is only asked about a row if the changes drop a reference to it. A new row is never removed: in check
    mode, its parent may not exist yet.
    """

    def __init__(self, cache: RowCache, changes: Changes) -> None:
        self._cache = cache
        self._changes = changes
        self._schema = cache.client.schema
        self._dropped: dict[str, dict[str, set[tuple[str, SchemaColumn]]]] = {}
        self._is_unreferenced: dict[str, bool] = {}
        self._can_drop = changes.can_drop_references()

    def among(self, table: str, uuids: Collection[str]) -> set[str]:
        """Return those of some rows that no longer exist after the changes."""
        if not self._can_drop or not uuids:
            return set()
        deleted = self._changes.deleted(table)
        dropped = self._dropped_references(table)
        if not deleted and not dropped:
            return set()
        doubtful = [uuid for uuid in uuids if uuid in dropped and uuid not in deleted]
        self._examine(table, [uuid for uuid in doubtful if uuid not in self._is_unreferenced])
        return deleted.intersection(uuids) | {uuid for uuid in doubtful if self._is_unreferenced[uuid]}

    def unreferenced(self, table: str) -> set[str]:
        """Return all rows of a table that disappear without a `delete` operation."""
        return self.among(table, self._dropped_references(table).keys() - self._changes.deleted(table))

    def _referring_columns(self, table: str) -> list[SchemaColumn]:
        """Return the columns whose references keep the rows of a table in the database."""
        if self._schema.is_root(table):
            return []
        return [self._schema.column(other, name) for other, name in sorted(self._schema.strong_references(table))]

    def _dropped_references(self, table: str) -> dict[str, set[tuple[str, SchemaColumn]]]:
        """Return the rows of a table that lose references, each with the uuids and columns of the referring rows."""
        if table not in self._dropped:
            dropped = self._dropped[table] = {}
            for column in self._referring_columns(table):
                for referrer, uuids in self._dropped_from(column).items():
                    for uuid in uuids:
                        dropped.setdefault(uuid, set()).add((referrer, column))
        return self._dropped[table]

    def _dropped_from(self, column: SchemaColumn) -> dict[str, Iterable[str]]:
        """Return the references that disappear from a column, by the uuid of the referring row."""
        changes = self._changes
        table = column.table
        dropped: dict[str, Iterable[str]] = {}
        replaced = changes.updated_in(table, column.name)
        if column.is_set:  # a mutation names what it deletes, so a large set need not be read
            dropped.update(changes.taken_out(table, column.name))
            replaced = list(changes.assigned(table, column.name).keys() - changes.inserted(table).keys())
        removed = self.among(table, {*changes.deleted(table), *self._dropped_references(table)})
        for uuid, value in self._cache.values(column, [*replaced, *removed]).items():
            remaining = [] if uuid in removed else uuids_in(changes.value_after(column, uuid, value))
            dropped[uuid] = set(uuids_in(value)).difference(remaining)
        return dropped

    def _examine(self, table: str, uuids: list[str]) -> None:
        """Find out which of some rows that lose a reference have no other one."""
        if not uuids:
            return
        dropped = self._dropped_references(table)
        referenced: set[str] = set()
        for column in self._referring_columns(table):
            for added in self._changes.added(column.table, column.name).values():
                referenced.update(added)
        for uuid, referrer, column in self._stored_references(table, uuids):
            if (referrer, column) not in dropped.get(uuid, ()):
                referenced.add(uuid)
        self._is_unreferenced.update({uuid: uuid not in referenced for uuid in uuids})

    def _stored_references(self, table: str, uuids: list[str]) -> Iterable[tuple[str, str, SchemaColumn]]:
        """Return at least the strong references to some rows: the uuid, and the referring row's uuid and column."""
        searches: list[tuple[SchemaColumn, str, Select]] = []
        for column in self._referring_columns(table):
            if column.is_map or len(uuids) > MANY:  # the server cannot search for the values of a map
                (where,) = having(column.table, column.name).wheres(column)
                searches.append((column, "", Select(column.table, where, ("_uuid", column.name))))
                continue
            for uuid in uuids:
                for where in including(column.table, column.name, [uuid]).wheres(column):
                    searches.append((column, uuid, Select(column.table, where, ("_uuid",))))
        results = self._cache.client.select(*(select for _column, _uuid, select in searches))
        for (column, searched, _select), wires in zip(searches, results):
            for wire in wires:
                referred = [searched] if searched else uuids_in(column.to_native(wire[column.name]))
                for uuid in referred:
                    yield uuid, wire["_uuid"][1], column
