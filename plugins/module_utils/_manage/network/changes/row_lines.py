# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the changes of rows into lines. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from ...._ovn.network.rows import NetworkRow
from ...topology.document.diff import RULES
from ..definition.phrases import MANY, difference_text, names_text, natural_order
from .loss_lines import SummaryLine
from .row_changes import CellChange, ChangedRow
from .rows import label_of


def row_lines(changes: Iterable[ChangedRow]) -> Iterator[SummaryLine]:
    """Return a line for each change. Many equal ones share a line, unless their rows decide where packets go."""
    kinds: dict[tuple[str, str], list[ChangedRow]] = {}
    for change in changes:
        kinds.setdefault((change.row.table, change.sign), []).append(change)
    for (table, sign), of_kind in sorted(kinds.items()):
        if len(of_kind) <= MANY or table in RULES:
            of_kind.sort(key=lambda change: natural_order(_row_text(change.row)))
            yield from (_line(sign, _row_text(change.row), _details(change)) for change in of_kind)
        else:
            yield from _shared_lines(table, sign, of_kind)


def _shared_lines(table: str, sign: str, changes: list[ChangedRow]) -> Iterator[SummaryLine]:
    """Return one line for the rows that change in the same way."""
    by_details: dict[str, list[NetworkRow]] = {}
    for change in sorted(changes, key=lambda change: natural_order(_row_text(change.row))):
        by_details.setdefault(_details(change), []).append(change.row)
    for details, rows in by_details.items():
        if len(rows) == 1:
            yield _line(sign, _row_text(rows[0]), details)
        else:
            yield _line(sign, f"{len(rows):,} {table} rows {names_text(map(label_of, rows))}", details)


def _line(sign: str, subject: str, details: str) -> SummaryLine:
    text = f"{sign} {subject}: {details}" if details else f"{sign} {subject}"
    return SummaryLine(text, is_loss=sign == "-")


def _row_text(row: NetworkRow) -> str:
    text = f"{row.table} {label_of(row)}".strip()
    return f"{text} in {label_of(row.parent)}" if row.parent else text


def _details(change: ChangedRow) -> str:
    cells = sorted(change.cells, key=lambda cell: cell.cell)
    if change.sign == "~":
        return ", ".join(map(_changed_cell, cells))
    return ", ".join(map(_cell_of_whole_row, cells))


def _is_reference_in_set(change: CellChange) -> bool:
    return bool(change.cell.key) and (change.old is True or change.new is True)


def _place(change: CellChange) -> str:
    return ":".join(filter(None, change.cell))


def _changed_cell(change: CellChange) -> str:
    if _is_reference_in_set(change):
        return f"{change.cell.column} {'with' if change.new else 'without'} {change.cell.key}"
    if isinstance(change.old, list) and isinstance(change.new, list) and not set(change.old).isdisjoint(change.new):
        return f"{_place(change)} {difference_text(map(str, change.old), map(str, change.new))}"
    return f"{_place(change)} {_value_text(change.new)} (was {_value_text(change.old)})"


def _cell_of_whole_row(change: CellChange) -> str:
    if _is_reference_in_set(change):
        return f"{change.cell.column} {change.cell.key}"
    return f"{_place(change)} {_value_text(change.old if change.new is None else change.new)}"


def _value_text(value: Any) -> str:
    if value is None:
        return "unset"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list):
        return f"[{', '.join(map(str, value))}]"
    return str(value) or '""'
