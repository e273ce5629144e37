# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which rows and columns a change has written.

A rollback that writes others also reverts what somebody has changed since. Pure.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..document.diff import RowChange
from ..document.kinds import BY_TABLE


class Footprint(NamedTuple):
    """The existing rows that a change has written, as a backup stores them.

    :param changed: the columns of each row, by uuid; by path if a copy has replaced the row.
    :param removed: the names of the rows, by table.
    """

    changed: dict[str, list[str]]
    removed: dict[str, list[str]]


def footprint_of(changes: Sequence[RowChange]) -> Footprint:
    """Return the footprint of some changes."""
    footprint = Footprint({}, {})
    for change in changes:
        if change.after is None:
            footprint.removed.setdefault(change.entity.table, []).append(change.where[-1])
        elif change.needs_new_row:
            footprint.changed[_path(change)] = sorted(change.after)
        elif change.before is not None:
            footprint.changed[change.uuid] = sorted(change.after)
    return footprint


def later_changes(footprint: Footprint, rollback: Sequence[RowChange]) -> Iterator[str]:
    """Name the changes of a rollback that are outside of the footprint of the change that it reverts."""
    created = Counter(change.entity.table for change in rollback if change.before is None)
    removed = {table: set(names) for table, names in footprint.removed.items()}
    for change in rollback:
        table = change.entity.table
        name = change.where[-1]
        if change.before is None:
            is_surplus = created[table] > len(footprint.removed.get(table, ()))
            # inline rows come back with their parent
            if is_surplus and name not in removed.get(table, ()) and not BY_TABLE[table].inline:
                yield f"the removal of {table} {name}"
        elif change.after is not None:
            written = footprint.changed.get(change.uuid) or footprint.changed.get(_path(change), [])
            columns = sorted(change.after.keys() - set(written))
            if columns:
                yield f"{', '.join(columns)} of {table} {name}"


def _path(change: RowChange) -> str:
    return "/".join(change.where)
