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


class AddressConflict(NamedTuple):
    """Addresses that contradict each other.

    :param kind: the same for all findings of one rule.
    :param label: the row and the address, for a list of similar findings.
    :param rows: the uuids of the rows that have the addresses.
    """

    kind: str
    label: str
    text: str
    rows: tuple[str, ...]


class RouterPort:
    """A router port."""

    def __init__(self, uuid: str, row: Row) -> None:
        self.uuid, self.row, self.name = uuid, row, row.get("name", "")
        self.ips = numbers(row.get("networks") or ())
        self.subnets = [subnet for subnet in subnets(row.get("networks") or ()) if not is_link_local(subnet.first)]
        self.enabled = row.get("enabled") is not False


class Use(NamedTuple):
    """An address in a NAT rule, a load balancer, a route or a policy.

    :param what: the role of the address and the name of the row, for messages.
    """

    address: int
    table: str
    uuid: str
    row: Row
    what: str


class Switch:
    """A switch with its ports.

    :ivar links: the router ports that attach to it, by the uuid of their switch port.
    :ivar physical: the name and the VLAN of each of its physical networks.
    :ivar open: hosts without a port can be in it, with any address.
    """

    def __init__(self, rows: AddressRows, uuid: str, row: Row) -> None:
        self._rows, self.uuid, self.row, self.name = rows, uuid, row, row.get("name") or uuid
        self.config = row.get("other_config") or {}
        self.ports = rows.get(PORT, row.get("ports") or ())
        typed = {uuid: port for uuid, port in self.ports.items() if port.get("type")}
        peers = {option(port, "router-port"): uuid for uuid, port in typed.items() if port["type"] == "router"}
        self.links = {
            peers[link["name"]]: RouterPort(uuid, link)
            for uuid, link in rows.find(ROUTER_PORT, "name", peers.keys() - {""}).items()
        }
        localnets = [port for port in typed.values() if port["type"] == "localnet"]
        self.physical = {
            (option(port, "network_name"), port.get("tag_request") or port.get("tag") or 0) for port in localnets
        }
        self.open = any(port["type"] in _BRIDGES for port in typed.values()) or any(
            key in self.config for key in _STRETCHED
        )
        self.subnets = sorted({subnet for link in self.links.values() for subnet in link.subnets})
        # A router that answers ARP requests for others, or whose port is still missing, can have further subnets.
        self.routed = (
            not self.open
            and len(self.links) == len(peers)
            and not any(option(self.ports[uuid], "arp_proxy") for uuid in self.links)
        )

    def entries(self, uuid: str) -> list[str]:
        """Return the addresses of a port, with those that ovn-northd has assigned and those of its router port."""
        port = self.ports[uuid]
        entries: list[str] = port.get("addresses") or []
        if uuid in self.links:
            link = self.links[uuid].row
            return [*entries, " ".join([link.get("mac", ""), *(link.get("networks") or ())])]
        return [*entries, port["dynamic_addresses"]] if port.get("dynamic_addresses") and is_dynamic(port) else entries

    def is_enabled(self, uuid: str) -> bool:
        """Whether a port and its router port are enabled."""
        return self.ports[uuid].get("enabled") is not False and (uuid not in self.links or self.links[uuid].enabled)

    def label(self, uuid: str) -> str:
        """Return the name of a port for messages; that of its router port if it has one."""
        return (
            f'router port "{self.links[uuid].name}"' if uuid in self.links else f'port "{self.ports[uuid].get("name")}"'
        )

    def rows_of(self, uuids: Iterable[str]) -> tuple[str, ...]:
        """Return the uuids of some ports and of their router ports."""
        return tuple(
            one for uuid in uuids for one in ((uuid, self.links[uuid].uuid) if uuid in self.links else (uuid,))
        )

    @cached_property
    def holders(self) -> dict[int, list[str]]:
        """The ports by IP address."""
        found: dict[int, list[str]] = {}
        for uuid in self.ports:
            for address in set(numbers(self.entries(uuid))):
                found.setdefault(address, []).append(uuid)
        return found

    def lacks(self, address: int) -> bool:
        """Whether it is certain that no host in the switch has an address."""
        return (
            address not in self.holders
            and self._permitted is not None
            and not any(subnet.has(address) for subnet in self._permitted)
        )

    @cached_property
    def _permitted(self) -> Optional[list[SubnetRange]]:
        """The further addresses that workloads may use; `None` if they may use any."""
        if not self.routed:
            return None
        # Incus reserves single addresses for instances that are stopped
        found = set(subnets(self.config.get("exclude_ips", "").split()))
        found.update(
            subnets(
                group.get("vip", "")
                for group in self._rows.get(FORWARDING, self.row.get("forwarding_groups") or ()).values()
            )
        )
        for uuid, port in self.ports.items():
            entries, security = self.entries(uuid), port.get("port_security") or []
            unassigned = is_dynamic(port) and not port.get("dynamic_addresses")
            if "unknown" in entries or unassigned or (not port.get("type") and not numbers([*entries, *security])):
                return None
            if security != entries:
                found.update(subnet for entry in security for subnet in permitted(entry))
            found.update(subnets(option(port, "virtual-ip").split(",")) if port.get("type") == "virtual" else ())
        return list(found)


