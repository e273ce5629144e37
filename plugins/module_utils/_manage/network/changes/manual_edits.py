# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the manual edits that a change undoes. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .cells import EXISTS
from .row_changes import Cause, ChangedRow
from .rows import label_of


def undone_edits(changes: Sequence[ChangedRow]) -> Iterator[str]:
    """Name the rows that come back, and the columns that are reset."""
    created = {change.row for change in changes if change.sign == "+"}
    for change in changes:
        edited = [cell_change.cell for cell_change in change.cells if cell_change.cause is Cause.MANUAL_EDIT]
        if not edited:
            continue
        row = f"{change.row.table} {label_of(change.row)}".strip()
        if change.sign == "~":
            columns = sorted({cell.column for cell in edited})
            yield f"{', '.join(columns)} of {row}"
        elif change.sign == "+" and EXISTS in edited and change.row.parent not in created:
            yield f"the removal of {row}"
