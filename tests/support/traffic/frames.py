# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the packets that the module trace describes, and recognise the answers of OVN."""

from __future__ import annotations

import struct
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.formats import sctp, tcp, udp
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import (
    ICMP,
    ICMPV6,
    SCTP,
    TCP,
    UDP,
    Frame,
    IpPacket,
    Resolution,
    mac_bytes,
    request,
)
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.message import Phase, Said
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.services import write_dhcp, write_dhcp6

_SYN, _RST, _INIT, _ABORT = 2, 4, 1, 6
_ANSWERS = {
    ICMP: {0: "echo", 3: "rejected", 11: "rejected"},
    ICMPV6: {129: "echo", 134: "ra", 1: "rejected", 3: "rejected"},
}


def packet(fields: dict[str, Any], payload: bytes, number: int = 1) -> bytes:
    """Return the bytes of a packet that the module trace has described.

    `number` distinguishes the connections of echo requests.
    """
    source, destination, mac, vlan = fields["source"], fields["destination"], fields["source_mac"], fields.get("vlan")
    if fields["protocol"] == "arp":
        return request(mac, source, destination).frame(vlan)._replace(destination=fields["destination_mac"]).pack()
    protocol, body = _body(fields, payload, number)
    return (
        IpPacket(source, destination, protocol, body, 255 if fields["protocol"] == "rs" else fields["ttl"])
        .frame(fields["destination_mac"], mac, vlan)
        .pack()
    )


def _body(fields: dict[str, Any], payload: bytes, number: int) -> tuple[int, bytes]:
    """Return the IP protocol and the packet above the IP header."""
    name, six, mac = fields["protocol"], ":" in fields["source"], mac_bytes(fields["source_mac"])
    ports = (fields.get("source_port") or 49152, fields.get("destination_port") or 0)
    if name == "tcp":
        return TCP, tcp(ports, 1, 0, _SYN, payload)
    if name == "udp":
        return UDP, udp(ports, payload)
    if name == "sctp":
        return SCTP, sctp(ports, 0, _INIT, struct.pack("!IIHHI", 7, 65535, 1, 1, 1) + payload)
    if name == "rs":
        return ICMPV6, struct.pack("!BxxxI", 133, 0) + b"\x01\x01" + mac
    if name == "dhcp":
        said = Said(Phase.OPEN, number, mac)
        return UDP, udp((546, 547), write_dhcp6(said)) if six else udp((68, 67), write_dhcp(said))
    if name == "icmp":
        return (ICMPV6 if six else ICMP), struct.pack("!BxxxHH", 128 if six else 8, number, 1) + payload
    return 253, payload


def vlan_of(data: bytes) -> int | None:
    """Return the VLAN of a packet, or None if it has no tag."""
    return Frame.parse(data).vlan


def answer(data: bytes) -> str:
    """Return the type of an answer, as the module trace names it, or `rejected`; empty for any other packet."""
    frame = Frame.parse(data)
    resolution, found = Resolution.parse(frame), frame.packet()
    if resolution:
        return "" if resolution.is_request else "nd" if found else "arp"
    if not found:
        return ""
    body = found.payload
    if found.protocol == UDP and body[:2] in (b"\x00\x43", b"\x02\x23"):
        return "dhcp"
    if (found.protocol == TCP and body[13] & _RST) or (found.protocol == SCTP and body[12] == _ABORT):
        return "rejected"
    return _ANSWERS.get(found.protocol, {}).get(body[0], "")


def end(ip: str, port: int | None) -> str:
    """Return an address with a port, as backends of load balancers are written."""
    return ip if port is None else f"[{ip}]:{port}" if ":" in ip else f"{ip}:{port}"


def ends(data: bytes) -> str:
    """Return the source address, and the destination address with its port, of an IP packet."""
    found = Frame.parse(data).packet()
    assert found
    port = int.from_bytes(found.payload[2:4], "big") if found.protocol in (TCP, UDP, SCTP) else None
    return f"{found.source} > {end(found.destination, port)}"