class RouterAddresses:
    """A router with its ports. Its other rows are read when they are first needed."""

    def __init__(self, rows: AddressRows, uuid: str, row: Row) -> None:
        self._rows, self.uuid, self.row, self.name = rows, uuid, row, row.get("name") or uuid
        self.links = {
            uuid: RouterPort(uuid, link) for uuid, link in rows.get(ROUTER_PORT, row.get("ports") or ()).items()
        }
        self.ips = {address: link for link in self.links.values() for address in link.ips}
        self._subnets = {
            (subnet.first, subnet.last - subnet.first): link for link in self.links.values() for subnet in link.subnets
        }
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
        """The NAT rules, except those that translate nothing: Incus uses them to answer ARP requests for routed
        addresses.
        """
        return {
            uuid: row
            for uuid, row in self._rows.get(NAT, self.row.get("nat") or ()).items()
            if row.get("external_ip") != row.get("logical_ip")
        }

    @cached_property
    def balancers(self) -> Table:
        """The load balancers, including those of groups."""
        return self._rows.get(BALANCER, balancers_of(self._rows, self.row))

    @cached_property
    def routes(self) -> Table:
        """The static routes."""
        return self._rows.get(ROUTE, self.row.get("static_routes") or ())

    @cached_property
    def next_hops(self) -> list[Use]:
        """The next hops of routes and policies."""
        found = [
            use
            for uuid, row in self.routes.items()
            for use in _uses([row.get("nexthop")], ROUTE, uuid, row, f"next hop of route {row.get('ip_prefix')}")
        ]
        for uuid, row in self._rows.get(POLICY, self.row.get("policies") or ()).items():
            hops = row.get("nexthops") or [row.get("nexthop")] if row.get("action") == "reroute" else []
            found += _uses(hops, POLICY, uuid, row, f"next hop of policy {row.get('priority', 0)}")
        return found

    @cached_property
    def external_ips(self) -> list[Use]:
        """The external addresses of NAT rules."""
        return [
            use
            for uuid, row in self.nat.items()
            for use in _uses(
                [row.get("external_ip")],
                NAT,
                uuid,
                row,
                f"{'SNAT address' if row.get('type') == 'snat' else 'floating IP'} of {row.get('logical_ip')}",
            )
        ]

    @cached_property
    def claims(self) -> dict[str, list[Use]]:
        """The addresses for which the router answers ARP requests, other than its own, by the uuid of the port."""
        found: dict[str, list[Use]] = {}
        for use in (*self.external_ips, *vips(self.balancers)):
            link = self.place_of(use)
            if link and use.address not in self.ips:
                found.setdefault(link.uuid, []).append(use)
        return found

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
        gateways = [
            uuid
            for uuid, link in self.links.items()
            if link.row.get("gateway_chassis") or link.row.get("ha_chassis_group")
        ]
        return gateways[0] if len(gateways) == 1 else ""

    def routes_to(self, address: int) -> Iterator[tuple[SubnetRange, Row]]:
        """Return the routes that contain an address, except default routes."""
        return ((subnet, row) for subnet, row in self._prefixes if subnet.has(address))

    @cached_property
    def _prefixes(self) -> list[tuple[SubnetRange, Row]]:
        routes = [row for row in self.routes.values() if row.get("policy") != "src-ip" and not is_default(row)]
        return [(subnet, row) for row in routes for subnet in subnets([row.get("ip_prefix", "")])]


