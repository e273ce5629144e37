# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Delete the tracked connections that NAT rules have missed.

The kernel translates only the first packet of each, and a UDP client can keep one forever.
"""

from __future__ import annotations

import errno
import ipaddress
import os
import socket
import struct
from collections.abc import Iterator
from typing import NamedTuple

from .host import HostUplink
from .pairs import Uplink
from .steps import read_links, recall, remember

NETLINK_NETFILTER, ERROR, DONE = 12, 2, 3
GET, DELETE, REQUEST, ACKNOWLEDGE, DUMP = 0x101, 0x102, 0x1, 0x4, 0x300
ORIGINAL, REPLY, ZONE, NESTED = 1, 2, 18, 0x8000  # attributes of a connection
ADDRESSES, TRANSPORT = 1, 2  # attributes of a direction


class Direction(NamedTuple):
    """The packets of one side of a connection."""

    source: str
    destination: str
    protocol: int
    source_port: int
    port: int


class _Translations:
    """The translations that the NAT rules make now."""

    def __init__(self, uplinks: list[Uplink]) -> None:
        self._subnets = []
        # The address and port of the workload, by whether it has IPv6 and by the port of the host.
        self.udp_forwards = {}
        for uplink in HostUplink.among(uplinks):
            for address in uplink.addresses:
                self._subnets.append(ipaddress.ip_interface(address).network)
            for forward in uplink.forwards:
                if forward["protocol"] == "udp":
                    self.udp_forwards[":" in forward["to"], forward["port"]] = (forward["to"], forward["to_port"])
        self._udp_ports = {*self.udp_forwards, *map(tuple, recall("udp", []))}  # also those that were forwarded
        self._local = set()
        for link in read_links().values():
            for entry in link["addr_info"]:
                if "local" in entry and entry["scope"] != "host":
                    self._local.add(entry["local"])

    def is_stale(self, request: Direction, reply: Direction) -> bool:
        """Return whether the rules would translate a connection otherwise."""
        if request.destination in self._local:
            port = (":" in request.destination, request.port)
            if request.protocol != socket.IPPROTO_UDP or port not in self._udp_ports:
                return False
            wanted = self.udp_forwards.get(port, (request.destination, request.port))
            return (reply.source, reply.source_port) != wanted
        is_masqueraded = reply.destination != request.source
        if is_masqueraded or request.source in self._local:
            return False
        return any(ipaddress.ip_address(request.source) in subnet for subnet in self._subnets)


def forget_stale(uplinks: list[Uplink]) -> None:
    """Delete the UDP flows of forwarded ports that lead elsewhere, and connections that leave without masquerading."""
    translations = _Translations(uplinks)
    deletions = []
    for message in _ask(GET, DUMP, bytes(4)):
        family = message[0]
        connection = _attributes(message[4:])
        if ZONE in connection:  # it is OVN's
            continue
        original = connection[ORIGINAL]
        if translations.is_stale(_direction(original), _direction(connection[REPLY])):
            deletions.append(struct.pack("BxxxHH", family, 4 + len(original), NESTED | ORIGINAL) + original)
    for deletion in deletions:
        list(_ask(DELETE, ACKNOWLEDGE, deletion))
    remember("udp", list(translations.udp_forwards))


def _ask(kind: int, flags: int, body: bytes) -> Iterator[bytes]:
    """Send a request to connection tracking, and yield the messages of the answer.

    A connection may have ended meanwhile.
    """
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, NETLINK_NETFILTER) as kernel:
        kernel.send(struct.pack("IHHII", 16 + len(body), kind, REQUEST | flags, 0, 0) + body)
        while data := kernel.recv(1 << 16):
            while data:
                length, kind, code = struct.unpack_from("IH10xi", data)
                if kind == ERROR and -code not in (0, errno.ENOENT):
                    raise OSError(-code, f"connection tracking: {os.strerror(-code)}")
                if kind in (ERROR, DONE):
                    return
                yield data[16:length]
                data = data[length + -length % 4 :]


def _attributes(data: bytes) -> dict[int, bytes]:
    attributes = {}
    while data:
        length, kind = struct.unpack_from("HH", data)
        attributes[kind & ~NESTED] = data[4:length]
        data = data[length + -length % 4 :]
    return attributes


def _direction(data: bytes) -> Direction:
    parts = _attributes(data)
    addresses = _attributes(parts[ADDRESSES])
    source, destination = (str(ipaddress.ip_address(addresses[key])) for key in sorted(addresses))
    transport = _attributes(parts[TRANSPORT])
    protocol, source_port, port = (int.from_bytes(transport.get(key, b""), "big") for key in (1, 2, 3))
    return Direction(source, destination, protocol, source_port, port)
