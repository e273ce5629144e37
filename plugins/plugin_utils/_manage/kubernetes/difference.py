# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the part of a document that differs from the previous one, so that the planner compares only that. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS

Row = dict[str, Any]


class DocumentDifference(NamedTuple):
    """A document with the new and changed rows.

    :param reduced: the rows that are gone, or have lost rows below them, by their table in documents and their name.
        The document has all rows below these.
    """

    document: dict[str, list[Row]]
    reduced: list[tuple[str, str]]


def difference(old: Mapping[str, Sequence[Row]], new: Mapping[str, Sequence[Row]]) -> DocumentDifference:
    """Compare two documents that have the same tables, and whose rows have names."""
    document: dict[str, list[Row]] = {}
    reduced = []
    for table, rows in new.items():
        before = {row["name"]: row for row in old[table]}
        branches = [option for option, branch in ROOTS[table].branches.items() if branch.parent]
        for row in rows:
            old_row = before.pop(row["name"], {})
            if old_row == row:
                continue
            part = _with_additions(old_row, row, branches)
            if part is None:
                part = row
                reduced.append((table, row["name"]))
            document.setdefault(table, []).append(part)
        reduced += [(table, name) for name in before]
    if reduced:
        for table, rows in new.items():
            if not ROOTS[table].has_owner:
                document[table] = list(rows)  # their owner has a list of them, which prune replaces
    return DocumentDifference(document, reduced)


def _with_additions(old: Row, new: Row, branches: Sequence[str]) -> Optional[Row]:
    """Return a row with only the new rows below it; `None` if it has lost some.

    :param branches: the options that have the rows below it.
    """
    part = {option: value for option, value in new.items() if option not in branches}
    for option in branches:
        if new.get(option) == old.get(option):
            continue
        known = set(map(repr, old.get(option, ())))
        rows = new.get(option, ())
        part[option] = [row for row in rows if repr(row) not in known]
        kept = len(rows) - len(part[option])
        if kept < len(known):
            return None
    return part
