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

from uplink_steps import Row, read_links, recall, remember

NETLINK_NETFILTER, ERROR, DONE = 12, 2, 3
GET, DELETE, REQUEST, ACKNOWLEDGE, DUMP = 0x101, 0x102, 0x1, 0x4, 0x300
ORIGINAL, REPLY, ZONE, NESTED = 1, 2, 18, 0x8000  # attributes of a connection


class Direction(NamedTuple):
    """The packets of one side of a connection."""

    source: str
    destination: str
    protocol: int
    source_port: int
    port: int


def forget_stale(uplinks: list[Row]) -> None:
    """Delete the UDP flows of forwarded ports that lead elsewhere, and the connections that leave without
    masquerading.
    """
    hosts = [uplink["host"] for uplink in uplinks if "host" in uplink]
    subnets = [ipaddress.ip_interface(address).network for host in hosts for address in host["addresses"]]
    forwards = {
        (":" in one["to"], one["port"]): (one["to"], one["to_port"])
        for host in hosts
        for one in host["forward"]
        if one["protocol"] == "udp"
    }
    ports = {*forwards, *map(tuple, recall("udp", []))}
    local = {
        one["local"]
        for link in read_links().values()
        for one in link["addr_info"]
        if "local" in one and one["scope"] != "host"
    }

    def is_stale(request: Direction, reply: Direction) -> bool:
        if request.destination in local:
            port = (":" in request.destination, request.port)
            wanted = forwards.get(port, (request.destination, request.port))
            return (
                request.protocol == socket.IPPROTO_UDP and port in ports and (reply.source, reply.source_port) != wanted
            )
        return (
            reply.destination == request.source
            and request.source not in local
            and any(ipaddress.ip_address(request.source) in one for one in subnets)
        )

    found = ((message[0], _attributes(message[4:])) for message in _ask(GET, DUMP, bytes(4)))
    own = ((family, one) for family, one in found if ZONE not in one)  # those in a zone are OVN's
    for family, original in [
        (family, one[ORIGINAL]) for family, one in own if is_stale(_direction(one[ORIGINAL]), _direction(one[REPLY]))
    ]:
        list(_ask(DELETE, ACKNOWLEDGE, struct.pack("BxxxHH", family, 4 + len(original), NESTED | ORIGINAL) + original))
    remember("udp", list(forwards))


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
    found = {}
    while data:
        length, kind = struct.unpack_from("HH", data)
        found[kind & ~NESTED], data = data[4:length], data[length + -length % 4 :]
    return found


def _direction(data: bytes) -> Direction:
    addresses, transport = (_attributes(_attributes(data)[key]) for key in (1, 2))
    source, destination = (str(ipaddress.ip_address(addresses[key])) for key in sorted(addresses))
    return Direction(source, destination, *(int.from_bytes(transport.get(key, b""), "big") for key in (1, 2, 3)))
