# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages as packets of each protocol."""

from __future__ import annotations

import struct
from collections.abc import Callable
from functools import partial
from typing import NamedTuple, Optional

from .frames import ICMP, ICMPV6, SCTP, TCP, UDP, IpPacket, crc32c
from .message import Message, Phase, Said
from .services import read_bfd, read_dhcp, read_dhcp6, read_dns, write_bfd, write_dhcp, write_dhcp6, write_dns

_SYN, RST, _PSH, _ACK = 2, 4, 8, 16
_INIT, _INIT_ACK, _COOKIE_ECHO = 1, 2, 10
# of SCTP
_CHUNKS = {_INIT: Phase.OPEN, _INIT_ACK: Phase.OPENED, _COOKIE_ECHO: Phase.REQUEST, 11: Phase.REPLY, 6: Phase.REJECTED}
ECHO = {8: Phase.REQUEST, 0: Phase.REPLY, 128: Phase.REQUEST, 129: Phase.REPLY}
_ERRORS = {ICMP: (3, 11), ICMPV6: (1, 3)}  # destination unreachable, time exceeded
UNASSIGNED = range(146, 255)  # IP protocols without a meaning
BFD = 3784
_SERVICES = {53: "dns", 67: "dhcp", 547: "dhcp6", BFD: "bfd"}  # by the port of the server
_MARK = struct.Struct("!BI")
_WORD = 0xFFFFFFFF
Ports = tuple[int, int]


def write(message: Message) -> IpPacket:
    """Return the packet of a message."""
    layout = _FORMATS[message.protocol]
    protocol = message.said.data[0] if message.protocol == "ip" else layout.protocol
    packet = IpPacket(message.source, message.destination, protocol, layout.write(message.ports, message.said))
    return packet._replace(ttl=255) if message.protocol == "bfd" else packet


def read(packet: Optional[IpPacket]) -> Optional[Message]:
    """Return the message in a packet, or `None` if there is none."""
    if not packet:
        return None
    try:
        if packet.payload[0] in _ERRORS.get(packet.protocol, ()):
            return _read_error(packet)
        return _read_message(packet)
    except (IndexError, struct.error):  # a part of a packet
        return None


def _read_error(packet: IpPacket) -> Optional[Message]:
    """Return the message that an ICMP error quotes, as rejected."""
    quoted = read(IpPacket.parse(packet.payload[8:]))
    if quoted is None:
        return None
    return quoted._replace(said=quoted.said._replace(step=Phase.REJECTED))


def _read_message(packet: IpPacket) -> Optional[Message]:
    """Read a packet in the format of its IP protocol, or else in that of a service at one of its UDP ports."""
    ports = (0, 0)
    if packet.protocol in (TCP, UDP, SCTP):
        ports = struct.unpack("!HH", packet.payload[:4])
    names = []
    if packet.protocol in _NAMES:
        names.append(_NAMES[packet.protocol])
    if packet.protocol == UDP:
        names += [_SERVICES[port] for port in ports if port in _SERVICES]

    for name in names:
        said = _FORMATS[name].read(packet.payload)
        if said is None:
            continue
        if name == "ip":
            said = said._replace(data=bytes([packet.protocol]))
        return Message(name, packet.source, packet.destination, ports, said)
    return None


def udp(ports: Ports, data: bytes) -> bytes:
    """Return a UDP datagram."""
    return struct.pack("!HHHH", *ports, 8 + len(data), 0) + data


def tcp(ports: Ports, sequence: int, acknowledged: int, flags: int, data: bytes = b"") -> bytes:
    """Return a TCP segment."""
    return struct.pack("!HHIIBBHHH", *ports, sequence & _WORD, acknowledged & _WORD, 5 << 4, flags, 65535, 0, 0) + data


def sctp(ports: Ports, tag: int, kind: int, data: bytes) -> bytes:
    """Return an SCTP packet with one chunk."""
    chunk = struct.pack("!BBH", kind, 0, 4 + len(data)) + data + bytes(-len(data) % 4)
    crc = crc32c(struct.pack("!HHII", *ports, tag, 0) + chunk)
    return struct.pack("!HHI", *ports, tag) + struct.pack("<I", crc) + chunk


def mark(said: Said) -> bytes:
    """Return the contents of a message where the protocol transports anything."""
    return _MARK.pack(said.step, said.number)


