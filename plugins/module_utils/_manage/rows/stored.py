# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The columns and conditions that select a stored row, and its values. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping
from typing import Any

from ..._base.ovsdb.changes import uuids_in
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Column, Entity, Ref
from .current import StoredRow
from .desired import Desired
from .names import WireRow


def columns_of(entity: Entity, schema: Schema) -> list[str]:
    """Return the declared columns that this server has."""
    names = [column.name for column in entity.columns] + [child.column for child in entity.children]
    return [name for name in dict.fromkeys(names) if schema.has(entity.table, name)]


def conditions(desired: Desired, schema: Schema) -> Iterable[tuple[str, str, Any]]:
    """Return the conditions of the identity that the server can check."""
    yield from desired.conditions
    if desired.uuid:
        yield ("_uuid", "==", ["uuid", desired.uuid])
    for option, value in desired.identity.items():
        column = desired.entity.column(option)
        if column.key and column.empty is None:
            yield (column.name, "includes", ["map", [[column.key, value]]])
        elif column.empty is None and not column.ref and not column.spellings:
            yield (column.name, "==", schema.column(desired.entity.table, column.name).to_wire(value))


def canonical_or_raw(column: Column, value: Any) -> Any:
    """Return the canonical form of a value from the database, or an invalid value unchanged."""
    try:
        return column.canonical(value)
    except ValueError:
        return value


def comparable(column: Column, value: Any) -> Hashable:
    """Return the form in which all spellings of an option's value are equal. An empty value has the default's form."""
    if value in (None, "", []):
        return column.empty or None
    if column.match:
        from ..._ovn.match.normal_form import normal_form

        return normal_form(value)
    canonical = canonical_or_raw(column, value)
    if isinstance(canonical, list):
        return tuple(canonical)
    return canonical or None


def is_same_match(column: Column, wanted: Any, actual: Any) -> bool:
    """Whether two values of a column are spellings of one match expression."""
    return column.match and comparable(column, wanted) == comparable(column, actual)


def can_keep_match(column: Column, wanted: Any, actual: Any) -> bool:
    """Whether a stored match works as well as the wanted spelling."""
    if not is_same_match(column, wanted, actual):
        return False
    from ..._ovn.match.normal_form import ends_in_comment

    return ends_in_comment(wanted or "") or not ends_in_comment(actual or "")


def option_of(column: Column, values: Mapping[str, Any]) -> Any:
    """Return the value of an option, given the native values of a row."""
    if column.key:
        return column.out_of_map(values.get(column.name) or {})
    return values.get(column.name)


def row_of(entity: Entity, wire: WireRow, schema: Schema) -> StoredRow:
    """Return the native values of a row that was read with all declared columns."""
    values = {name: schema.column(entity.table, name).to_native(wire[name]) for name in columns_of(entity, schema)}
    return StoredRow(wire["_uuid"][1], values)


def referred(entity: Entity, values: dict[str, Any]) -> Iterable[tuple[Ref, str]]:
    """Return the rows that a row refers to."""
    for column in entity.columns:
        if column.ref:
            for uuid in uuids_in(values.get(column.name)):
                yield column.ref, uuid
