# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the desired row from the options of the module row."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Optional

from ..._base.errors import InvalidValue, NotFound
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema, is_uuid
from ..rows.desired import Desired
from ..rows.expected import ExpectedRows
from .entity import entity_of, inline_rows, is_inline, values_of
from .owned import refuse_owned, refuse_system
from .parent import Location, location_of, locations
from .where import RowConditions, search


@dataclass(frozen=True)
class RowOptions:
    """The options that describe a row; `None` if not given.

    :param where: the columns that identify the row, with their values; for a map, some of its keys.
    :param columns: the columns to set, with their values.
    :param parent: `table`, `where` or `uuid`, `column` and `key` of the parent's column that holds the row.
    :param overrule: also write columns that belong to daemons.
    """

    table: str
    where: Optional[dict[str, Any]] = None
    uuid: Optional[str] = None
    columns: Optional[dict[str, Any]] = None
    parent: Optional[dict[str, Any]] = None
    overrule: bool = False


def desired_row(
    client: Client, wanted: RowOptions, present: bool, expected: Optional[ExpectedRows] = None
) -> Optional[Desired]:
    """Return the desired row; `None` if it is to be absent and cannot exist, since its parent or a row that identifies
    it does not exist.

    :param expected: collects the missing rows in check mode.
    :raises SchemaMismatch: the server lacks the table or a column; the message lists those that it has.
    :raises InvalidValue: a value does not have the column's type, or the options contradict each other.
    :raises NotFound: a referenced row or the parent does not exist.
    """
    schema, table = client.schema, wanted.table
    columns = wanted.columns or {}
    schema.columns(table)  # raises SchemaMismatch if there is no such table
    if not present and schema.is_root(table) and schema.has_one_row(table):
        raise InvalidValue(f"the row of {table} cannot be removed", option="state", table=table)
    _check_columns(schema, wanted)
    try:
        location = location_of(client, table, wanted.parent, expected)
        _check_identity(schema, wanted, location)
        found = search(client, table, wanted.where, expected=expected) if wanted.where else RowConditions()
    except NotFound:
        if present:
            raise
        return None
    inline = {name: value for name, value in columns.items() if is_inline(schema.column(table, name), value)}
    given = values_of(
        schema, table, {name: value for name, value in columns.items() if name not in inline}, "columns: "
    )
    values = {**found.columns, **given}
    # where and columns give keys of one map
    values.update({name: {**value, **given[name]} for name, value in found.columns.items() if name in given})
    children = [
        inline_rows(schema, schema.column(table, name), value, wanted.overrule) for name, value in inline.items()
    ]
    return Desired(
        entity=entity_of(
            schema,
            table,
            values,
            tuple(child for child, dummy in children),
            locations(schema, table, location),
            location is not None,
            wanted.overrule,
        ),
        uuid=wanted.uuid,
        columns=values,
        cleared=frozenset(name for name, value in given.items() if value == {}),
        parent=location.parent if location else None,
        children={child.option: rows for child, rows in children},
        conditions=found.conditions,
        unique=any(set(index) <= set(wanted.where or ()) for index in schema.indexes(table)),
        label=_label(wanted, location),
    )


def _label(wanted: RowOptions, location: Optional[Location]) -> str:
    if wanted.uuid:
        return f"{wanted.table} {wanted.uuid}"
    words = []
    for column, value in (wanted.where or {}).items():
        words += [f"{column}:{k}={v}" for k, v in value.items()] if isinstance(value, dict) else [f"{column}={value}"]
    return " ".join([wanted.table, *words, *([location.label] if location else [])])


def _check_columns(schema: Schema, wanted: RowOptions) -> None:
    """Check that the task may set the given columns."""
    table, columns, where = wanted.table, wanted.columns or {}, wanted.where or {}
    refuse_system(table, columns, "columns: ")
    for name, value in columns.items():
        schema.column(table, name)
        maps = isinstance(value, dict) and isinstance(where.get(name), dict)
        if name in where and not (maps and value and not set(value) & set(where[name])):
            raise InvalidValue(
                f"{name} identifies the row in where; to change it, identify the row with uuid instead",
                option="columns",
                table=table,
                column=name,
            )
    if not wanted.overrule:
        refuse_owned(schema, table, columns, "columns: ")


def _check_identity(schema: Schema, wanted: RowOptions, location: Optional[Location]) -> None:
    table, placed = wanted.table, location is not None and location.holds_one
    if wanted.uuid is not None and not is_uuid(wanted.uuid):
        raise InvalidValue(
            f"{wanted.uuid!r} is not a valid uuid", option="uuid", remedy="use where for names", table=table
        )
    if wanted.where and wanted.uuid:
        raise InvalidValue("cannot be combined with uuid", option="where", remedy="set one of them", table=table)
    if location and placed and wanted.where:
        raise InvalidValue(f"there is only one row {location.label}", option="where", remedy="omit where", table=table)
    if wanted.where and schema.has_one_row(table):
        raise InvalidValue(f"{table} has only one row", option="where", remedy="omit where", table=table)
    if not wanted.where and not wanted.uuid and not placed and not schema.has_one_row(table):
        raise InvalidValue(
            f"required to identify the row of {table}", option="where", remedy="set where or uuid", table=table
        )
