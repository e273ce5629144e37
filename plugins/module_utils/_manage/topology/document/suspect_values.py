# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values of a document that are not valid, or not written as the collection writes them.

If the database already contains them in this form, as in an export of rows that others wrote, they remain.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Optional

from ...._base.errors import InvalidValue
from ...._ovn.match.task import Matches
from ...._ovn.tables import syntax
from ...._ovn.tables.declare import Column, Entity
from ...rows.desired import Desired, canonical_option


@dataclass(frozen=True)
class SuspectValue:
    """A value that is invalid, or that is not written as the collection writes it.

    :param option: the option, with the key of a map.
    :param explanation: why the value is not valid, with the remedy; empty if it is valid.
    :param value: the value as the database would contain it.
    :param key: the key, if it is only one value of a map.
    :param written: the value as the task would write it.
    :param written_key: the same for the key.
    """

    option: str
    explanation: str
    column: str
    value: Any
    key: Optional[str] = None
    written: Any = None
    written_key: str = ""

    def is_stored(self, values: Mapping[str, Any]) -> bool:
        """Whether a row already has the value."""
        stored = values.get(self.column)
        if self.key is not None:
            stored = (stored or {}).get(self.key)
        return bool(stored == self.value or (isinstance(stored, str) and stored.strip() == self.value))


def validate(entity: Entity, column: Column, value: Any, suspects: list[SuspectValue]) -> Any:
    """Return the canonical value of an option, or an invalid value as a database would store it.

    Add other spellings and invalid values to `suspects`.

    :raises InvalidValue: no database can contain the value.
    """
    if column.type == "dict" and not column.key:
        return _validate_map(entity, column, value, suspects)
    if column.choices and column.type not in ("list", "dict") and value not in column.choices:
        choices = ", ".join(str(choice) or "an empty text" for choice in column.choices)
        suspects.append(SuspectValue(column.option, f'must be one of {choices}, not "{value}"', column.name, value))
        return value
    stored = sorted(set(value)) if column.type == "list" else value
    try:
        canonical = canonical_option(entity, column, value, "")
    except InvalidValue as e:
        suspects.append(SuspectValue(column.option, e.explanation, column.name, stored))
        return stored
    if canonical != stored and not column.ref:
        suspects.append(SuspectValue(column.option, "", column.name, stored, written=canonical))
    return canonical


def _validate_map(entity: Entity, column: Column, value: dict[Any, Any], suspects: list[SuspectValue]) -> Any:
    """The same for a map, in which single keys are suspect."""
    try:
        canonical = canonical_option(entity, column, value, "")
    except InvalidValue:
        suspect_keys: list[SuspectValue] = []
        by_key = _validate_keys(entity, column, value, suspect_keys)
        if not any(suspect.explanation for suspect in suspect_keys):  # the keys contradict each other
            raise
        suspects += suspect_keys
        return by_key
    if canonical != value and not column.ref:
        respelled = {key: item for key, item in value.items() if isinstance(item, str) and canonical.get(key) != item}
        _validate_keys(entity, column, respelled, suspects)
    return canonical


def _validate_keys(
    entity: Entity, column: Column, value: Mapping[Any, Any], suspects: list[SuspectValue]
) -> dict[str, Any]:
    """Check each key of a map alone. Return them with canonical values, and invalid ones as they would be stored."""
    checked = {}
    for key, item in value.items():
        try:
            ((written_key, written),) = canonical_option(entity, column, {key: item}, "").items()
        except InvalidValue as e:
            stored = _stored_item(column, item, e)
            suspects.append(
                SuspectValue(column.option, e.explanation, column.name, stored, str(key), written_key=str(key))
            )
            checked[str(key)] = stored
            continue
        if isinstance(item, str) and (written_key, written) != (key, item):
            suspects.append(SuspectValue(column.option, "", column.name, item, str(key), written, written_key))
        checked[written_key] = written
    return checked


def check_match(
    matches: Matches,
    entity: Entity,
    column: Column,
    text: str,
    path: str,
    direction: str,
    suspects: list[SuspectValue],
    key: str,
) -> None:
    """Check a match expression. Add one that OVN would reject to `suspects`."""
    try:
        matches.add(entity, column, text, f"{path}.", direction, key)
    except InvalidValue as e:
        suspects.append(SuspectValue(column.option, e.explanation, column.name, text, key or None, written_key=key))


def _stored_item(column: Column, item: Any, error: InvalidValue) -> Any:
    if column.values == "int":
        raise error
    try:
        return syntax.map_text(item)
    except ValueError:
        raise error from None


def unstored(suspects: Iterable[SuspectValue], values: Optional[Mapping[str, Any]]) -> list[SuspectValue]:
    """Return the invalid values that the existing row does not have.

    :param values: its native values; `None` if there is no row.
    """
    invalid = [suspect for suspect in suspects if suspect.explanation]
    if values is None:
        return invalid
    return [suspect for suspect in invalid if not suspect.is_stored(values)]


def ignored(entity: Entity, suspects: Iterable[SuspectValue], values: Mapping[str, Any]) -> Iterator[SuspectValue]:
    """Return the existing values that OVN does not read, but that the collection would write in another form.

    :param values: the row's native values.
    """
    for suspect in suspects:
        if not suspect.explanation and suspect.is_stored(values) and not _is_read_by_ovn(entity, suspect):
            yield suspect


def _is_read_by_ovn(entity: Entity, suspect: SuspectValue) -> bool:
    column = entity.column(suspect.option)
    value = suspect.value if suspect.key is None else {suspect.key: suspect.value}
    try:
        return bool(column.canonical(value, stored=True) == column.canonical(value))
    except ValueError:
        return False


def changed(desired: Desired, suspects: Iterable[SuspectValue], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns of a desired row without the values that the existing row has in exactly this form.

    :param values: its native values.
    """
    if not desired.cleared and desired.columns.items() <= values.items():
        return {}
    stored: dict[str, set[str]] = {}  # the columns that have a suspect value already, with its keys in a map
    for suspect in suspects:
        if suspect.is_stored(values):
            stored.setdefault(suspect.column, set()).add(suspect.written_key)
    columns: dict[str, Any] = {}
    for name, value in desired.columns.items():
        if not isinstance(value, dict):
            if value != values.get(name) and name not in stored:
                columns[name] = value
        elif name in desired.cleared:
            columns[name] = value
        elif keys := _changed_keys(value, values.get(name), stored.get(name, ())):
            columns[name] = keys
    return columns


def _changed_keys(desired: dict[str, Any], actual: Any, stored_keys: Container[str]) -> dict[str, Any]:
    """Return the keys of a map to set or remove, except those that it has in another spelling."""
    keys = {}
    for key, item in desired.items():
        if key not in stored_keys and (item is None or key not in actual or actual[key] != item):
            keys[key] = item
    return keys
