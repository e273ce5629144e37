# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rows with which ovn-northd would write two equal rows to the Southbound, such as two with the same name."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import MANY, Client, Select, guard
from ..._ovn.tables.southbound_names import LEFT, PROBLEMS, TABLES, NameSource, UniqueName, is_reserved, names, rivals
from .current import StoredRow
from .desired import Desired

_RESERVED = 'ovn-northd creates {} "{}" in the Southbound itself; choose another name'


class NameHolder(NamedTuple):
    """An existing row that has a name because of its `values`."""

    name: UniqueName
    claim: NameSource
    uuid: str
    values: dict[str, Any]


def new_names(desired: Desired, before: Optional[Mapping[str, Any]]) -> dict[UniqueName, NameSource]:
    """Return the names that a row only has after the task.

    :param before: the native values of the existing row, if there is one.
    """
    table = desired.entity.table
    if table not in TABLES or desired.entity.database != "OVN_Northbound":
        return {}
    if before and desired.is_in(before):
        return {}
    known = names(table, before) if before else {}
    return {name: claim for name, claim in names(table, _after(desired, before or {})).items() if name not in known}


def clashes(
    client: Client, rows: Iterable[tuple[str, Desired, Optional[StoredRow]]], removed: Container[str] = ()
) -> tuple[list[tuple[str, str]], list[Operation]]:
    """Find the rows of a task whose new names other rows already have.

    :param rows: each row with its path and the existing row.
    :param removed: the uuids of rows that the same transaction removes.
    :return: the path and a message for each of them, and the guards against concurrent changes.
    """
    problems: list[tuple[str, str]] = []
    paths: dict[UniqueName, str] = {}  # of the first row that gets each name
    claims: dict[UniqueName, NameSource] = {}
    existing: dict[str, Desired] = {}  # the rows of the task that exist, by uuid
    path_of_existing: dict[str, str] = {}
    for path, desired, row in rows:
        if row:
            existing[row.uuid] = desired
            path_of_existing[row.uuid] = path
        for name, claim in new_names(desired, row.values if row else None).items():
            first_path = paths.setdefault(name, path)
            first_claim = claims.setdefault(name, claim)
            if first_claim != claim or (first_path != path and not claim.unique):
                problems.append((path, PROBLEMS[name.kind].format(name=name.name, other=first_path)))
    for name, path in paths.items():
        if is_reserved(name):
            problems.append((path, _RESERVED.format(name.kind, name.name)))

    holders, guards = _holders(client, claims)
    for holder in holders:
        path = paths[holder.name]
        if path_of_existing.get(holder.uuid) != path:
            message = _clash_with(holder, existing.get(holder.uuid), is_removed=holder.uuid in removed)
            if message:
                problems.append((path, message))
    return problems, guards


def _clash_with(holder: NameHolder, desired: Optional[Desired], is_removed: bool) -> str:
    """Return why another row cannot get the name of an existing one; empty if it can.

    :param desired: the existing row as the task describes it, if it does.
    """
    name = holder.name
    label = f'{holder.claim.table} "{holder.values["name"]}" of the database'
    if not is_removed and (desired is None or name in names(holder.claim.table, _after(desired, holder.values))):
        return PROBLEMS[name.kind].format(name=name.name, other=label)
    if holder.claim.has_group(holder.values):
        return LEFT.format(name=name.name, other=label)
    return ""


def _holders(client: Client, wanted: Mapping[UniqueName, NameSource]) -> tuple[list[NameHolder], list[Operation]]:
    """Return the existing rows that have the wanted names, and the guards of the searches for single names."""
    searches = _searches(wanted)
    holders: dict[tuple[UniqueName, str], NameHolder] = {}
    guards = []
    for (claim, select), wires in zip(searches, client.select(*(select for _claim, select in searches))):
        if select.where:
            guards.append(guard(select, wires))
        columns = [client.schema.column(claim.table, name) for name in claim.columns]
        for wire in wires:
            values = {column.name: column.to_native(wire[column.name]) for column in columns}
            name = UniqueName(claim.kind, claim.name(values))
            if name in wanted and (wanted[name] != claim or not claim.unique):
                uuid = wire["_uuid"][1]
                holders.setdefault((name, uuid), NameHolder(name, claim, uuid, values))
    return list(holders.values()), guards


def _searches(wanted: Mapping[UniqueName, NameSource]) -> list[tuple[NameSource, Select]]:
    """Return the selects for the rows that could have the wanted names, each with the way in which they would."""
    conditions: dict[NameSource, list[Any]] = {}
    for name, claim in wanted.items():
        for rival, where in rivals(name, claim):
            conditions.setdefault(rival, []).append(where)
    searches = []
    for rival, wheres in conditions.items():
        if len(wheres) > MANY:
            wheres = [()]
        searches += [(rival, Select(rival.table, where, ("_uuid", *rival.columns))) for where in wheres]
    return searches


def _after(desired: Desired, before: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of a row after the task."""
    values = dict(before)
    for name, value in desired.columns.items():
        values[name] = {**(before.get(name) or {}), **value} if isinstance(value, dict) else value
    for child in desired.entity.children:
        if child.option in desired.children:
            values[child.column] = desired.children[child.option]
    return values
