# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports and hosts that a copy needs for some packets."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from ipaddress import ip_address, ip_interface
from itertools import chain
from typing import NamedTuple, Optional

from ..._base.addresses import Entry, host, is_address, parse_entry
from ..._base.ovsdb.client import Client, Select
from ..._base.packets.frames import group_mac
from ..._ovn.graph.ports import SECURED, Address, Network, Row
from ..._ovn.graph.walk import walk
from ..._ovn.southbound.read import native_rows
from ..copy.hosts import ExternalHost, next_hops, virtual_addresses
from .expect import Check

_ROWS = (
    Select("Load_Balancer", (), ("vips",)),
    Select("NAT", (), ("external_ip", "logical_ip")),
    Select("Forwarding_Group", (), ("vip", "child_port")),
    SECURED,
)
FOREIGN = ("remote", "vtep")  # types of ports whose hosts are behind another zone or a hardware switch
_WORKLOADS = ("", "localport", "external", "virtual", *FOREIGN)
_PHYSICAL = ("localnet", "l2gateway")
_GUESSES = 8  # ports at which the copy puts one address, one after the other


class Turn(NamedTuple):
    """One placement of the addresses that no port lists.

    :param hosts: a host for each of these addresses.
    :param movable: the port and address of those hosts that are at another port in another turn.
    """

    hosts: list[ExternalHost]
    movable: set[tuple[Optional[str], str]]

    def is_at_sender(self, check: Check, destination: str) -> bool:
        """Return whether the sender of a packet has its destination in this turn, but not in all turns."""
        return (check.request.sender, destination) in self.movable


class NeededHosts:
    """The hosts that can send, forward or receive some packets."""

    def __init__(self, northbound: Client, network: Network, checks: Sequence[Check]) -> None:
        balancers, nats, self._groups, secured = native_rows(northbound, *_ROWS)
        self._network = network
        self._checks = checks
        self._security = {row["name"]: list(map(parse_entry, row["port_security"])) for row in secured}
        self._virtual = virtual_addresses(northbound)
        self._switches = defaultdict[str, list[Row]](list)
        for row in network.load():
            if network.datapath(row["datapath"]).kind == "switch":
                self._switches[row["datapath"]].append(row)
        self._reached = _unicast(network, _reached_addresses(checks, _translations(balancers, nats)))
        self._hops = set(next_hops(northbound, network))
        # for each address that no port lists, the hosts that can have it
        self.guesses = list(self._all_guesses())

    def _all_guesses(self) -> Iterator[list[ExternalHost]]:
        addresses = sorted(self._reached | self._hops)
        for switch, ports in self._switches.items():
            if not any(map(self._is_flexible, ports)):
                continue
            for address in addresses:
                hosts = self._guesses(switch, address)
                if 0 < len(hosts) <= _GUESSES:
                    yield hosts

    def turns(self) -> Iterator[Turn]:
        """Yield at least one turn, and so many that each address has been at each port that can have it."""
        for number in range(max(map(len, self.guesses), default=1)):
            turn = Turn([], set())
            for candidates in self.guesses:
                guess = candidates[number % len(candidates)]
                turn.hosts.append(guess)
                if len(candidates) > 1:
                    turn.movable.add((guess.port, guess.address))
            yield turn

    def ports(self) -> list[str]:
        """Return the ports of the hosts."""
        names = []
        on_paths: set[str] = set()
        for check in self._checks:
            names += [end for end in (check.request.sender, check.request.to) if end and not is_address(end)]
            on_paths.update(check.via)
        for group in self._groups:
            if group["vip"] in self._reached:
                names += group["child_port"]
        names += [guess.port or "" for guess in chain.from_iterable(self.guesses)]
        for row in chain.from_iterable(self._switches.values()):
            if row["type"] in _WORKLOADS and (row["logical_port"] in on_paths or self._has_needed_address(row)):
                names.append(row["logical_port"])
        return list(dict.fromkeys(names))

    def _has_needed_address(self, row: Row) -> bool:
        """Return whether a port has an address to which packets go, or is a next hop."""
        addresses = self._own(row)
        if not self._reached.isdisjoint(addresses):
            return True
        return row["type"] not in ("virtual", "external") and not self._hops.isdisjoint(addresses)

    def external(self, checks: Sequence[Check]) -> Iterator[ExternalHost]:
        """Return the hosts that OVN need not know: given senders, and addresses to which packets go."""
        for request in dict.fromkeys(check.request for check in checks):
            mac = request.source_mac.lower() if request.source_mac else None
            if request.source:
                yield ExternalHost(_canonical(request.source), mac, request.sender)
            elif mac:
                for source in self._own(self._network.port(request.sender, "from")):
                    yield ExternalHost(_canonical(source), mac, request.sender)
        yield from map(ExternalHost, sorted(self._reached))

    def is_unused(self, router_port: str, address: str) -> bool:
        """Return whether no host behind a router port can have an address."""
        row = self._network.find(router_port)
        if row:
            row = self._network.find(row["options"].get("distributed-port", router_port))
        if not row:
            return False
        peer = self._network.find(row["options"].get("peer", ""))
        if not peer:
            return True
        switch = peer["datapath"]
        if switch not in self._switches or address in self._virtual:
            return False
        if any(address in self._own(port) or port["type"] in _PHYSICAL for port in self._switches[switch]):
            return False
        return not self._guesses(switch, address)

    def _own(self, row: Row) -> list[str]:
        """Return the IP addresses that a port lists."""
        ips = [row["options"].get("virtual-ip")]
        ips += [address.ip for address in self._network.addresses(row)]
        return [ip for ip in ips if ip]

    def _is_open(self, row: Row) -> bool:
        """Return whether OVN does not know or limit the addresses of the hosts at a port."""
        if row["type"] not in ("", *FOREIGN):
            return False
        if any(entry.ips for entry in self._security.get(row["logical_port"], ())):
            return False
        has_only_mac = bool(row["mac"]) and not self._own(row)
        return "unknown" in row["mac"] or has_only_mac

    def _is_flexible(self, row: Row) -> bool:
        """Return whether the hosts at a port can have other addresses than its own."""
        if self._is_open(row):
            return True
        for entry in self._security.get(row["logical_port"], ()):
            if any(ip.is_subnet or ip.address not in self._own(row) for ip in entry.ips):
                return True
        return False

    def _guesses(self, switch: str, address: str) -> list[ExternalHost]:
        """Return the hosts of a switch that can have an address which none of its ports lists."""
        ports = self._switches[switch]
        routers = []
        for _port, router_addresses in self._network.routers(switch):
            routers += router_addresses
        if address in self._virtual or any(router.ip == address for router in routers):
            return []
        is_near = self._is_near(ports, routers, address)
        hosts = list(self._permitted_hosts(ports, address, is_near))
        if not hosts and is_near and not any(port["type"] in _PHYSICAL for port in ports):
            hosts = [ExternalHost(address, None, port["logical_port"]) for port in ports if self._is_open(port)]
        if hosts and any(address in self._own(port) for port in ports):
            return []
        return hosts

    def _is_near(self, ports: list[Row], routers: list[Address], address: str) -> bool:
        """Return whether an address is in a subnet of a switch. Without a router, a sender there looks for any."""
        if routers:
            return any(router.network is not None and address in router.network for router in routers)
        senders = {check.request.sender for check in self._checks}
        return any(port["logical_port"] in senders for port in ports)

    def _permitted_hosts(self, ports: list[Row], address: str, is_near: bool) -> Iterator[ExternalHost]:
        """Yield a host for each rule of port security that permits an address."""
        for port in ports:
            if port["type"] != "":
                continue
            for entry in self._security.get(port["logical_port"], ()):
                if _permits(entry, address, is_near):
                    yield ExternalHost(address, entry.mac, port["logical_port"])


