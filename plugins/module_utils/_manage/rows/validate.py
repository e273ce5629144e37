# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a desired row against the server's schema and the rules of its declaration."""

from __future__ import annotations

from collections.abc import Container, Iterator
from copy import copy
from dataclasses import replace
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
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
        raise _missing_table(desired, schema)
    if not schema.has_all(entity.table, desired.columns):
        _check_missing_columns(desired, schema)
    if desired.children:
        _check_children(desired, schema)


def _missing_table(desired: Desired, schema: Schema) -> SchemaMismatch:
    """Return the error for a table that the server lacks. It names a value that needs an even later release."""
    entity = desired.entity
    requirements = [(entity.since, entity.table)]
    for column in entity.newer_choices:
        value = desired.columns.get(column.name, "")
        if column.type == "str" and value in column.later:
            requirements.append((column.later[value], f"{column.option}: {value}"))
    since, subject = max(requirements)
    return SchemaMismatch(f"{subject} {needs(schema.name, since, schema.version)}", table=entity.table)


def _check_missing_columns(desired: Desired, schema: Schema) -> None:
    table = desired.entity.table
    for column in desired.entity.columns:
        if column.name not in desired.columns or schema.has(table, column.name):
            continue
        if desired.columns[column.name] not in (column.empty, "", [], {}):
            problem = needs(schema.name, column.since, schema.version)
            raise SchemaMismatch(problem, option=column.option, table=table, column=column.name)
        desired.columns = {name: value for name, value in desired.columns.items() if name != column.name}


def _check_children(desired: Desired, schema: Schema) -> None:
    table = desired.entity.table
    for child in desired.entity.children:
        rows = desired.children.get(child.option, [])
        if schema.has(table, child.column):
            for row in rows:
                check_release(row, schema)
        elif rows:
            problem = needs(schema.name, child.since, schema.version)
            raise SchemaMismatch(problem, option=child.option, table=table, column=child.column)
        else:
            desired.children.pop(child.option, None)


def too_new(desired: Desired, row: Optional[StoredRow], schema: Schema) -> str:
    """Return the message about values that this release silently ignores, or requires; empty if there are none.

    :param row: the current row, if it exists.
    """
    entity = desired.entity
    for column in entity.columns:
        is_emptied = column.optional_since and not desired.columns.get(column.name, True)
        if is_emptied and column.name in schema.needed(entity.table):
            return f"{column.option}: an empty value {needs(schema.name, column.optional_since, schema.version)}"
    if not entity.newer:
        return ""
    newer = entity.newer(desired.columns, row.values if row else {})
    if not newer:
        return ""
    subject, since = newer
    if not older(schema.name, since, schema.version):
        return ""
    return f"{subject} {needs(schema.name, since, schema.version)}"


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
    choices = [value] if isinstance(value, str) else value  # the elements of a list, the keys of a map
    for choice in choices:
        if choice not in column.later:
            continue
        since = column.later[choice]
        is_too_new = older(schema.name, since, schema.version) if admitted is None else choice not in admitted
        if is_too_new:
            problem = f"{choice} {needs(schema.name, since, schema.version)}"
            raise SchemaMismatch(problem, option=column.option, table=entity.table, column=column.name)


def completed(desired: Desired, row: Optional[StoredRow], warnings: list[Diagnostic]) -> Desired:
    """Return the desired row with the values that the rules of the declaration add.

    :param row: the current row, if it exists.
    :param warnings: collects the problems that the current row already has, which are not errors.
    :raises InvalidRow: the rules reject the row, and the current row does not have this problem.
    """
    entity = desired.entity
    if entity.prepare is None:
        return desired
    columns = dict(desired.columns)
    children = {}
    for option, rows in desired.children.items():
        children[option] = [child.columns for child in rows]
    current = None
    remaining = None
    if row:
        current = _with_inline_rows(entity, row)
        remaining = _after_clearing(desired, current)
    try:
        entity.prepare(columns, remaining, children)
    except InvalidRow as e:
        if current is None or str(e) not in _earlier_problems(desired, current, children):
            raise InvalidRow(
                e.problem, option=e.option, remedy=e.remedy, table=entity.table, object=str(desired)
            ) from e
        warnings.append(already_invalid(e.option or "", e.problem, e.remedy or "").within(str(desired)))
        return desired
    return desired if columns == desired.columns else replace(desired, columns=columns)


def _with_inline_rows(entity: Entity, row: StoredRow) -> dict[str, Any]:
    """Return the values of a row, with the values of its inline rows in place of their uuids."""
    if not row.children:
        return row.values
    values = dict(row.values)
    for child in entity.children:
        if child.option in row.children:
            values[child.column] = [inline.values for inline in row.children[child.option]]
    return values


def _after_clearing(desired: Desired, current: dict[str, Any]) -> dict[str, Any]:
    """Return the values of a row without the keys of maps that the task clears."""
    if not desired.cleared:
        return current
    remaining = dict(current)
    for name in desired.cleared.intersection(current):
        removed = clearable(desired.entity, name, current[name])
        remaining[name] = {key: value for key, value in current[name].items() if key not in removed}
    return remaining


def _earlier_problems(desired: Desired, current: dict[str, Any], children: Children) -> Iterator[str]:
    """Return the problems that the current row already has, as an existing row and as a new one."""
    prepare = desired.entity.prepare
    if prepare is None:
        return
    inline = {child.option: current[child.column] for child in desired.entity.children if child.option in children}
    for names, existing in ((desired.columns, current), (current, None)):
        # copies, since `prepare` changes maps
        columns = {name: copy(current[name]) for name in names if current.get(name) is not None}
        try:
            prepare(columns, existing, inline)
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
    later = []
    for column in entity.columns:
        if column.name not in values and (column.required or column.name in needed):
            missing.append(column.option)
            if column.optional_since:
                later.append(f"{column.option} is optional since OVN {column.optional_since}")
    for child in entity.children:
        if child.column in needed and not desired.children.get(child.option):
            missing.append(child.option)
    if missing:
        raise InvalidValue(
            f"needed to create {desired}",
            option=", ".join(missing),
            remedy="; ".join(later) or None,
            table=entity.table,
            object=str(desired),
        )


def already_invalid(place: str, problem: str, remedy: str = "") -> Diagnostic:
    """Return the warning about a problem that would be an error in a new row."""
    remedy = "; ".join(filter(None, [remedy, "the existing row already has this problem"]))
    return Diagnostic("existing_row_invalid", place, problem, remedy)
