# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the cells that a change leaves in an owner's rows, each with its author: the generator or the user. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from enum import Enum
from typing import Any, Optional

from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.schema import Schema
from ...._ovn.network.rows import NetworkRow, NetworkRows
from ...topology.document.nodes import Node, walk
from ...topology.ownership.hashes import Hashes
from ...topology.ownership.managed_elsewhere import ColumnKey
from ...topology.planner.plan import TreePlan
from .cells import CellReader, RowCell, RowPlace, place_of


class Author(Enum):
    """The source of a cell's value. The user writes a topology document, or the `document` option of a network."""

    GENERATOR = "generator"
    USER = "user"


def author_of(hashes: Hashes, place: RowPlace, cell: RowCell, value: Any) -> Optional[Author]:
    """Return the source of a value; `None` if the change did not leave this value in the cell."""
    for author in Author:
        if _text(author, place, cell, value) in hashes:
            return author
    return None


def hashes_after(schema: Schema, plan: TreePlan, before: NetworkRows, after: NetworkRows) -> Hashes:
    """Return the hashes of the document's rows, as a plan will leave them."""
    return Hashes.of(_texts_after(schema, plan, before, after), schema)


def _texts_after(schema: Schema, plan: TreePlan, before: NetworkRows, after: NetworkRows) -> Iterator[str]:
    of_user = _UserCells(plan)
    places: set[RowPlace] = set()
    for node in walk(plan.document):
        uuid = node.row.uuid if node.row else plan.symbols[id(node)]
        row = after.by_uuid.get(uuid) or before.by_uuid.get(uuid)  # the plan can replace a row with a copy
        if row:
            place = place_of(row)
            places.add(place)
            of_user.add(node, place)

    reader = CellReader(schema, after)
    elsewhere = plan.ownership.elsewhere
    for row in after.by_uuid.values():
        place = place_of(row)
        if place not in places:
            continue
        for cell, value in reader.of(row).items():
            if not is_managed_elsewhere(elsewhere, row, cell):
                yield _text(of_user.author(place, cell), place, cell, value)


def is_managed_elsewhere(elsewhere: frozenset[ColumnKey], row: NetworkRow, cell: RowCell) -> bool:
    """Whether `managed_elsewhere` lists a cell, or its whole column."""
    if not elsewhere:
        return False
    return ColumnKey(row.table, cell.column) in elsewhere or ColumnKey(row.table, cell.column, cell.key) in elsewhere


def _text(author: Author, place: RowPlace, cell: RowCell, value: Any) -> str:
    """Return the text that is hashed. Stored hashes depend on its form."""
    return "\0".join((author.value, *place, *cell, str(value)))


class _UserCells:
    """The rows that the user has written, and the cells that the user has added to generated rows."""

    def __init__(self, plan: TreePlan) -> None:
        self._plan = plan
        self._nodes: set[Node] = set()
        self._rows: set[RowPlace] = set()
        self._cells: dict[RowPlace, set[RowCell]] = {}  # one without a key stands for the whole column

    def add(self, node: Node, place: RowPlace) -> None:
        """Add a row of the document, after its parent."""
        part = self._plan.ownership.users_part(node.given)
        if part is node.given or node.parent in self._nodes:
            self._nodes.add(node)
            self._rows.add(place)
        elif part:
            self._cells.setdefault(place, set()).update(self._cells_in(node, part))
        for option, attachment in node.kind.attachments.items():
            for holder in uuids_in(part.get(option)):
                cells = self._cells.setdefault(RowPlace(attachment.table, str(holder)), set())
                cells.add(RowCell(attachment.column, place.label))

    def _cells_in(self, node: Node, part: Mapping[str, Any]) -> Iterator[RowCell]:
        for option, value in part.items():
            column = node.kind.options.get(option)
            if column is None or option == "name":
                continue
            if column.key:
                yield RowCell(column.name, column.key)
            elif isinstance(value, dict):
                yield from (RowCell(column.name, column.canonical_key(str(key))) for key in value)
            elif column.ref and column.type == "list":
                for name in map(str, uuids_in(value)):
                    yield RowCell(column.name, name)
                    yield RowCell(column.name, self._plan.current.uuids.get((column.ref.table, name), name))
            else:
                yield RowCell(column.name)

    def author(self, place: RowPlace, cell: RowCell) -> Author:
        """Return the source of a cell."""
        if place in self._rows:
            return Author.USER
        added = self._cells.get(place)
        if added and (cell in added or RowCell(cell.column) in added):
            return Author.USER
        return Author.GENERATOR
