# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse to remove a row that other rows need."""

from __future__ import annotations

from ..._base.errors import ConstraintViolation, ReferentialViolation
from ..._base.ovsdb.client import Client, Select
from ..._ovn.tables.declare import Parent
from .desired import Desired
from .names import name_of, naming

LISTED = 5  # referring rows in a message; all of them are in failure.details


def refuse_if_used(client: Client, desired: Desired, uuid: str) -> None:
    """Search for strong references to a row that is to be removed, except those of its parents.

    The server would reject the removal too, but only at commit, which check mode never reaches, and without naming the
    referring rows.

    :raises ReferentialViolation: other rows refer to the row.
    """
    schema, table = client.schema, desired.entity.table
    holders = {(parent.table, parent.column) for parent in desired.entity.parents}
    columns = [
        schema.column(other, name)
        for other in schema.tables()
        for name in schema.columns(other)
        if (other, name) not in holders
    ]
    columns = [column for column in columns if column.ref_table == table and column.is_strong and not column.is_map]
    names = {column.table: naming(schema, column.table) for column in columns}
    selects = []
    for column in columns:
        ref = names[column.table]
        selects.append(
            Select(
                column.table, ((column.name, "includes", ["uuid", uuid]),), ("_uuid", *(ref.columns() if ref else ()))
            )
        )
    referrers: list[str] = []
    for column, rows in zip(columns, client.select(*selects)):
        ref = names[column.table]
        for row in rows:
            name = (ref and name_of(ref, row)) or row["_uuid"][1]
            referrers.append(f"{column.name} of {column.table} {name!r}")
    if referrers:
        some = ", ".join(referrers[:LISTED]) + (
            f" and {len(referrers) - LISTED} more" if len(referrers) > LISTED else ""
        )
        raise ReferentialViolation(
            f"{desired}: still referenced by {some}; remove the remaining references first",
            table=table,
            object=str(desired),
            details=", ".join(referrers),
        )


def refuse_to_empty(client: Client, desired: Desired, holders: list[tuple[Parent, str]]) -> None:
    """Refuse to remove the last row from a set that must not be empty.

    :raises ConstraintViolation: the row is the last one.
    """
    strict = [(parent, uuid) for parent, uuid in holders if client.schema.column(parent.table, parent.column).least]
    found = client.select(
        *(Select(parent.table, (("_uuid", "==", ["uuid", uuid]),), (parent.column,)) for parent, uuid in strict)
    )
    for (parent, uuid), rows in zip(strict, found):
        column = client.schema.column(parent.table, parent.column)
        if any(len(column.to_native(row[column.name])) <= column.least for row in rows):
            raise ConstraintViolation(
                (
                    f"{desired}: last row in {column.name} of {parent.table} {uuid}, which must not be empty; "
                    f"add another row first, or remove the {parent.table}"
                ),
                table=parent.table,
                column=column.name,
                object=str(desired),
            )
