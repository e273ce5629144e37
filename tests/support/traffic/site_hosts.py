# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts of a test site: guests with a DHCP lease and a TCP server, and a physical router with a client behind
it.
"""

from __future__ import annotations

import struct
import time
from collections.abc import Sequence
from ipaddress import IPv4Address, ip_address

from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.formats import read, udp, write
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import UDP, Frame, IpPacket, mac_bytes
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.message import Message, Phase, Said
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.services import write_dhcp
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.ip_stack import Host, PhysicalRouter
from ansible_collections.northbound.ovn.tests.support.traffic.frames import answer

CLIENT = {4: "203.0.113.7", 6: "2001:db8:ffff::7"}
_DHCP_PORTS = (68, 67)
_CLIENT_ADDRESS, _OPTIONS = 12, 240  # positions in a DHCP message, behind which its options follow
_LEASE_TIME, _SERVER_ID, _END = 51, 54, 255  # options of DHCP
_PORTS = range(1024, 65536)  # of the client


def _dhcp_options(message: bytes) -> dict[int, bytes]:
    options, place = {}, _OPTIONS
    while message[place] != _END:
        code, length = message[place : place + 2]
        options[code] = message[place + 2 : place + 2 + length]
        place += 2 + length
    return options


class Guest(Host):
    """A workload that serves each TCP port, and renews its lease after half of its time.

    It never repeats a DHCP request, so a lost one ends the renewals.
    """

    def __init__(self, mac: str, addresses: Sequence[str], gateways: Sequence[str]) -> None:
        super().__init__(mac, addresses, gateways)
        self.leases = 0
        self.advertisements = 0
        self.health_checks = 0
        self.connections = 0
        self._server = ""
        self._renewal: float | None = None

    def discover(self) -> list[bytes]:
        """Return the frames that ask for the first lease."""
        return self._broadcast(Said(Phase.OPEN, 1, mac_bytes(self.mac)))

    def renew(self) -> list[bytes]:
        """Return the frames that renew the lease, if that is due.

        As RFC 2131 requires, the request goes to the server, and has the address in its header.
        """
        if self._renewal is None or time.monotonic() < self._renewal:
            return []
        self._renewal = None
        address = IPv4Address(self.address(self._server))
        request = bytearray(write_dhcp(Said(Phase.REQUEST, self.leases + 1, mac_bytes(self.mac))))
        request[_CLIENT_ADDRESS : _CLIENT_ADDRESS + 4] = address.packed
        return self.send(IpPacket(str(address), self._server, UDP, udp(_DHCP_PORTS, bytes(request))))

    def receive(self, data: bytes) -> list[bytes]:
        """Count a frame, and return the frames that answer it."""
        frame = Frame.parse(data)
        if not self.accepts(frame):
            return []
        if answer(data) == "ra":
            self.advertisements += 1
        packet = frame.packet()
        message = read(packet)
        if not packet or not message:
            return super().receive(data)
        if message.protocol == "dhcp":
            return self._continue_dhcp(message.said, packet.payload[8:])
        if message.protocol == "tcp" and message.said.step == Phase.OPEN:
            if message.source in CLIENT.values():
                self.connections += 1
            else:
                self.health_checks += 1
        return super().receive(data)

    def _continue_dhcp(self, said: Said, message: bytes) -> list[bytes]:
        if said.step == Phase.OPENED:
            return self._broadcast(said._replace(step=Phase.REQUEST))
        if said.step == Phase.REPLY:
            options = _dhcp_options(message)
            (seconds,) = struct.unpack("!I", options[_LEASE_TIME])
            self._server = str(IPv4Address(options[_SERVER_ID]))
            self._renewal = time.monotonic() + seconds / 2
            self.leases += 1
        return []

    def _broadcast(self, said: Said) -> list[bytes]:
        return self.send(write(Message("dhcp", "0.0.0.0", "255.255.255.255", _DHCP_PORTS, said)))


class Outside(PhysicalRouter):
    """The physical router, and a client behind it.

    A request is a new TCP connection with one message and its reply. No packet is sent twice.
    """

    def __init__(self, mac: str, addresses: Sequence[str]) -> None:
        super().__init__(mac, addresses)
        self.requests = 0
        self.unanswered: dict[int, str] = {}  # the destination of each request, by its number

    def request(self, destination: str, port: int) -> list[bytes]:
        """Return the frames that begin a request."""
        self.requests += 1
        self.unanswered[self.requests] = destination
        source, ports = CLIENT[ip_address(destination).version], (_PORTS[self.requests], port)
        return self.send(write(Message("tcp", source, destination, ports, Said(Phase.OPEN, self.requests))))

    def receive(self, data: bytes) -> list[bytes]:
        """Return the frames that answer a frame."""
        frame = Frame.parse(data)
        message = read(frame.packet())
        if not message or not self.accepts(frame) or self.unanswered.get(message.said.number) != message.source:
            return super().receive(data)
        if message.said.step == Phase.OPENED:
            return self.send(write(message.answer()))
        if message.said.step == Phase.REPLY:
            del self.unanswered[message.said.number]
        return []
