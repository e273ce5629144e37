# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rows with which ovn-northd would write two equal rows to the Southbound, such as two with the same name."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import MANY, Client, Select, guard
from ..._ovn.tables.southbound_names import LEFT, PROBLEMS, TABLES, NameSource, UniqueName, is_reserved, names, rivals
from .current import StoredRow
from .desired import Desired

_RESERVED = 'ovn-northd creates {} "{}" in the Southbound itself; choose another name'


class NameHolder(NamedTuple):
    """An existing row that has a name because of its `values`."""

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
    if before and not desired.children and desired.columns.items() <= before.items():
        return {}
    known = names(table, before) if before else {}
    return {name: claim for name, claim in names(table, _after(desired, before or {})).items() if name not in known}


def holders(
    client: Client, wanted: Mapping[UniqueName, NameSource]
) -> tuple[list[tuple[UniqueName, NameHolder]], list[tuple[Select, list[dict[str, Any]]]]]:
    """Return the existing rows that have the wanted names, and the selects that found them, with their results."""
    origins: dict[NameSource, list[Any]] = {}
    for name, own in wanted.items():
        for claim, origin in rivals(name, own):
            origins.setdefault(claim, []).append(origin)
    searches: list[tuple[NameSource, Select]] = []
    for claim, conditions in origins.items():
        searches += [
            (claim, Select(claim.table, where, ("_uuid", *claim.columns)))
            for where in (conditions if len(conditions) <= MANY else [()])
        ]
    found: dict[tuple[UniqueName, str], NameHolder] = {}
    looked_up = []
    for (claim, select), wires in zip(searches, client.select(*(select for _claim, select in searches))):
        if select.where:
            looked_up.append((select, wires))
        for wire in wires:
            values = {
                column: client.schema.column(claim.table, column).to_native(wire[column]) for column in claim.columns
            }
            name = UniqueName(claim.kind, claim.name(values))
            if name in wanted and (wanted[name] != claim or not claim.unique):
                found.setdefault((name, wire["_uuid"][1]), NameHolder(claim, wire["_uuid"][1], values))
    return [(name, holder) for (name, _uuid), holder in found.items()], looked_up


def clashes(
    client: Client, rows: Iterable[tuple[str, Desired, Optional[StoredRow]]], removed: Container[str] = ()
) -> tuple[list[tuple[str, str]], list[dict[str, Any]]]:
    """Return the rows of a task whose new names other rows already have, with a message for each, and the guards
    against concurrent changes.

    :param rows: each row with its path and the existing row.
    :param removed: the uuids of rows that the same transaction removes.
    """
    found: list[tuple[str, str]] = []
    owners: dict[UniqueName, str] = {}
    claims: dict[UniqueName, NameSource] = {}
    known: dict[str, tuple[str, Desired]] = {}
    for path, desired, row in rows:
        if row:
            known[row.uuid] = path, desired
        for name, claim in new_names(desired, row.values if row else None).items():
            first = owners.setdefault(name, path)
            if claims.setdefault(name, claim) != claim or (first != path and not claim.unique):
                found.append((path, PROBLEMS[name.kind].format(name=name.name, other=first)))
    found += [(path, _RESERVED.format(name.kind, name.name)) for name, path in owners.items() if is_reserved(name)]
    existing, looked_up = holders(client, claims)
    for name, holder in existing:
        path, other = known.get(holder.uuid, ("", None))
        if other and path == owners[name]:
            continue
        label = f'{holder.claim.table} "{holder.values["name"]}" of the database'
        if holder.uuid not in removed and (
            other is None or name in names(holder.claim.table, _after(other, holder.values))
        ):
            found.append((owners[name], PROBLEMS[name.kind].format(name=name.name, other=label)))
        elif holder.claim.has_group(holder.values):
            found.append((owners[name], LEFT.format(name=name.name, other=label)))
    return found, [guard(*search) for search in looked_up]


def _after(desired: Desired, before: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of a row after the task."""
    inline = {
        child.column: desired.children[child.option]
        for child in desired.entity.children
        if child.option in desired.children
    }
    columns = {
        name: {**(before.get(name) or {}), **value} if isinstance(value, dict) else value
        for name, value in desired.columns.items()
    }
    return {**before, **columns, **inline}
