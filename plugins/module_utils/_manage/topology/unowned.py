# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rows that `exact` leaves alone although they concern the owner, so that a search for drift hides nothing."""

from __future__ import annotations

from collections.abc import Container, Iterator

from ..._base.errors import few
from ..._base.ovsdb.client import MANY_UUIDS, Client, Select
from ..._ovn.tables.columns import OWNER_KEY
from ..rows.other_owners import is_marked
from .document import Kinds, Node
from .elsewhere import ColumnKey
from .journal import Journal
from .owners import describe
from .ownership import has_values, listed_owners, name_in_list
from .shared import is_shared


def added_by_hand(client: Client, kinds: Kinds, known: Container[str], elsewhere: frozenset[ColumnKey]) -> list[str]:
    """Return the rows inside the owner's rows that neither an owner nor a program has marked.

    :param known: the uuids of the owner's rows and of those in the document.
    """
    parents: dict[str, dict[str, Node]] = {}  # by table and uuid
    for kind, nodes in kinds.items():
        for branch in kind.branches.values():
            if branch.parent and ColumnKey(kind.entity.table, branch.column) not in elsewhere:
                held = (
                    (uuid, node)
                    for node in nodes
                    if node.exact and node.row
                    for uuid in node.row.values.get(branch.column, ())
                )
                parents.setdefault(branch.kind.entity.table, {}).update(
                    (uuid, node) for uuid, node in held if uuid not in known
                )
    found = []
    for table, above in parents.items():
        uuids = list(above)
        if len(uuids) > MANY_UUIDS:  # most of them have a mark
            uuids = [
                wire["_uuid"][1]
                for wire in client.select(Select(table, (("external_ids", "==", ["map", []]),), ("_uuid",)))[0]
            ]
        rows = describe(client, table, [uuid for uuid in uuids if uuid in above])
        found += [
            f"{table} {row.label} in {above[uuid].kind.entity.table} {above[uuid].label}"
            for uuid, row in rows.items()
            if not row.is_marked
        ]
    return sorted(found)


def left_alone(kinds: Kinds, by_hand: list[str], journal: Journal) -> Iterator[str]:
    """Warn about rows that were added by hand, and about rows of the document that are not the owner's."""
    if by_hand:
        remedy = "remove them, add them to the document with adopt: true, or list their column in managed_elsewhere"
        yield f"exact keeps rows without an owner, which the document does not have: {few(by_hand)}; {remedy}"
    unmarked, theirs = [], []
    for kind, nodes in kinds.items():
        entity = kind.entity
        for node in () if kind.inline or entity.permanent else nodes:
            if (
                node.own
                or not node.row
                or not node.written
                or is_shared(node)
                or any(is_marked(foreign, node.row.values) for foreign in entity.foreign)
            ):
                continue
            owner = (
                node.row.values["external_ids"].get(OWNER_KEY)
                if kind.has_owner
                else listed_owners(journal.keys).get((entity.table, name_in_list(node)))
            )
            if owner and has_values(node.written):
                theirs.append(f"{entity.table} {node.label} of {owner}")
            elif not owner and (has_values(node.written) or not node.branches):
                unmarked.append(f"{entity.table} {node.label}")
    if unmarked:
        yield (
            f"exact does not reset rows without an owner: {few(unmarked)}; set adopt: "
            "true for one run if they belong to this document"
        )
    if theirs:
        yield (
            f"exact does not reset rows of other owners: {few(theirs)}; "
            "move their values to the documents of these owners"
        )
