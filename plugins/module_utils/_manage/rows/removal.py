# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the harm that the removal of rows does to rows that name them in a text.

The server only knows references by uuid.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ..._base.ovsdb.client import Client, Select
from ..._ovn.match.task import sets_in
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.releases import older
from ..._ovn.tables.text_references import TEXT_REFERENCES
from .current import Current
from .desired import Desired
from .names import names_of, of_uuid

# The columns with match expressions, which can contain the names of address sets and port groups.
_MATCHES = (
    ("ACL", "match"),
    ("QoS", "match"),
    ("Logical_Router_Policy", "match"),
    ("NAT", "match"),
    ("Mirror_Rule", "match"),
)


class Removed(NamedTuple):
    """A row that a task removes."""

    table: str
    name: str


class Dependent(NamedTuple):
    """A row without which `ovn-northd` would work again, after the row that it names was removed."""

    table: str
    uuid: str
    names: str  # the row that it names


def check_removal(client: Client, desired: Desired, current: Current) -> None:
    """Find the rows that must be removed together with a row, and warn about what no longer works."""
    row, table = current.row, desired.entity.table
    if row is None or desired.entity.database != "OVN_Northbound":
        return
    removed = {
        row.uuid: Removed(table, row.values.get("name") or ""),
        **(router_ports(client, row.uuid) if table == "Logical_Router" else {}),
    }
    for dependent in dependents(client, removed):
        current.dependents.append((dependent.table, dependent.uuid))
        current.warnings.append(
            f"{desired}: a {dependent.table} of {dependent.names} is removed as well, "
            "since ovn-northd stops without the port"
        )
    current.warnings += warnings(client, removed)


def router_ports(client: Client, uuid: str) -> dict[str, Removed]:
    """Return the ports of a router by uuid."""
    (router,) = client.select(of_uuid(Ref("Logical_Router", "ports"), uuid))[0]
    ports = [
        (Ref("Logical_Router_Port"), port)
        for port in client.schema.column("Logical_Router", "ports").to_native(router["ports"])
    ]
    return {port: Removed("Logical_Router_Port", name) for port, name in names_of(client, ports).items()}


def dependents(client: Client, removed: Mapping[str, Removed]) -> Iterator[Dependent]:
    """Return the remaining rows with which `ovn-northd` stops after the removal.

    :param removed: the removed rows by uuid.
    """
    schema = client.schema
    for table, reference in (
        (table, reference) for table, references in TEXT_REFERENCES.items() for reference in references
    ):
        since, until = reference.vital_since, reference.vital_until
        names = {row.name for row in removed.values() if row.table == reference.target.table}
        is_vital = (since and not older(schema.name, since, schema.version)) or (
            until and older(schema.name, until, schema.version)
        )
        for wire in client.select(Select(table, (), ("_uuid", reference.column)))[0] if names and is_vital else ():
            if wire[reference.column] in names and wire["_uuid"][1] not in removed:
                yield Dependent(table, wire["_uuid"][1], f'{reference.target.table} "{wire[reference.column]}"')


def warnings(client: Client, removed: Mapping[str, Removed]) -> Iterator[str]:
    """Return warnings about what no longer works without the removed rows."""
    yield from _skipped_rules(client, removed)
    yield from _unlimited(client, removed)
    selects = [
        Select(row.table, (("_uuid", "==", ["uuid", uuid]),), ("variables",))
        for uuid, row in removed.items()
        if row.table == "Chassis_Template_Var"
    ]
    if any(row["variables"][1] for rows in client.select(*selects) for row in rows):
        yield (
            "Chassis_Template_Var: ovn-controller crashes if the removed variables are created again while it runs;"
            " to remove them for a while, set variables to {} instead"
        )


def _unlimited(client: Client, removed: Mapping[str, Removed]) -> Iterator[str]:
    meters = {row.name for row in removed.values() if row.table == "Meter"}
    users = [
        (table, reference)
        for table, references in TEXT_REFERENCES.items()
        for reference in references
        if meters and reference.target.table == "Meter"
    ]
    columns = [client.schema.column(table, reference.column) for table, reference in users]
    results = client.select(*(Select(column.table, (), ("_uuid", column.name)) for column in columns))
    for (table, reference), column, rows in zip(users, columns, results):
        for row in rows:
            for name in (
                meters.intersection(reference.found({column.name: column.to_native(row[column.name])}))
                if row["_uuid"][1] not in removed
                else ()
            ):
                yield f'Meter "{name}" is still used by {table} {row["_uuid"][1]}, which OVN no longer limits'
                return


def _skipped_rules(client: Client, removed: Mapping[str, Removed]) -> Iterator[str]:
    names = {(row.table, row.name) for row in removed.values() if row.table in ("Address_Set", "Port_Group")}
    columns = [(table, column) for table, column in _MATCHES if names and client.schema.has(table, column)]
    users: dict[tuple[str, str], list[str]] = {}
    for (table, column), rows in zip(
        columns, client.select(*(Select(table, (), ("_uuid", column)) for table, column in columns))
    ):
        for row in rows:
            for name in names.intersection(sets_in(str(row[column]))) if row["_uuid"][1] not in removed else ():
                users.setdefault(name, []).append(f"{table} {row[column]!r}")
    for (kind, set_name), found in users.items():
        yield (
            f'{kind} "{set_name}" is still used by {len(found)} matches, for instance of {found[0]}; '
            "OVN skips these rules until it exists again"
        )
