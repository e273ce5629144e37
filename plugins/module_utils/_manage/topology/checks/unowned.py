# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rows that `exact` leaves alone although they concern the owner, so that a search for drift hides nothing."""

from __future__ import annotations

from collections.abc import Container, Iterator
from typing import NamedTuple

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.client import MANY_UUIDS, Client, Select
from ...._base.text import few
from ...rows.other_owners import is_marked
from ..document.nodes import Kinds, Node
from ..document.wording import Wording
from ..ownership.journal import Journal
from ..ownership.managed_elsewhere import ColumnKey
from ..ownership.options import Ownership
from ..ownership.shared_switches import is_shared
from ..planner.owned_rows import has_values, listed_owners, owner_of
from ..planner.owners import describe
from ..planner.unowned_row import UnownedRow, removal_command


class _Parent(NamedTuple):
    """A row of the owner, and its column that holds another row."""

    node: Node
    uuid: str
    column: str


def added_by_hand(
    client: Client, kinds: Kinds, known: Container[str], elsewhere: frozenset[ColumnKey]
) -> list[UnownedRow]:
    """Return the rows inside the owner's rows that neither an owner nor a program has marked.

    :param known: the uuids of the owner's rows and of those in the document.
    """
    unmarked = []
    for table, parents in _parents_of_unknown_rows(kinds, known, elsewhere).items():
        uuids = list(parents)
        if len(uuids) > MANY_UUIDS:  # most of them have a mark
            (wires,) = client.select(Select(table, (("external_ids", "==", ["map", []]),), ("_uuid",)))
            uuids = [wire["_uuid"][1] for wire in wires if wire["_uuid"][1] in parents]
        for uuid, row in describe(client, table, uuids).items():
            if not row.is_marked:
                parent = parents[uuid]
                parent_table = parent.node.kind.entity.table
                text = f"{table} {row.label} in {parent_table} {parent.node.label}"
                unmarked.append(UnownedRow(text, removal_command(parent_table, parent.uuid, parent.column, uuid)))
    return sorted(unmarked)


def _parents_of_unknown_rows(
    kinds: Kinds, known: Container[str], elsewhere: frozenset[ColumnKey]
) -> dict[str, dict[str, _Parent]]:
    """Return the parent of each other row inside the owner's rows, by table and uuid."""
    by_table: dict[str, dict[str, _Parent]] = {}
    for kind, nodes in kinds.items():
        for branch in kind.branches.values():
            if not branch.parent or ColumnKey(kind.entity.table, branch.column) in elsewhere:
                continue
            parents = by_table.setdefault(branch.kind.entity.table, {})
            for node in nodes:
                if node.exact and node.row:
                    parent = _Parent(node, node.row.uuid, branch.column)
                    parents.update(
                        {uuid: parent for uuid in node.row.values.get(branch.column, ()) if uuid not in known}
                    )
    return by_table


def added_by_hand_warning(rows: list[UnownedRow], wording: Wording) -> Iterator[Diagnostic]:
    """Warn about the result of `added_by_hand`."""
    if rows:
        problem = (
            f"{wording.keeps_rows} without an owner, which the document does not have: {few(row.text for row in rows)}"
        )
        yield Diagnostic("unowned_rows_kept", "", problem, wording.remedy_for_unowned_rows)


def rows_not_reset(kinds: Kinds, journal: Journal, ownership: Ownership) -> Iterator[Diagnostic]:
    """Warn about existing rows of the document that are not the owner's."""
    without_owner = []
    of_other_owners = []
    for node in _rows_of_others(kinds):
        if node.row is None or node.written is None or ownership.is_open_set(node):
            continue
        owner = owner_of(node, node.row, {} if node.kind.has_owner else listed_owners(journal.keys))
        name = f"{node.kind.entity.table} {node.label}"
        if owner and has_values(node.written):
            of_other_owners.append(f"{name} of {owner}")
        elif not owner and (has_values(node.written) or not node.branches):
            without_owner.append(name)
    if without_owner:
        remedy = "set adopt: true for one run if they belong to this document"
        yield Diagnostic(
            "rows_not_reset", "", f"exact does not reset rows without an owner: {few(without_owner)}", remedy
        )
    if of_other_owners:
        remedy = "move their values to the documents of these owners"
        yield Diagnostic(
            "rows_not_reset", "", f"exact does not reset rows of other owners: {few(of_other_owners)}", remedy
        )


def _rows_of_others(kinds: Kinds) -> Iterator[Node]:
    """Return the existing rows that the owner could have and does not: neither shared ones, nor those of daemons."""
    for kind, nodes in kinds.items():
        if kind.inline or kind.entity.permanent:
            continue
        for node in nodes:
            if node.own or node.row is None or is_shared(node):
                continue
            if not any(is_marked(foreign, node.row.values) for foreign in kind.entity.foreign):
                yield node
