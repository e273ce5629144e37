# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide about the existing rows and map entries that a document does not list.

They were either deleted from the document, or the document is partial. The task must say which.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from ...._base.text import few
from ...rows.balancer_leftovers import CHECKS, without_leftovers
from ...rows.current import StoredRow
from ...rows.map_entries import ENTRY_MAPS, unlisted_entries
from ..document.nodes import Kinds, Node, Problems, nodes_of
from ..ownership.claims import Claims, entry_claim
from ..ownership.options import Ownership
from .pruned_row import PrunedRow


def refuse_unlisted_rows(owner: str, rows: Iterable[PrunedRow], problems: Problems) -> None:
    """Report the owner's rows that the document does not list."""
    names = sorted(f"{row.kind.entity.table} {row.label}" for row in rows)
    if names:
        problems.add(
            "owner",
            f"{owner} has rows that the document does not list ({few(names)})",
            "to remove them, set exact: true or prune: true; to keep them, set prune: false",
        )


def settle_entries(kinds: Kinds, ownership: Ownership, claims: Claims, problems: Problems) -> None:
    """Remove or report the unlisted entries of `vips` and `records`, and remove what only they have used.

    :param claims: those of the owner before this change.
    """
    for table in ENTRY_MAPS:
        for node in nodes_of(kinds, table):
            if node.row is None or node.exact:
                continue
            if not ownership.restored:
                _settle_unlisted(node, node.row, ownership, claims, problems)
            if table == "Load_Balancer":
                _remove_leftovers(node, node.row)


def _settle_unlisted(node: Node, row: StoredRow, ownership: Ownership, claims: Claims, problems: Problems) -> None:
    table = node.kind.entity.table
    name = ENTRY_MAPS[table]
    unlisted = unlisted_entries(node.desired, row)
    if ownership.owner and not node.own:  # the entries that the owner has never set are those of others
        unlisted = [key for key in unlisted if entry_claim(node, key) in claims]
    if ownership.exact:
        unlisted = [key for key in unlisted if ownership.elsewhere.isdisjoint([(table, name, ""), (table, name, key)])]
    if not unlisted:
        return
    if ownership.exact:
        node.set_column(name, {**dict.fromkeys(unlisted), **node.desired.columns[name]})
    elif ownership.refuses_unlisted_entries:
        removal = "set exact: true" if ownership.owner else f'add "*": null to {name}'
        keeping = "exact: false" if ownership.prune else "prune: false"
        problems.add(
            f"{node.path}.{name}",
            f"{node.desired} has entries that the document does not list ({few(unlisted)})",
            f"to remove them, {removal}; to keep them, set {keeping}",
        )


def _remove_leftovers(node: Node, row: StoredRow) -> None:
    listed_checks = node.desired.children.get(CHECKS)
    desired = without_leftovers(node.desired, node.desired, row)
    if listed_checks is not None:
        node.desired = replace(node.desired, columns=desired.columns)
        return
    node.desired = desired
    if CHECKS not in desired.children:
        return
    branch = node.kind.branches[CHECKS]
    stored = {check.values["vip"]: check for check in row.children[CHECKS]}
    remaining = []
    for check in desired.children[CHECKS]:
        inline = Node(branch.kind, check, f"{node.path}.{CHECKS}", {})
        inline.parent = node
        inline.branch = branch
        inline.row = stored[check.columns["vip"]]
        remaining.append(inline)
    node.branches = {branch: remaining}
