# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows of a document that are the owner's, and record those that cannot be marked.

Two root tables have no external_ids. Each owner has a key in NB_Global.external_ids that lists the names of its rows
there.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Container, Iterator, Mapping
from dataclasses import replace
from typing import Any, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import Conflict
from ...._base.ovsdb.client import Select, guard
from ...._base.text import few
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.nb_global import NB_GLOBAL
from ...rows.current import StoredRow
from ...rows.desired import Desired
from ...rows.other_owners import owner as foreign_owner
from ..document.diff import RowChange
from ..document.nodes import Kinds, Node, walk
from ..ownership.shared_switches import is_shared
from .plan import TreePlan

Names = dict[str, list[str]]  # names of rows by table


def list_key(owner: str) -> str:
    """Return the key of NB_Global.external_ids with the owner's list."""
    return f"{OWNER_KEY}:{owner}"


def owned_names(keys: Mapping[str, str], owner: str) -> Names:
    """Return the names in the owner's list, by table.

    :param keys: NB_Global.external_ids.
    """
    return _names(keys, list_key(owner))


def listed_owners(keys: Mapping[str, str]) -> dict[tuple[str, str], str]:
    """Return the owner of each listed row, by table and name."""
    prefix = list_key("")
    owners: dict[tuple[str, str], str] = {}
    for key in keys:
        if key.startswith(prefix):
            owners.update(dict.fromkeys(_pairs(_names(keys, key)), key.removeprefix(prefix)))
    return owners


def _names(external_ids: Mapping[str, str], key: str) -> Names:
    text = external_ids.get(key, "")
    try:
        names = json.loads(text or "{}")
        return {str(table): list(map(str, rows)) for table, rows in names.items()}
    except (ValueError, AttributeError, TypeError):
        raise Conflict(
            f"NB_Global external_ids:{key} is not a valid list of rows",
            remedy="remove the key",
            table="NB_Global",
            object=text,
        ) from None


def name_in_list(node: Node) -> str:
    """Return the name of a row in the list."""
    desired = node.desired
    known: dict[str, Any] = {**(node.row.values if node.row else {}), **desired.columns, **desired.identity}
    return " ".join(str(known.get(option, "")) for option in node.kind.entity.identity)


def owner_of(node: Node, row: StoredRow, listed: Mapping[tuple[str, str], str]) -> Optional[str]:
    """Return the owner of an existing row.

    :param listed: the owners of rows without external_ids, by table and name.
    """
    if not node.kind.has_owner:
        return listed.get((node.kind.entity.table, name_in_list(node)))
    owner: Optional[str] = row.values["external_ids"].get(OWNER_KEY)
    return owner


def find_own(owner: str, kinds: Kinds, plan: TreePlan, adopt: bool) -> None:
    """Set `own` of the document's rows, when their existing rows are known."""
    listed = listed_owners(plan.journal.keys) if adopt else {}
    listed.update(dict.fromkeys(_pairs(owned_names(plan.journal.keys, owner)), owner))
    for kind, nodes in kinds.items():
        if kind.inline or kind.entity.permanent:
            continue
        for node in nodes:
            if node.row is None:
                node.own = not is_shared(node)
            elif node.written:
                present_owner = owner_of(node, node.row, listed)
                is_adopted = present_owner is None and adopt and not foreign_owner(node.desired, node.row.values)
                node.own = present_owner == owner or is_adopted
    _inherit_own(kinds)


def _inherit_own(kinds: Kinds) -> None:
    """Let inline rows belong to the owner of their parent."""
    for kind, nodes in kinds.items():
        if kind.inline:
            for node in nodes:
                node.own = node.parent is not None and node.parent.own


