# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the hosts that can answer ARP or neighbor discovery for an address that no port has in `addresses`."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from ipaddress import ip_address, ip_network
from typing import NamedTuple, Optional

from ..._base.addresses import Entry, ips_of, link_local, parse_entry
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network, Row
from ..._ovn.southbound.read import native_rows, where
from .packet import Packet

STRANGER = "02:00:5e:00:53:01"  # a MAC address that no port has
_PORTS = Select("Port_Binding", (), ("logical_port", "type", "mac", "port_security"))
# How well a host fits. A subnet of `port_security` that does not contain the sender ranks above these, by its prefix
# length.
_WIDE = -3
_WITHOUT_IP = -2
_UNKNOWN = -1
_NAMED = 3  # ports in a sentence


class NeighborReply(NamedTuple):
    """The MAC addresses that can be in the answer. `assumption` names the hosts, unless OVN itself answers."""

    macs: tuple[str, ...]
    assumption: str = ""


class _Candidate(NamedTuple):
    """A host that can have the requested address. The one with the highest rank fits best."""

    rank: int
    port: str
    mac: str


class Neighbors:
    """The hosts of switches, read when first needed."""

    def __init__(self, southbound: Client, network: Network) -> None:
        self._southbound = southbound
        self._network = network
        self._ports: dict[str, list[Row]] = {}

    def _beside(self, port: str) -> list[Row]:
        """Return the ports of the switch that has a port."""
        switch = self._network.port(port, "from")["datapath"]
        if switch not in self._ports:
            (self._ports[switch],) = native_rows(self._southbound, where(_PORTS, "datapath", ["uuid", switch]))
        return self._ports[switch]

    def has_unlisted(self, port: str) -> bool:
        """Return whether a port of the same switch has an address that is only in `port_security`."""
        return any(unlisted(row["mac"], row.get("port_security", ())) for row in self._beside(port))

    def answer(self, request: Packet) -> Optional[NeighborReply]:
        """Return the answer of the hosts that fit best; `None` if no host of the switch can have the address."""
        candidates: list[_Candidate] = []
        for port in self._beside(request.inport):
            if port["logical_port"] != request.inport:
                candidates += _hosts(port, request)
        if not candidates:
            return None
        best_rank = max(candidate.rank for candidate in candidates)
        best = sorted(candidate for candidate in candidates if candidate.rank == best_rank)
        ports = list(dict.fromkeys(candidate.port for candidate in best))
        if len(ports) > _NAMED:
            ports = [*ports[:_NAMED], "other ports"]
        behind = " or ".join(ports)
        return NeighborReply(
            tuple(dict.fromkeys(candidate.mac for candidate in best)),
            f"no port has {request.destination} in addresses; the simulation assumes a host with it behind {behind}",
        )


def unlisted(addresses: Collection[str], security: Collection[str]) -> dict[str, str]:
    """Return the MAC address for each single IP address that a port has in `port_security`, but not in `addresses`."""
    rules = [parse_entry(rule) for rule in security if rule not in addresses]
    if not rules:
        return {}
    listed = ips_of(addresses)
    macs = {}
    for rule in rules:
        for ip in rule.ips:
            if rule.mac and ip.address not in listed and not ip.is_subnet:
                macs[ip.address] = rule.mac
    return macs


def _hosts(port: Row, request: Packet) -> Iterator[_Candidate]:
    """Yield each host behind a port that can have the requested address."""
    name = port["logical_port"]
    wanted = ip_address(request.destination)
    is_open = "unknown" in port["mac"]
    listed = _entries(port["mac"])
    rules = _entries(port.get("port_security", ()))
    if is_open and not rules:
        yield _Candidate(_UNKNOWN, name, STRANGER)

    has_ips = any(entry.ips or entry.dynamic for entry in listed)
    can_have_any_ip = port["type"] == "" and (is_open or not has_ips)
    for entry in rules or listed:
        mac = str(entry.mac)
        if wanted.is_link_local and request.destination == link_local(mac):
            yield _Candidate(wanted.max_prefixlen, name, mac)
        if can_have_any_ip and not entry.ips:
            yield _Candidate(_WITHOUT_IP, name, mac)
    for rule in rules:
        yield from _permitted_hosts(name, rule, request)


def _entries(texts: Collection[str]) -> list[Entry]:
    return [entry for entry in map(parse_entry, texts) if entry.mac]


def _permitted_hosts(port: str, rule: Entry, request: Packet) -> Iterator[_Candidate]:
    """Yield a host for each address or subnet of a `port_security` rule that contains the requested address."""
    for ip in rule.ips:
        allowed = ip_network(ip.permitted)
        if ip_address(request.destination) in allowed:
            rank = _WIDE if ip_address(request.source) in allowed else allowed.prefixlen
            yield _Candidate(rank, port, str(rule.mac))
