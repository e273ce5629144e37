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
from .raw import PHYSICAL_SWITCH_KEY, SourcedDocument

PORTS = "Logical_Switch_Port"
SWITCHES = "Logical_Switch"
ROUTERS = "Logical_Router"
ROUTER_PORTS = "Logical_Router_Port"
_COLUMNS = {
    PORTS: ("name", "type", "addresses", "up"),
    SWITCHES: ("name",),
    ROUTERS: ("name",),
    ROUTER_PORTS: ("name",),
    "Load_Balancer": ("name",),
    "Port_Group": ("name",),
    "Address_Set": ("name",),
    "Meter": ("name",),
    "Copp": ("name",),
    "DHCP_Options": (),
    "DNS": (),
}


class Own(NamedTuple):
    """The rows of a network's owner.

    :param names: the names of rows by table.
    :param ports: the names of its switch ports by uuid.
    :param running: the names of the ports that are up.
    :param unsecured: the names of the ports that may use any address.
    :param subnets: the address ranges of each subnet.
    :param dns_names: the further names of its workloads and load balancers.
    :param peers: the networks for which its router has a port.
    :param is_network: the module `network` has made them, not `topology`.
    """

    holdings: Holdings
    names: dict[str, set[str]]
    ports: dict[str, str]
    running: set[str]
    unsecured: set[str]
    subnets: dict[str, list[str]]
    dns_names: set[str]
    peers: set[str]
    is_network: bool


def marked_by(owner: str) -> tuple[tuple[str, str, Any], ...]:
    """Return the condition for the rows of an owner."""
    return (("external_ids", "includes", ["map", [[OWNER_KEY, owner]]]),)


def read_own(client: Client, owner: str) -> Own:
    """Read the rows of an owner in one consistent view."""
    selects = [Select(table, marked_by(owner), ("_uuid", "external_ids", *_COLUMNS[table])) for table in _COLUMNS]
    wires = dict(zip(_COLUMNS, client.select(*selects)))
    addresses = client.schema.column(PORTS, "addresses")
    holdings = Holdings()
    names: dict[str, set[str]] = {table: set() for table in _COLUMNS}
    dns_names: set[str] = set()
    is_network = False
    for table in _COLUMNS:
        for wire in wires[table]:
            ids = dict(wire["external_ids"][1])
            names[table].add(wire.get("name") or ids.get(NAME_KEY, ""))
            dns_names.update(ids.get(marks.NAMES, "").split())
            if marks.SUBNET in ids or marks.UPLINK in ids:
                is_network = True
            # a port that `topology` has made keeps its addresses too
            if table == PORTS and not wire["type"] and marks.WORKLOAD not in ids:
                first_entry = min(addresses.to_native(wire["addresses"]), default="")
                ids = {marks.WORKLOAD: wire["name"], marks.ADDRESSES: first_entry}
            _note(holdings, table, wire.get("name", ""), ids)
    ports = wires[PORTS]
    return Own(
        holdings=holdings,
        names=names,
        ports={port["_uuid"][1]: port["name"] for port in ports},
        running={port["name"] for port in ports if port["up"] is True},
        unsecured={port["name"] for port in ports if "unknown" in addresses.to_native(port["addresses"])},
        subnets=_subnets(wires[SWITCHES]),
        dns_names=dns_names,
        peers=_peers(wires[ROUTER_PORTS]),
        is_network=is_network,
    )


def _subnets(switches: list[dict[str, Any]]) -> dict[str, list[str]]:
    subnets = {}
    for wire in switches:
        ids = dict(wire["external_ids"][1])
        if marks.SUBNET in ids:
            subnets[ids[marks.SUBNET]] = ids.get(marks.CIDR, "").split()
    return subnets


def _peers(router_ports: list[dict[str, Any]]) -> set[str]:
    marks_of_ports = [dict(wire["external_ids"][1]) for wire in router_ports]
    return {ids[marks.PEER] for ids in marks_of_ports if marks.PEER in ids}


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
        holdings.held[UPLINK] = held
        holdings.switch = ids.get(marks.UPLINK)
        holdings.chassis = ids.get(marks.CHASSIS, "").split()
    elif table == SWITCHES:
        holdings.held["subnets", held.where] = held
    elif marks.LOAD_BALANCER in ids:
        holdings.held["load_balancers", ids[marks.LOAD_BALANCER]] = held


def new_names(rows: SourcedDocument, own: Own) -> dict[tuple[str, str], str]:
    """Return table and name of the rows that a network would create, each with the remedy if others have the name."""
    remedies = {}
    for table, row in _generated(rows):
        if row["name"] in own.names[table]:
            continue
        if table == PORTS and marks.WORKLOAD in _marks_of(row):
            remedies[table, row["name"]] = f"set port_prefix, or set {rows.key_of(row)}.port to another name"
        else:
            remedies[table, row["name"]] = "rename the entry or the network"
    return remedies


def _marks_of(row: Row) -> Mapping[str, Any]:
    return row.get("external_ids") or {}


def _generated(rows: SourcedDocument) -> Iterator[tuple[str, Row]]:
    """Return the named rows that were made from the user's keys, except for the switch of the physical network."""
    for option, kind in ROOTS.items():
        table = kind.entity.table
        for row in rows.generated(rows.document.get(option)):
            if rows.key_of(row) != PHYSICAL_SWITCH_KEY:
                yield table, row
            if table in (SWITCHES, ROUTERS):
                port_table = kind.branches["ports"].kind.entity.table
                for port in rows.generated(row["ports"]):
                    yield port_table, port


def repairs(rows: SourcedDocument) -> frozenset[str]:
    """Return the names of the shared rows of a network in which `document` sets no value."""
    shared = []
    for switch in rows.generated(rows.document.get("logical_switches")):
        if rows.key_of(switch) == PHYSICAL_SWITCH_KEY:
            shared += [switch, *switch["ports"]]
    return frozenset(row["name"] for row in shared if "name" in row and not rows.has_raw_values(row))
