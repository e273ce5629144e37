# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a current row with the desired one. Pure."""

from __future__ import annotations

from typing import Any

from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Column, Entity
from .current import Current, StoredRow
from .desired import Desired, clearable, declared
from .other_owners import owner
from .read import canonical_or_raw

Update = dict[str, Any]  # column to its new native value
KeyChanges = dict[str, "dict[str, Any]"]  # map column to its changed keys, with their new values; None removes a key


class RowComparison:
    """Compare rows of one database, with names resolved to uuids.

    :param literal: equivalent values differ too: other spellings, and an empty column and its default.
    """

    def __init__(self, current: Current, schema: Schema, literal: bool = False) -> None:
        self._literal = literal
        self._uuids = current.uuids
        self._schema = schema
        self._columns: dict[tuple[str, str], Column] = {}

    def identifies(self, desired: Desired, row: StoredRow) -> bool:
        """Whether a row has the desired identity."""
        for option, value in desired.identity.items():
            column = desired.entity.column(option)
            actual = row.values[column.name]
            if canonical_or_raw(column, column.empty if actual is None else actual) != value:
                return False
        return True

    def holds(self, desired: Desired, row: StoredRow) -> bool:
        """Whether a row is already as desired."""
        return self.differences(desired.entity, row, desired) == ({}, {})

    def differences(self, entity: Entity, row: StoredRow, desired: Desired) -> tuple[Update, KeyChanges]:
        """Return the columns that differ, with their new values, and the keys of maps that differ."""
        update: Update = {}
        keys: KeyChanges = {}
        for name, value in desired.columns.items():
            actual = row.values[name]
            if isinstance(value, dict):
                value = self.native(entity, name, value)
                if name in desired.cleared:
                    foreign = owner(desired, row.values)
                    kept = foreign.keys if foreign and foreign.keys else frozenset()
                    column = self._column(entity, name)
                    others = {
                        key for key in clearable(entity, name, actual) - kept if column.canonical_key(key) not in value
                    }
                    value = {**dict.fromkeys(others), **value}
                changes = self._map_changes(entity, name, value, actual)
                if changes:
                    keys[name] = changes
                continue
            new = self.native(entity, name, value)
            column = self._column(entity, name)
            if (
                new != actual
                and not self._same(column, new, actual)
                and not (column.lasting and column.lasting(row.values) == new)
            ):
                update[name] = new
        return update, keys

    def new(self, entity: Entity, columns: dict[str, Any]) -> dict[str, Any]:
        """Return the native values of a new row, with references resolved, and without map keys that are to be
        absent.
        """
        values = {}
        for name, value in columns.items():
            if isinstance(value, dict):
                value = {k: v for k, v in value.items() if v is not None}
            values[name] = self.native(entity, name, value)
        return values

    def native(self, entity: Entity, name: str, value: Any) -> Any:
        """Return the native form of a desired value: references resolved, and `None` for an empty string in an optional
        column.
        """
        column = self._column(entity, name)
        if column.ref and value:
            if isinstance(value, list):
                return sorted({self._uuids[column.ref.table, item] for item in value})
            if isinstance(value, dict):
                return {
                    key: None if item is None else self._uuids[column.ref.table, item] for key, item in value.items()
                }
            return self._uuids[column.ref.table, value]
        if value == "" and self._schema.column(entity.table, name).is_optional:
            return None
        return value

    def _column(self, entity: Entity, name: str) -> Column:
        column = self._columns.get((entity.table, name))
        if column is None:
            column = self._columns[entity.table, name] = declared(entity, name)
        return column

    def _map_changes(self, entity: Entity, name: str, wanted: dict[str, Any], actual: dict[str, Any]) -> dict[str, Any]:
        """Return the keys that differ, with their new values; `None` removes a key."""
        column = self._column(entity, name)
        changes: dict[str, Any] = {}
        spelled: dict[str, str] = {}
        for key in actual if column.key_check else ():
            canonical = column.canonical_key(key)
            if key in wanted or canonical not in wanted:
                continue
            if column.canonical_key(key, stored=True) == canonical and not self._literal:
                spelled[canonical] = key
            else:
                changes[key] = None  # OVN does not find this spelling
        for wanted_key, value in wanted.items():
            key = wanted_key if wanted_key in actual else spelled.get(wanted_key, wanted_key)
            if value is None:
                if key in actual:
                    changes[key] = None
            elif key not in actual or (
                actual[key] != value and (self._literal or _read(column, {key: actual[key]}) != {wanted_key: value})
            ):
                changes[key] = value
        return changes

    def _same(self, column: Column, new: Any, actual: Any) -> bool:
        """Whether two values are equivalent: different spellings, or an empty column and its default."""
        if column.ref or self._literal:
            return False
        if new is None and actual == "":  # an optional column with an empty text, which other programs write
            return True
        if column.empty is not None and actual in (None, ""):
            return bool(new == column.empty)
        return bool(_read(column, actual) == new)


def _read(column: Column, value: Any) -> Any:
    """Return the canonical form of a value from the database, or a value that OVN does not read unchanged."""
    try:
        return column.canonical(value, stored=True)
    except ValueError:
        return value
