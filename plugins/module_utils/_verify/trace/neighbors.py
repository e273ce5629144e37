# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the hosts that can answer an ARP request or neighbor solicitation for an address that no port has in
`addresses`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from ipaddress import ip_address, ip_network
from typing import NamedTuple, Optional

from ..._base.addresses import ips_of, link_local, parse_entry
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network, Row
from ..._ovn.southbound.read import native_rows, where
from .packet import Packet

STRANGER = "02:00:5e:00:53:01"  # a MAC address that no port has
_PORTS = Select("Port_Binding", (), ("logical_port", "type", "mac", "port_security"))
# How well a host fits. A subnet of `port_security` that does not contain the sender ranks above these, by its prefix
# length.
_WIDE, _WITHOUT_IP, _UNKNOWN = -3, -2, -1


class NeighborReply(NamedTuple):
    """The MAC addresses that can be in the answer. `assumption` names the hosts, unless OVN itself answers."""

    macs: tuple[str, ...]
    assumption: str = ""


class Neighbors:
    """The hosts of switches, read when first needed."""

    def __init__(self, southbound: Client, network: Network) -> None:
        self._southbound, self._network = southbound, network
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
        others = [row for row in self._beside(request.inport) if row["logical_port"] != request.inport]
        found = sorted((-rank, row["logical_port"], mac) for row in others for rank, mac in _hosts(row, request))
        if not found:
            return None
        dummy, ports, macs = zip(*(one for one in found if one[0] == found[0][0]))
        names = list(dict.fromkeys(ports))
        behind = " or ".join([*names[:3], *(["other ports"] if names[3:] else [])])
        return NeighborReply(
            tuple(dict.fromkeys(macs)),
            f"no port has {request.destination} in addresses; the simulation assumes a host with it behind {behind}",
        )


def unlisted(addresses: Collection[str], security: Collection[str]) -> dict[str, str]:
    """Return the MAC address for each single IP address that a port has in `port_security`, but not in `addresses`."""
    more = [parse_entry(rule) for rule in security if rule not in addresses]
    listed = ips_of(addresses) if more else []
    return {
        ip.address: entry.mac
        for entry in more
        for ip in entry.ips
        if entry.mac and ip.address not in listed and not ip.is_subnet
    }


def _hosts(port: Row, request: Packet) -> Iterator[tuple[int, str]]:
    """Yield the rank and the MAC address of each host behind a port that can have the requested address."""
    wanted, is_open = ip_address(request.destination), "unknown" in port["mac"]
    listed = [entry for entry in map(parse_entry, port["mac"]) if entry.mac]
    rules = [entry for entry in map(parse_entry, port.get("port_security", ())) if entry.mac]
    if is_open and not rules:
        yield _UNKNOWN, STRANGER
    for entry in rules or listed:
        mac = str(entry.mac)
        if wanted.is_link_local and request.destination == link_local(mac):
            yield wanted.max_prefixlen, mac
        if not entry.ips and port["type"] == "" and (is_open or not any(one.ips or one.dynamic for one in listed)):
            yield _WITHOUT_IP, mac
        for ip in entry.ips if rules else ():
            allowed = ip_network(ip.interface if ip.is_subnet else ip.address)
            if wanted in allowed:
                yield _WIDE if ip_address(request.source) in allowed else allowed.prefixlen, mac
