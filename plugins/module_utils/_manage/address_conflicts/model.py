# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Switches and routers with their addresses as numbers."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from functools import cached_property
from typing import NamedTuple, Optional

from ..._base.addresses import SubnetRange, host, is_link_local, number_of, parse_numbers, subnet_of
from ..._base.diagnostic import Diagnostic
from ..._ovn.relations import (
    address_entries,
    has_dynamic_addresses,
    has_unknown_addresses,
    is_gateway_port,
    load_balancers_of,
)
from ..._ovn.tables.named import NAME_KEY
from .rows import (
    BALANCER,
    FORWARDING,
    GROUP,
    NAT,
    PEER,
    POLICY,
    PORT,
    ROUTE,
    ROUTER,
    ROUTER_PORT,
    SWITCH,
    AddressRows,
    Row,
    Table,
)

# the types of ports that extend a switch to hosts without a port
_BRIDGES = frozenset({"localnet", "l2gateway", "vtep", "switch"})
_STRETCHED = ("interconn-ts", "dynamic-routing-vni")  # the keys of other_config that do the same

_OF_ROUTER = {NAT: "nat", BALANCER: "load_balancer", ROUTE: "static_routes", POLICY: "policies"}


class AddressConflict(NamedTuple):
    """Addresses that contradict each other.

    :param kind: the rule in words, for the result of `address_conflict_info`.
    :param rows: the uuids of the rows that have the addresses.
    :param next_hop: the address, if the conflict is that a router cannot use it as a next hop.
    :param address: the one that several rows have.
    """

    kind: str
    diagnostic: Diagnostic
    rows: tuple[str, ...]
    next_hop: str = ""
    address: str = ""


class RouterPort:
    """A router port."""

    def __init__(self, uuid: str, row: Row) -> None:
        self.uuid = uuid
        self.row = row
        self.name = row.get("name", "")
        self.ips = numbers(row.get("networks") or ())
        self.subnets = [subnet for subnet in subnets(row.get("networks") or ()) if not is_link_local(subnet.first)]
        self.enabled = row.get("enabled") is not False
        self.is_gateway = is_gateway_port(row)

    def reaches(self, address: int) -> bool:
        """Whether an address is in one of its subnets."""
        return any(subnet.has(address) for subnet in self.subnets)


class Use(NamedTuple):
    """An address in a NAT rule, a load balancer, a route or a policy.

    :param what: the role of the address and the name of the row, for messages.
    """

    address: int
    table: str
    uuid: str
    row: Row
    what: str


class RouterUse(NamedTuple):
    """An address that a router uses."""

    router: RouterAddresses
    use: Use


