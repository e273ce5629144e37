# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test packets that look as if a workload sent them.

All hosts recognize them, and their replies, by numbers that NAT does not change.
"""

from __future__ import annotations

import struct
from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ..._base.errors import InvalidValue
from ..._base.packets.formats import RST, mark, read, tcp, write
from ..._base.packets.frames import ICMP, ICMPV6, TCP, UDP, IpPacket
from ..._base.packets.message import Message, Phase, Said
from ..._deploy.chassis import controller_values as values

MOST = 100  # small packets
# The packets of a test by their purpose. Each has its own index, and with it its own source port and number.
ROLES = {
    "first": range(5),  # lets routers and hosts find MAC addresses, so its loss does not count
    "large": range(5, 8),
    "own": range(8, 11),  # the workload itself sends it
    "usual": range(11, 14),  # has a source port as clients use them, like the one before
    "ping": range(14, 15),
    "large_ping": range(15, 17),  # has a large reply
    "far": range(17, 18),  # a ping to a workload, with the address of the other end
    "near": range(18, 19),  # the same with the address of its gateway
    "small": range(19, 19 + MOST),
}
SMALL = ("first", "small")  # the roles of the packets that show whether anything passes
ATTEMPT = "attempt"  # the role of packets that others send to the same service
_USUAL = range(ROLES["own"].start, ROLES["usual"].stop)
_HEADERS = {"tcp": 20, "udp": 8, "icmp": 8, "sctp": 32}
_UNUSED_PORTS = range(61000, 65400)  # Linux uses none of them, so they do not meet a real connection
_CLIENT_PORTS = range(49152, 60990)  # all systems use them, so rules can depend on them
_NUMBERS = 1 << 32
_ERRORS = {ICMP: {3: "refused", 11: "expired"}, ICMPV6: {1: "refused", 2: "too_big", 3: "expired"}}  # by their type
_TOO_BIG = (ICMP, 3, 4)
_UNREACHABLE = {
    (ICMP, 3, 0): "network",
    (ICMP, 3, 6): "network",
    (ICMPV6, 1, 0): "network",
    (ICMP, 3, 1): "host",
    (ICMP, 3, 7): "host",
    (ICMPV6, 1, 3): "host",
}
_LARGEST_SEGMENT = 2  # an option of TCP
_ACK = 16


class Passed(NamedTuple):
    """A packet of the test.

    :param number: the index of the request to which it belongs; for an attempt, its source port.
    :param kind: `request`; the replies `answered`, `refused`, `too_big` and `expired`; or `reset`, with which the
        sender ends a connection.
    :param mtu: what the host that replied can receive; 0 if it does not tell.
    :param unreachable: `network` or `host` if a refusal says that the packet cannot get there.
    """

    role: str
    number: int
    kind: str
    mtu: int = 0
    unreachable: str = ""


class Probe(NamedTuple):
    """The addresses of the test packets."""

    number: int
    protocol: str
    source: str
    destination: str
    source_mac: str
    destination_mac: str
    destination_port: int = 0
    vlan: Optional[int] = None

    @property
    def ranges(self) -> list[range]:
        """The source ports, which NAT rarely changes: those of most packets, and those like a client's."""
        kinds = (_UNUSED_PORTS, ROLES["small"].stop), (_CLIENT_PORTS, len(_USUAL))
        return [range(first, first + count) for ports, count in kinds for first in [ports[self.number % len(ports)]]]

    @property
    def ports(self) -> list[int]:
        """The source port of each packet."""
        most, usual = self.ranges
        return [*most[: _USUAL.start], *usual, *most[_USUAL.stop :]]

    def _index(self, port: int) -> int:
        most, usual = self.ranges
        return (
            _USUAL[port - usual.start]
            if port in usual
            else port - most.start
            if port in most and port - most.start not in _USUAL
            else -1
        )

    @property
    def ping(self) -> Probe:
        """The same test with ICMP."""
        return self._replace(protocol="icmp", destination_port=0)

    def packet(self, index: int, size: int = 0) -> IpPacket:
        """Return a request, which has at least a size."""
        said = Said(Phase.OPEN if self.protocol in ("tcp", "sctp") else Phase.REQUEST, (self.number + index) % _NUMBERS)
        data = b"" if said.step == Phase.OPEN else mark(said)
        data += bytes(max(size - (40 if ":" in self.source else 20) - _HEADERS[self.protocol] - len(data), 0))
        name, ports = self.protocol, (self.ports[index], self.destination_port)
        if name == "icmp":
            name, ports, data = (
                "icmp6" if ":" in self.source else name,
                (0, 0),
                struct.pack("!HH", self.ports[index], 1) + data,
            )
        return write(Message(name, self.source, self.destination, ports, said._replace(data=data)))

    def frame(self, index: int, size: int = 0) -> bytes:
        """Return a request as the sender would send it."""
        return self._framed(self.packet(index, size))

    def reset(self, index: int) -> bytes:
        """Return the frame that ends a TCP connection, so that the receiver does not wait for it."""
        return self._framed(
            IpPacket(
                self.source,
                self.destination,
                TCP,
                tcp((self.ports[index], self.destination_port), self.number + index + 1, 0, RST),
            )
        )

    def _framed(self, packet: IpPacket) -> bytes:
        return packet.frame(self.destination_mac, self.source_mac, self.vlan).pack()

    def read(self, packet: IpPacket) -> Optional[Passed]:
        """Return what a packet is in this test, or `None` if it has nothing to do with it."""
        data = packet.payload
        error = "too_big" if (packet.protocol, *data[:2]) == _TOO_BIG else _ERRORS.get(packet.protocol, {}).get(data[0])
        if error:  # it can have as few as 8 bytes of the request
            request = IpPacket.parse(data[8:])
            port = int.from_bytes(request.payload[4:6] if request.protocol in _ERRORS else request.payload[:2], "big")
            found = (
                _passed(self._index(port), error, int.from_bytes(data[6:8], "big")) if self._concerns(request) else None
            )
            return found and found._replace(unreachable=_UNREACHABLE.get((packet.protocol, data[0], data[1]), ""))
        message = read(packet)
        if packet.protocol == UDP:  # a service answers with its own payload
            start, end = struct.unpack("!HH", data[:4])
            kind = (
                "answered"
                if self._index(start) < 0 and (self._index(end) >= 0 or start == self.destination_port)
                else "request"
            )
        elif not message:
            return None
        elif message.said.step == Phase.REJECTED:
            kind = "reset" if packet.protocol == TCP and not data[13] & _ACK else "refused"
        else:
            kind = "request" if message.is_question else "answered"
        found = _passed((message.said.number - self.number) % _NUMBERS, kind, _mtu(packet)) if message else None
        return found or self._by_port(packet, kind)

    def _concerns(self, packet: IpPacket) -> bool:
        return bool({packet.source, packet.destination} & {self.source, self.destination})

    def _by_port(self, packet: IpPacket, kind: str) -> Optional[Passed]:
        """Recognize what lacks the number: connections of the workload itself, replies of UDP, refusals of large
        packets, and attempts of others.
        """
        is_ping, is_forward = packet.protocol in _ERRORS, kind in ("request", "reset")
        ports = (
            (int.from_bytes(packet.payload[4:6], "big"), 0)
            if is_ping
            else struct.unpack("!HH", packet.payload[:4])[:: 1 if is_forward else -1]
        )
        found = _passed(self._index(ports[0]), kind, _mtu(packet))
        if (
            found
            and self._concerns(packet)
            and (found.role in ("own", "large") or (packet.protocol == UDP and not is_forward))
        ):
            return found
        server = packet.destination if is_forward else packet.source
        is_same = (server, ports[1]) == (self.destination, self.destination_port) and packet.protocol == self.packet(
            0
        ).protocol
        return Passed(ATTEMPT, ports[0], kind) if is_same else None


