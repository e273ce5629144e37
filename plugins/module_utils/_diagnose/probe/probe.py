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
from .records import PacketKind, PacketRole, Unreachable

MOST = 100  # small packets
# Each packet of a test has its own index, and with it its own source port and number.
INDEXES = {
    PacketRole.FIRST: range(5),
    PacketRole.LARGE: range(5, 8),
    PacketRole.OWN: range(8, 11),
    PacketRole.USUAL: range(11, 14),
    PacketRole.PING: range(14, 15),
    PacketRole.LARGE_PING: range(15, 17),
    PacketRole.FAR: range(17, 18),
    PacketRole.NEAR: range(18, 19),
    PacketRole.SMALL: range(19, 19 + MOST),
}
_LIKE_CLIENTS = range(INDEXES[PacketRole.OWN].start, INDEXES[PacketRole.USUAL].stop)  # these have _CLIENT_PORTS
_HEADERS = {"tcp": 20, "udp": 8, "icmp": 8, "sctp": 32}
_UNUSED_PORTS = range(61000, 65400)  # Linux uses none of them, so they do not meet a real connection
_CLIENT_PORTS = range(49152, 60990)  # all systems use them, so rules can depend on them
_NUMBERS = 1 << 32
# ICMP errors by their protocol and type, and some by their code, too.
_ERRORS = {
    (ICMP, 3): PacketKind.REFUSED,
    (ICMP, 11): PacketKind.EXPIRED,
    (ICMPV6, 1): PacketKind.REFUSED,
    (ICMPV6, 2): PacketKind.TOO_BIG,
    (ICMPV6, 3): PacketKind.EXPIRED,
}
_TOO_BIG = (ICMP, 3, 4)
_UNREACHABLE = {
    (ICMP, 3, 0): Unreachable.NETWORK,
    (ICMP, 3, 6): Unreachable.NETWORK,
    (ICMPV6, 1, 0): Unreachable.NETWORK,
    (ICMP, 3, 1): Unreachable.HOST,
    (ICMP, 3, 7): Unreachable.HOST,
    (ICMPV6, 1, 3): Unreachable.HOST,
}
_NO_OPERATION = 1  # an option of TCP
_LARGEST_SEGMENT = 2  # another one
_ACK = 16


class Passed(NamedTuple):
    """What a packet is in a test. `SeenPacket` describes the fields."""

    role: PacketRole
    number: int
    kind: PacketKind
    mtu: int = 0
    unreachable: Unreachable = Unreachable.NOTHING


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
        return [
            self._some_of(_UNUSED_PORTS, INDEXES[PacketRole.SMALL].stop),
            self._some_of(_CLIENT_PORTS, len(_LIKE_CLIENTS)),
        ]

    def _some_of(self, ports: range, count: int) -> range:
        first = ports[self.number % len(ports)]
        return range(first, first + count)

    @property
    def ports(self) -> list[int]:
        """The source port of each packet."""
        most, like_clients = self.ranges
        ports = list(most)
        for index, port in zip(_LIKE_CLIENTS, like_clients):
            ports[index] = port
        return ports

    def _index(self, port: int) -> Optional[int]:
        """Return the index of the packet with a source port; `None` if no packet of the test has it."""
        most, like_clients = self.ranges
        if port in like_clients:
            return _LIKE_CLIENTS[port - like_clients.start]
        if port in most and port - most.start not in _LIKE_CLIENTS:
            return port - most.start
        return None

    @property
    def ping(self) -> Probe:
        """The same test with ICMP."""
        return self._replace(protocol="icmp", destination_port=0)

    def packet(self, index: int, size: int = 0) -> IpPacket:
        """Return a request, which has at least a size."""
        number = (self.number + index) % _NUMBERS
        if self.protocol in ("tcp", "sctp"):
            said = Said(Phase.OPEN, number)
            data = b""
        else:
            said = Said(Phase.REQUEST, number)
            data = mark(said)
        headers = _ip_header_size(self.source) + _HEADERS[self.protocol]
        data = data.ljust(size - headers, b"\0")
        if self.protocol == "icmp":
            protocol = "icmp6" if ":" in self.source else "icmp"
            ports = (0, 0)
            data = struct.pack("!HH", self.ports[index], 1) + data  # the identifier stands for the source port
        else:
            protocol = self.protocol
            ports = (self.ports[index], self.destination_port)
        return write(Message(protocol, self.source, self.destination, ports, said._replace(data=data)))

    def frame(self, index: int, size: int = 0) -> bytes:
        """Return a request as the sender would send it."""
        return self._framed(self.packet(index, size))

    def reset(self, index: int) -> bytes:
        """Return the frame that ends a TCP connection, so that the receiver does not wait for it."""
        segment = tcp((self.ports[index], self.destination_port), self.number + index + 1, 0, RST)
        return self._framed(IpPacket(self.source, self.destination, TCP, segment))

    def _framed(self, packet: IpPacket) -> bytes:
        return packet.frame(self.destination_mac, self.source_mac, self.vlan).pack()

    def read(self, packet: IpPacket) -> Optional[Passed]:
        """Return what a packet is in this test, or `None` if it has nothing to do with it."""
        error = _icmp_error(packet)
        if error:
            return self._by_quoted_request(packet, error)
        message = read(packet)
        if packet.protocol == UDP:  # a service answers with its own payload
            kind = self._kind_of_datagram(packet)
        elif message:
            kind = _kind_of(packet, message)
        else:
            return None
        by_number = None
        if message:
            by_number = _passed((message.said.number - self.number) % _NUMBERS, kind, _mtu(packet))
        return by_number or self._by_port(packet, kind)

    def _kind_of_datagram(self, packet: IpPacket) -> PacketKind:
        source_port, destination_port = struct.unpack("!HH", packet.payload[:4])
        if self._index(source_port) is not None:
            return PacketKind.REQUEST
        if self._index(destination_port) is not None or source_port == self.destination_port:
            return PacketKind.ANSWERED
        return PacketKind.REQUEST

    def _by_quoted_request(self, error: IpPacket, kind: PacketKind) -> Optional[Passed]:
        """Recognize an ICMP error, which can have as few as 8 bytes of the request."""
        data = error.payload
        request = IpPacket.parse(data[8:])
        if not self._concerns(request):
            return None
        port = _identifier(request) if _is_icmp(request) else int.from_bytes(request.payload[:2], "big")
        passed = _passed(self._index(port), kind, int.from_bytes(data[6:8], "big"))
        if not passed:
            return None
        return passed._replace(unreachable=_UNREACHABLE.get((error.protocol, data[0], data[1]), Unreachable.NOTHING))

    def _concerns(self, packet: IpPacket) -> bool:
        return bool({packet.source, packet.destination} & {self.source, self.destination})

    def _by_port(self, packet: IpPacket, kind: PacketKind) -> Optional[Passed]:
        """Recognize a packet that lacks the number of the test.

        These are connections of the workload itself, replies of UDP, refusals of large packets, and attempts of others.
        """
        is_from_client = kind in (PacketKind.REQUEST, PacketKind.RESET)
        if _is_icmp(packet):
            client_port = _identifier(packet)
            server_port = 0
        elif is_from_client:
            client_port, server_port = struct.unpack("!HH", packet.payload[:4])
        else:
            server_port, client_port = struct.unpack("!HH", packet.payload[:4])
        passed = _passed(self._index(client_port), kind, _mtu(packet))
        if passed and self._concerns(packet):
            is_udp_reply = packet.protocol == UDP and not is_from_client
            if is_udp_reply or passed.role in (PacketRole.OWN, PacketRole.LARGE):
                return passed
        server = packet.destination if is_from_client else packet.source
        if self._is_service(server, packet.protocol, server_port):
            return Passed(PacketRole.ATTEMPT, client_port, kind)
        return None

    def _is_service(self, address: str, protocol: int, port: int) -> bool:
        return address == self.destination and port == self.destination_port and protocol == self.packet(0).protocol


