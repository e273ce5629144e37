# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the declaration of a table from the server's schema."""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.schema import Schema, SchemaColumn
from ..._ovn.tables.columns import EXTERNAL_IDS
from ..._ovn.tables.daemon_keys import SHARED
from ..._ovn.tables.declare import Child, Children, Column, Entity, InvalidRow, Parent, Prepare
from ..rows.desired import OTHERS, Desired
from .owned import is_owned, refuse_owned, refuse_system, shared_column
from .values import native
from .where import ref_of

_TYPES = {"string": "str", "integer": "int", "real": "float", "boolean": "bool", "uuid": "str"}


def entity_of(
    schema: Schema,
    table: str,
    managed: Container[str],
    children: tuple[Child, ...] = (),
    parents: tuple[Parent, ...] = (),
    placed: bool = False,
    overrule: bool = False,
    identity: tuple[str, ...] = (),
    without: Collection[str] = (),
) -> Entity:
    """Return the declaration of a table.

    :param managed: the columns that the task sets; only their references are shown by name.
    :param placed: an existing row must be in one of `parents`.
    :param overrule: treat no column as belonging to daemons.
    :param without: columns to omit.
    """
    shared = None if overrule else SHARED.get((schema.name, table))
    without = {*(child.column for child in children), *without}
    columns = [schema.column(table, name) for name in schema.columns(table) if name not in without]
    return Entity(
        database=schema.name,
        table=table,
        identity=identity,
        columns=tuple(_column(schema, column, managed, overrule) for column in columns),
        children=children,
        parents=parents,
        placed=placed,
        prepare=_prepare(schema, table, shared),
        foreign=shared.foreign if shared else (),
    )


def values_of(schema: Schema, table: str, given: Mapping[str, Any], option: str) -> dict[str, Any]:
    """Return the native values of the options.

    :param option: the option that contains the columns, for errors.
    """
    values = {}
    for name, value in given.items():
        column = schema.column(table, name)
        values[name] = native(column, value, option, keep_null=True)
        if column.ref_table:
            ref_of(schema, column, values[name], option)
    return values


def cleared_maps(values: Mapping[str, Any]) -> frozenset[str]:
    """Return the map columns that lose all keys that a task does not give."""
    maps = {name: value for name, value in values.items() if isinstance(value, dict)}
    return frozenset(name for name, value in maps.items() if not value or (OTHERS, None) in value.items())


def _column(schema: Schema, column: SchemaColumn, managed: Container[str], overrule: bool) -> Column:
    daemon_keys: frozenset[str] = frozenset()
    kept_keys: frozenset[str] = frozenset()
    if not overrule:
        if column.is_map and column.name == EXTERNAL_IDS.name:
            kept_keys = EXTERNAL_IDS.kept_keys
        declared = shared_column(schema, column.table, column.name)
        if declared:
            daemon_keys = declared.daemon_keys
            kept_keys |= declared.kept_keys
    return Column(
        column.name,
        _option_type(column),
        ref=ref_of(schema, column, None, "") if column.ref_table and column.name in managed else None,
        required=not column.has_default,
        daemon_keys=daemon_keys,
        kept_keys=kept_keys,
    )


def _option_type(column: SchemaColumn) -> str:
    if column.is_map:
        return "dict"
    if column.is_set:
        return "list"
    return _TYPES[column.atomic_type]


def _prepare(schema: Schema, table: str, shared: Optional[Entity]) -> Prepare:
    columns = [schema.column(table, name) for name in schema.columns(table)]
    fixed = [column.name for column in columns if not column.mutable and not column.ref_table]
    inline_only = not schema.is_root(table) and not schema.holders(table)
    maps = [column for column in shared.columns if column.keys] if shared else []

    def prepare(desired: dict[str, Any], current: Optional[dict[str, Any]], children: Children) -> None:
        if current is None and inline_only:
            raise InvalidRow(
                f"rows of {table} exist only in a column of another row",
                remedy="create the row there, as a dictionary in that column",
            )
        if current is not None:
            _refuse_changes(table, fixed, desired, current)
        for column in maps:
            try:
                column.canonical(desired.get(column.name), stored=True)
            except ValueError as e:
                raise InvalidRow(f"{column.name}: {e}", option="columns") from None

    return prepare