class Switch:
    """A switch with its ports.

    :ivar links: the router ports that attach to it, by the uuid of their switch port.
    :ivar physical: the name and the VLAN of each of its physical networks.
    :ivar open: hosts without a port can be in it, with any address.
    :ivar routed: all its subnets are those of its router ports.
    """

    def __init__(self, rows: AddressRows, uuid: str, row: Row) -> None:
        self._rows = rows
        self.uuid = uuid
        self.row = row
        self.name = row.get("name") or uuid
        self.config = row.get("other_config") or {}
        self.ports = rows.get(PORT, row.get("ports") or ())
        special_ports = {uuid: port for uuid, port in self.ports.items() if port.get("type")}
        peers = _router_type_ports(special_ports)
        self.links: dict[str, RouterPort] = {}
        for link_uuid, link in rows.find(ROUTER_PORT, "name", peers.keys() - {""}).items():
            self.links[peers[link["name"]]] = RouterPort(link_uuid, link)
        self.physical = _physical_networks(special_ports)
        has_bridge = any(port["type"] in _BRIDGES for port in special_ports.values())
        self.has_unknown_hosts = has_bridge or not self.config.keys().isdisjoint(_STRETCHED)
        self.subnets = sorted(set(subnets_of(self.links.values())))
        # A router that answers ARP requests for others, or whose port is still missing, can have further subnets.
        has_proxy = any(option(self.ports[uuid], "arp_proxy") for uuid in self.links)
        self.routed = not self.has_unknown_hosts and not has_proxy and len(self.links) == len(peers)

    def entries(self, uuid: str) -> list[str]:
        """Return the addresses of a port, with those that ovn-northd has assigned and those of its router port."""
        link = self.links.get(uuid)
        return address_entries(self.ports[uuid], link.row if link else None)

    def is_enabled(self, uuid: str) -> bool:
        """Whether a port and its router port are enabled."""
        return self.ports[uuid].get("enabled") is not False and (uuid not in self.links or self.links[uuid].enabled)

    def label(self, uuid: str) -> str:
        """Return the name of a port for messages; that of its router port if it has one."""
        if uuid in self.links:
            return f'router port "{self.links[uuid].name}"'
        return f'port "{self.ports[uuid].get("name")}"'

    def rows_of(self, uuids: Iterable[str]) -> tuple[str, ...]:
        """Return the uuids of some ports and of their router ports."""
        rows = []
        for uuid in uuids:
            rows.append(uuid)
            if uuid in self.links:
                rows.append(self.links[uuid].uuid)
        return tuple(rows)

    @cached_property
    def holders(self) -> dict[int, list[str]]:
        """The ports by IP address."""
        holders: dict[int, list[str]] = {}
        for uuid in self.ports:
            for address in set(numbers(self.entries(uuid))):
                holders.setdefault(address, []).append(uuid)
        return holders

    def lacks(self, address: int) -> bool:
        """Whether it is certain that no host in the switch has an address."""
        if address in self.holders or self._permitted is None:
            return False
        return not any(subnet.has(address) for subnet in self._permitted)

    @cached_property
    def _permitted(self) -> Optional[list[SubnetRange]]:
        """The further addresses that workloads may use; `None` if they may use any."""
        if not self.routed:
            return None
        # Incus reserves single addresses for instances that are stopped
        ranges = set(subnets(self.config.get("exclude_ips", "").split()))
        groups = self._rows.get(FORWARDING, self.row.get("forwarding_groups") or ())
        ranges.update(subnets(group.get("vip", "") for group in groups.values()))
        for uuid, port in self.ports.items():
            entries = self.entries(uuid)
            security = port.get("port_security") or []
            if _may_use_any_address(port, entries, security):
                return None
            if security != entries:
                for entry in security:
                    ranges.update(permitted(entry))
            if port.get("type") == "virtual":
                ranges.update(subnets(option(port, "virtual-ip").split(",")))
        return list(ranges)


def _router_type_ports(ports: Table) -> dict[str, str]:
    """Return the uuids of the ports of the type `router`, by the name of their router port."""
    return {option(port, "router-port"): uuid for uuid, port in ports.items() if port["type"] == "router"}


def _physical_networks(ports: Table) -> set[tuple[str, int]]:
    """Return the network name and the VLAN of each localnet port."""
    networks = set()
    for port in ports.values():
        if port["type"] == "localnet":
            networks.add((option(port, "network_name"), port.get("tag_request") or port.get("tag") or 0))
    return networks


def _may_use_any_address(port: Row, entries: list[str], security: list[str]) -> bool:
    """Whether the IP addresses of a port are not known."""
    if has_unknown_addresses(port):
        return True
    if has_dynamic_addresses(port) and not port.get("dynamic_addresses"):
        return True
    return not port.get("type") and not numbers([*entries, *security])


