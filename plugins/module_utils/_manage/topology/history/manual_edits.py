# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell the changes that a new document causes from those that undo a manual edit.

A backup has a hash of each row as the document of its change has wanted it. If the next document wants the same, but
the row differs, somebody has edited it in between. Pure.
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from ..document.diff import RowChange
from ..document.nodes import Node
from ..planner.plan import TreePlan
from .backup import row_hash, written_rows


def undone_edits(plan: TreePlan, wanted_before: Container[str]) -> Iterator[str]:
    """Name the changes of rows that the document has not changed."""
    changes = {change.where: change for change in plan.changes if change.after is not None}
    for node in written_rows(plan):
        change = changes.get(node.where)
        if change is None or row_hash(node) not in wanted_before:
            continue
        row = f"{change.entity.table} {node.label}"
        if change.before is not None:
            if columns := _own_columns(node, change):
                yield f"{', '.join(columns)} of {row}"
        elif node.parent is None or node.parent.row:  # otherwise, it only comes back with its parent
            yield f"the removal of {row}"


def _own_columns(node: Node, change: RowChange) -> list[str]:
    """Return the changed columns, except the references that other rows list, as a load balancer lists switches."""
    written = node.written.columns if node.written else {}
    references = {column.name for _option, column in node.kind.references}
    return sorted(column for column in change.after or () if column in written or column not in references)
