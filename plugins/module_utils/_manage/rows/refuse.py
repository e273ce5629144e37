# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a row that OVN could not use beside the existing ones, or that cannot be removed, before it is planned."""

from __future__ import annotations

from ..._base.errors import Conflict, ConstraintViolation, InvalidValue, NotFound, ReferentialViolation, SchemaMismatch
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import by_uuid
from ..._base.ovsdb.schema import Schema, SchemaColumn
from ..._base.text import few
from ..._ovn.tables.declare import Entity, Parent
from ..._ovn.tables.releases import SEVERAL_SINCE
from .current import Current
from .desired import Desired
from .names import name_of, naming
from .parents import held_by
from .templates import missing_variables
from .validate import second_row

REFUSALS = (InvalidValue, SchemaMismatch, NotFound, Conflict)  # the errors with which checks refuse a row


def refuse_unusable(client: Client, desired: Desired, current: Current) -> None:
    """Refuse a row that conflicts with others; add warnings, and guards against concurrent changes, to `current`.

    :raises Conflict: names the other row.
    """
    if not current.row:
        _refuse_second(client, desired, current)
    if not current.row or not desired.is_in(current.row.values):
        _refuse_taken_name(client, desired, current)
    current.warnings += missing_variables(client, [("", desired)])


def _refuse_taken_name(client: Client, desired: Desired, current: Current) -> None:
    from .clashes import clashes

    problems, current.name_guards = clashes(client, [(str(desired), desired, current.row)])
    for path, message in problems:
        raise Conflict(f"{path}: {message}", table=desired.entity.table, object=path)


def refuse_to_remove(client: Client, desired: Desired, current: Current) -> None:
    """Refuse to remove a row that others need, and find the rows that must be removed with it.

    :raises ReferentialViolation: other rows still refer to the row.
    :raises ConstraintViolation: it is the last row in a set that must not be empty.
    """
    if current.row:
        from .doubtful_removal import refuse_doubtful_removal
        from .removal import check_removal

        refuse_doubtful_removal(desired, current.row, current)
        _refuse_if_used(client, desired, current.row.uuid)
        _refuse_to_empty(client, desired, current.holders)
        check_removal(client, desired, current)


def _refuse_second(client: Client, desired: Desired, current: Current) -> None:
    """Refuse a second row in the same parent if this release does not support it."""
    if not desired.parent or not current.parent or desired.entity.table not in SEVERAL_SINCE:
        return
    parent, _name = desired.parent
    (parents,) = client.select(Select(parent.table, by_uuid(current.parent), (parent.column,)))
    siblings = held_by(parent, parents, client.schema)
    problem = second_row(desired.entity, len(siblings) + 1, client.schema)
    if problem:
        raise Conflict(f"{desired}: {problem}", table=desired.entity.table, object=str(desired))


def _refuse_if_used(client: Client, desired: Desired, uuid: str) -> None:
    """Refuse to remove a row to which other rows than its parents have strong references.

    The server would reject the removal too, but only at commit, which check mode never reaches, and without naming the
    referring rows.
    """
    columns = _referring_columns(desired.entity, client.schema)
    refs = [naming(client.schema, column.table) for column in columns]
    selects = []
    for column, ref in zip(columns, refs):
        naming_columns = ref.columns() if ref else ()
        selects.append(Select(column.table, ((column.name, "includes", ["uuid", uuid]),), ("_uuid", *naming_columns)))
    referrers = []
    for column, ref, wires in zip(columns, refs, client.select(*selects)):
        for wire in wires:
            name = (ref and name_of(ref, wire)) or wire["_uuid"][1]
            referrers.append(f"{column.name} of {column.table} {name!r}")
    if referrers:
        raise ReferentialViolation(
            f"{desired}: still referenced by {few(referrers)}",
            remedy="remove the remaining references first",
            table=desired.entity.table,
            object=str(desired),
            details=", ".join(referrers),
        )


def _referring_columns(entity: Entity, schema: Schema) -> list[SchemaColumn]:
    """Return the columns with strong references to rows of a table, except those of its parents, and maps."""
    of_parents = {(parent.table, parent.column) for parent in entity.parents}
    columns = [schema.column(*place) for place in sorted(schema.strong_references(entity.table) - of_parents)]
    return [column for column in columns if not column.is_map]


def _refuse_to_empty(client: Client, desired: Desired, holders: list[tuple[Parent, str]]) -> None:
    """Refuse to remove the last row from a set that must not be empty."""
    strict = [(parent, uuid) for parent, uuid in holders if client.schema.column(parent.table, parent.column).least]
    selects = [Select(parent.table, by_uuid(uuid), (parent.column,)) for parent, uuid in strict]
    for (parent, uuid), wires in zip(strict, client.select(*selects)):
        column = client.schema.column(parent.table, parent.column)
        if any(len(column.to_native(wire[column.name])) <= column.least for wire in wires):
            raise ConstraintViolation(
                f"{desired}: last row in {column.name} of {parent.table} {uuid}, which must not be empty",
                remedy=f"add another row first, or remove the {parent.table}",
                table=parent.table,
                column=column.name,
                object=str(desired),
            )
