# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the harm that the removal of rows does to rows that name them in a text.

The server only knows references by uuid.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from itertools import chain
from typing import NamedTuple

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import by_uuid
from ..._base.ovsdb.schema import Schema
from ..._ovn.match.acl_terms import MATCH_TABLES
from ..._ovn.match.task import sets_in
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.releases import older
from ..._ovn.tables.text_references import TEXT_REFERENCES, TextReference
from .current import Current
from .desired import Desired
from .names import WireRow, names_of, of_uuid


class Removed(NamedTuple):
    """A row that a task removes."""

    table: str
    name: str


class Dependent(NamedTuple):
    """A row that names a removed row, and with which `ovn-northd` would therefore stop."""

    table: str
    uuid: str
    names: str  # the row that it names


def check_removal(client: Client, desired: Desired, current: Current) -> None:
    """Find the rows that must be removed together with a row, and warn about what no longer works."""
    row = current.row
    if row is None or desired.entity.database != "OVN_Northbound":
        return
    removed = {row.uuid: Removed(desired.entity.table, row.values.get("name") or "")}
    if desired.entity.table == "Logical_Router":
        removed.update(router_ports(client, row.uuid))
    if desired.entity.table == "Port_Group":
        removed.update(dict.fromkeys(_references(client, "Port_Group", row.uuid, "acls"), Removed("ACL", "")))
    for dependent in dependents(client, removed):
        current.dependents.append((dependent.table, dependent.uuid))
    current.warnings += warnings(client, removed)


def check_rename(client: Client, desired: Desired, current: Current) -> None:
    """Warn about the rows that still use the old name. For them, the row is gone."""
    row = current.row
    if row is None or desired.entity.database != "OVN_Northbound":
        return
    old_name = row.values.get("name")  # some tables keep it in external_ids, where no rule can use it
    if old_name:
        current.warnings += warnings(client, {row.uuid: Removed(desired.entity.table, old_name)})


def router_ports(client: Client, uuid: str) -> dict[str, Removed]:
    """Return the ports of a router by uuid."""
    ports = [(Ref("Logical_Router_Port"), port) for port in _references(client, "Logical_Router", uuid, "ports")]
    return {port: Removed("Logical_Router_Port", name) for port, name in names_of(client, ports).items()}


def _references(client: Client, table: str, uuid: str, column: str) -> list[str]:
    """Return the uuids in a column; none if another client has just removed the row."""
    (wires,) = client.select(of_uuid(Ref(table, column), uuid))
    return [target for wire in wires for target in client.schema.column(table, column).to_native(wire[column])]


def dependents(client: Client, removed: Mapping[str, Removed]) -> Iterator[Dependent]:
    """Return the remaining rows with which `ovn-northd` stops after the removal.

    :param removed: the removed rows by uuid.
    """
    for table, reference in _text_references():
        names = {row.name for row in removed.values() if row.table == reference.target.table}
        if not names or not _is_vital(reference, client.schema):
            continue
        for wire in client.select(Select(table, (), ("_uuid", reference.column)))[0]:
            if wire[reference.column] in names and wire["_uuid"][1] not in removed:
                yield Dependent(table, wire["_uuid"][1], f'{reference.target.table} "{wire[reference.column]}"')


def _text_references() -> Iterator[tuple[str, TextReference]]:
    """Return each column whose text names a row, with its table."""
    for table, references in TEXT_REFERENCES.items():
        for reference in references:
            yield table, reference


def _is_vital(reference: TextReference, schema: Schema) -> bool:
    """Whether `ovn-northd` of this release stops if the named row is missing."""
    if reference.vital_since and not older(schema.name, reference.vital_since, schema.version):
        return True
    return bool(reference.vital_until) and older(schema.name, reference.vital_until, schema.version)


def warnings(
    client: Client, removed: Mapping[str, Removed], rewritten: Container[tuple[str, str]] = ()
) -> Iterator[Diagnostic]:
    """Return warnings about what no longer works without the removed rows.

    :param rewritten: the uuid and name of each column that gets a new value at the same time.
    """
    yield from _skipped_rules(client, removed)
    yield from _used_meter(client, removed, rewritten)
    yield from _template_variables(client, removed)


def _skipped_rules(client: Client, removed: Mapping[str, Removed]) -> Iterator[Diagnostic]:
    """Return a warning for each removed address set and port group that a match still names."""
    sets = {(row.table, row.name) for row in removed.values() if row.table in ("Address_Set", "Port_Group")}
    if not sets:
        return
    tables = [table for table in MATCH_TABLES if client.schema.has(table, "match")]
    results = client.select(*(Select(table, (), ("_uuid", "match")) for table in tables))
    users: dict[tuple[str, str], list[str]] = {}
    for table, wires in zip(tables, results):
        for wire in _remaining(wires, removed):
            for used_set in sets.intersection(sets_in(wire["match"])):
                users.setdefault(used_set, []).append(f"{table} {wire['match']!r}")
    for (kind, name), matches in users.items():
        yield Diagnostic(
            "removed_row_in_use",
            f'{kind} "{name}"',
            f"is still used by {len(matches)} matches, for instance of {matches[0]}; OVN skips these rules until "
            "it exists again",
        )


def _used_meter(
    client: Client, removed: Mapping[str, Removed], rewritten: Container[tuple[str, str]]
) -> Iterator[Diagnostic]:
    """Return a warning for the first row that still names a removed meter."""
    meters = {row.name for row in removed.values() if row.table == "Meter"}
    if not meters:
        return
    users = [(table, reference) for table, reference in _text_references() if reference.target.table == "Meter"]
    results = client.select(*(Select(table, (), ("_uuid", reference.column)) for table, reference in users))
    for (table, reference), wires in zip(users, results):
        column = client.schema.column(table, reference.column)
        for wire in _remaining(wires, removed):
            if (wire["_uuid"][1], column.name) in rewritten:
                continue
            for name in meters.intersection(reference.found({column.name: column.to_native(wire[column.name])})):
                yield Diagnostic(
                    "removed_row_in_use",
                    f'Meter "{name}"',
                    f"is still used by {table} {wire['_uuid'][1]}, which OVN no longer limits",
                )
                return


def _template_variables(client: Client, removed: Mapping[str, Removed]) -> Iterator[Diagnostic]:
    uuids = [uuid for uuid, row in removed.items() if row.table == "Chassis_Template_Var"]
    results = client.select(*(Select("Chassis_Template_Var", by_uuid(uuid), ("variables",)) for uuid in uuids))
    if any(wire["variables"][1] for wire in chain.from_iterable(results)):
        yield Diagnostic(
            "template_variables_removed",
            "Chassis_Template_Var",
            "ovn-controller crashes if the removed variables are created again while it runs",
            "to remove them for a while, set variables to {} instead",
        )


def _remaining(wires: list[WireRow], removed: Mapping[str, Removed]) -> list[WireRow]:
    return [wire for wire in wires if wire["_uuid"][1] not in removed]
