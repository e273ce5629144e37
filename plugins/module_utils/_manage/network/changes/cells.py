# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Split rows into cells, whose values can be compared and hashed without uuids. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from ...._base.ovsdb.schema import Schema, SchemaColumn
from ...._ovn.network.rows import NetworkRow, NetworkRows
from ...._ovn.tables.columns import DRAIN_KEY, JOURNAL_KEY, OWNER_KEY, POOL_GROUPS_KEY
from ...._ovn.tables.declare import Column
from ...topology.document.kinds import BY_TABLE, DYNAMIC_ADDRESSES
from .rows import label_of

_BOOKKEEPING = (DRAIN_KEY, JOURNAL_KEY, OWNER_KEY, POOL_GROUPS_KEY)  # prefixes of keys that no document sets


class RowCell(NamedTuple):
    """A column, or in it one key of a map or one reference of a set."""

    column: str
    key: str = ""


# Two cells that are not columns.
EXISTS = RowCell("exists")
PARENT = RowCell("parent")  # the row that holds a row

Cells = dict[RowCell, Any]


class RowPlace(NamedTuple):
    """The identity of a row. It stays the same if the row is deleted and created again.

    :param parent: empty if the label is unique in the table.
    """

    table: str
    label: str
    parent: str = ""


def place_of(row: NetworkRow) -> RowPlace:
    """Return the identity of a row."""
    if row.parent is None or BY_TABLE[row.table].entity.unique:
        return RowPlace(row.table, label_of(row))
    return RowPlace(row.table, label_of(row), label_of(row.parent))


class CellReader:
    """Reads the cells of an owner's rows, before or after a change."""

    def __init__(self, schema: Schema, rows: NetworkRows) -> None:
        self.rows = rows
        self._schema = schema
        self._columns: dict[str, list[tuple[Column, SchemaColumn]]] = {}

    def of(self, row: NetworkRow) -> Cells:
        """Return the cells that have a value. The rows below a row are not among them.

        A reference in a set is the key of its cell, and has the value `True`.
        """
        cells: Cells = {EXISTS: True}
        if row.parent:
            cells[PARENT] = label_of(row.parent)
        for column, stored in self._columns_of(row.table):
            value = column.lasting(row.values) if column.lasting else row.values[column.name]
            if value is None or value == stored.empty or (column.derived and column.derived(row.values)):
                continue
            if stored.is_map:
                cells.update(_entries(column, value))
            elif stored.ref_table and stored.is_set:
                cells.update({RowCell(column.name, self._target(uuid)): True for uuid in value})
            elif stored.ref_table:
                cells[RowCell(column.name)] = self._target(value)
            elif stored.is_set:
                cells[RowCell(column.name)] = sorted(value)
            else:
                cells[RowCell(column.name)] = value
        return cells

    def _columns_of(self, table: str) -> list[tuple[Column, SchemaColumn]]:
        if table not in self._columns:
            columns = self._columns[table] = []
            for column in BY_TABLE[table].entity.columns:
                if column.name != DYNAMIC_ADDRESSES and self._schema.has(table, column.name):
                    columns.append((column, self._schema.column(table, column.name)))
        return self._columns[table]

    def _target(self, uuid: str) -> str:
        """Return the label of an own row. Another row keeps its uuid, since not every task reads its name."""
        row = self.rows.by_uuid.get(uuid)
        if row and self.rows.is_own(row):
            return label_of(row)
        return uuid


def _entries(column: Column, entries: Mapping[Any, Any]) -> Cells:
    cells = {}
    for key, value in entries.items():
        if key not in column.daemon_keys and not str(key).startswith(_BOOKKEEPING):
            cells[RowCell(column.name, str(key))] = value
    return cells
