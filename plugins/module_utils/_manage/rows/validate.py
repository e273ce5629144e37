# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a desired row against the server's schema and the rules of its declaration."""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import replace
from typing import Any, Optional

from ..._base.errors import InvalidValue, SchemaMismatch
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Children, Column, Entity, InvalidRow
from ..._ovn.tables.releases import SEVERAL_SINCE, needs, older
from .current import StoredRow
from .desired import Desired, clearable


def check_release(desired: Desired, schema: Schema) -> None:
    """Refuse tables and columns that the server's release does not have. Drop empty values of columns that it lacks.

    :raises SchemaMismatch: names the release that supports them.
    """
    entity = desired.entity
    if not schema.has(entity.table):
        values = [
            (column, desired.columns.get(column.name, "")) for column in entity.newer_choices if column.type == "str"
        ]
        later = [
            (column.later[value], f"{column.option}: {value}") for column, value in values if value in column.later
        ]
        since, subject = max([(entity.since, entity.table), *later])
        raise SchemaMismatch(f"{subject} {needs(schema.name, since, schema.version)}", table=entity.table)
    for column in entity.columns if not schema.has_all(entity.table, desired.columns) else ():
        if column.name in desired.columns and not schema.has(entity.table, column.name):
            if desired.columns[column.name] in (column.empty, "", [], {}):
                desired.columns = {name: value for name, value in desired.columns.items() if name != column.name}
                continue
            raise SchemaMismatch(
                f"{needs(schema.name, column.since, schema.version)}",
                option=column.option,
                table=entity.table,
                column=column.name,
            )
    for child in entity.children if desired.children else ():
        if child.option in desired.children and not schema.has(entity.table, child.column):
            if not desired.children[child.option]:
                del desired.children[child.option]
                continue
            raise SchemaMismatch(
                f"{needs(schema.name, child.since, schema.version)}",
                option=child.option,
                table=entity.table,
                column=child.column,
            )
        for row in desired.children.get(child.option, []):
            check_release(row, schema)


def too_new(desired: Desired, row: Optional[StoredRow], schema: Schema) -> str:
    """Return the message about values that this release silently ignores, or requires; empty if there are none.

    :param row: the current row, if it exists.
    """
    for column in desired.entity.columns:
        if (
            column.optional_since
            and not desired.columns.get(column.name, True)
            and column.name in schema.needed(desired.entity.table)
        ):
            return f"{column.option}: an empty value {needs(schema.name, column.optional_since, schema.version)}"
    newer = desired.entity.newer(desired.columns, row.values if row else {}) if desired.entity.newer else None
    return (
        f"{newer[0]} {needs(schema.name, newer[1], schema.version)}"
        if newer and older(schema.name, newer[1], schema.version)
        else ""
    )


def check_choices(desired: Desired, schema: Schema) -> None:
    """Refuse values that the server's release does not have.

    :raises SchemaMismatch: names the release that supports them.
    """
    for column in desired.entity.newer_choices:
        _check_choice(desired.entity, column, desired.columns.get(column.name), schema)
    for rows in desired.children.values():
        for row in rows:
            check_choices(row, schema)


def _check_choice(entity: Entity, column: Column, value: Any, schema: Schema) -> None:
    if value is None:
        return
    admitted = schema.column(entity.table, column.name).choices
    for choice in [value] if isinstance(value, str) else value:  # the elements of a list, the keys of a map
        if choice in column.later and (
            older(schema.name, column.later[choice], schema.version) if admitted is None else choice not in admitted
        ):
            release = needs(schema.name, column.later[choice], schema.version)
            raise SchemaMismatch(f"{choice} {release}", option=column.option, table=entity.table, column=column.name)


def completed(desired: Desired, row: Optional[StoredRow], warnings: list[str]) -> Desired:
    """Return the desired row with the values that the rules of the declaration add.

    :param row: the current row, if it exists.
    :param warnings: collects the problems that the current row already has, which are not errors.
    :raises InvalidValue: the rules reject the row.
    """
    entity = desired.entity
    if entity.prepare is None:
        return desired
    columns = dict(desired.columns)
    remaining: Optional[dict[str, Any]] = None
    children = (
        {option: [one.columns for one in rows] for option, rows in desired.children.items()} if desired.children else {}
    )
    current = None
    if row:
        own = entity.children if row.children else ()
        inline = {
            child.column: [one.values for one in row.children[child.option]]
            for child in own
            if child.option in row.children
        }
        current = {**row.values, **inline} if inline else row.values
        remaining = (
            {**current, **{name: _kept(entity, name, current[name]) for name in desired.cleared.intersection(current)}}
            if desired.cleared
            else current
        )
    try:
        entity.prepare(columns, remaining, children)
    except InvalidRow as e:
        if current is None or str(e) not in _earlier_problems(desired, current, children):
            raise InvalidValue(
                e.problem, option=e.option, remedy=e.remedy, table=entity.table, object=str(desired)
            ) from e
        warnings.append(f"{desired}: {e}; the existing row already has this problem")
        return desired
    return desired if columns == desired.columns else replace(desired, columns=columns)


def _kept(entity: Entity, name: str, actual: dict[str, Any]) -> dict[str, Any]:
    """Return the keys of a map that remain when it is cleared."""
    removed = clearable(entity, name, actual)
    return {key: value for key, value in actual.items() if key not in removed}


def _earlier_problems(desired: Desired, current: dict[str, Any], children: Children) -> Iterator[str]:
    """Return the problems that the current row already has with the same columns, as an existing row and as a new
    one.
    """
    inline = {child.option: current[child.column] for child in desired.entity.children if child.option in children}
    for names, existing in ((desired.columns, current), (current, None)):
        columns = {
            name: dict(value) if isinstance(value, dict) else value
            for name in names
            if (value := current.get(name)) is not None
        }
        try:
            if desired.entity.prepare:
                desired.entity.prepare(columns, existing, inline)
        except ValueError as e:
            yield str(e)


def second_row(entity: Entity, count: int, schema: Schema) -> str:
    """Return why a parent cannot have this number of rows of the table on this server; empty if it can."""
    since = SEVERAL_SINCE.get(entity.table)
    if count < 2 or not since or not older(schema.name, since, schema.version):
        return ""
    return f"the parent already has a {entity.table}; with a second one, ovn-northd can hang before OVN {since}"


def refuse_incomplete(desired: Desired, values: Container[str], schema: Schema, place: Optional[str] = None) -> None:
    """Raise InvalidValue if a new row lacks a required column.

    :param values: the columns that it has.
    :param place: the missing options that name the parent.
    """
    entity = desired.entity
    needed = schema.needed(entity.table)
    missing = [place] if place else []
    columns = [
        column for column in entity.columns if column.name not in values and (column.required or column.name in needed)
    ]
    missing += [column.option for column in columns]
    missing += [
        child.option for child in entity.children if child.column in needed and not desired.children.get(child.option)
    ]
    if missing:
        later = "".join(
            f"; {column.option} is optional since OVN {column.optional_since}"
            for column in columns
            if column.optional_since
        )
        raise InvalidValue(
            f"{', '.join(missing)}: needed to create {desired}{later}", table=entity.table, object=str(desired)
        )