class RouterAddresses:
    """A router with its ports. Its other rows are read when they are first needed."""

    def __init__(self, rows: AddressRows, uuid: str, row: Row) -> None:
        self._rows = rows
        self.uuid = uuid
        self.row = row
        self.name = row.get("name") or uuid
        ports = rows.get(ROUTER_PORT, row.get("ports") or ())
        self.links = {uuid: RouterPort(uuid, port) for uuid, port in ports.items()}
        self.ips: dict[int, RouterPort] = {}
        self._subnets: dict[tuple[int, int], RouterPort] = {}  # by the first address and the size
        for link in self.links.values():
            self.ips.update(dict.fromkeys(link.ips, link))
            for subnet in link.subnets:
                self._subnets[subnet.first, subnet.last - subnet.first] = link
        self._sizes = sorted({size for _first, size in self._subnets})

    def link_to(self, address: int) -> Optional[RouterPort]:
        """Return the port with the smallest subnet that contains an address."""
        for size in self._sizes:
            link = self._subnets.get((address & ~size, size))
            if link:
                return link
        return None

    @cached_property
    def nat(self) -> Table:
        """The NAT rules, except those that translate nothing.

        Incus uses those to answer ARP requests for routed addresses.
        """
        rules = self._rows.get(NAT, self.row.get("nat") or ())
        return {uuid: row for uuid, row in rules.items() if row.get("external_ip") != row.get("logical_ip")}

    @cached_property
    def balancers(self) -> Table:
        """The load balancers, including those of groups."""
        return self._rows.get(BALANCER, balancers_of(self._rows, self.row))

    @cached_property
    def routes(self) -> Table:
        """The static routes."""
        return self._rows.get(ROUTE, self.row.get("static_routes") or ())

    @cached_property
    def route_next_hops(self) -> list[Use]:
        """The next hops of routes."""
        hops = []
        for uuid, row in self.routes.items():
            hops += _uses([row.get("nexthop")], ROUTE, uuid, row, f"next hop of route {row.get('ip_prefix')}")
        return hops

    @cached_property
    def next_hops(self) -> list[Use]:
        """The next hops of routes and policies."""
        hops = list(self.route_next_hops)
        for uuid, row in self._rows.get(POLICY, self.row.get("policies") or ()).items():
            if row.get("action") == "reroute":
                addresses = row.get("nexthops") or [row.get("nexthop")]
                hops += _uses(addresses, POLICY, uuid, row, f"next hop of policy {row.get('priority', 0)}")
        return hops

    @cached_property
    def external_ips(self) -> list[Use]:
        """The external addresses of NAT rules."""
        uses = []
        for uuid, row in self.nat.items():
            role = "SNAT address" if row.get("type") == "snat" else "floating IP"
            uses += _uses([row.get("external_ip")], NAT, uuid, row, f"{role} of {row.get('logical_ip')}")
        return uses

    @cached_property
    def claims(self) -> dict[str, list[Use]]:
        """The addresses for which the router answers ARP requests, other than its own, by the uuid of the port."""
        claims: dict[str, list[Use]] = {}
        for use in (*self.external_ips, *vips(self.balancers)):
            link = self.place_of(use)
            if link and use.address not in self.ips:
                claims.setdefault(link.uuid, []).append(use)
        return claims

    def place_of(self, use: Use) -> Optional[RouterPort]:
        """Return the port at which packets to an external address or a VIP arrive.

        With BGP, several routers can announce an address of another subnet.
        """
        link = self.link_to(use.address)
        if link or use.table != NAT or is_link_local(use.address) or option(self.row, "dynamic-routing") == "true":
            return link
        return self.links.get(use.row.get("gateway_port") or self._only_gateway)

    @cached_property
    def _only_gateway(self) -> str:
        gateways = [uuid for uuid, link in self.links.items() if link.is_gateway]
        return gateways[0] if len(gateways) == 1 else ""

    def routes_to(self, address: int) -> Iterator[tuple[SubnetRange, Row]]:
        """Return the routes that contain an address, except default routes."""
        return ((subnet, row) for subnet, row in self._prefixes if subnet.has(address))

    @cached_property
    def _prefixes(self) -> list[tuple[SubnetRange, Row]]:
        prefixes = []
        for row in self.routes.values():
            subnet = subnet_of(row.get("ip_prefix", ""))
            if subnet and row.get("policy") != "src-ip" and not is_default(row):
                prefixes.append((subnet, row))
        return prefixes


class AddressModel:
    """The switches and routers of a Northbound, each built when it is first needed."""

    def __init__(self, rows: AddressRows) -> None:
        self.rows = rows
        self._switches: dict[str, Switch] = {}
        self._routers: dict[str, RouterAddresses] = {}

    def switches(self, table: Table) -> list[Switch]:
        """Return some switches."""
        for uuid, row in table.items():
            if uuid not in self._switches:
                self._switches[uuid] = Switch(self.rows, uuid, row)
        return [self._switches[uuid] for uuid in table]

    def routers(self, table: Table) -> list[RouterAddresses]:
        """Return the enabled ones of some routers."""
        ports: list[str] = []
        for uuid in table.keys() - self._routers.keys():
            ports += table[uuid].get("ports") or ()
        self.rows.get(ROUTER_PORT, ports)  # reads all of them at once

        for uuid, row in table.items():
            if uuid not in self._routers:
                self._routers[uuid] = RouterAddresses(self.rows, uuid, row)
        return [self._routers[uuid] for uuid, row in table.items() if row.get("enabled") is not False]

    def attached(self, switch: Switch, *tables: str) -> list[tuple[RouterAddresses, RouterPort]]:
        """Return the enabled routers of a switch, each with its port.

        :param tables: those in which the rows of all these routers are read at once.
        """
        links = [link for uuid, link in switch.links.items() if switch.is_enabled(uuid)]
        self.routers(self.rows.find(ROUTER, "ports", [link.uuid for link in links]))  # reads all of them at once
        attached = []
        for link in links:
            for router in self.routers(self.rows.find(ROUTER, "ports", [link.uuid])):
                attached.append((router, link))
        for table in tables:
            uuids: list[str] = []
            for router, _link in attached:
                uuids += router.row.get(_OF_ROUTER[table]) or ()
            self.rows.get(table, uuids)
        return attached

    def switches_at(self, links: Collection[str]) -> Table:
        """Return the switches to which some router ports attach, given their names."""
        return self.rows.find(SWITCH, "ports", self.rows.find(PORT, PEER, links))


