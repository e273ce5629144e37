# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the names and addresses that a network has in the Northbound."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ..._base.addresses import parse_numbers
from ..._base.ovsdb.client import Client, Select
from ..._ovn import marks
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.named import NAME_KEY
from ..security_groups.text import Row
from ..topology.kinds import ROOTS
from .choices import UPLINK, Held, Holdings
from .raw import SourcedDocument

PORTS, SWITCHES, ROUTERS = "Logical_Switch_Port", "Logical_Switch", "Logical_Router"
_COLUMNS = {
    PORTS: ("name", "type", "addresses", "up"),
    **dict.fromkeys(
        (SWITCHES, ROUTERS, "Logical_Router_Port", "Load_Balancer", "Port_Group", "Address_Set"), ("name",)
    ),
    **dict.fromkeys(("DHCP_Options", "DNS"), ()),
}


class Own(NamedTuple):
    """The rows of a network's owner.

    :param names: the names of rows by table.
    :param ports: the names of its switch ports by uuid.
    :param running: the names of the ports that are up.
    :param unsecured: the names of the ports that may use any address.
    :param subnets: the address ranges of each subnet.
    :param is_network: the module `network` has made them, not `topology`.
    """

    holdings: Holdings
    names: dict[str, set[str]]
    ports: dict[str, str]
    running: set[str]
    unsecured: set[str]
    subnets: dict[str, list[str]]
    is_network: bool


def marked_by(owner: str) -> tuple[tuple[str, str, Any], ...]:
    """Return the condition for the rows of an owner."""
    return (("external_ids", "includes", ["map", [[OWNER_KEY, owner]]]),)


def read_own(client: Client, owner: str) -> Own:
    """Read the rows of an owner in one consistent view."""
    results = dict(
        zip(
            _COLUMNS,
            client.select(
                *(
                    Select(table, marked_by(owner), ("_uuid", "external_ids", *columns))
                    for table, columns in _COLUMNS.items()
                )
            ),
        )
    )
    holdings, names, is_network = Holdings(), {table: set[str]() for table in _COLUMNS}, False
    addresses = client.schema.column(PORTS, "addresses")
    for table, wires in results.items():
        for wire in wires:
            ids = dict(wire["external_ids"][1])
            names[table].add(wire.get("name") or ids.get(NAME_KEY, ""))
            is_network = is_network or marks.SUBNET in ids or marks.UPLINK in ids
            # a port that `topology` has made keeps its addresses too
            if table == PORTS and not wire["type"] and marks.WORKLOAD not in ids:
                ids = {
                    marks.WORKLOAD: wire["name"],
                    marks.ADDRESSES: next(iter(sorted(addresses.to_native(wire["addresses"]))), ""),
                }
            _note(holdings, table, wire.get("name", ""), ids)
    running = {wire["name"] for wire in results[PORTS] if wire["up"] is True}
    unsecured = {wire["name"] for wire in results[PORTS] if "unknown" in addresses.to_native(wire["addresses"])}
    of_switches = [dict(wire["external_ids"][1]) for wire in results[SWITCHES]]
    subnets = {ids[marks.SUBNET]: ids.get(marks.CIDR, "").split() for ids in of_switches if marks.SUBNET in ids}
    return Own(
        holdings,
        names,
        {wire["_uuid"][1]: wire["name"] for wire in results[PORTS]},
        running,
        unsecured,
        subnets,
        is_network,
    )


def _note(holdings: Holdings, table: str, name: str, ids: Mapping[str, str]) -> None:
    """Add what the marks of one row say."""
    if marks.ADDRESSES not in ids:
        return
    held = Held(ids.get(marks.SUBNET, "" if table == PORTS else "uplink"), *parse_numbers(ids[marks.ADDRESSES]))
    if table == PORTS and marks.WORKLOAD in ids:
        workload = holdings.ports[name] = ids[marks.WORKLOAD]
        holdings.held["workloads", workload] = held
        if marks.FLOATING_IPS in ids:
            holdings.held["floating_ips", workload] = Held("uplink", *parse_numbers(ids[marks.FLOATING_IPS]))
    elif table == ROUTERS:
        holdings.held[UPLINK], holdings.switch, holdings.chassis = (
            held,
            ids.get(marks.UPLINK),
            ids.get(marks.CHASSIS, "").split(),
        )
    elif table == SWITCHES:
        holdings.held["subnets", held.where] = held
    elif marks.LOAD_BALANCER in ids:
        holdings.held["load_balancers", ids[marks.LOAD_BALANCER]] = held


def new_names(rows: SourcedDocument, own: Own) -> dict[tuple[str, str], str]:
    """Return table and name of the rows that a network would create from its keys, each with the remedy if others have
    the name.
    """
    remedies = {}
    for table, row, key in _generated(rows):
        if row["name"] not in own.names[table]:
            is_workload = table == PORTS and key.startswith("workloads.")
            remedies[table, row["name"]] = (
                f"set {key}.port to another name" if is_workload else "rename the entry or the network"
            )
    return remedies


def _generated(rows: SourcedDocument) -> Iterator[tuple[str, Row, str]]:
    """Return the named rows that were made from the user's keys, except for the switch of the physical network."""
    for option, kind in ROOTS.items():
        table = kind.entity.table
        for row in rows.generated(rows.document.get(option)):
            if rows.key_of(row) != "uplink.network":
                yield table, row, rows.key_of(row)
            if table in (SWITCHES, ROUTERS):
                yield from (
                    (kind.branches["ports"].kind.entity.table, port, rows.key_of(port))
                    for port in rows.generated(row["ports"])
                )


def repairs(rows: SourcedDocument) -> frozenset[str]:
    """Return the names of the shared rows of a network in which `document` sets no value."""
    names: set[str] = set()
    for switch in rows.generated(rows.document.get("logical_switches")):
        if rows.key_of(switch) == "uplink.network":
            names.update(
                row["name"] for row in (switch, *switch["ports"]) if "name" in row and not rows.has_raw_values(row)
            )
    return frozenset(names)
