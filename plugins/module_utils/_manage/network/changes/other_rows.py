# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the changes of rows that no change of a record explains. Pure.

They are rows of `document`, manual changes, and defaults that differ between releases.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional

from ...._base.ovsdb.schema import Schema
from ...._ovn.network.rows import NetworkRow
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.tables.columns import OWNER_KEY
from ...topology.document.kinds import BY_TABLE
from .causes import ADDRESS_SETS, ROUTING, Causes, RowCause
from .origins import PARENT, RowCell, RowOrigin, RowOrigins
from .rows import label_of

# The tables whose unexplained changes are the cause of others.
_CAUSING = {"Logical_Router_Port": ROUTING, "Logical_Router_Static_Route": ROUTING, "Address_Set": ADDRESS_SETS}


class CellChange(NamedTuple):
    """The values of a cell, with names in place of uuids; `None` if it has none.

    A reference in a set is the key of its cell, and has the value `True`.
    """

    cell: RowCell
    old: Any
    new: Any


class OtherRowChange(NamedTuple):
    """A change of a row that gets a line of its own.

    :param sign: `+` or `-` if the row itself is unexplained, and `~` if only some cells are.
    """

    sign: str
    row: NetworkRow
    cells: tuple[CellChange, ...]


class RowComparer:
    """Compares the rows of a network before and after a change.

    :param happened: the changes of the records.
    :param names: those of other rows, by uuid.
    """

    def __init__(
        self,
        schema: Schema,
        before: StoredNetwork,
        after: StoredNetwork,
        happened: set[RowCause],
        names: Mapping[str, str],
    ) -> None:
        self._schema = schema
        self._old_rows = before.rows.by_uuid
        self._new_rows = after.rows.by_uuid
        self._old_origins = RowOrigins(before)
        self._new_origins = RowOrigins(after)
        self._happened = set(happened)
        self._names = names

    def unexplained(self) -> list[OtherRowChange]:
        """Return the changes that need a line."""
        rows = {**self._old_rows, **self._new_rows}
        changes = list(self._changes([uuid for uuid, row in rows.items() if row.table in _CAUSING]))
        for change in changes:
            self._happened.update(_CAUSING[change.row.table])
        return [*changes, *self._changes([uuid for uuid, row in rows.items() if row.table not in _CAUSING])]

    def _changes(self, uuids: list[str]) -> Iterator[OtherRowChange]:
        for uuid in uuids:
            if uuid not in self._old_rows:
                change = self._whole_row("+", self._new_rows[uuid], self._new_origins)
            elif uuid not in self._new_rows:
                change = self._whole_row("-", self._old_rows[uuid], self._old_origins)
            else:
                change = self._changed_row(self._old_rows[uuid], self._new_rows[uuid])
            if change:
                yield change

    def _has_happened(self, causes: Optional[Causes]) -> bool:
        return not self._happened.isdisjoint(causes or ())

    def _is_explained(self, row: NetworkRow, origin: RowOrigin, origins: RowOrigins) -> bool:
        """Whether a record explains that a generated row is created or removed, alone or with its parent."""
        if self._has_happened(origin.row):
            return True
        parent = row.parent
        if parent is None or (parent.uuid in self._old_rows and parent.uuid in self._new_rows):
            return False
        return origins.of(parent) is not None

    def _whole_row(self, sign: str, row: NetworkRow, origins: RowOrigins) -> Optional[OtherRowChange]:
        """Return what needs a line of a created or removed row."""
        identity = _identity_cells(row)
        values = {cell: value for cell, value in self._cells(row).items() if cell not in identity}
        origin = origins.of(row)
        is_explained = origin is not None and self._is_explained(row, origin, origins)
        if origin and is_explained:
            values = {cell: value for cell, value in values.items() if origin.causes_of(cell) is None}
            if not values:
                return None
        old, new = ({}, values) if sign == "+" else (values, {})
        cells = tuple(self._cell_change(row, cell, old, new) for cell in values)
        return OtherRowChange("~" if is_explained else sign, row, cells)

    def _changed_row(self, old_row: NetworkRow, row: NetworkRow) -> Optional[OtherRowChange]:
        if old_row.values == row.values and _parent_of(old_row) == _parent_of(row):
            return None
        old = self._cells(old_row)
        new = self._cells(row)
        if old_row.parent and row.parent:
            old[RowCell(PARENT)] = label_of(old_row.parent)
            new[RowCell(PARENT)] = label_of(row.parent)
        origins = list(filter(None, (self._old_origins.of(old_row), self._new_origins.of(row))))
        cells = []
        for cell in {**old, **new}:
            if old.get(cell) == new.get(cell):
                continue
            if not any(self._has_happened(origin.causes_of(cell)) for origin in origins):
                cells.append(self._cell_change(row, cell, old, new))
        return OtherRowChange("~", row, tuple(cells)) if cells else None

    def _cells(self, row: NetworkRow) -> dict[RowCell, Any]:
        """Return the cells that have a value. The rows below a row are no cells of it."""
        cells: dict[RowCell, Any] = {}
        for column in BY_TABLE[row.table].entity.columns:
            value = row.values.get(column.name)
            if value is None or (column.derived and column.derived(row.values)):
                continue
            stored = self._schema.column(row.table, column.name)
            if stored.is_map:
                cells.update({RowCell(column.name, str(key)): entry for key, entry in value.items()})
            elif stored.is_set and stored.ref_table:
                cells.update({RowCell(column.name, uuid): True for uuid in value})
            elif value != stored.empty:
                cells[RowCell(column.name)] = value
        return cells

    def _cell_change(
        self, row: NetworkRow, cell: RowCell, old: Mapping[RowCell, Any], new: Mapping[RowCell, Any]
    ) -> CellChange:
        old_value = old.get(cell)
        value = new.get(cell)
        if cell.column == PARENT or not self._schema.column(row.table, cell.column).ref_table:
            return CellChange(cell, old_value, value)
        if cell.key:
            return CellChange(RowCell(cell.column, self._name_of(cell.key)), old_value, value)
        return CellChange(cell, old_value and self._name_of(old_value), value and self._name_of(value))

    def _name_of(self, uuid: str) -> str:
        row = self._new_rows.get(uuid) or self._old_rows.get(uuid)
        return label_of(row) if row else self._names.get(uuid, uuid)


def _parent_of(row: NetworkRow) -> Optional[str]:
    return row.parent.uuid if row.parent else None


def _identity_cells(row: NetworkRow) -> set[RowCell]:
    """Return the cells that the label of a row shows, and the mark of its owner."""
    entity = BY_TABLE[row.table].entity
    columns = [entity.column(option) for option in entity.identity]
    cells = {RowCell(column.name, column.key or "") for column in columns if not column.ref}
    return {*cells, RowCell("external_ids", OWNER_KEY)}
