# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about the addresses of a document that contradict each other, or those of existing rows."""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client
from ..address_conflicts.check import AddressWarnings, contradictions
from ..address_conflicts.rows import COLUMNS, SWITCH, Table
from .document import Node

# existing rows of a document, above which reading them again takes longer than reading the missing columns of whole
# tables
_LARGE = 500


def address_warnings(client: Client, roots: Iterable[Node], operations: Iterable[Operation]) -> AddressWarnings:
    """Return the warnings for a planned document."""
    known: dict[str, Table] = {}
    level = [[root] for root in roots]
    bare = set()  # the switches of which the document has no addresses, but only ACLs, for instance
    while level:
        nodes = level.pop()  # of one table
        table = nodes[0].kind.entity.table
        if table in COLUMNS:
            known.setdefault(table, {}).update({node.row.uuid: node.row.values for node in nodes if node.row})
        if table not in COLUMNS or nodes[0].parent:
            continue
        (root,) = nodes
        level += [below for below in root.branches.values() if below]
        if (
            table == SWITCH
            and root.row
            and "other_config" not in root.desired.columns
            and all(branch.column != "ports" for branch in root.branches)
        ):
            bare.add(root.row.uuid)
    known = {table: rows for table, rows in known.items() if rows}
    listed = {table: rows.keys() - bare if table == SWITCH else rows.keys() for table, rows in known.items()}
    return contradictions(client, operations, listed, known if sum(map(len, known.values())) > _LARGE else None)
