# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup before a change: a document with which `exact` restores the owner's rows, and the values that the change
sets in rows of others.
"""

from __future__ import annotations

from collections.abc import Container
from typing import Any, Optional

from ..._base.ovsdb.client import Client
from ..._ovn.tables.columns import DRAIN_KEY, OWNER_KEY
from ..._ovn.tables.declare import Column
from ..rows.desired import declared
from ..rows.parents import uuids_in
from .claims import Claims, is_key_of_others, listed
from .diff import RowChange
from .document import BACKUP
from .export import Document, Export, Values
from .footprint import footprint_of
from .kinds import Branch, Kind
from .ownership import changed_nodes
from .plan import TreePlan


def backup(client: Client, plan: TreePlan) -> Document:
    """Return the backup for a plan that has not been written yet."""
    ownership, owner = plan.ownership, str(plan.ownership.owner)
    claims = plan.journal.claims(owner) | plan.claims
    export = _Backup(client, owner, plan, claims, ownership.adopt)
    about = {
        "owner": owner,
        "site": plan.journal.site._asdict(),
        "repository": plan.journal.repository(owner),
        "claims": listed(claims),
        "managed_elsewhere": sorted(ownership.elsewhere),
        "borrowed": sorted(export.borrowed),
        "unset": _unset_columns(plan, export.borrowed),
        "footprint": footprint_of(plan.changes)._asdict(),
    }
    return {BACKUP: about, **export.document()}


def _unset_columns(plan: TreePlan, borrowed: Container[str]) -> dict[str, list[str]]:
    """Return the optional columns that a plan gives a value in the rows of others, by uuid.

    A document cannot take away a number or truth value.
    """
    unset = {}
    for change in plan.changes:
        if change.uuid in borrowed and change.before and change.after:
            unset[change.uuid] = [
                column
                for column, value in change.after.items()
                if change.before[column] is None and isinstance(value, int)
            ]
    return unset


def deserves_backup(plan: TreePlan) -> bool:
    """Whether a change gets a backup that the task has not asked for.

    A partial document gets none, since a backup reads all rows of the owner.
    """
    if plan.ownership.restored or plan.crosses_border:
        return True
    return plan.ownership.prune and _takes_something_away(plan)


def _takes_something_away(plan: TreePlan) -> bool:
    """Whether a plan removes a row, or replaces or removes a value. Other plans only add."""
    for change in plan.changes:
        if change.before is None:
            continue
        if change.after is None or not all(_is_kept(plan, change, column) for column in change.before):
            return True
    return False


def _is_kept(plan: TreePlan, change: RowChange, column: str) -> bool:
    """Whether a column still has all of its old value after a change."""
    old, new = (change.before or {})[column], (change.after or {}).get(column)
    if isinstance(old, dict):
        return old.items() <= (new or {}).items()
    if not isinstance(old, list):
        return old in (None, "", new)
    ref = declared(change.entity, column).ref
    if ref:  # the old value has uuids, and the new one names
        new = [plan.current.uuids.get((ref.table, name), name) for name in new or ()]
    return set(old) <= set(new or ())


class _Backup(Export):
    """An export without what others have written into the owner's rows, unless the change removes it.

    A rollback then leaves that as it is.
    """

    def __init__(self, client: Client, owner: str, plan: TreePlan, claims: Claims, adopt: bool) -> None:
        # A rollback keeps adopted rows. Without them in the backup, it would remove them. It creates shared ones again.
        self._adopted = {
            node.row.uuid for root in plan.nodes if adopt for node in root.walk() if node.own and node.row
        } | plan.shared
        self.borrowed = {
            node.row.uuid: node.written for node in changed_nodes(plan) if node.row and node.written and not node.own
        }
        super().__init__(client, owner, None, {*self._adopted, *self.borrowed})
        self._claims = claims
        self._changes = {change.uuid: change for change in plan.changes if change.uuid}
        self._holders: dict[tuple[str, str], dict[str, list[str]]] = {}

    def _is_theirs(self, kind: Kind, uuid: str, values: Values) -> bool:
        return kind.entity.permanent or (uuid not in self._adopted and super()._is_theirs(kind, uuid, values))

    def _uuid(self, kind: Kind, uuid: str, alike: bool) -> Document:
        change = self._changes.get(uuid)
        is_renamed = bool(
            change and change.after and any(_differs(kind.options[option], change) for option in kind.entity.identity)
        )
        return super()._uuid(kind, uuid, alike or (is_renamed and not kind.inline))

    def _row(
        self, kind: Kind, uuid: str, values: Values, branch: Optional[Branch] = None, alike: bool = False
    ) -> Optional[Document]:
        if kind.inline:
            lasting = {column.name: column.lasting(values) for column in kind.entity.columns if column.lasting}
            marks = {"external_ids": _without(values["external_ids"], {DRAIN_KEY})} if "external_ids" in values else {}
            return super()._row(kind, uuid, {**values, **lasting, **marks}, branch, alike)
        if self._is_theirs(kind, uuid, values):
            shown = super()._row(kind, uuid, values, branch, alike)
            return {**(shown or {}), **self._earlier(kind, uuid, values)} if uuid in self.borrowed else shown
        shown = super()._row(kind, uuid, self._own_values(kind, uuid, values), branch, alike)
        holders = {
            option: names
            for option, one in kind.attachments.items()
            if (names := self._other_holders(one.table, one.column).get(uuid))
        }
        # of a shared row, which `exact` does not reset
        earlier = self._earlier(kind, uuid, values) if uuid in self.borrowed else {}
        return shown and {**shown, **holders, **earlier}

    def _own_values(self, kind: Kind, uuid: str, values: Values) -> Values:
        """Return a row without the keys of others that the change keeps."""
        change, table = self._changes.get(uuid), kind.entity.table
        if (change and change.after is None) or (
            kind.entity.parents and values.get("external_ids", {}).keys() <= {OWNER_KEY}
        ):
            return values
        after, name = (change and change.after) or {}, self._names.get(uuid, uuid)
        own = {**values}
        for column, keys in values.items():
            if isinstance(keys, dict):
                kept = {key for key, value in keys.items() if after.get(column, keys).get(key) == value}
                own[column] = _without(
                    keys,
                    {
                        key
                        for key in kept
                        if key != OWNER_KEY and is_key_of_others(self._claims, table, name, column, key, keys)
                    },
                )
        return own

    def _earlier(self, kind: Kind, uuid: str, values: Values) -> Document:
        """Return the options that restore what the change sets in a row that is not the owner's."""
        change = self._changes.get(uuid)
        after = (change and change.after) or {}
        shown: Document = {}
        for option, column in kind.options.items():
            if (
                column.name not in after
                or column.key
                or (column.ref and column.type == "list" and column.name not in self.borrowed[uuid].columns)
            ):
                continue
            old, new = values[column.name], after[column.name]
            if isinstance(old, dict):
                shown[option] = {key: old.get(key) for key in {*old, *new} if old.get(key) != new.get(key)}
            else:
                value = self._value(kind, option, old)
                shown[option] = (
                    value if value is not None else "" if column.type == "str" and not column.choices else column.empty
                )
        for option in self.borrowed[uuid].children:
            rows = self._below(kind.branches[option], values)
            child = kind.branches[option].child
            shown[option] = next(iter(rows), {}) if child and child.single else rows
        return shown

    def _other_holders(self, table: str, column: str) -> dict[str, list[str]]:
        """Return the switches or routers of others that refer to each row."""
        if (table, column) not in self._holders:
            found = self._holders[table, column] = {}
            for uuid, values in self._rows[table].items():
                if values["external_ids"].get(OWNER_KEY) != self._owner and uuid not in self._adopted:
                    for target in uuids_in(values[column]):
                        found.setdefault(target, []).append(self._names.get(uuid, uuid))
        return self._holders[table, column]


def _differs(column: Column, change: RowChange) -> bool:
    """Whether a change gives an option another value."""
    old, new = ((values or {}).get(column.name) for values in (change.before, change.after))
    return bool(column.out_of_map(old or {}) != column.out_of_map(new or {}) if column.key else old != new)


def _without(keys: dict[str, Any], omitted: set[str]) -> dict[str, Any]:
    return {key: value for key, value in keys.items() if key not in omitted}
