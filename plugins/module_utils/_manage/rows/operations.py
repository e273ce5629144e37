# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the OVSDB operations that change rows. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ..._base.ovsdb.client import Select, guard, map_mutations
from ..._base.ovsdb.query import by_uuid
from ..._base.ovsdb.schema import Schema
from .compare import KeyChanges, Update
from .current import StoredRow

Operation = dict[str, Any]
Wire = list[str]  # a uuid on the wire


def unchanged(schema: Schema, table: str, row: StoredRow, columns: Iterable[str]) -> Operation:
    """Return the guard that fails if the row no longer exists or if one of the columns has changed."""
    known = {"_uuid": row.uuid}
    names = tuple(dict.fromkeys(columns)) or ("_uuid",)
    wire = {name: schema.column(table, name).to_wire(known.get(name) or row.values[name]) for name in names}
    return guard(Select(table, by_uuid(row.uuid), names), [wire])


def writes(schema: Schema, table: str, row: StoredRow, update: Update, keys: KeyChanges) -> list[Operation]:
    """Return the operations that change a row's columns."""
    operations: list[Operation] = []
    if update:
        wire = {name: schema.column(table, name).to_wire(value) for name, value in update.items()}
        operations.append({"op": "update", "table": table, "where": _this(row.uuid), "row": wire})
    mutations: list[list[Any]] = []
    for name, changes in keys.items():
        mutations += map_mutations(name, row.values[name], changes, schema.column(table, name).to_wire)
    if mutations:
        operations.append(mutate(table, row.uuid, *mutations))
    return operations


def changed_values(row: StoredRow, update: Update, keys: KeyChanges) -> dict[str, Any]:
    """Return the columns that change, with their new values."""
    values = dict(update)
    for name, changes in keys.items():
        merged = {**row.values[name], **changes}
        values[name] = {key: value for key, value in merged.items() if value is not None}
    return values


def update_references(
    table: str, uuid: str, column: str, added: list[Wire], gone: list[Wire], single: bool = False
) -> list[Operation]:
    """Return the operations that add rows to a column of another row and remove rows from it.

    :param single: the column holds at most one row.
    """
    if single and (added or gone):
        return [{"op": "update", "table": table, "where": _this(uuid), "row": {column: ["set", added]}}]
    mutations = []
    if added:  # first, since some sets must never be empty
        mutations.append([column, "insert", ["set", added]])
    if gone:
        mutations.append([column, "delete", ["set", gone]])
    return [mutate(table, uuid, *mutations)] if mutations else []


def mutate(table: str, uuid: str, *mutations: list[Any]) -> Operation:
    """Return the operation that changes sets and maps of a row."""
    return {"op": "mutate", "table": table, "where": _this(uuid), "mutations": list(mutations)}


def delete(table: str, uuid: str) -> Operation:
    """Return the operation that removes a row."""
    return {"op": "delete", "table": table, "where": _this(uuid)}


def _this(uuid: str) -> list[list[Any]]:
    return [["_uuid", "==", ["uuid", uuid]]]
