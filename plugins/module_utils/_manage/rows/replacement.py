# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replace a row with a copy in the transaction that changes it, so that OVN never sees a harmful edit."""

from __future__ import annotations

from typing import Any

from ..._base.errors import GuardFailed, InvalidValue
from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema, SchemaColumn
from ..._base.ovsdb.view import Row, View
from ..._ovn.tables.harmful_edits import harmful_edit
from .current import StoredRow
from .desired import Desired
from .operations import delete, update_references


def needs_new_row(
    schema: Schema, row: StoredRow, desired: Desired, after: dict[str, Any], is_backup: bool = False
) -> bool:
    """Whether OVN would mishandle a change of the existing row.

    :param after: the columns that change, with their new values.
    :raises InvalidValue: the task identifies the row by its uuid, so its next run would not find the new row.
    """
    edit = harmful_edit(schema, desired.entity.table, row.values, after)
    if edit and desired.uuid and not is_backup:
        raise InvalidValue(
            f"this change of options:{edit.key} would {edit.effect}, so it needs a new row with another UUID",
            option="uuid",
            remedy="identify the row by a unique name, or remove the row and create it again",
            table=edit.table,
            object=str(desired),
        )
    return edit is not None


def replace_row(
    client: Client, table: str, uuid: str, symbol: str, operations: list[Operation], guards: list[Operation]
) -> None:
    """Extend a plan: copy the row as the plan leaves it, move all references to the copy, and delete the row.

    :param symbol: the symbolic uuid of the copy.
    """
    schema = client.schema
    view = View(client, {table: schema.columns(table)}, Changes(schema, operations), guards)
    rows = view.get(table, [uuid])
    if not rows:
        raise GuardFailed(f"a row of {table} has been removed", table=table)
    replacement = [_insert_copy(schema, rows[0], symbol)]
    for column in _columns_that_refer_to(schema, table):
        for holder in rows[0].referrers(column.table, column.name):
            replacement += _move_reference(holder, column, uuid, symbol)
    operations += [*replacement, delete(table, uuid)]


def _insert_copy(schema: Schema, row: Row, symbol: str) -> Operation:
    wire = {}
    for name in schema.columns(row.table):
        if row[name] is not None:
            wire[name] = schema.column(row.table, name).to_wire(row[name])
    return {"op": "insert", "table": row.table, "row": wire, "uuid-name": symbol}


def _columns_that_refer_to(schema: Schema, target: str) -> list[SchemaColumn]:
    columns = []
    for table in schema.tables():
        for name in schema.columns(table):
            column = schema.column(table, name)
            if column.ref_table == target:
                columns.append(column)
    return columns


def _move_reference(holder: Row, column: SchemaColumn, uuid: str, symbol: str) -> list[Operation]:
    operations = update_references(holder.table, holder.uuid, column.name, [["named-uuid", symbol]], [["uuid", uuid]])
    if holder.uuid in holder.view.changes.inserted(holder.table):
        operations[0]["where"] = [["_uuid", "==", ["named-uuid", str(holder.uuid)]]]
    return operations