def _permits(entry: Entry, address: str, is_near: bool) -> bool:
    """Return whether an element of port security has an address.

    Its subnets also contain what a machine only forwards, so they count within the network.
    """
    for ip in entry.ips:
        if ip.is_subnet:
            if is_near and ip_address(address) in ip_interface(ip.interface).network:
                return True
        elif ip.address == address:
            return True
    return False


def _translations(balancers: list[Row], nats: list[Row]) -> dict[str, set[str]]:
    """Return the addresses into which load balancers and NAT rules translate each address."""
    pairs = [(row["external_ip"], row["logical_ip"]) for row in nats]
    for row in balancers:
        for vip, backends in row["vips"].items():
            pairs += [(host(vip), host(backend)) for backend in backends.split(",")]
    translations = defaultdict[str, set[str]](set)
    for before, after in pairs:
        if is_address(before) and is_address(after):
            translations[_canonical(before)].add(_canonical(after))
    return translations


def _reached_addresses(checks: Sequence[Check], translations: dict[str, set[str]]) -> set[str]:
    """Return the destination addresses that the packets have, when they are sent and after each translation."""
    sent = {_canonical(check.request.to) for check in checks if check.request.to and is_address(check.request.to)}
    return set(walk(sent, lambda address: translations.get(address, ())))


def _unicast(network: Network, addresses: set[str]) -> set[str]:
    """Leave out multicast and broadcast addresses, which no host has."""
    broadcasts = set()
    for row in network.load():
        for address in network.addresses(row):
            if address.version == 4 and address.network is not None:
                broadcasts.add(str(address.network.broadcast))
    return {ip for ip in addresses if not group_mac(ip) and ip not in broadcasts}


def _canonical(address: str) -> str:
    return str(ip_address(address))