def option(row: Row, key: str) -> str:
    """Return the value of a key in `options`; empty if there is none."""
    return str((row.get("options") or {}).get(key, ""))


def is_default(route: Row) -> bool:
    """Whether a static route is a default route."""
    return str(route.get("ip_prefix", "")).endswith("/0")


def numbers(entries: Iterable[str]) -> list[int]:
    """Return the IP addresses in some elements of a column."""
    addresses: list[int] = []
    for entry in entries:
        _mac, ips = parse_numbers(entry)
        addresses += ips
    return addresses


def words(text: str) -> list[str]:
    """Return the elements of a value such as `{10.0.0.1, 10.0.0.2}`."""
    return re.findall(r"[^\s,{}]+", text)


def subnets(texts: Iterable[str]) -> list[SubnetRange]:
    """Return the valid ones of some subnets."""
    return [subnet for subnet in map(subnet_of, texts) if subnet]


def subnets_of(links: Iterable[RouterPort]) -> list[SubnetRange]:
    """Return the subnets of some router ports."""
    ranges = []
    for link in links:
        ranges += link.subnets
    return ranges


def permitted(entry: str) -> Iterator[SubnetRange]:
    """Return the addresses that an element of `port_security` permits.

    It permits a whole subnet if the host part is zero, otherwise one address.
    """
    for word in words(entry):
        address = number_of(word)
        if address is None:
            continue
        subnet = subnet_of(word) if "/" in word else None
        if subnet and subnet.first == address:
            yield subnet
        else:
            yield SubnetRange(address, address, word)


def dhcp_label(row: Row) -> str:
    """Return the name of DHCP options for messages."""
    name = (row.get("external_ids") or {}).get(NAME_KEY)
    return f'DHCP options "{name}" ({row.get("cidr")})' if name else f"DHCP options {row.get('cidr')}"


def balancers_of(rows: AddressRows, holder: Row) -> list[str]:
    """Read the load balancer groups of a switch or router, and return the uuids of all its load balancers."""
    return load_balancers_of(holder, rows.get(GROUP, holder.get("load_balancer_group") or ()))


def holders_of(rows: AddressRows, table: str, balancers: Collection[str]) -> Table:
    """Return the switches or routers that have one of some load balancers, directly or through a group."""
    directly = rows.find(table, "load_balancer", balancers)
    groups = rows.find(GROUP, "load_balancer", balancers)
    return {**directly, **rows.find(table, "load_balancer_group", groups)}


def vips(balancers: Table) -> Iterator[Use]:
    """Return the virtual addresses of load balancers."""
    for uuid, row in balancers.items():
        what = f'VIP of load balancer "{row.get("name") or uuid}"'
        yield from _uses(map(host, row.get("vips") or {}), BALANCER, uuid, row, what)


def targets(nat: Table, balancers: Table) -> Iterator[Use]:
    """Return the addresses to which NAT rules and load balancers send connections."""
    for uuid, row in nat.items():
        if row.get("type") != "snat":
            what = f"logical_ip of floating IP {row.get('external_ip')}"
            yield from _uses([row.get("logical_ip")], NAT, uuid, row, what)
    for uuid, row in balancers.items():
        backends = []
        for text in (row.get("vips") or {}).values():
            backends += [host(backend.strip()) for backend in text.split(",")]
        yield from _uses(backends, BALANCER, uuid, row, f'backend of load balancer "{row.get("name") or uuid}"')


def _uses(texts: Iterable[Optional[str]], table: str, uuid: str, row: Row, what: str) -> list[Use]:
    """Return a use for each different valid address in some texts."""
    addresses = dict.fromkeys(number_of(text or "") for text in texts)
    return [Use(address, table, uuid, row, what) for address in addresses if address is not None]
