# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the deletion of a row, and the later insertion of one with the same uuid, into two updates. Pure."""

from __future__ import annotations

from .changes import Operation, selected_uuid
from .schema import Schema
from .wire import wire_of


def reuse_row(schema: Schema, earlier: list[Operation], insert: Operation) -> Operation:
    """Return the update that replaces an insert, and let the earlier operations empty the row instead of deleting it.

    The guards in between expect that the row is gone, so they now ignore it.
    """
    table = insert["table"]
    uuid = insert["uuid"]
    where = [["_uuid", "==", ["uuid", uuid]]]
    columns = [schema.column(table, name) for name in schema.columns(table)]
    empty = {column.name: wire_of(column, column.empty) for column in columns}

    is_deleted = False
    for index, operation in enumerate(earlier):
        if operation.get("table") != table:
            continue
        if operation["op"] == "delete" and selected_uuid(operation["where"]) == uuid:
            earlier[index] = {"op": "update", "table": table, "where": where, "row": empty}
            is_deleted = True
        elif operation["op"] == "wait" and is_deleted:
            earlier[index] = {**operation, "where": [*operation["where"], ["_uuid", "!=", ["uuid", uuid]]]}
    return {"op": "update", "table": table, "where": where, "row": insert["row"]}