def _passed(index: Optional[int], kind: PacketKind, mtu: int) -> Optional[Passed]:
    """Return the packet with an index; `None` if the test has none."""
    if index is None:
        return None
    tells_mtu = kind in (PacketKind.ANSWERED, PacketKind.TOO_BIG)
    for role, indexes in INDEXES.items():
        if index in indexes:
            return Passed(role, index, kind, mtu if tells_mtu else 0)
    return None


def _icmp_error(packet: IpPacket) -> Optional[PacketKind]:
    if (packet.protocol, *packet.payload[:2]) == _TOO_BIG:
        return PacketKind.TOO_BIG
    return _ERRORS.get((packet.protocol, packet.payload[0]))


def _kind_of(packet: IpPacket, message: Message) -> PacketKind:
    if message.said.step != Phase.REJECTED:
        return PacketKind.REQUEST if message.is_question else PacketKind.ANSWERED
    if packet.protocol == TCP and not packet.payload[13] & _ACK:
        return PacketKind.RESET
    return PacketKind.REFUSED


def _is_icmp(packet: IpPacket) -> bool:
    return packet.protocol in (ICMP, ICMPV6)


def _identifier(ping: IpPacket) -> int:
    return int.from_bytes(ping.payload[4:6], "big")


def _ip_header_size(address: str) -> int:
    return 40 if ":" in address else 20


def _mtu(packet: IpPacket) -> int:
    """Return the MTU of the host that accepts a TCP connection; 0 if the packet does not tell it."""
    if packet.protocol != TCP:
        return 0
    header_size = (packet.payload[12] >> 4) * 4
    options = packet.payload[_HEADERS["tcp"] : header_size]
    while len(options) > 1 and options[0] != _LARGEST_SEGMENT:
        length = 1 if options[0] == _NO_OPERATION else max(options[1], 1)
        options = options[length:]
    if len(options) < 4:
        return 0
    return int.from_bytes(options[2:4], "big") + _HEADERS["tcp"] + _ip_header_size(packet.source)


def of_options(number: int, packet: Mapping[str, Any]) -> Probe:
    """Return the test packet that a task describes.

    :raises InvalidValue: a value is missing or not valid.
    """
    try:
        return _checked_probe(number % _NUMBERS, packet)
    except ValueError as e:
        raise InvalidValue(
            str(e), option="packet", remedy="use the packet in the result of northbound.ovn.path_info"
        ) from e


def _checked_probe(number: int, packet: Mapping[str, Any]) -> Probe:
    source = values.ip(str(packet.get("source") or ""))
    destination = values.ip(str(packet.get("destination") or ""))
    source_mac = values.mac(str(packet.get("source_mac") or ""))
    destination_mac = values.mac(str(packet.get("destination_mac") or ""))
    protocol = packet.get("protocol")
    port = int(packet.get("destination_port") or 0)
    if protocol not in _HEADERS:
        raise ValueError(f"protocol must be one of {', '.join(_HEADERS)}, not {protocol}")
    suitable_ports = range(1) if protocol == "icmp" else range(1, 65536)
    if port not in suitable_ports:
        raise ValueError(f"destination_port {port} does not suit the protocol {protocol}")
    if (":" in source) != (":" in destination):
        raise ValueError("source and destination have different IP versions")
    vlan = None if packet.get("vlan") is None else int(packet["vlan"]) & 0xFFF
    return Probe(number, protocol, source, destination, source_mac, destination_mac, port, vlan)
