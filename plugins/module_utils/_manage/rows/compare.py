# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a current row with the desired one. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Column, Entity
from .current import Current, StoredRow
from .desired import Desired, clearable, declared
from .other_owners import owner
from .stored import can_keep_match, canonical_or_raw, is_same_match

Update = dict[str, Any]  # column to its new native value
KeyChanges = dict[str, "dict[str, Any]"]  # map column to its changed keys, with their new values; None removes a key


class RowComparison:
    """Compare rows of one database, with names resolved to uuids.

    :param literal: equivalent values differ too: other spellings, and an empty column and its default.
    """

    def __init__(self, current: Current, schema: Schema, literal: bool = False) -> None:
        self._literal = literal
        self._uuid_of = current.uuid_of
        self._schema = schema
        self._columns: dict[tuple[str, str], Column] = {}

    def identifies(self, desired: Desired, row: StoredRow) -> bool:
        """Whether a row has the desired identity."""
        for option, value in desired.identity.items():
            column = desired.entity.column(option)
            actual = row.values[column.name]
            actual = canonical_or_raw(column, column.empty if actual is None else actual)
            if actual != value and not is_same_match(column, value, actual):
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
                    value = {**dict.fromkeys(self._keys_to_clear(entity, name, value, row, desired)), **value}
                changes = self._map_changes(entity, name, value, actual)
                if changes:
                    keys[name] = changes
                continue
            new = self.native(entity, name, value)
            if new != actual and not self._can_stay(self._column(entity, name), new, row):
                update[name] = new
        return update, keys

    def new(self, entity: Entity, columns: dict[str, Any]) -> dict[str, Any]:
        """Return the native values of a new row: references resolved, and without map keys that are to be absent."""
        values = {}
        for name, value in columns.items():
            if isinstance(value, dict):
                value = {key: item for key, item in value.items() if item is not None}
            values[name] = self.native(entity, name, value)
        return values

    def native(self, entity: Entity, name: str, value: Any) -> Any:
        """Return the native form of a desired value: references resolved, and `None` for an empty optional text."""
        column = self._column(entity, name)
        if column.ref and value:
            return self._resolved(column.ref.table, value)
        if value == "" and self._schema.column(entity.table, name).is_optional:
            return None
        return value

    def _resolved(self, table: str, names: Any) -> Any:
        """Return the value of a column of references with uuids in place of names."""
        if isinstance(names, list):
            return sorted({self._uuid_of(table, name) for name in names})
        if isinstance(names, dict):
            return {key: None if name is None else self._uuid_of(table, name) for key, name in names.items()}
        return self._uuid_of(table, names)

    def _column(self, entity: Entity, name: str) -> Column:
        column = self._columns.get((entity.table, name))
        if column is None:
            column = self._columns[entity.table, name] = declared(entity, name)
        return column

    def _keys_to_clear(
        self, entity: Entity, name: str, wanted: dict[str, Any], row: StoredRow, desired: Desired
    ) -> set[str]:
        """Return the keys that a cleared map loses. Those of another program remain."""
        keys = clearable(entity, name, row.values[name])
        foreign = owner(desired, row.values)
        if foreign and foreign.keys:
            keys -= foreign.keys
        column = self._column(entity, name)
        return {key for key in keys if column.canonical_key(key) not in wanted}

    def _map_changes(self, entity: Entity, name: str, wanted: dict[str, Any], actual: dict[str, Any]) -> dict[str, Any]:
        """Return the keys that differ, with their new values; `None` removes a key."""
        column = self._column(entity, name)
        changes: dict[str, Any] = {}
        spelled: dict[str, str] = {}  # the stored spelling of wanted keys
        if column.key_check:
            for key, canonical in _other_spellings(column, wanted, actual):
                if column.canonical_key(key, stored=True) == canonical and not self._literal:
                    spelled[canonical] = key
                else:
                    changes[key] = None  # OVN does not find this spelling
        for wanted_key, value in wanted.items():
            key = wanted_key if wanted_key in actual else spelled.get(wanted_key, wanted_key)
            if key not in actual:
                if value is not None:
                    changes[key] = value
            elif actual[key] != value and not self._same_item(column, {wanted_key: value}, {key: actual[key]}):
                changes[key] = value
        return changes

    def _same_item(self, column: Column, wanted: dict[str, Any], actual: dict[str, Any]) -> bool:
        """Whether two different items of a map are equivalent."""
        if self._literal or None in wanted.values():
            return False
        return bool(_read(column, actual) == wanted)

    def _can_stay(self, column: Column, new: Any, row: StoredRow) -> bool:
        """Whether the stored value of a column need not be replaced by a different one."""
        if self._same(column, new, row.values[column.name]):
            return True
        return bool(column.lasting and column.lasting(row.values) == new)

    def _same(self, column: Column, new: Any, actual: Any) -> bool:
        """Whether two values are equivalent: different spellings, or an empty column and its default."""
        if column.ref or self._literal:
            return False
        if new is None and actual == "":  # an optional column with an empty text, which other programs write
            return True
        if column.empty is not None and actual in (None, ""):
            return bool(new == column.empty)
        return bool(_read(column, actual) == new) or can_keep_match(column, new, actual)


def _other_spellings(column: Column, wanted: dict[str, Any], actual: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """Return the stored keys of a map that are wanted in another spelling, each with this canonical one."""
    for key in actual:
        canonical = column.canonical_key(key)
        if key not in wanted and canonical in wanted:
            yield key, canonical


def _read(column: Column, value: Any) -> Any:
    """Return the canonical form of a value from the database, or a value that OVN does not read unchanged."""
    try:
        return column.canonical(value, stored=True)
    except ValueError:
        return value
