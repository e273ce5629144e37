# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the declaration of a table from the server's schema."""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb import schema as _schema
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.columns import EXTERNAL_IDS
from ..._ovn.tables.daemon_columns import SHARED
from ..._ovn.tables.declare import Child, Children, Column, Entity, InvalidRow, Parent, Prepare
from ..rows.desired import Desired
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
    return Entity(
        database=schema.name,
        table=table,
        identity=identity,
        columns=tuple(
            _column(schema, schema.column(table, name), managed, overrule)
            for name in schema.columns(table)
            if name not in without
        ),
        children=children,
        parents=parents,
        placed=placed,
        prepare=_prepare(schema, table, shared),
        foreign=shared.foreign if shared else (),
    )


def values_of(schema: Schema, table: str, given: Mapping[str, Any], where: str) -> dict[str, Any]:
    """Return the native values of the options.

    :param where: start of an error message.
    """
    values = {}
    for name, value in given.items():
        column = schema.column(table, name)
        values[name] = native(column, value, where, keep_null=True)
        if column.ref_table:
            ref_of(schema, column, values[name], where)
    return values


def _column(schema: Schema, column: _schema.SchemaColumn, managed: Container[str], overrule: bool) -> Column:
    declared = None if overrule else shared_column(schema, column.table, column.name)
    kept = (
        EXTERNAL_IDS.kept_keys if column.is_map and column.name == EXTERNAL_IDS.name and not overrule else frozenset()
    )
    return Column(
        column.name,
        "dict" if column.is_map else "list" if column.is_set else _TYPES[column.atomic_type],
        ref=ref_of(schema, column, None, "") if column.ref_table and column.name in managed else None,
        required=not column.has_default,
        daemon_keys=declared.daemon_keys if declared else frozenset(),
        kept_keys=kept | (declared.kept_keys if declared else frozenset()),
    )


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


def is_inline(column: _schema.SchemaColumn, value: Any) -> bool:
    """Whether the value contains rows, as dictionaries, instead of references."""
    if column.is_map or not column.ref_table:
        return False
    return isinstance(value, dict) or (isinstance(value, list) and any(isinstance(item, dict) for item in value))


def inline_rows(
    schema: Schema, column: _schema.SchemaColumn, value: Any, overrule: bool
) -> tuple[Child, list[Desired]]:
    """Return the declaration and the desired rows for a column whose value contains rows.

    :raises InvalidValue: the column does not hold inline rows, or the value mixes rows and references.
    """
    where, about = f"columns: {column.name}: ", {"table": column.table, "column": column.name}
    table = str(column.ref_table)
    items = value if isinstance(value, list) else [value]
    if not column.is_strong or schema.is_root(table):
        raise InvalidValue(
            f"{where}rows of {table} are independent of the column",
            remedy="create them first, and set their names or uuids here",
            **about,
        )
    if not all(isinstance(item, dict) for item in items):
        raise InvalidValue(f"{where}must contain either rows as dictionaries, or names and uuids", **about)
    if isinstance(value, list) is not column.is_set:
        raise InvalidValue(
            f"{where}must be {'a list of rows' if column.is_set else 'a single row, not a list'}", **about
        )
    for item in items:
        refuse_system(table, item, where)
        if not overrule:
            refuse_owned(schema, table, item, where)
    rows = [values_of(schema, table, item, where) for item in items]
    index = _index(schema, table, rows)
    keys = [tuple(row[name] for name in index) for row in rows]
    duplicate = next((key for key in keys if key and keys.count(key) > 1), None)
    if duplicate:
        raise InvalidValue(f"{where}{' '.join(map(str, duplicate))} is listed twice", **about)
    managed = {name for row in rows for name in row}
    reports = [name for name in schema.columns(table) if is_owned(schema, table, name) and name not in managed]
    entity = entity_of(schema, table, managed, overrule=overrule, identity=index, without=reports)
    desired = [
        Desired(
            entity=entity,
            identity=dict(zip(index, key)),
            columns=row,
            cleared=frozenset(name for name, content in row.items() if content == {}),
        )
        for row, key in zip(rows, keys)
    ]
    return Child(column.name, entity, single=not column.is_set), desired


def _index(schema: Schema, table: str, rows: list[dict[str, Any]]) -> tuple[str, ...]:
    """Return the columns of an index that all given rows have, which identify them."""
    for index in schema.indexes(table):
        columns = [schema.column(table, name) for name in index]
        if all(column.is_plain and not column.ref_table for column in columns) and all(
            set(index) <= set(row) for row in rows
        ):
            return tuple(index)
    return ()
