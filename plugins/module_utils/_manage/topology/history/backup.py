# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup before a change.

It is a document with which `exact` restores the owner's rows, and the values that the change sets in rows of others.
"""

from __future__ import annotations

from collections.abc import Container
from dataclasses import replace
from typing import Any, Optional

from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.client import Client
from ...._ovn.relations import is_workload_port
from ...._ovn.tables.columns import DRAIN_KEY, OWNER_KEY
from ...._ovn.tables.declare import Column
from ...rows.desired import Desired
from ..document.diff import RowChange
from ..document.kinds import Branch, Kind
from ..document.nodes import BACKUP, walk
from ..export.document import Document, Export, Values
from ..ownership.claims import Claims, is_key_of_others, listed
from ..ownership.footprint import footprint_of
from ..ownership.hashes import read_hash_row
from ..planner.owned_rows import changed_nodes
from ..planner.plan import TreePlan


def backup(client: Client, plan: TreePlan) -> Document:
    """Return the backup for a plan that has not been written yet."""
    ownership = plan.ownership
    owner = str(ownership.owner)
    claims = plan.journal.claims(owner) | plan.claims
    export = _Backup(client, owner, plan, claims, ownership.adopt)
    hashes = read_hash_row(client, owner).hashes
    about = {
        "owner": owner,
        "site": plan.journal.site._asdict(),
        "repository": plan.journal.repository(owner),
        "claims": listed(claims),
        "managed_elsewhere": sorted(ownership.elsewhere),
        "borrowed": sorted(export.borrowed),
        "unset": _unset_columns(plan, export.borrowed),
        "footprint": footprint_of(plan.changes)._asdict(),
        "hashes": hashes.keys if hashes else {},
    }
    return {BACKUP: about, **export.document()}


def _unset_columns(plan: TreePlan, borrowed: Container[str]) -> dict[str, list[str]]:
    """Return the optional columns that a plan gives a value in the rows of others, by uuid.

    A document cannot take away a number or truth value.
    """
    unset = {}
    for change in plan.changes:
        if change.uuid in borrowed and change.before and change.after:
            numbers = [column for column, value in change.after.items() if isinstance(value, int)]
            unset[change.uuid] = [column for column in numbers if change.before[column] is None]
    return unset


class _Backup(Export):
    """An export without what others have written into the owner's rows, unless the change removes it.

    A rollback then leaves that as it is.
    """

    def __init__(self, client: Client, owner: str, plan: TreePlan, claims: Claims, adopt: bool) -> None:
        # A rollback keeps adopted rows. Without them in the backup, it would remove them. It creates shared ones again.
        self._adopted = set(plan.shared)
        if adopt:
            self._adopted.update(node.row.uuid for node in walk(plan.nodes) if node.own and node.row)
        self.borrowed: dict[str, Desired] = {}  # what the document sets in rows of others, by uuid
        for node in changed_nodes(plan):
            if node.row and node.written and not node.own:
                self.borrowed[node.row.uuid] = replace(node.written, children=node.desired.children)
        super().__init__(client, owner, None, {*self._adopted, *self.borrowed})
        self._claims = claims
        self._changes = {change.uuid: change for change in plan.changes if change.uuid}
        self._holders: dict[tuple[str, str], dict[str, list[str]]] = {}

    def _is_theirs(self, kind: Kind, uuid: str, values: Values) -> bool:
        return kind.entity.permanent or (uuid not in self._adopted and super()._is_theirs(kind, uuid, values))

    def _uuid(self, kind: Kind, uuid: str, alike: bool) -> Document:
        change = self._changes.get(uuid)
        if change and change.after and not kind.inline:
            is_renamed = any(_differs(kind.options[option], change) for option in kind.entity.identity)
            alike = alike or is_renamed
        return super()._uuid(kind, uuid, alike)

    def _row(
        self, kind: Kind, uuid: str, values: Values, branch: Optional[Branch] = None, alike: bool = False
    ) -> Optional[Document]:
        if kind.inline:
            return super()._row(kind, uuid, _without_drain(kind, values), branch, alike)
        if is_workload_port(kind.entity.table, values):
            values = {**values, "enabled": self._enabled_to_restore(uuid, values["enabled"])}
        if self._is_theirs(kind, uuid, values):
            shown = super()._row(kind, uuid, values, branch, alike)
            if uuid not in self.borrowed:
                return shown
            return {**(shown or {}), **self._earlier(kind, uuid, values)}
        shown = super()._row(kind, uuid, self._own_values(kind, uuid, values), branch, alike)
        if not shown:
            return shown
        for option, attachment in kind.attachments.items():
            if names := self._other_holders(attachment.table, attachment.column).get(uuid):
                shown[option] = names
        if uuid in self.borrowed:  # a shared row, which `exact` does not reset
            shown.update(self._earlier(kind, uuid, values))
        return shown

    def _enabled_to_restore(self, uuid: str, enabled: Optional[bool]) -> Optional[bool]:
        """Return `enabled` of a workload's port; `None` if a rollback must leave it to the operator."""
        change = self._changes.get(uuid)
        if change is None:
            return None
        if change.after is None:
            return enabled
        if "enabled" in change.after:
            return enabled is not False
        return None

    def _values_after(self, uuid: str) -> Values:
        """Return the columns that the change writes into a row."""
        change = self._changes.get(uuid)
        return change.after if change and change.after else {}

    def _own_values(self, kind: Kind, uuid: str, values: Values) -> Values:
        """Return a row without the keys of others that the change keeps."""
        change = self._changes.get(uuid)
        if change and change.after is None:
            return values
        if kind.entity.parents and values.get("external_ids", {}).keys() <= {OWNER_KEY}:
            return values
        after = self._values_after(uuid)
        name = self._names.get(uuid, uuid)
        own_values = {**values}
        for column, keys in values.items():
            if not isinstance(keys, dict):
                continue
            new_keys = after.get(column, keys)
            kept = [key for key, value in keys.items() if key != OWNER_KEY and new_keys.get(key) == value]
            table = kind.entity.table
            of_others = {key for key in kept if is_key_of_others(self._claims, table, name, column, key, keys)}
            own_values[column] = _without(keys, of_others)
        return own_values

    def _earlier(self, kind: Kind, uuid: str, values: Values) -> Document:
        """Return the options that restore what the change sets in a row that is not the owner's."""
        written = self.borrowed[uuid]
        after = self._values_after(uuid)
        shown: Document = {}
        for option, column in kind.options.items():
            # Other rows list this one, and their options restore the references.
            is_attached = column.ref and column.type == "list" and column.name not in written.columns
            if column.name in after and not column.key and not is_attached:
                shown[option] = self._restoring_value(kind, option, values[column.name], after[column.name])
        for option in written.children:
            branch = kind.branches[option]
            rows = self._below(branch, values)
            if branch.is_single:
                shown[option] = rows[0] if rows else {}
            else:
                shown[option] = rows
        return shown

    def _restoring_value(self, kind: Kind, option: str, old: Any, new: Any) -> Any:
        """Return the value with which an option changes its column back."""
        if isinstance(old, dict):
            return {key: old.get(key) for key in {*old, *new} if old.get(key) != new.get(key)}
        value = self._value(kind, option, old)
        if value is not None:
            return value
        column = kind.options[option]
        return "" if column.type == "str" and not column.choices else column.empty

    def _other_holders(self, table: str, column: str) -> dict[str, list[str]]:
        """Return the switches or routers of others that refer to each row."""
        if (table, column) not in self._holders:
            holders = self._holders[table, column] = {}
            for uuid, values in self._rows[table].items():
                if values["external_ids"].get(OWNER_KEY) != self._owner and uuid not in self._adopted:
                    for target in uuids_in(values[column]):
                        holders.setdefault(target, []).append(self._names.get(uuid, uuid))
        return self._holders[table, column]


def _without_drain(kind: Kind, values: Values) -> Values:
    """Return the values that an inline row has while no chassis is drained."""
    lasting = {**values}
    for column in kind.entity.columns:
        if column.lasting:
            lasting[column.name] = column.lasting(values)
    if "external_ids" in values:
        lasting["external_ids"] = _without(values["external_ids"], {DRAIN_KEY})
    return lasting


def _differs(column: Column, change: RowChange) -> bool:
    """Whether a change gives an option another value."""
    old = (change.before or {}).get(column.name)
    new = (change.after or {}).get(column.name)
    if column.key:
        return bool(column.out_of_map(old or {}) != column.out_of_map(new or {}))
    return bool(old != new)


def _without(keys: dict[str, Any], omitted: set[str]) -> dict[str, Any]:
    return {key: value for key, value in keys.items() if key not in omitted}
