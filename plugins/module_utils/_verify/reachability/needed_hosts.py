# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports and hosts that a sandbox needs for some packets."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from ipaddress import ip_address, ip_interface
from itertools import chain
from typing import Any, NamedTuple, Optional

from ..._base.addresses import Entry, host, is_address, parse_entry
from ..._base.ovsdb.client import Client, Select
from ..._base.packets.frames import group_mac
from ..._ovn.graph.ports import SECURED, Address, Network, Row
from ..._ovn.graph.walk import walk
from ..._ovn.southbound.read import items, native_rows
from ..sandbox.hosts import ExternalHost, next_hops, virtual_addresses
from .expect import DENY, Check

_ROWS = (
    Select("Load_Balancer", (), ("vips",)),
    Select("NAT", (), ("external_ip", "logical_ip")),
    Select("Forwarding_Group", (), ("vip", "child_port")),
    SECURED,
)
_RELAYS = Select("DHCP_Relay", (), ("servers",))
FOREIGN = ("remote", "vtep")  # types of ports whose hosts are behind another zone or a hardware switch
_WORKLOADS = ("", "localport", "external", "virtual", *FOREIGN)
_PHYSICAL = ("localnet", "l2gateway")
_GUESSES = 8  # ports at which the sandbox puts one address, one after the other


class _Assumed(NamedTuple):
    """The hosts that only exist because of some packets.

    :param senders: those with a given address that their port does not list.
    :param receivers: the destinations whose port must be guessed.
    """

    senders: frozenset[ExternalHost] = frozenset()
    receivers: frozenset[str] = frozenset()

    def joined(self, other: _Assumed) -> _Assumed:
        """Return the hosts of both."""
        return _Assumed(self.senders | other.senders, self.receivers | other.receivers)


class _Batch(NamedTuple):
    """The packets of one expectation, or of one of its senders, which share their assumed hosts."""

    expectation: int
    sender: Optional[str] = None


def _batch(check: Check, assumed: _Assumed) -> _Batch:
    if assumed.senders and check.expect != DENY:  # a reply reaches only one of the ports with the same address
        return _Batch(check.number, check.request.sender)
    return _Batch(check.number)


class Turn(NamedTuple):
    """One placement of the addresses that no port lists, and the packets that are sent with it.

    :param hosts: a host for each of these addresses.
    :param movable: the port and address of those hosts that are at another port in another turn.
    """

    checks: list[Check]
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
        self._translations = _translations(balancers, nats)
        self._dhcp_servers = _dhcp_servers(northbound)
        self._reached = _unicast(network, self._destinations(checks))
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

    def _destinations(self, checks: Iterable[Check]) -> set[str]:
        """Return the destination addresses that packets have, when they are sent and after each translation."""
        sent = set()
        for check in checks:
            request = check.request
            if request.protocol == "dhcp":
                sent.update(self._dhcp_servers)
            elif request.to and is_address(request.to):
                sent.add(_canonical(request.to))
        return set(walk(sent, lambda address: self._translations.get(address, ())))

    def turns(self, checks: Sequence[Check]) -> Iterator[Turn]:
        """Yield so many turns that each packet has found its destination at each port that can have it.

        A host that one expectation assumes is absent while the packets of another one are sent. It would answer their
        ARP requests, take their replies, or give their sender another source address.
        """
        in_physical_networks = [ExternalHost(address) for address in sorted(self._reached)]
        for assumed, together in self._by_assumption(checks).items():
            senders = sorted(assumed.senders, key=str)
            addresses = assumed.receivers | self._hops
            guesses = [candidates for candidates in self.guesses if candidates[0].address in addresses]
            for number in range(max(map(len, guesses), default=1)):
                turn = Turn(together, [*senders, *in_physical_networks], set())
                for candidates in guesses:
                    guess = candidates[number % len(candidates)]
                    turn.hosts.append(guess)
                    if len(candidates) > 1:
                        turn.movable.add((guess.port, guess.address))
                yield turn

    def _by_assumption(self, checks: Sequence[Check]) -> dict[_Assumed, list[Check]]:
        """Group the packets that can be sent together.

        Those without assumptions come last, so that a later simulation finds no false neighbors in the sandbox.
        """
        guessed = {candidates[0].address for candidates in self.guesses} - self._hops
        ordinary = []
        batches = defaultdict[_Batch, list[Check]](list)
        of_batch = defaultdict[_Batch, _Assumed](_Assumed)
        for check in checks:
            assumed = _Assumed(frozenset(self._senders(check)), frozenset(self._destinations([check]) & guessed))
            if assumed.senders or assumed.receivers:
                batch = _batch(check, assumed)
                batches[batch].append(check)
                of_batch[batch] = of_batch[batch].joined(assumed)
            else:
                ordinary.append(check)

        groups: dict[_Assumed, list[Check]] = {}
        for batch, together in batches.items():
            groups.setdefault(of_batch[batch], []).extend(together)
        if ordinary:
            groups[_Assumed()] = ordinary
        return groups

    def _senders(self, check: Check) -> list[ExternalHost]:
        """Return the hosts that `source` and `source_mac` add to the port of a sender."""
        request = check.request
        if not request.source and not request.source_mac:
            return []
        port = self._network.port(request.sender, "from")
        mac = request.source_mac.lower() if request.source_mac else None
        sources = [request.source] if request.source else self._own(port)
        hosts = [ExternalHost(_canonical(source), mac, request.sender) for source in sources]
        return [sender for sender in hosts if not self._exists_anyway(port, sender)]

    def _exists_anyway(self, port: Row, sender: ExternalHost) -> bool:
        """Return whether a port lists a sender, or the router of its physical network sends for it."""
        if port["type"] not in _PHYSICAL:
            listed = self._network.addresses(port)
            macs = [address.mac for address in listed if address.ip == sender.address]
            return bool(macs) and (sender.mac or listed[0].mac) in macs
        if any(sender.address in subnet for subnet in self._subnets):
            return False
        version = ip_address(sender.address).version
        for _port, addresses in self._network.routers(port["datapath"]):
            if any(address.version == version and not address.is_link_local for address in addresses):
                return True
        return False

    @cached_property
    def _subnets(self) -> set[Any]:
        """The networks of all router ports."""
        addresses = chain.from_iterable(map(self._network.addresses, self._network.load()))
        return {address.network.cidr for address in addresses if address.network is not None}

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
        return not self._hops.isdisjoint(addresses) and self._can_have_host(row)

    def _can_have_host(self, row: Row) -> bool:
        """Return whether the ports exist through which the host of a port is reached."""
        if row["type"] == "virtual":
            parents = items(row["options"].get("virtual-parents"))
            return bool(parents) and all(map(self._network.find, parents))
        if row["type"] == "external":
            return any(port["type"] == "localnet" for port in self._switches[row["datapath"]])
        return True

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


def _dhcp_servers(northbound: Client) -> list[str]:
    """Return the addresses to which routers relay DHCP requests."""
    if not northbound.schema.has(_RELAYS.table):
        return []
    (relays,) = native_rows(northbound, _RELAYS)
    return [_canonical(row["servers"]) for row in relays if is_address(row["servers"] or "")]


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
