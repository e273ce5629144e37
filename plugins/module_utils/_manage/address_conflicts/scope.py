# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the part of a network that a task concerns, so that it reads no more."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from ..._base.addresses import ips_of
from .model import AddressModel
from .rows import (
    BALANCER,
    COLUMNS,
    DHCP,
    DHCP_COLUMNS,
    GROUP,
    NAT,
    POLICY,
    PORT,
    ROUTE,
    ROUTER,
    ROUTER_PORT,
    SWITCH,
    AddressRows,
    Operation,
    Table,
    uuid_of,
)

Uuids = Mapping[str, Collection[str]]  # by table
_HELD = {ROUTER_PORT: "ports", NAT: "nat", ROUTE: "static_routes", POLICY: "policies"}  # the columns of a router


@dataclass
class ConflictScope:
    """The rows to judge, by uuid.

    :param links: the router ports at which all NAT rules and load balancers are judged.
    :param services: the NAT rules, load balancers, routes and policies that are judged at all router ports.
    :param balancing: the switches that have one of these load balancers.
    :param emptied: the switches that lose ports.
    """

    switches: set[str] = field(default_factory=set)
    routers: set[str] = field(default_factory=set)
    dhcp: set[str] = field(default_factory=set)
    links: set[str] = field(default_factory=set)
    services: set[str] = field(default_factory=set)
    balancing: set[str] = field(default_factory=set)
    emptied: set[str] = field(default_factory=set)


def whole_site(rows: AddressRows) -> ConflictScope:
    """Return the scope of all rows."""
    uuids = {table: set(rows.everything(table)) for table in COLUMNS}
    return ConflictScope(
        uuids[SWITCH], uuids[ROUTER], uuids[DHCP], uuids[ROUTER_PORT], uuids[NAT] | uuids[BALANCER], uuids[SWITCH]
    )


def concerns_addresses(operation: Operation) -> bool:
    """Whether an operation writes a column that a rule reads."""
    columns = COLUMNS.get(operation.get("table", ""))
    if columns is None or operation["op"] in ("insert", "delete"):
        return columns is not None
    return any(name in columns and name != "external_ids" for name in _columns(operation))


def _columns(operation: Operation) -> list[str]:
    return [*operation.get("row", ()), *(mutation[0] for mutation in operation.get("mutations", ()))]


def scope_of(site: AddressModel, operations: Collection[Operation], listed: Uuids, follow: bool) -> ConflictScope:
    """Return the scope of a task.

    :param listed: further rows to judge, although they do not change.
    :param follow: also read the routers of a switch whose ports change, for the NAT rules and load balancers that have
        their addresses.
    """
    rows, scope = site.rows, ConflictScope()
    written: dict[str, set[str]] = {table: set() for table in COLUMNS}
    readdressed, offered = set(), set()
    for operation in operations:
        if operation["op"] == "delete":
            continue
        table, uuid = operation["table"], uuid_of(operation)
        written[table].add(uuid)
        if table == PORT and operation["op"] != "insert" and "addresses" in _columns(operation):
            readdressed.add(uuid)
        elif table == DHCP and operation["op"] != "insert":
            offered.add(uuid)
        elif table == SWITCH and any(
            mutation[:2] == ["ports", "delete"] for mutation in operation.get("mutations", ())
        ):
            scope.emptied.add(uuid)
        if table in (SWITCH, ROUTER, GROUP):
            written[BALANCER].update(_added(operation, "load_balancer"))
            for group in rows.get(GROUP, _added(operation, "load_balancer_group")).values():
                written[BALANCER].update(group.get("load_balancer") or ())
    named = {
        table: uuids.union(listed.get(table, ())) if table in listed else uuids for table, uuids in written.items()
    }

    changed = rows.find(SWITCH, "ports", written[PORT])
    users = [uuid for column in DHCP_COLUMNS for uuid in rows.find(PORT, column, offered)]
    links = [row.get("name", "") for row in rows.get(ROUTER_PORT, named[ROUTER_PORT]).values()]
    scope.switches = {*named[SWITCH], *changed, *rows.find(SWITCH, "ports", users), *site.switches_at(links)}
    scope.dhcp, scope.links = named[DHCP], set(written[ROUTER_PORT])

    losing = {*scope.emptied, *rows.find(SWITCH, "ports", readdressed)} if follow else set()
    scope.balancing.update(losing)
    for switch in site.switches(rows.get(SWITCH, scope.switches)):
        ports = written[PORT]
        scope.links.update(
            link.uuid
            for port, link in switch.links.items()
            if switch.uuid in losing or (follow and (switch.open or port in ports))
        )
        if switch.open and switch.links and not follow:
            named[NAT] = {
                *named[NAT],
                *rows.find(
                    NAT,
                    "external_ip",
                    [ip for port in ports if port in switch.ports for ip in ips_of(switch.entries(port))],
                ),
            }

    scope.services = named[NAT] | named[BALANCER] | written[ROUTE] | written[POLICY]
    held = {**named, ROUTER_PORT: named[ROUTER_PORT] | scope.links}
    scope.routers = {
        *written[ROUTER],
        *(uuid for table, column in _HELD.items() for uuid in rows.find(ROUTER, column, held[table])),
    }
    scope.routers.update(_balancing(rows, ROUTER, named[BALANCER]))
    scope.balancing.update(_balancing(rows, SWITCH, named[BALANCER]))
    return scope


def _added(operation: Operation, column: str) -> list[str]:
    """Return the uuids that an operation writes into a column."""
    wires = [wire for name, mutator, wire in operation.get("mutations", ()) if (name, mutator) == (column, "insert")]
    wires += [operation["row"][column]] if column in operation.get("row", ()) else []
    return [atom[1] for wire in wires for atom in (wire[1] if wire[0] == "set" else [wire])]


def _balancing(rows: AddressRows, table: str, balancers: Collection[str]) -> Table:
    """Return the switches or routers that have one of some load balancers."""
    return {
        **rows.find(table, "load_balancer", balancers),
        **rows.find(table, "load_balancer_group", rows.find(GROUP, "load_balancer", balancers)),
    }