def _refuse_changes(table: str, immutable: list[str], desired: dict[str, Any], current: dict[str, Any]) -> None:
    for name in immutable:
        if name in desired and desired[name] != current[name]:
            raise InvalidRow(
                f"{name} of {table} cannot be changed in an existing row ({current[name]!r})",
                option="columns",
                remedy="remove the row first",
            )


# -- inline rows -----------------------------------------------------------------------


def is_inline(column: SchemaColumn, value: Any) -> bool:
    """Whether the value contains rows, as dictionaries, instead of references."""
    if column.is_map or not column.ref_table:
        return False
    return isinstance(value, dict) or (isinstance(value, list) and any(isinstance(item, dict) for item in value))


def inline_rows(schema: Schema, column: SchemaColumn, value: Any, overrule: bool) -> tuple[Child, list[Desired]]:
    """Return the declaration and the desired rows for a column whose value contains rows.

    :raises InvalidValue: the column does not hold inline rows, or the value mixes rows and references.
    """
    option = f"columns: {column.name}"
    table = str(column.ref_table)
    items = _inline_items(schema, column, value)
    for item in items:
        refuse_system(table, item, option)
        if not overrule:
            refuse_owned(schema, table, item, option)
    rows = [values_of(schema, table, item, option) for item in items]
    index = _index(schema, table, rows)
    if index:
        _refuse_duplicates(column, index, rows)

    managed: set[str] = set()
    for row in rows:
        managed.update(row)
    reports = [name for name in schema.columns(table) if is_owned(schema, table, name) and name not in managed]
    entity = entity_of(schema, table, managed, overrule=overrule, identity=index, without=reports)
    desired = []
    for row in rows:
        identity = {name: row[name] for name in index}
        desired.append(Desired(entity=entity, identity=identity, columns=row, cleared=cleared_maps(row)))
    return Child(column.name, entity, single=not column.is_set), desired


def _inline_items(schema: Schema, column: SchemaColumn, value: Any) -> list[dict[str, Any]]:
    """Return the dictionaries in a value, if the column can hold rows in this form."""
    table = str(column.ref_table)
    if not column.is_strong or schema.is_root(table):
        raise _invalid(
            column,
            f"rows of {table} are independent of the column",
            remedy="create them first, and set their names or uuids here",
        )
    items = value if isinstance(value, list) else [value]
    if not all(isinstance(item, dict) for item in items):
        raise _invalid(column, "must contain either rows as dictionaries, or names and uuids")
    if column.is_set and not isinstance(value, list):
        raise _invalid(column, "must be a list of rows")
    if not column.is_set and isinstance(value, list):
        raise _invalid(column, "must be a single row, not a list")
    return items


def _refuse_duplicates(column: SchemaColumn, index: tuple[str, ...], rows: list[dict[str, Any]]) -> None:
    keys = []
    for row in rows:
        keys.append([row[name] for name in index])
    for key in keys:
        if keys.count(key) > 1:
            raise _invalid(column, f"{' '.join(map(str, key))} is listed twice")


def _invalid(column: SchemaColumn, problem: str, remedy: Optional[str] = None) -> InvalidValue:
    option = f"columns: {column.name}"
    return InvalidValue(problem, option=option, remedy=remedy, table=column.table, column=column.name)


def _index(schema: Schema, table: str, rows: list[dict[str, Any]]) -> tuple[str, ...]:
    """Return the columns of an index that all given rows have, which identify them."""
    for index in schema.indexes(table):
        columns = [schema.column(table, name) for name in index]
        is_plain = all(column.is_plain and not column.ref_table for column in columns)
        if is_plain and all(set(index) <= set(row) for row in rows):
            return tuple(index)
    return ()
