# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows of a document that are the owner's, and record those that cannot be marked.

Two root tables have no external_ids. Each owner has a key in NB_Global.external_ids that lists the names of its rows
there.
"""

from __future__ import annotations

import json
from collections.abc import Container, Iterator, Mapping
from dataclasses import replace
from typing import Any

from ..._base.errors import Conflict, few
from ..._base.ovsdb.client import Select, guard
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.nb_global import NB_GLOBAL
from ..rows.desired import Desired
from ..rows.other_owners import owner as foreign_owner
from .diff import RowChange
from .document import Kinds, Node
from .plan import TreePlan
from .shared import is_shared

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
    return {
        pair: key.removeprefix(list_key(""))
        for key in keys
        if key.startswith(list_key(""))
        for pair in _pairs(_names(keys, key))
    }


def _names(external_ids: Mapping[str, str], key: str) -> Names:
    text = external_ids.get(key, "")
    try:
        names = json.loads(text or "{}")
        return {str(table): [str(name) for name in rows] for table, rows in names.items()}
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


def find_own(owner: str, kinds: Kinds, plan: TreePlan, adopt: bool) -> None:
    """Set `own` of the document's rows, when their existing rows are known."""
    keys = plan.journal.keys
    listed = {**(listed_owners(keys) if adopt else {}), **dict.fromkeys(_pairs(owned_names(keys, owner)), owner)}
    for kind in sorted(kinds, key=lambda kind: kind.inline):
        entity = kind.entity
        for node in () if entity.permanent and not kind.inline else kinds[kind]:
            if kind.inline and node.parent:
                node.own = node.parent[0].own
            elif node.row is None:
                node.own = not is_shared(node)
            elif node.written:
                values = node.row.values
                found = (
                    values["external_ids"].get(OWNER_KEY)
                    if kind.has_owner
                    else listed.get((entity.table, name_in_list(node)))
                )
                node.own = found == owner or (found is None and adopt and not foreign_owner(node.desired, values))


def leave_to_others(kinds: Kinds, borrowed: Container[str]) -> list[str]:
    """Take the values of rows out of a backup that another owner has now, and return a warning.

    :param borrowed: the uuids of the rows that were not the owner's at the time of the backup either.
    """
    left = []
    for node in (
        node
        for kind, nodes in kinds.items()
        if kind.has_owner and not kind.entity.permanent
        for node in nodes
        if not node.own
    ):
        owner = node.row.values["external_ids"].get(OWNER_KEY) if node.row and node.row.uuid not in borrowed else None
        if owner and node.written and has_values(node.written):
            references = {
                name: value for name, value in node.desired.columns.items() if name not in node.written.columns
            }
            node.desired = replace(node.desired, columns=references, children={})
            node.branches = {branch: below for branch, below in node.branches.items() if branch.parent}
            left.append(f"{node.kind.entity.table} {node.label} of {owner}")
    return [f"the rollback leaves rows unchanged that belong to other owners now: {few(left)}"] if left else []


def unset_again(kinds: Kinds, unset: Mapping[str, list[str]]) -> None:
    """Add to a backup that some columns in the rows of others had no value.

    :param unset: the columns by uuid.
    """
    for nodes in kinds.values():
        for node in nodes:
            if node.row and unset.get(node.row.uuid):
                columns = dict.fromkeys(column for column in unset[node.row.uuid] if column in node.row.values)
                node.desired, node.settled = replace(node.desired, columns={**node.desired.columns, **columns}), False


def has_values(written: Desired) -> bool:
    """Whether a document has more of a row than its identity and the rows with modules of their own below it."""
    return bool(
        written.children
        or written.columns.keys() - {written.entity.column(option).name for option in written.entity.identity}
    )


def update_owner_list(owner: str, kinds: Kinds, plan: TreePlan, prune: bool, adopt: bool) -> None:
    """Plan the change of the owner's list: add the rows without external_ids that the plan creates or adopts, and
    remove those that it prunes.
    """
    journal, key = plan.journal, list_key(owner)
    before = _names(journal.keys, key)
    after = {} if prune else {table: set(names) for table, names in before.items()}
    for node in (
        node for kind, nodes in kinds.items() if not kind.has_owner and not kind.inline for node in nodes if node.own
    ):
        after.setdefault(node.kind.entity.table, set()).add(name_in_list(node))
    texts = [
        json.dumps({table: sorted(names) for table, names in lists.items() if names}, sort_keys=True)
        for lists in (before, after)
    ]
    if texts[0] == texts[1]:
        return
    if adopt and journal.exists:  # another owner must not adopt the same rows meanwhile
        plan.guards.append(
            guard(Select("NB_Global", (), ("external_ids",)), [{"external_ids": ["map", list(journal.keys.items())]}])
        )
    plan.notes += journal.swap(key, texts[1] if texts[1] != "{}" else None)
    lists = [{"external_ids": {key: text}} for text in texts]
    plan.changes.append(RowChange(NB_GLOBAL, ("nb_global",), lists[0], lists[1]))


def changed_nodes(plan: TreePlan) -> Iterator[Node]:
    """Return the existing rows of the document whose own values or inline rows the plan changes.

    New rows below them and new references do not count.
    """
    changed = {change.uuid for change in plan.changes}
    concerned = {change.where[:length] for change in plan.changes for length in range(1, len(change.where) + 1)}
    for node in (node for root in plan.nodes for node in root.walk()) if concerned else ():
        inline = (branch.option for branch in node.branches if branch.child)
        if (
            node.row
            and node.written
            and not node.child
            and (node.row.uuid in changed or any((*node.where, option) in concerned for option in inline))
        ):
            yield node


def _pairs(names: Names) -> set[tuple[str, str]]:
    return {(table, name) for table, some in names.items() for name in some}