def _passed(index: int, kind: str, mtu: int) -> Optional[Passed]:
    return next(
        (
            Passed(role, index, kind, mtu if kind in ("answered", "too_big") else 0)
            for role, indexes in ROLES.items()
            if index in indexes
        ),
        None,
    )


def of_options(number: int, packet: Mapping[str, Any]) -> Probe:
    """Return the test packet that a task describes.

    :raises InvalidValue: a value is missing or not valid.
    """
    checks = {"source": values.ip, "destination": values.ip, "source_mac": values.mac, "destination_mac": values.mac}
    try:
        addresses = {name: check(str(packet.get(name) or "")) for name, check in checks.items()}
        protocol, port, vlan = packet.get("protocol"), int(packet.get("destination_port") or 0), packet.get("vlan")
        if protocol not in _HEADERS:
            raise ValueError(f"protocol must be one of {', '.join(_HEADERS)}, not {protocol}")
        if (protocol == "icmp") is bool(port) or not 0 <= port < 65536:
            raise ValueError(f"destination_port {port} does not suit the protocol {protocol}")
        if (":" in addresses["source"]) is not (":" in addresses["destination"]):
            raise ValueError("source and destination have different IP versions")
        return Probe(
            number % _NUMBERS,
            protocol,
            **addresses,
            destination_port=port,
            vlan=None if vlan is None else int(vlan) & 0xFFF,
        )
    except ValueError as e:
        raise InvalidValue(
            str(e), option="packet", remedy="use the packet in the result of northbound.ovn.path_info"
        ) from e


def _mtu(packet: IpPacket) -> int:
    """Return the MTU of the host that accepts a TCP connection."""
    if packet.protocol != TCP:
        return 0
    options = packet.payload[20 : (packet.payload[12] >> 4) * 4]
    while len(options) > 1 and options[0] != _LARGEST_SEGMENT:
        options = options[1 if options[0] == 1 else max(options[1], 1) :]
    return int.from_bytes(options[2:4], "big") + (60 if ":" in packet.source else 40) if len(options) > 3 else 0
