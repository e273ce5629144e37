# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a task that adds or removes entries into one with complete lists. Pure.

The plan is then guarded by the lists that were read, so tasks that run at the same time lose nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Any, Optional

from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Child, Column
from .compare import RowComparison
from .current import Current, StoredRow
from .desired import Desired, ListAction, declared
from .map_entries import ENTRY_MAPS
from .pairing import match
from .stored import canonical_or_raw


def complete_lists(desired: Desired, current: Current, row: StoredRow, schema: Schema) -> Desired:
    """Return the task that sets each list to its entries after the change. Remaining references are uuids."""
    lists = _Lists(desired, current, row)
    columns = {name: lists.column(name, value) for name, value in desired.columns.items()}
    attachments = {}
    for option, names in desired.attachments.items():
        attachments[option] = lists.references(names, current.attached[option])
    children = dict(desired.children)
    for child in desired.entity.children:
        if child.option in children and not child.single:
            children[child.option] = lists.inline_rows(child, RowComparison(current, schema))
    cleared = set(desired.cleared)
    entries = ENTRY_MAPS.get(desired.entity.table, "")
    if not desired.columns.get(entries):
        cleared.discard(entries)  # an empty map adds or removes nothing
    return replace(
        desired,
        columns=columns,
        cleared=frozenset(cleared),
        children=children,
        attachments=attachments,
        list_action=ListAction.REPLACE,
    )


class _Lists:
    """The lists of an existing row after a task has added or removed its entries."""

    def __init__(self, desired: Desired, current: Current, row: StoredRow) -> None:
        self._desired = desired
        self._names = current.names
        self._row = row
        self._adds = desired.list_action is ListAction.ADD

    def column(self, name: str, value: Any) -> Any:
        """Return the value of a column; the given one if it has no list."""
        column = declared(self._desired.entity, name)
        stored = self._row.values.get(name)
        if stored is None:
            return value
        if column.separator:
            return self._map_of_lists(column, value, stored)
        if not isinstance(value, list):
            return value
        if column.ref:
            return self.references(value, stored)
        return sorted(self._entries(value, stored, lambda entry: canonical_or_raw(column, [entry])))

    def references(self, listed: list[str], stored: list[str]) -> list[str]:
        """Return the names and uuids in a list of references."""
        if self._adds:
            return [*listed, *stored]
        removed = set(listed)
        return [uuid for uuid in stored if uuid not in removed and self._names.get(uuid) not in removed]

    def inline_rows(self, child: Child, compare: RowComparison) -> list[Desired]:
        """Return the inline rows of an option."""
        listed = self._desired.children[child.option]
        stored = self._row.children[child.option]
        matched = match(listed, stored, compare.identifies if child.entity.identity else compare.holds)
        others = [as_desired(child, row) for row in stored if row not in matched]
        return [*listed, *others] if self._adds else others

    def _entries(self, listed: list[Any], stored: list[Any], canonical: Callable[[Any], Iterable[Any]]) -> list[Any]:
        """Return the entries of a list of values. Remaining ones keep their order and their spelling."""
        if self._adds:
            existing = {value for entry in stored for value in canonical(entry)}
            return stored + [entry for entry in listed if entry not in existing]
        removed = set(listed)
        return [entry for entry in stored if removed.isdisjoint(canonical(entry))]

    def _map_of_lists(
        self, column: Column, listed: dict[str, Optional[str]], stored: dict[str, str]
    ) -> dict[str, Optional[str]]:
        """Return the managed keys of a map such as `vips`, whose values are lists."""
        texts = {column.canonical_key(key): text for key, text in stored.items()}
        values: dict[str, Optional[str]] = {}
        for key, text in listed.items():
            if text is not None and key in texts:
                values[key] = self._joined_entries(column, key, text, texts[key])
            elif text is None or self._adds:
                values[key] = text
        return values

    def _joined_entries(self, column: Column, key: str, listed: str, stored: str) -> Optional[str]:
        """Return one value of a map of lists; `None` removes a key that must not be empty."""

        def entries(text: str) -> list[str]:
            (canonical,) = canonical_or_raw(column, {key: text}).values()
            return list(filter(None, canonical.split(column.separator)))

        text = column.separator.join(self._entries(entries(listed), entries(stored), entries))
        return text if text or _can_be_empty(column, key) else None


def _can_be_empty(column: Column, key: str) -> bool:
    try:
        column.canonical({key: ""})
    except ValueError:
        return False
    return True


def as_desired(child: Child, row: StoredRow) -> Desired:
    """Return the description that an existing inline row already matches."""
    entity = child.entity
    columns = {}
    for column in entity.columns:
        if column.name in row.values and not column.ref:
            columns[column.name] = row.values[column.name]
    identity = {}
    for column in map(entity.column, entity.identity):
        value = row.values[column.name]
        identity[column.option] = canonical_or_raw(column, column.empty if value is None else value)
    return Desired(entity, identity=identity, columns=columns)