class AddressModel:
    """The switches and routers of a Northbound, each built when it is first needed."""

    def __init__(self, rows: AddressRows) -> None:
        self.rows = rows
        self._switches: dict[str, Switch] = {}
        self._routers: dict[str, RouterAddresses] = {}

    def switches(self, table: Table) -> list[Switch]:
        """Return some switches."""
        self._switches.update(
            {uuid: Switch(self.rows, uuid, row) for uuid, row in table.items() if uuid not in self._switches}
        )
        return [self._switches[uuid] for uuid in table]

    def routers(self, table: Table) -> list[RouterAddresses]:
        """Return the enabled ones of some routers."""
        self._routers.update(
            {uuid: RouterAddresses(self.rows, uuid, row) for uuid, row in table.items() if uuid not in self._routers}
        )
        return [self._routers[uuid] for uuid, row in table.items() if row.get("enabled") is not False]

    def attached(self, switch: Switch) -> list[tuple[RouterAddresses, RouterPort]]:
        """Return the enabled routers of a switch, each with its port."""
        links = [link for uuid, link in switch.links.items() if switch.is_enabled(uuid)]
        self.rows.find(ROUTER, "ports", [link.uuid for link in links])  # reads all of them at once
        return [
            (router, link) for link in links for router in self.routers(self.rows.find(ROUTER, "ports", [link.uuid]))
        ]

    def switches_at(self, links: Collection[str]) -> Table:
        """Return the switches to which some router ports attach, given their names."""
        return self.rows.find(SWITCH, "ports", self.rows.find(PORT, PEER, links))


def option(row: Row, key: str) -> str:
    """Return the value of a key in `options`; empty if there is none."""
    return str((row.get("options") or {}).get(key, ""))


def is_dynamic(port: Row) -> bool:
    """Whether ovn-northd chooses an address of a switch port."""
    return any("dynamic" in entry for entry in port.get("addresses") or ())


def is_default(route: Row) -> bool:
    """Whether a static route is a default route."""
    return str(route.get("ip_prefix", "")).endswith("/0")


def numbers(entries: Iterable[str]) -> list[int]:
    """Return the IP addresses in some elements of a column."""
    return [address for entry in entries for address in parse_numbers(entry)[1]]


def words(text: str) -> list[str]:
    """Return the elements of a value such as `{10.0.0.1, 10.0.0.2}`."""
    return re.findall(r"[^\s,{}]+", text)


def subnets(texts: Iterable[str]) -> list[SubnetRange]:
    """Return the valid ones of some subnets."""
    return [subnet for subnet in map(subnet_of, texts) if subnet]


def permitted(entry: str) -> Iterator[SubnetRange]:
    """Return the addresses that an element of `port_security` permits: a whole subnet if the host part is zero,
    otherwise one address.
    """
    for word in words(entry):
        address = number_of(word)
        if address is not None:
            subnet = subnet_of(word) if "/" in word else None
            yield subnet if subnet and subnet.first == address else SubnetRange(address, address, word)


def dhcp_label(row: Row) -> str:
    """Return the name of DHCP options for messages."""
    name = (row.get("external_ids") or {}).get(NAME_KEY)
    return f'DHCP options "{name}" ({row.get("cidr")})' if name else f"DHCP options {row.get('cidr')}"


def balancers_of(rows: AddressRows, holder: Row) -> list[str]:
    """Return the uuids of the load balancers of a switch or router, including those of groups."""
    groups = rows.get(GROUP, holder.get("load_balancer_group") or ())
    return [uuid for row in (holder, *groups.values()) for uuid in row.get("load_balancer") or ()]


def vips(balancers: Table) -> Iterator[Use]:
    """Return the virtual addresses of load balancers."""
    for uuid, row in balancers.items():
        yield from _uses(
            map(host, row.get("vips") or {}), BALANCER, uuid, row, f'VIP of load balancer "{row.get("name") or uuid}"'
        )


def targets(nat: Table, balancers: Table) -> Iterator[Use]:
    """Return the addresses to which NAT rules and load balancers send connections."""
    for uuid, row in nat.items():
        if row.get("type") != "snat":
            yield from _uses(
                [row.get("logical_ip")], NAT, uuid, row, f"logical_ip of floating IP {row.get('external_ip')}"
            )
    for uuid, row in balancers.items():
        backends = [host(backend.strip()) for text in (row.get("vips") or {}).values() for backend in text.split(",")]
        yield from _uses(backends, BALANCER, uuid, row, f'backend of load balancer "{row.get("name") or uuid}"')


def _uses(texts: Iterable[Optional[str]], table: str, uuid: str, row: Row, what: str) -> list[Use]:
    return [
        Use(address, table, uuid, row, what)
        for address in dict.fromkeys(number_of(text or "") for text in texts)
        if address is not None
    ]
