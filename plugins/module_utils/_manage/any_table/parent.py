# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the parent's column that holds a row of any table."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import NO_UUID, Schema, is_uuid
from ..._ovn.tables.declare import Parent
from ..rows.expected import ExpectedRows
from ..rows.names import naming
from .values import native
from .where import single_uuid


@dataclass(frozen=True)
class Location:
    """The column that holds a row.

    :param parent: its declaration, and the name or uuid of the parent.
    :param holds_one: it holds at most one row, which needs no other identity.
    """

    parent: tuple[Parent, str]
    holds_one: bool
    label: str


def locations(schema: Schema, table: str, location: Optional[Location]) -> tuple[Parent, ...]:
    """Return all columns that can hold rows of a table, with the given one in place of its general declaration."""
    places = [_place(schema, *holder) for holder in schema.holders(table)]
    if location:
        given = location.parent[0]
        places = [given if (place.table, place.column) == (given.table, given.column) else place for place in places]
    return tuple(places)


def location_of(
    client: Client, table: str, given: Optional[dict[str, Any]], expected: Optional[ExpectedRows] = None
) -> Optional[Location]:
    """Return the location that the option parent describes, or the only possible one.

    :raises NotFound: the parent does not exist.
    :raises Ambiguous: several rows match the description of the parent.
    """
    schema = client.schema
    holders = schema.holders(table)
    if given is None:
        return _only_location(schema, holders)
    if not holders:
        raise InvalidValue(
            f"not supported for {table}, since no column can hold its rows",
            option="parent",
            remedy="omit it",
            table=table,
        )
    place = _place(schema, *_holder(table, given, holders))
    return _location(schema, place, _name(client, place, given, expected), given.get("key"))


def _only_location(schema: Schema, holders: list[tuple[str, str]]) -> Optional[Location]:
    """Return the location that needs no description: the only column that holds such rows, in a table with one row."""
    if len(holders) != 1:
        return None
    table, column = holders[0]
    if not schema.has_one_row(table) or schema.column(table, column).is_map:
        return None
    return _location(schema, _place(schema, table, column), "", None)


def _holder(table: str, given: dict[str, Any], holders: list[tuple[str, str]]) -> tuple[str, str]:
    """Return the column that the task means, of those that can hold rows of the table."""
    fitting = []
    for parent_table, column in holders:
        if parent_table == given["table"] and given.get("column") in (None, column):
            fitting.append((parent_table, column))
    if len(fitting) != 1:
        requested = given["table"] + (f".{given['column']}" if given.get("column") else "")
        known = ", ".join(".".join(holder) for holder in holders)
        problem = "is ambiguous" if fitting else "does not hold such rows"
        raise InvalidValue(
            f"{requested} {problem}; for rows of {table}, it must be one of {known}", option="parent", table=table
        )
    return fitting[0]


def _place(schema: Schema, table: str, column: str) -> Parent:
    if schema.has_one_row(table):
        return Parent("", table, column)
    ref = naming(schema, table)
    return Parent(f"{table}.{column}", table, column, key=ref.key if ref else "")


def _name(client: Client, place: Parent, given: dict[str, Any], expected: Optional[ExpectedRows]) -> str:
    """Return the parent's name, if the task gives it, or its uuid."""
    where = given.get("where")
    uuid = given.get("uuid")
    if where and uuid:
        raise InvalidValue(
            "where: cannot be combined with uuid", option="parent", remedy="set one of them", table=place.table
        )
    if uuid:
        if not is_uuid(uuid):
            raise InvalidValue(
                f"uuid: {uuid!r} is not a valid uuid", option="parent", remedy="use where for names", table=place.table
            )
        return str(uuid)
    if not place.option:
        return ""
    if not where:
        raise InvalidValue(
            f"where: required to identify the {place.table}",
            option="parent",
            remedy="set where or uuid",
            table=place.table,
        )
    if list(where) == [place.key]:
        name = native(client.schema.column(place.table, place.key), where[place.key], "parent: where")
        if name and not is_uuid(name):
            return str(name)
    return single_uuid(client, place.table, where, "parent: where", expected)


def _location(schema: Schema, place: Parent, name: str, key: Any) -> Location:
    column = schema.column(place.table, place.column)
    where = f"in {place.table}.{place.column}"
    if column.is_map:
        if key is None:
            raise InvalidValue(
                f"key: required, since {place.column} of {place.table} is a map",
                option="parent",
                table=place.table,
                column=place.column,
            )
        at = next(iter(native(column, {key: None}, "parent: key", keep_null=True)))
        column.to_wire({at: NO_UUID})  # checks the key
        place = Parent(place.option, place.table, place.column, place.key, at=at)
        where += f":{at}"
    elif key is not None:
        raise InvalidValue(
            f"key: not supported, since {place.column} of {place.table} is not a map",
            option="parent",
            remedy="omit it",
            table=place.table,
            column=place.column,
        )
    return Location((place, name), column.is_map or column.is_optional, where + (f" of {name}" if name else ""))
