# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the part of a network that a task concerns, so that it reads no more."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from ..._base.addresses import ips_of
from .model import AddressModel, Switch, holders_of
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
    Table,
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
    :param claiming: the names of the router ports at whose switches external addresses and VIPs are judged. Judging
        adds to them, so that the rows before a change are judged at the same switches.
    """

    switches: set[str] = field(default_factory=set)
    routers: set[str] = field(default_factory=set)
    dhcp: set[str] = field(default_factory=set)
    links: set[str] = field(default_factory=set)
    services: set[str] = field(default_factory=set)
    balancing: set[str] = field(default_factory=set)
    emptied: set[str] = field(default_factory=set)
    claiming: set[str] = field(default_factory=set)

    def extend(self, other: ConflictScope) -> None:
        """Add the rows of another scope."""
        for name, uuids in vars(other).items():
            getattr(self, name).update(uuids)


def whole_site(rows: AddressRows) -> ConflictScope:
    """Return the scope of all rows."""
    uuids = {table: set(rows.everything(table)) for table in COLUMNS}
    return ConflictScope(
        switches=uuids[SWITCH],
        routers=uuids[ROUTER],
        dhcp=uuids[DHCP],
        links=uuids[ROUTER_PORT],
        services=uuids[NAT] | uuids[BALANCER],
        balancing=uuids[SWITCH],
    )


def scope_of(site: AddressModel, listed: Uuids, follow: bool) -> ConflictScope:
    """Return the scope of the task whose changes a model shows.

    :param listed: further rows to judge, although they do not change.
    :param follow: also read the routers of a switch whose ports change, for the NAT rules and load balancers that have
        their addresses.
    """
    rows = site.rows
    written = _written_rows(rows)
    named = {table: uuids.union(listed.get(table, ())) for table, uuids in written.items() if table != PORT}
    scope = ConflictScope(
        switches=_concerned_switches(site, written[PORT], named),
        dhcp=named[DHCP],
        links=set(written[ROUTER_PORT]),
        emptied=set(rows.changes.taken_out(SWITCH, "ports")),
    )
    if follow:
        readdressed = rows.changes.updated_in(PORT, "addresses")
        losing = scope.emptied.union(rows.find(SWITCH, "ports", readdressed))  # these switches can lose addresses
        scope.balancing.update(losing)
        for switch in site.switches(rows.get(SWITCH, scope.switches)):
            scope.links.update(_concerned_links(switch, written[PORT], named[ROUTER_PORT], switch.uuid in losing))
    else:
        for switch in site.switches(rows.get(SWITCH, scope.switches)):
            named[NAT].update(_rules_with_addresses_of(rows, switch, written[PORT]))
    scope.services = named[NAT] | named[BALANCER] | written[ROUTE] | written[POLICY]

    scope.routers = set(written[ROUTER])
    held = {**named, ROUTER_PORT: named[ROUTER_PORT] | scope.links}
    for table, column in _HELD.items():
        scope.routers.update(rows.find(ROUTER, column, held[table]))
    scope.routers.update(holders_of(rows, ROUTER, named[BALANCER]))
    scope.balancing.update(holders_of(rows, SWITCH, named[BALANCER]))
    return scope


def _written_rows(rows: AddressRows) -> dict[str, set[str]]:
    """Return the uuids of the written rows by table. A load balancer also counts if it is attached to something."""
    changes = rows.changes
    written = {table: set(changes.written(table)) for table in COLUMNS}
    groups: set[str] = set()
    for table in (SWITCH, ROUTER, GROUP):
        written[BALANCER].update(*changes.added(table, "load_balancer").values())
        groups.update(*changes.added(table, "load_balancer_group").values())
    for group in rows.get(GROUP, groups).values():
        written[BALANCER].update(group.get("load_balancer") or ())
    return written


def _concerned_switches(site: AddressModel, written_ports: set[str], named: Uuids) -> set[str]:
    """Return the named switches, and those with written ports, changed DHCP options or named router ports."""
    rows = site.rows
    switches = {*named[SWITCH], *rows.find(SWITCH, "ports", written_ports)}
    served_ports: list[str] = []
    for column in DHCP_COLUMNS:
        served_ports += rows.find(PORT, column, rows.changes.updated(DHCP))
    link_names = [row.get("name", "") for row in rows.get(ROUTER_PORT, named[ROUTER_PORT]).values()]
    return switches.union(rows.find(SWITCH, "ports", served_ports), site.switches_at(link_names))


def _concerned_links(switch: Switch, written_ports: set[str], own_links: set[str], loses_addresses: bool) -> list[str]:
    """Return the router ports of a switch at which NAT rules and load balancers are judged.

    Judging one of them compares all addresses in the switch, so a shared uplink needs only the task's own.
    """
    links = [link.uuid for link in switch.links.values()]
    written = written_ports.intersection(switch.ports)
    if loses_addresses or (switch.has_unknown_hosts and not written.issubset(switch.links)):
        return links
    if switch.has_unknown_hosts and not written:
        return [uuid for uuid in links if uuid in own_links] or links
    return [link.uuid for port, link in switch.links.items() if port in written]


def _rules_with_addresses_of(rows: AddressRows, switch: Switch, ports: set[str]) -> Table:
    """Return the NAT rules whose external address one of some ports has in an external network."""
    if not switch.has_unknown_hosts or not switch.links:
        return {}
    addresses = []
    for port in ports.intersection(switch.ports):
        addresses += ips_of(switch.entries(port))
    return rows.find(NAT, "external_ip", addresses)
