# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about the addresses of a document that contradict each other, or those of existing rows."""

from __future__ import annotations

from collections.abc import Iterable, Sequence, Set

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.changes import Operation
from ...._base.ovsdb.client import Client
from ...address_conflicts.check import AddressWarnings, contradictions, contradictions_of_each
from ...address_conflicts.rows import COLUMNS, SWITCH, Table
from ...address_conflicts.scope import Uuids
from ..document.nodes import Node

# existing rows of a document, above which reading them again takes longer than reading the missing columns of whole
# tables
_LARGE = 500


def address_warnings(client: Client, roots: Sequence[Node], operations: Iterable[Operation]) -> AddressWarnings:
    """Return the warnings for a planned document."""
    known, listed = _existing_rows(roots)
    is_large = sum(map(len, known.values())) > _LARGE
    return contradictions(client, operations, listed, known if is_large else None)


def warnings_of_unchanged(client: Client, documents: Sequence[Sequence[Node]]) -> list[list[Diagnostic]]:
    """Return the warnings for each of some documents whose plans have no change."""
    return contradictions_of_each(client, [_existing_rows(roots)[1] for roots in documents])


def _existing_rows(roots: Sequence[Node]) -> tuple[dict[str, Table], Uuids]:
    """Return the existing rows of a document, and the uuids of those whose addresses it decides."""
    known: dict[str, Table] = {}
    bare_switches = set()
    for root in reversed(roots):
        if root.kind.entity.table not in COLUMNS:
            continue
        _add_existing(known, [root])
        for below in reversed(root.branches.values()):
            if below and below[0].kind.entity.table in COLUMNS:
                _add_existing(known, below)
        if root.row and _is_switch_without_addresses(root):
            bare_switches.add(root.row.uuid)
    known = {table: rows for table, rows in known.items() if rows}
    listed: dict[str, Set[str]] = {table: rows.keys() for table, rows in known.items()}
    if SWITCH in listed:
        listed[SWITCH] -= bare_switches
    return known, listed


def _add_existing(known: dict[str, Table], nodes: list[Node]) -> None:
    """Add the existing rows of some nodes of one table."""
    rows = known.setdefault(nodes[0].kind.entity.table, {})
    rows.update({node.row.uuid: node.row.values for node in nodes if node.row})


def _is_switch_without_addresses(node: Node) -> bool:
    """Whether the document has neither the subnet nor the ports of a switch, but only its ACLs, for instance."""
    if node.kind.entity.table != SWITCH or "other_config" in node.desired.columns:
        return False
    return all(branch.column != "ports" for branch in node.branches)
