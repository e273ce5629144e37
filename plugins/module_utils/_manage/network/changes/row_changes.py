# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the rows of an owner before and after a change, and find the cause of each difference by the hashes. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum, auto
from typing import Any, NamedTuple, Optional

from ...._base.ovsdb.schema import Schema
from ...._ovn.network.rows import NetworkRow, NetworkRows
from ...topology.ownership.hashes import Hashes
from .cells import EXISTS, CellReader, RowCell, RowPlace, place_of
from .written_cells import Author, author_of


class Cause(Enum):
    """Why a cell changes."""

    DEFINITION = auto()  # the generator has withdrawn the old value, and introduced the new one
    MANUAL_EDIT = auto()  # the cell has changed since the owner's last change
    OTHER = auto()  # the user writes the cell, or the hashes do not tell


class CellChange(NamedTuple):
    """The values of a cell; `None` if it has none."""

    cell: RowCell
    old: Any
    new: Any
    cause: Cause


class ChangedRow(NamedTuple):
    """A row with the cells that differ.

    :param row: as it will be, unless it is removed.
    :param sign: `+` for a new row, `-` for a removed one, and otherwise `~`.
    """

    row: NetworkRow
    sign: str
    cells: list[CellChange]


class _Pair(NamedTuple):
    """A row before and after a change. Both are the same row if it is created or removed."""

    sign: str
    old: NetworkRow
    new: NetworkRow


class RowComparer:
    """Compares the rows of an owner.

    :param old_hashes: those of the owner's last change; `None` if they are unknown. `new_hashes` are those of this one.
    """

    def __init__(self, schema: Schema, old_hashes: Optional[Hashes], new_hashes: Optional[Hashes]) -> None:
        self._schema = schema
        self._old_hashes = old_hashes
        self._new_hashes = new_hashes

    def changes(self, before: NetworkRows, after: NetworkRows) -> Iterator[ChangedRow]:
        """Return the rows that differ."""
        old_reader = CellReader(self._schema, before)
        new_reader = CellReader(self._schema, after)
        for pair in _pairs(before, after):
            old = {} if pair.sign == "+" else old_reader.of(pair.old)
            new = {} if pair.sign == "-" else new_reader.of(pair.new)
            old_place = place_of(pair.old)
            new_place = place_of(pair.new)
            cells = []
            for cell in {**old, **new}:
                if old.get(cell) != new.get(cell):
                    cause = self._cause(old_place, new_place, cell, old.get(cell), new.get(cell))
                    cells.append(CellChange(cell, old.get(cell), new.get(cell), cause))
            if cells:
                yield ChangedRow(pair.new, pair.sign, cells)

    def _cause(self, old_place: RowPlace, new_place: RowPlace, cell: RowCell, old: Any, new: Any) -> Cause:
        if self._old_hashes is None:
            return Cause.OTHER
        old_author = _author(self._old_hashes, old_place, cell, old)
        is_restored = _author(self._old_hashes, old_place, cell, new) is not None
        if is_restored and old_author is None:
            return Cause.MANUAL_EDIT
        if old is not None and old_author is None:
            is_recorded = _author(self._old_hashes, old_place, EXISTS, value=True) is not None
            return Cause.MANUAL_EDIT if is_recorded else Cause.OTHER

        if self._new_hashes is None or not self._new_hashes.has_same_releases(self._old_hashes):
            return Cause.OTHER
        is_still_wanted = _author(self._new_hashes, new_place, cell, old) is not None
        if is_restored or is_still_wanted or old_author is Author.USER:
            return Cause.OTHER
        if new is None or _author(self._new_hashes, new_place, cell, new) is Author.GENERATOR:
            return Cause.DEFINITION
        return Cause.OTHER


def _author(hashes: Hashes, place: RowPlace, cell: RowCell, value: Any) -> Optional[Author]:
    return None if value is None else author_of(hashes, place, cell, value)


def _pairs(before: NetworkRows, after: NetworkRows) -> Iterator[_Pair]:
    """Return the rows that may differ. A new row that replaces a removed one with the same identity is its pair."""
    removed: dict[RowPlace, list[NetworkRow]] = {}
    for uuid, row in before.by_uuid.items():
        if uuid not in after.by_uuid:
            removed.setdefault(place_of(row), []).append(row)

    for uuid, row in after.by_uuid.items():
        old = before.by_uuid.get(uuid)
        if old is None and removed.get(place_of(row)):
            yield _Pair("~", removed[place_of(row)].pop(), row)
        elif old is None:
            yield _Pair("+", row, row)
        elif old.values != row.values or _parent_of(old) != _parent_of(row):
            yield _Pair("~", old, row)

    for rows in removed.values():
        yield from (_Pair("-", row, row) for row in rows)


def _parent_of(row: NetworkRow) -> Optional[str]:
    return row.parent.uuid if row.parent else None