def leave_to_others(kinds: Kinds, borrowed: Container[str]) -> list[Diagnostic]:
    """Take the values of rows out of a backup that another owner has now, and return a warning.

    :param borrowed: the uuids of the rows that were not the owner's at the time of the backup either.
    """
    left = []
    for kind, nodes in kinds.items():
        if not kind.has_owner or kind.entity.permanent:
            continue
        for node in nodes:
            if node.own or node.row is None or node.row.uuid in borrowed:
                continue
            owner = node.row.values["external_ids"].get(OWNER_KEY)
            if owner and node.written and has_values(node.written):
                _forget_values(node, node.written)
                left.append(f"{kind.entity.table} {node.label} of {owner}")
    return (
        [
            Diagnostic(
                "undo_skips_other_owners",
                "",
                f"the rollback leaves rows unchanged that belong to other owners now: {few(left)}",
            )
        ]
        if left
        else []
    )


def _forget_values(node: Node, written: Desired) -> None:
    """Keep of a row only the references that other rows list, and the rows below it that are not inline."""
    references = {name: value for name, value in node.desired.columns.items() if name not in written.columns}
    node.desired = replace(node.desired, columns=references, children={})
    node.branches = {branch: below for branch, below in node.branches.items() if branch.parent}


def unset_again(kinds: Kinds, unset: Mapping[str, list[str]]) -> None:
    """Add to a backup that some columns in the rows of others had no value.

    :param unset: the columns by uuid.
    """
    for nodes in kinds.values():
        for node in nodes:
            if node.row and unset.get(node.row.uuid):
                columns = dict.fromkeys(column for column in unset[node.row.uuid] if column in node.row.values)
                node.desired = replace(node.desired, columns={**node.desired.columns, **columns})
                node.settled = False


def has_values(written: Desired) -> bool:
    """Whether a document has more of a row than its identity and the rows with modules of their own below it."""
    identifying = {written.entity.column(option).name for option in written.entity.identity}
    return bool(written.children or written.columns.keys() - identifying)


def update_owner_list(owner: str, kinds: Kinds, plan: TreePlan, prune: bool, adopt: bool) -> None:
    """Plan the change of the owner's list, for the rows without external_ids that the plan creates, adopts or
    prunes.
    """
    journal = plan.journal
    key = list_key(owner)
    before = _names(journal.keys, key)
    after = {} if prune else {table: set(names) for table, names in before.items()}
    for kind, nodes in kinds.items():
        if not kind.has_owner and not kind.inline:
            after.setdefault(kind.entity.table, set()).update(name_in_list(node) for node in nodes if node.own)
    old_text = _list_text(before)
    new_text = _list_text(after)
    if old_text == new_text:
        return
    if adopt and journal.exists:  # another owner must not adopt the same rows meanwhile
        row = {"external_ids": ["map", list(journal.keys.items())]}
        plan.guards.append(guard(Select("NB_Global", (), ("external_ids",)), [row]))
    plan.notes += journal.swap(key, new_text if any(after.values()) else None)
    old_values = {"external_ids": {key: old_text}}
    new_values = {"external_ids": {key: new_text}}
    plan.changes.append(RowChange(NB_GLOBAL, ("nb_global",), old_values, new_values))


def _list_text(names_by_table: Mapping[str, Collection[str]]) -> str:
    return json.dumps({table: sorted(names) for table, names in names_by_table.items() if names}, sort_keys=True)


def changed_nodes(plan: TreePlan) -> Iterator[Node]:
    """Return the existing rows of the document whose own values or inline rows the plan changes.

    New rows below them and new references do not count.
    """
    if not plan.changes:
        return
    changed_uuids = {change.uuid for change in plan.changes}
    changed_paths = set()  # of the changes in the diff, and of everything above them
    for change in plan.changes:
        for length in range(1, len(change.where) + 1):
            changed_paths.add(change.where[:length])
    for node in walk(plan.nodes):
        if not node.row or not node.written or node.child:
            continue
        inline_options = [branch.option for branch in node.branches if branch.child]
        if node.row.uuid in changed_uuids or any((*node.where, option) in changed_paths for option in inline_options):
            yield node


def _pairs(names_by_table: Names) -> set[tuple[str, str]]:
    pairs: set[tuple[str, str]] = set()
    for table, names in names_by_table.items():
        pairs.update((table, name) for name in names)
    return pairs
