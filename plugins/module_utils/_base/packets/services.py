# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DHCP, DNS and BFD: the services that OVN provides or uses itself."""

from __future__ import annotations

import struct
from typing import Optional

from .message import Phase, Said

_COOKIE = bytes.fromhex("63825363")  # before the options of DHCP
_DHCP = {1: Phase.OPEN, 2: Phase.OPENED, 3: Phase.REQUEST, 5: Phase.REPLY, 6: Phase.REJECTED}
_DHCPV6 = {1: Phase.OPEN, 2: Phase.OPENED, 3: Phase.REQUEST, 7: Phase.REPLY}
_CLIENT, _SERVER, _LEASE = 1, 2, 3  # options of DHCPv6
_REQUESTED, _TYPE, _SERVER_ID, _PARAMETERS, _END = 50, 53, 54, 55, 255  # options of DHCP
_ANY, _INTERNET = 255, 1  # type and class of a DNS record
_POLL, _FINAL = 0x20, 0x10  # flags of BFD
_BFD = struct.Struct("!BBBBIIIII")  # a control packet


def _kind(kinds: dict[int, Phase], step: Phase) -> int:
    return next(kind for kind, name in kinds.items() if name == step)


def write_dhcp(said: Said) -> bytes:
    """Return a message of a client. Its data is the MAC address, and the options that accept an offer."""
    head = struct.pack("!BBBxIII12x16s192x", 1, 1, 6, said.number, 0, 0, said.data[:6])
    kind = bytes([_TYPE, 1, _kind(_DHCP, said.step)])
    wanted = bytes([_PARAMETERS, 3, 1, 3, 6])  # netmask, router and DNS server
    return head + _COOKIE + kind + said.data[6:] + wanted + bytes([_END])


def read_dhcp(data: bytes) -> Optional[Said]:
    """Read a message of a server or client."""
    options = {}
    place = 240
    while place + 1 < len(data) and data[place] != _END:
        options[data[place]] = data[place + 2 : place + 2 + data[place + 1]]
        place += 2 + data[place + 1]
    step = _DHCP.get(options.get(_TYPE, b"\0")[0])
    accepted = bytes([_REQUESTED, 4]) + data[16:20] + bytes([_SERVER_ID, 4]) + options.get(_SERVER_ID, bytes(4))
    return Said(step, int.from_bytes(data[4:8], "big"), data[28:34] + accepted) if step else None


def write_dhcp6(said: Said) -> bytes:
    """Return a message of a client. Its data is the MAC address, and the options that accept an offer."""
    lease = said.data[6:] or struct.pack("!HHIII", _LEASE, 12, 1, 0, 0)
    client = struct.pack("!HHHH", _CLIENT, 10, 3, 1) + said.data[:6]
    head = struct.pack("!I", _kind(_DHCPV6, said.step) << 24 | said.number)
    elapsed_time = struct.pack("!HHH", 8, 2, 0)
    return head + client + lease + elapsed_time


def read_dhcp6(data: bytes) -> Optional[Said]:
    """Read a message of a server or client."""
    options = {}
    place = 4
    while place + 4 <= len(data):
        kind, length = struct.unpack("!HH", data[place : place + 4])
        options[kind] = data[place : place + 4 + length]
        place += 4 + length
    step = _DHCPV6.get(data[0])
    accepted = options.get(_CLIENT, b"")[-6:] + options.get(_SERVER, b"") + options.get(_LEASE, b"")
    return Said(step, int.from_bytes(data[1:4], "big"), accepted) if step else None


def dns_question(name: str) -> bytes:
    """Return the question for all records of a name."""
    labels = [bytes([len(label)]) + label.encode() for label in name.split(".") if label]
    return b"".join(labels) + struct.pack("!BHH", 0, _ANY, _INTERNET)


def write_dns(said: Said) -> bytes:
    """Return a query, or the empty response of a server that knows nothing about the name."""
    return struct.pack("!HHHHHH", said.number, 0x0100 if said.step == Phase.REQUEST else 0x8180, 1, 0, 0, 0) + said.data


def read_dns(data: bytes) -> Optional[Said]:
    """Read a query or response. Its data is the question."""
    number, flags = struct.unpack("!HH", data[:4])
    is_response = flags & 0x8000
    error_code = flags & 15
    if not is_response:
        step = Phase.REQUEST
    elif error_code:
        step = Phase.REJECTED
    else:
        step = Phase.REPLY
    return Said(step, number, data[12:])


def write_bfd(said: Said) -> bytes:
    """Return the reply to a control packet, so that the session comes up and stays up."""
    diagnosis, state, multiplier, length, sender, _receiver, transmit, receive, echo = _BFD.unpack(said.data[:24])
    flags = min((state >> 6) + 1, 3) << 6 | (_FINAL if state & _POLL else 0)
    return _BFD.pack(diagnosis & 0xE0, flags, multiplier, length, sender, sender, transmit, receive, echo)


def read_bfd(data: bytes) -> Optional[Said]:
    """Read a control packet."""
    return Said(Phase.REQUEST, 0, data)