def _write_mark(dummy: Ports, said: Said) -> bytes:
    return mark(said)


def _read_mark(data: bytes) -> Optional[Said]:
    """Read a mark. Only zeros can follow it, unlike in the messages of services."""
    if len(data) < _MARK.size or data[0] not in tuple(Phase) or any(data[_MARK.size :]):
        return None
    step, number = _MARK.unpack(data[: _MARK.size])
    return Said(Phase(step), number)


def _write_echo(request: int, reply: int, ports: Ports, said: Said) -> bytes:
    contents = said.data or struct.pack("!HH", said.number & 0xFFFF, 1) + _write_mark(ports, said)
    return struct.pack("!Bxxx", request if said.step == Phase.REQUEST else reply) + contents


def _read_echo(data: bytes) -> Optional[Said]:
    """Read a request or reply. Others than ours have no number."""
    step = ECHO.get(data[0])
    if step is None:
        return None
    marked = _read_mark(data[8:])
    return Said(step, marked.number if marked else 0, data[4:])


def _write_tcp(ports: Ports, said: Said) -> bytes:
    if said.step == Phase.OPEN:
        return tcp(ports, said.number, 0, _SYN, said.data)
    if said.step == Phase.OPENED:
        return tcp(ports, said.number, said.number + 1, _SYN | _ACK)
    received = _MARK.size if said.step == Phase.REPLY else 0
    return tcp(ports, said.number + 1, said.number + 1 + received, _PSH | _ACK, _write_mark(ports, said))


def _read_tcp(data: bytes) -> Optional[Said]:
    sequence, acknowledged, flags = struct.unpack("!IIxB", data[4:14])
    if flags & RST:
        return Said(Phase.REJECTED, (acknowledged or sequence) - 1)
    if flags & _SYN:
        return Said(Phase.OPENED, acknowledged - 1) if flags & _ACK else Said(Phase.OPEN, sequence)
    return _read_mark(data[(data[12] >> 4) * 4 :])


def _write_sctp(ports: Ports, said: Said) -> bytes:
    kind = next(kind for kind, step in _CHUNKS.items() if step == said.step)
    chunk = b""
    if kind in (_INIT, _INIT_ACK):
        chunk = struct.pack("!IIHHI", said.number, 65535, 1, 1, said.number)
    if kind == _INIT_ACK:
        chunk += struct.pack("!HHI", 7, 8, said.number)  # the cookie, as a parameter
    elif kind == _COOKIE_ECHO:
        chunk = struct.pack("!I", said.number)
    return sctp(ports, 0 if kind == _INIT else said.number, kind, chunk)


def _read_sctp(data: bytes) -> Optional[Said]:
    step = _CHUNKS.get(data[12])
    if step is None:
        return None
    tag = data[16:20] if step == Phase.OPEN else data[4:8]  # the header of an INIT has none yet
    return Said(step, int.from_bytes(tag, "big"))


class _Format(NamedTuple):
    """The IP protocol of a message, and its payload."""

    protocol: int
    write: Callable[[Ports, Said], bytes]
    read: Callable[[bytes], Optional[Said]]


def _service(write_data: Callable[[Said], bytes], read_data: Callable[[bytes], Optional[Said]]) -> _Format:
    return _Format(UDP, lambda ports, said: udp(ports, write_data(said)), lambda data: read_data(data[8:]))


_FORMATS = {
    "tcp": _Format(TCP, _write_tcp, _read_tcp),
    "sctp": _Format(SCTP, _write_sctp, _read_sctp),
    "icmp": _Format(ICMP, partial(_write_echo, 8, 0), _read_echo),
    "icmp6": _Format(ICMPV6, partial(_write_echo, 128, 129), _read_echo),
    "ip": _Format(UNASSIGNED[0], _write_mark, _read_mark),
    "udp": _service(lambda said: said.data or mark(said), _read_mark),
    "dns": _service(write_dns, read_dns),
    "dhcp": _service(write_dhcp, read_dhcp),
    "dhcp6": _service(write_dhcp6, read_dhcp6),
    # both sides send to the same port
    "bfd": _Format(UDP, lambda dummy, said: udp((49152, BFD), write_bfd(said)), lambda data: read_bfd(data[8:])),
}
_NAMES = {
    **dict.fromkeys(UNASSIGNED, "ip"),
    **{layout.protocol: name for name, layout in _FORMATS.items() if name not in _SERVICES.values()},
}
