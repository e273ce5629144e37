# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find a row by the values of its columns."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.changes import uuids_in
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema, SchemaColumn, is_uuid
from ..._ovn.tables.declare import Ref
from ..rows.expected import ExpectedRows
from ..rows.names import lookup, naming, with_names
from .values import native


@dataclass(frozen=True)
class RowConditions:
    """The conditions that identify a row.

    :param conditions: the conditions for the server, in wire format.
    :param columns: the values that the row then has, with references by name.
    """

    conditions: tuple[tuple[str, str, Any], ...] = ()
    columns: dict[str, Any] = field(default_factory=dict)


def ref_of(schema: Schema, column: SchemaColumn, value: Any, option: str) -> Ref:
    """Return how the rows are named that a column refers to.

    :raises InvalidValue: they have no names, and the value is not a uuid.
    """
    ref = naming(schema, str(column.ref_table))
    if ref is not None:
        return ref
    for reference in uuids_in(value):
        if reference is not None and not is_uuid(reference):
            raise InvalidValue(
                f"{reference!r} is not a valid uuid, and rows of {column.ref_table} have no names",
                option=f"{option}: {column.name}",
                table=column.table,
                column=column.name,
            )
    return Ref(str(column.ref_table), "")


def search(
    client: Client, table: str, where: dict[str, Any], option: str = "where", expected: Optional[ExpectedRows] = None
) -> RowConditions:
    """Return the conditions that the columns have the values in `where`; a map must contain the given keys.

    :raises NotFound: a referenced row does not exist.
    """
    schema = client.schema
    conditions: list[tuple[str, str, Any]] = []
    columns: dict[str, Any] = {}
    for name, given in where.items():
        if name == "_uuid":
            raise InvalidValue(
                "_uuid is not supported", option=option, remedy="use the option uuid instead", table=table
            )
        column = schema.column(table, name)
        value = columns[name] = native(column, given, option)
        if column.is_map and not value:
            raise InvalidValue(
                f"{name}: must contain at least one key that identifies the row",
                option=option,
                table=table,
                column=name,
            )
        if column.ref_table:
            ref = ref_of(schema, column, value, option)
            references = dict.fromkeys((ref, reference, f"{option}: {name}") for reference in uuids_in(value))
            uuids = lookup(client, references, expected)
            value = with_names(value, {reference: uuid for (_ref, reference), uuid in uuids.items()})
        conditions.append((name, "includes" if column.is_map else "==", column.to_wire(value)))
    return RowConditions(tuple(conditions), columns)


def single_uuid(
    client: Client, table: str, where: dict[str, Any], option: str, expected: Optional[ExpectedRows] = None
) -> str:
    """Return the uuid of the only matching row.

    :raises NotFound: no row matches.
    :raises Ambiguous: several rows match; the message lists their uuids.
    """
    rows = client.select(Select(table, search(client, table, where, option, expected).conditions, ("_uuid",)))[0]
    words = " ".join(f"{name}={value}" for name, value in where.items())
    if not rows:
        missing = f"no {table} with {words}"
        if expected:
            return expected.uuid(table, words, option, missing)
        raise NotFound(
            missing, option=option, remedy="create it first, or check the spelling", table=table, object=words
        )
    if len(rows) > 1:
        uuids = ", ".join(row["_uuid"][1] for row in rows)
        raise Ambiguous(
            f"{len(rows)} rows of {table} have {words} ({uuids})",
            option=option,
            remedy="use the uuid instead",
            table=table,
            object=words,
            details=uuids,
        )
    return str(rows[0]["_uuid"][1])
