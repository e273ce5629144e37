# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the part of a document that differs from the previous one, so that the planner reads and compares only these
rows.

Pure.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.kinds import ROOTS

Row = dict[str, Any]


class Difference(NamedTuple):
    """A document with the new and changed rows.

    :param reduced: the rows that are gone, or have lost rows below them, by their table in documents and their name.
        The document has all rows below these.
    """

    document: dict[str, list[Row]]
    reduced: list[tuple[str, str]]


def difference(old: Mapping[str, Sequence[Row]], new: Mapping[str, Sequence[Row]]) -> Difference:
    """Compare two documents that have the same tables, and whose rows have names."""
    found = Difference({}, [])
    for table, rows in new.items():
        before = {row["name"]: row for row in old[table]}
        branches = [option for option, branch in ROOTS[table].branches.items() if branch.parent]
        for row in rows:
            was = before.pop(row["name"], {})
            if was == row:
                continue
            part = {option: value for option, value in row.items() if option not in branches}
            for option in (option for option in branches if row.get(option) != was.get(option)):
                known = set(map(repr, was.get(option, ())))
                part[option] = [below for below in row.get(option, ()) if repr(below) not in known]
                if len(row.get(option, ())) - len(part[option]) < len(known):
                    part = row
                    found.reduced.append((table, row["name"]))
                    break
            found.document.setdefault(table, []).append(part)
        found.reduced.extend((table, name) for name in before)
    for table in (table for table in new if found.reduced and not ROOTS[table].has_owner):
        found.document[table] = [*new[table]]  # their owner has a list of them, which prune replaces
    return found
