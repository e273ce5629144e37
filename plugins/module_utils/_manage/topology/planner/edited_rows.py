# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the existing rows that a document has in another spelling or has edited, and warn about lookalikes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator
from typing import NamedTuple, Optional

from ...._base.diagnostic import Diagnostic
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.current import Current, StoredRow
from ...rows.similar_rows import SimilarRows, changes_key, key_of, replacing, stays_in_effect
from ...rows.stored import can_keep_match
from ..document.kinds import Kind
from ..document.nodes import Kinds, Node, Problems
from .snapshot import RowIndex, Snapshot

_REMEDY = (
    "If you meant to replace that row, give its uuid in the document, or remove it first. "
    "If you want both, list both in the document"
)


class _Siblings(NamedTuple):
    """One list of the document, and the existing rows in the same place."""

    kind: Kind
    nodes: list[Node]
    rows: list[StoredRow]

    def new_nodes(self) -> list[Node]:
        """Return the nodes that have not found their row."""
        return [node for node in self.nodes if node.row is None and not node.desired.uuid]

    def unlisted_rows(self) -> list[StoredRow]:
        """Return the rows that no node has found."""
        listed = {node.row.uuid for node in self.nodes if node.row}
        return [row for row in self.rows if row.uuid not in listed]


class EditedRows:
    """The lists of a document in which a row can be mistaken for a new one. Create it after `Snapshot.locate`."""

    def __init__(
        self, kinds: Kinds, snapshot: Snapshot, current: Current, owner: Optional[str], problems: Problems
    ) -> None:
        self._snapshot = snapshot
        self._current = current
        self._owner = owner
        self._problems = problems
        self._lists: list[_Siblings] = []
        for kind, nodes in kinds.items():
            if kind.entity.similar or "match" in kind.entity.identity:
                self._lists += filter(_has_edits, self._lists_of(kind, nodes))

    def _lists_of(self, kind: Kind, nodes: list[Node]) -> Iterator[_Siblings]:
        if not kind.inline and not kind.entity.parents:
            self._snapshot.scan(kind)
            yield _Siblings(kind, nodes, list(self._snapshot.rows[kind.entity.table].values()))
        for parent, branch in dict.fromkeys((node.parent, node.branch) for node in nodes):
            if parent and branch and parent.row and parent.row.children.get(branch.option):
                yield _Siblings(kind, parent.branches[branch], parent.row.children[branch.option])

    def find_other_spellings(self) -> None:
        """Give nodes the rows whose match is the same expression. The stored text stays."""
        found: dict[str, Node] = {}
        for siblings in self._lists:
            if "match" not in siblings.kind.entity.identity:
                continue
            index = RowIndex(siblings.unlisted_rows(), self._current, any_spelling=True)
            for node in siblings.new_nodes():
                rows = [row for row in index.find(node.desired) if row.uuid not in found]
                if rows and node.desired.identity["match"]:
                    row = min(rows, key=lambda row: (not self._is_marked(row), row.uuid))
                    found[row.uuid] = node
                    _keep_stored_match(node, row)
        self._snapshot.place(found, self._problems)

    def _is_marked(self, row: StoredRow) -> bool:
        return self._owner is not None and row.values.get("external_ids", {}).get(OWNER_KEY) == self._owner

    def find_replaced_rows(self) -> None:
        """Give nodes the rows that have their key, such as the name of an ACL."""
        found: dict[str, Node] = {}
        for siblings in self._lists:
            similar = SimilarRows(siblings.unlisted_rows(), self._current.uuids, self._owner)
            new_nodes = siblings.new_nodes()
            listed_keys = Counter(key_of(node.desired) for node in siblings.nodes)
            new_keys = Counter(key_of(node.desired) for node in new_nodes)
            for node in new_nodes:
                row = similar.replaced(node.desired)
                key = key_of(node.desired)
                if row is None or new_keys[key] > 1:
                    continue
                # A document with several rows of one key adds rows, so only the mark shows that it had the old one.
                if listed_keys[key] == 1 or self._is_marked(row):
                    found[row.uuid] = node
                    node.desired = replacing(node.desired, row)
        self._snapshot.place(found, self._problems)

    def warnings(self, removed: Container[str]) -> Iterator[Diagnostic]:
        """Return the warnings about the lookalikes that are neither in the document nor removed."""
        for siblings in self._lists:
            remaining = [row for row in siblings.unlisted_rows() if row.uuid not in removed]
            if not remaining:
                continue
            similar = SimilarRows(remaining, self._current.uuids, self._owner)
            for node in siblings.nodes:
                if node.desired.uuid:
                    continue
                if node.row:
                    lookalikes = similar.beside_existing(node.desired, node.row)
                else:
                    lookalikes = similar.beside_new(node.desired)
                if lookalikes:
                    yield stays_in_effect(node.kind.entity, node.path, lookalikes, _REMEDY)


def _keep_stored_match(node: Node, row: StoredRow) -> None:
    if can_keep_match(node.kind.options["match"], node.desired.columns["match"], row.values["match"]):
        node.set_column("match", row.values["match"])


def _has_edits(siblings: _Siblings) -> bool:
    for node in siblings.nodes:
        if node.row is None or (not node.settled and changes_key(node.desired, node.row)):
            return bool(siblings.unlisted_rows())
    return False
