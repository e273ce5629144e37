# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read rows of any table that match conditions."""

from __future__ import annotations

from operator import itemgetter
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.changes import uuids_in
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema, SchemaColumn, is_uuid
from ..rows.names import WireRow, name_of, naming, scan, with_names
from .values import native

FUNCTIONS = ("==", "!=", "<", "<=", ">", ">=", "includes", "excludes")
Row = dict[str, Any]


def query(
    client: Client, tables: dict[str, Optional[dict[str, Any]]], resolve_references: bool = False
) -> dict[str, list[Row]]:
    """Read tables in one consistent view.

    :param tables: the `conditions` and `columns` of each table; `None` reads the whole table. A condition is
        `[column, function, value]`, and all must be met.
    :param resolve_references: return names instead of uuids where the referenced row has a name.
    :raises SchemaMismatch: the server lacks a table or column.
    :raises InvalidValue: a condition is not valid.
    """
    schema = client.schema
    selects = [_select(schema, table, wanted or {}) for table, wanted in tables.items()]
    results = client.select(*selects)
    names = _names(client, selects, results) if resolve_references else {}
    by_table = {}
    for select, rows in zip(selects, results):
        columns = [schema.column(select.table, name) for name in select.columns]
        rows.sort(key=itemgetter("_uuid"))  # each member of a cluster has its own order
        by_table[select.table] = [_native(columns, row, names) for row in rows]
    return by_table


def _is_query(wanted: Any) -> bool:
    """Whether a value is a dictionary with only the lists `conditions` and `columns`."""
    if not isinstance(wanted, dict) or not set(wanted) <= {"conditions", "columns"}:
        return False
    return all(value is None or isinstance(value, list) for value in wanted.values())


def _select(schema: Schema, table: str, wanted: dict[str, Any]) -> Select:
    if not _is_query(wanted):
        raise InvalidValue(
            f"{table}: {wanted!r} is not valid",
            option="tables",
            remedy="use a dictionary with the lists conditions and columns",
            table=table,
        )
    columns = wanted.get("columns") or schema.columns(table)
    for name in columns:
        schema.column(table, name)
    where = tuple(_condition(schema, table, c) for c in wanted.get("conditions") or [])
    return Select(table, where, tuple(dict.fromkeys(["_uuid", *columns])))


def _condition(schema: Schema, table: str, condition: Any) -> tuple[str, str, Any]:
    if not isinstance(condition, list) or len(condition) != 3:
        raise InvalidValue(
            f"conditions of {table}: {condition!r} is not valid", remedy="use [column, function, value]", table=table
        )
    name, function, value = condition
    column = schema.column(table, str(name))
    if function not in FUNCTIONS:
        raise InvalidValue(
            f"conditions of {table}: {function!r} is not valid; it must be one of {', '.join(FUNCTIONS)}",
            table=table,
            column=name,
        )
    value = native(column, value, f"conditions of {table}")
    if column.ref_table:
        for uuid in uuids_in(value):
            if not is_uuid(uuid):
                raise InvalidValue(
                    f"conditions of {table}: {name}: {uuid!r} is not a valid uuid; "
                    "references are only compared by uuid",
                    table=table,
                    column=name,
                )
    return name, function, column.to_wire(value)


def _names(client: Client, selects: list[Select], results: list[list[WireRow]]) -> dict[str, str]:
    """Return the names, by uuid, of all rows in the tables that the results refer to."""
    schema = client.schema
    targets = set()
    for select, rows in zip(selects, results):
        if not rows:
            continue
        for column in select.columns:
            target = schema.column(select.table, column).ref_table
            if target is not None:
                targets.add(target)

    refs = [ref for table in sorted(targets) if (ref := naming(schema, table))]
    names = {}
    for ref, rows in zip(refs, client.select(*map(scan, refs))):
        for row in rows:
            name = name_of(ref, row)
            if name:
                names[row["_uuid"][1]] = name
    return names


def _native(columns: list[SchemaColumn], row: WireRow, names: dict[str, str]) -> Row:
    shown = {}
    for column in columns:
        value = column.to_native(row[column.name])
        shown[column.name] = with_names(value, names) if column.ref_table else value
    return shown
