# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values of a document that are not valid, or not written as the collection writes them.

If the database already contains them in this form, as in an export of rows that others wrote, they remain.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._ovn.match.task import Matches
from ..._ovn.tables import syntax
from ..._ovn.tables.declare import Column, Entity
from ..rows.desired import Desired, canonical_option


@dataclass(frozen=True)
class SuspectValue:
    """A value that is invalid, or that is not written as the collection writes it.

    :param option: the option, with the key of a map.
    :param message: why the value is not valid; empty if it is.
    :param value: the value as the database would contain it.
    :param key: the key, if it is only one value of a map.
    :param written: the value as the task would write it.
    :param written_key: the same for the key.
    """

    option: str
    message: str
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
    if column.choices and column.type not in ("list", "dict") and value not in column.choices:
        message = (
            f'must be one of {", ".join(str(choice) or "an empty text" for choice in column.choices)}, not "{value}"'
        )
        suspects.append(SuspectValue(column.option, message, column.name, value))
        return value
    stored = sorted(set(value)) if column.type == "list" else value
    try:
        found = canonical_option(entity, column, value, "")
    except InvalidValue as e:
        if column.type == "dict" and not column.key:
            before = len(suspects)
            found = dict(_validate_keys(entity, column, value, suspects))
            if all(not suspect.message for suspect in suspects[before:]):  # the keys contradict each other
                raise
            return found
        suspects.append(SuspectValue(column.option, _without_option(column, e), column.name, stored))
        return stored
    if found != stored and not column.ref:
        if column.type == "dict" and not column.key:
            different = {key: item for key, item in value.items() if isinstance(item, str) and found.get(key) != item}
            list(_validate_keys(entity, column, different, suspects))
        else:
            suspects.append(SuspectValue(column.option, "", column.name, stored, written=found))
    return found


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
        suspects.append(
            SuspectValue(column.option, _without_option(column, e), column.name, text, key or None, written_key=key)
        )


def _validate_keys(
    entity: Entity, column: Column, value: Mapping[Any, Any], suspects: list[SuspectValue]
) -> Iterator[tuple[str, Any]]:
    for key, item in value.items():
        try:
            ((wanted, found),) = canonical_option(entity, column, {key: item}, "").items()
            if isinstance(item, str) and (wanted, found) != (key, item):
                suspects.append(SuspectValue(column.option, "", column.name, item, str(key), found, wanted))
            yield wanted, found
        except InvalidValue as e:
            stored = _stored_item(column, item, e)
            suspects.append(
                SuspectValue(
                    column.option, _without_option(column, e), column.name, stored, str(key), written_key=str(key)
                )
            )
            yield str(key), stored


def _stored_item(column: Column, item: Any, error: InvalidValue) -> Any:
    if column.values == "int":
        raise error
    try:
        return syntax.map_text(item)
    except ValueError:
        raise error from None


def _without_option(column: Column, error: InvalidValue) -> str:
    return error.message.partition(f"{column.option}: ")[2] or error.message


def unstored(suspects: Iterable[SuspectValue], values: Optional[Mapping[str, Any]]) -> list[SuspectValue]:
    """Return the invalid values that the existing row does not have.

    :param values: its native values; `None` if there is no row.
    """
    return [suspect for suspect in suspects if suspect.message and (values is None or not suspect.is_stored(values))]


def ignored(entity: Entity, suspects: Iterable[SuspectValue], values: Mapping[str, Any]) -> Iterator[SuspectValue]:
    """Return the existing values that OVN does not read, although the collection would accept them and write them in
    another form.

    :param values: the row's native values.
    """
    for suspect in suspects:
        if not suspect.message and suspect.is_stored(values):
            column = entity.column(suspect.option)
            value = suspect.value if suspect.key is None else {suspect.key: suspect.value}
            try:
                is_read = column.canonical(value, stored=True) == column.canonical(value)
            except ValueError:
                is_read = False
            if not is_read:
                yield suspect


def changed(desired: Desired, suspects: Iterable[SuspectValue], values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns of a desired row without the values that the existing row has in exactly this form.

    :param values: its native values.
    """
    if not desired.cleared and desired.columns.items() <= values.items():
        return {}
    stored = [suspect for suspect in suspects if suspect.is_stored(values)]
    columns: dict[str, Any] = {}
    for name, value in desired.columns.items():
        actual: Any = values.get(name)
        if isinstance(value, dict) and name in desired.cleared:
            columns[name] = value
        elif isinstance(value, dict):
            same = {suspect.written_key for suspect in stored if suspect.column == name}
            left = {
                key: item
                for key, item in value.items()
                if key not in same and (item is None or key not in actual or actual[key] != item)
            }
            if left:
                columns[name] = left
        elif value != actual and not any(suspect.column == name for suspect in stored):
            columns[name] = value
    return columns
