# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A packet as fields, and as the microflow that ovn-trace reads."""

from __future__ import annotations

import contextlib
import json
from dataclasses import dataclass
from typing import Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._base.errors import InvalidValue

PORTED = ("tcp", "udp", "sctp")
PROTOCOLS = (*PORTED, "icmp", "arp", "rs", "dhcp", "ip")
EPHEMERAL = 49152  # the first ephemeral port (IANA)
BROADCAST = "ff:ff:ff:ff:ff:ff"
_DHCP = {4: (68, 67), 6: (546, 547)}


@dataclass(frozen=True)
class Packet:
    """A packet.

    `protocol` is one of `PROTOCOLS`; `arp` is a neighbor solicitation in IPv6, and `rs` a router solicitation.

    :param other_macs: further destination MAC addresses, if several hosts can have the address of the next hop.
    :param assumption: on which `destination_mac` rests, if the database does not determine it.
    :param has_data: whether it is a TCP segment with the flags PSH and ACK.
    """

    inport: str
    version: int  # IP version
    source_mac: str
    destination_mac: str
    source: str
    destination: str
    protocol: str
    source_port: Optional[int] = None
    destination_port: Optional[int] = None
    vlan: Optional[int] = None
    ttl: int = 64
    other_macs: tuple[str, ...] = ()
    assumption: str = ""
    has_data: bool = False

    @property
    def is_flooded(self) -> bool:
        """Whether the destination MAC address is a multicast or broadcast address."""
        return bool(int(self.destination_mac[:2], 16) & 1)

    def microflow(self) -> str:
        """Return the packet as an OVN match expression."""
        terms = [
            f"inport == {json.dumps(self.inport, ensure_ascii=False)}",
            f"eth.src == {self.source_mac}",
            f"eth.dst == {self.destination_mac}",
        ]
        if self.vlan is not None:
            terms.append(f"vlan.present && vlan.vid == {self.vlan}")
        return " && ".join([*terms, *self._layer3(), *self._layer4()])

    def _layer3(self) -> list[str]:
        if self.protocol == "arp" and self.version == 4:
            hardware = f"arp.sha == {self.source_mac} && arp.tha == 00:00:00:00:00:00"
            return [f"arp.op == 1 && {hardware} && arp.spa == {self.source} && arp.tpa == {self.destination}"]
        if self.protocol == "arp":
            target = netaddr.IPAddress(self.destination)
            group = solicited_node(self.destination)
            return [
                f"ip6.src == {self.source} && ip6.dst == {group} && ip.ttl == 255",
                f"nd_ns && nd.target == {target} && nd.sll == {self.source_mac}",
            ]
        if self.protocol == "rs":
            return [f"ip6.src == {self.source} && ip6.dst == {self.destination} && ip.ttl == 255 && nd_rs"]
        ip = f"ip{self.version}"
        return [f"{ip}.src == {self.source} && {ip}.dst == {self.destination} && ip.ttl == {self.ttl}"]

    def _layer4(self) -> list[str]:
        if self.protocol == "icmp":
            return [f"icmp{self.version}.type == {8 if self.version == 4 else 128} && icmp{self.version}.code == 0"]
        if self.protocol == "dhcp":
            client, server = _DHCP[self.version]
            return [f"udp.src == {client} && udp.dst == {server}"]
        if self.protocol in PORTED:
            terms = [
                f"{self.protocol}.src == {self.source_port or EPHEMERAL}",
                f"{self.protocol}.dst == {self.destination_port}",
            ]
            if self.has_data:
                terms.append("tcp.flags == 0x18")
            return terms
        return []


@dataclass(frozen=True)
class Described(Packet):
    """A packet that a match expression describes completely."""

    match: str = ""

    def microflow(self) -> str:
        """Return the packet as an OVN match expression."""
        return self.match


def check_ports(protocol: str, source_port: Optional[int], destination_port: Optional[int]) -> None:
    """Check that port numbers are set if, and only if, the protocol has them.

    :raises InvalidValue: a port number is missing, out of range or not allowed.
    """
    if protocol in PORTED and destination_port is None:
        raise InvalidValue(f"missing; {protocol} needs one", option="destination_port")
    for name, number in (("source_port", source_port), ("destination_port", destination_port)):
        if number is not None and protocol not in PORTED:
            raise InvalidValue(
                f"{protocol} has no ports",
                option=name,
                remedy=f"remove {name}, or set protocol to one of {', '.join(PORTED)}",
            )
        if number is not None and not 0 < number < 65536:
            raise InvalidValue(f"must be between 1 and 65535, not {number}", option=name)


def solicited_node(address: str) -> str:
    """Return the multicast address to which a neighbor solicitation for an IPv6 address is sent."""
    last_bits = int(netaddr.IPAddress(address)) & 0xFFFFFF
    return str(netaddr.IPAddress((0xFF0200000000000000000001FF << 24) | last_bits))


def group_mac(destination: str) -> Optional[str]:
    """Return the MAC address of a multicast or broadcast IP address, or `None` for a unicast address."""
    address = netaddr.IPAddress(destination)
    if destination == "255.255.255.255":
        return BROADCAST
    if not address.is_multicast():
        return None
    if address.version == 4:
        value = 0x01005E000000 | (int(address) & 0x7FFFFF)
    else:
        value = 0x333300000000 | (int(address) & 0xFFFFFFFF)
    return ":".join(f"{value:012x}"[position : position + 2] for position in range(0, 12, 2))
