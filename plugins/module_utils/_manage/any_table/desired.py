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
from .entity import cleared_maps, entity_of, inline_rows, is_inline, values_of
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
    """Return the desired row.

    :returns: `None` if the row is to be absent, and its parent or a row that identifies it does not exist.

    :param expected: collects the missing rows in check mode.
    :raises SchemaMismatch: the server lacks the table or a column; the message lists those that it has.
    :raises InvalidValue: a value does not have the column's type, or the options contradict each other.
    :raises NotFound: a referenced row or the parent does not exist.
    """
    schema = client.schema
    table = wanted.table
    schema.columns(table)  # raises SchemaMismatch if there is no such table
    if not present and schema.is_root(table) and schema.has_one_row(table):
        raise InvalidValue(f"the row of {table} cannot be removed", option="state", table=table)
    _check_columns(schema, wanted)
    try:
        location = location_of(client, table, wanted.parent, expected)
        _check_identity(schema, wanted, location)
        identity = search(client, table, wanted.where, expected=expected) if wanted.where else RowConditions()
    except NotFound:
        if present:
            raise
        return None
    return _describe(schema, wanted, location, identity)


def _describe(schema: Schema, wanted: RowOptions, location: Optional[Location], identity: RowConditions) -> Desired:
    """Return the desired row, once its parent and the conditions that identify it are known."""
    table = wanted.table
    plain = {}
    inline = {}
    for name, value in (wanted.columns or {}).items():
        if is_inline(schema.column(table, name), value):
            inline[name] = value
        else:
            plain[name] = value

    given = values_of(schema, table, plain, "columns")
    values = {**identity.columns, **given}
    for name, keys in identity.columns.items():
        if name in given:  # where and columns give keys of one map
            values[name] = {**keys, **given[name]}

    children = []
    child_rows = {}
    for name, value in inline.items():
        child, rows = inline_rows(schema, schema.column(table, name), value, wanted.overrule)
        children.append(child)
        child_rows[child.option] = rows

    entity = entity_of(
        schema,
        table,
        managed=values,
        children=tuple(children),
        parents=locations(schema, table, location),
        placed=location is not None,
        overrule=wanted.overrule,
    )
    return Desired(
        entity=entity,
        uuid=wanted.uuid,
        columns=values,
        cleared=cleared_maps(given),
        parent=location.parent if location else None,
        children=child_rows,
        conditions=identity.conditions,
        unique=any(set(index) <= set(wanted.where or ()) for index in schema.indexes(table)),
        label=_label(wanted, location),
    )


def _label(wanted: RowOptions, location: Optional[Location]) -> str:
    if wanted.uuid:
        return f"{wanted.table} {wanted.uuid}"
    words = [wanted.table]
    for column, value in (wanted.where or {}).items():
        if isinstance(value, dict):
            words += [f"{column}:{key}={text}" for key, text in value.items()]
        else:
            words.append(f"{column}={value}")
    if location:
        words.append(location.label)
    return " ".join(words)


def _check_columns(schema: Schema, wanted: RowOptions) -> None:
    """Check that the task may set the given columns."""
    table = wanted.table
    columns = wanted.columns or {}
    where = wanted.where or {}
    refuse_system(table, columns, "columns")
    for name, value in columns.items():
        schema.column(table, name)  # raises SchemaMismatch if there is no such column
        if name in where and not _adds_keys(value, where[name]):
            raise InvalidValue(
                f"{name} identifies the row in where",
                option="columns",
                remedy="to change it, identify the row with uuid instead",
                table=table,
                column=name,
            )
    if not wanted.overrule:
        refuse_owned(schema, table, columns, "columns")


def _adds_keys(value: Any, identifying: Any) -> bool:
    """Whether both values are maps, and the first one sets only other keys than those that identify the row."""
    if not isinstance(value, dict) or not isinstance(identifying, dict):
        return False
    return bool(value) and value.keys().isdisjoint(identifying)


def _check_identity(schema: Schema, wanted: RowOptions, location: Optional[Location]) -> None:
    table = wanted.table
    if wanted.uuid is not None and not is_uuid(wanted.uuid):
        raise InvalidValue(
            f"{wanted.uuid!r} is not a valid uuid", option="uuid", remedy="use where for names", table=table
        )
    if wanted.where:
        if wanted.uuid:
            raise InvalidValue("cannot be combined with uuid", option="where", remedy="set one of them", table=table)
        if location and location.holds_one:
            raise InvalidValue(
                f"there is only one row {location.label}", option="where", remedy="omit where", table=table
            )
        if schema.has_one_row(table):
            raise InvalidValue(f"{table} has only one row", option="where", remedy="omit where", table=table)
        return
    is_identified = wanted.uuid or (location and location.holds_one) or schema.has_one_row(table)
    if not is_identified:
        raise InvalidValue(
            f"required to identify the row of {table}", option="where", remedy="set where or uuid", table=table
        )
