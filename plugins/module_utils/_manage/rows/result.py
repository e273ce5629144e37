# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn rows into results for users: options in place of columns, and names in place of uuids."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._ovn.tables.columns import JOURNAL_KEY
from ..._ovn.tables.declare import Child, Column, Entity
from .current import Current, StoredRow
from .desired import Desired
from .names import with_names

Shown = dict[str, Any]


class ResultFormatter:
    """Convert rows to results, with the names that were read."""

    def __init__(self, desired: Desired, current: Current) -> None:
        self._desired = desired
        self._current = current
        self._names = current.all_names()

    def row(self, row: StoredRow) -> Shown:
        """Return all options of a row, including its parent, its inline rows and its attachments."""
        entity = self._desired.entity
        current = self._current
        shown = options(entity, row.values, self._names)
        if current.holder and current.holder.option and current.parent:
            shown = {current.holder.option: self._names.get(current.parent), **shown}
        for child in entity.children:
            rows = self.children(child, row.children.get(child.option, []))
            if child.single:
                shown[child.option] = rows[0] if rows else {}
            else:
                shown[child.option] = rows
        for attachment in entity.attachments:
            shown[attachment.option] = with_names(current.attached.get(attachment.option, []), self._names)
        return shown

    def children(self, child: Child, rows: list[StoredRow]) -> list[Shown]:
        """Return inline rows, sorted by their identity, or by all values if they have none."""
        shown = [options(child.entity, row.values, self._names) for row in rows]
        return sorted(shown, key=lambda row: [str(row[option]) for option in child.entity.identity or row])

    def managed(self, shown: Shown) -> Shown:
        """Return the options for a diff: those that the task sets, and those that identify the row."""
        desired = self._desired
        entity = desired.entity
        managed = {*desired.children, *desired.attachments, *entity.identity}
        for column in entity.columns:
            is_cleared = column.name in desired.cleared and not column.key
            if is_cleared or _is_managed(entity, column, desired.columns):
                managed.add(column.option)
        if desired.parent:
            managed.add(desired.parent[0].option)
        return {option: value for option, value in shown.items() if option in managed}


def options(entity: Entity, values: Mapping[str, Any], names: Mapping[str, str]) -> Shown:
    """Return the options for the columns of a row.

    :param values: all columns, or some of them.
    :param names: names of rows by uuid.
    """
    shown = {}
    for column in entity.columns:
        if column.name not in values:
            continue
        value = values[column.name]
        if column.key:
            value = column.out_of_map(value)
        elif column.ref:
            value = with_names(value, names)
        elif isinstance(value, dict):
            hidden = column.daemon_keys | _keys_with_options(entity, column)
            value = {key: value[key] for key in value if key not in hidden and not str(key).startswith(JOURNAL_KEY)}
        shown[column.option] = value
    return shown


def identity_label(entity: Entity, shown: Shown) -> str:
    """Return the values that identify a row in its table, without defaults; empty if there are none."""
    known = [(shown.get(option), entity.column(option).empty) for option in entity.identity]
    return " ".join([str(value) for value, empty in known if value not in (None, "", empty)])


def _keys_with_options(entity: Entity, column: Column) -> frozenset[str]:
    """Return the keys of a map column that have their own options."""
    return frozenset(other.key for other in entity.columns if other.key and other.name == column.name)


def _is_managed(entity: Entity, column: Column, desired: Shown) -> bool:
    if column.name not in desired:
        return False
    if column.key:
        return column.key in desired[column.name]
    with_options = _keys_with_options(entity, column)
    return not with_options or not with_options.issuperset(desired[column.name])
