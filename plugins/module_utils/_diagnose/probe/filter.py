# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs for the packet filter of the kernel.

It drops the packets that cannot belong to a test, so that a busy device does not keep this host busy.
"""

from __future__ import annotations

import ctypes
import socket
import struct
from collections.abc import Sequence
from typing import NamedTuple

from ..._base.packets.frames import ARP, ICMP, ICMPV6, IPV4, IPV6, TCP, UDP, VLAN

# The bytes between the UDP header and the inner frame, by the port of the tunnel type. With Geneve, OVN adds one
# option.
TUNNELS = {6081: 16, 4789: 8}
_ATTACH_FILTER = 26
# these load; "after" adds what was skipped
_HALF, _BYTE, _HALF_AFTER, _BYTE_AFTER, _SKIP_HEADER, _SKIP = (0x28, 0x30, 0x48, 0x50, 0xB1, 0x01)
_IS, _ABOVE, _FROM, _HAS, _SHIFT, _RETURN = 0x15, 0x25, 0x35, 0x45, 0x74, 0x06
_SYN_OR_RST = 6
_ETHERNET = 14


class _Instruction(NamedTuple):
    """An instruction, which skips `yes` or `no` further ones."""

    code: int
    value: int
    yes: int = 0
    no: int = 0


Program = list[_Instruction]
_DROP, _KEEP = _Instruction(_RETURN, 0), _Instruction(_RETURN, 65535)


def attach(ear: socket.socket, program: Program) -> None:
    """Let a socket receive only what a program keeps."""
    data = b"".join(struct.pack("HBBI", one.code, one.yes, one.no, one.value) for one in program)
    memory = ctypes.create_string_buffer(data, len(data))
    ear.setsockopt(socket.SOL_SOCKET, _ATTACH_FILTER, struct.pack("HP", len(program), ctypes.addressof(memory)))


def for_frames(ports: Sequence[range], service: int) -> Program:
    """Return the program for a device: it keeps ARP, ICMP, and packets with one of these ports; of TCP only those that
    begin or refuse a connection.
    """
    return [_Instruction(_HALF, 12), *_if(VLAN, _after_type(16, ports, service)), *_after_type(12, ports, service)]


def for_tunnels(ports: Sequence[range]) -> Program:
    """Return the program for IP packets of the underlay: it keeps those that transport such packets."""

    def outer(protocol: int, length: int) -> Program:
        inner = [
            one for port, header in TUNNELS.items() for one in _if(port, _ip(length + 8 + header + _ETHERNET, ports, 0))
        ]
        return [_Instruction(_BYTE, protocol), *_if(UDP, [_Instruction(_HALF, length + 2), *inner, _DROP]), _DROP]

    return [_Instruction(_BYTE, 0), _Instruction(_SHIFT, 4), *_if(4, outer(9, 20)), *_if(6, outer(6, 40)), _DROP]


def _if(value: int, block: Program) -> Program:
    """Return a block that only runs if the last loaded value is this one. It must end the program."""
    return [_Instruction(_IS, value, no=len(block)), *block]


def _after_type(place: int, ports: Sequence[range], service: int) -> Program:
    return [_Instruction(_HALF, place), *_if(ARP, [_KEEP]), *_ip(place + 2, ports, service)]


def _ip(start: int, ports: Sequence[range], service: int) -> Program:
    """Return the part for a frame whose IP packet starts at this place."""
    ends: Program = []
    for offset in (0, 2):
        ends += [_Instruction(_HALF_AFTER, start + offset), *_if(service, [_KEEP])]
        ends += [
            one
            for some in ports
            for one in (_Instruction(_FROM, some.start, no=2), _Instruction(_ABOVE, some[-1], yes=1), _KEEP)
        ]
    flags = [
        _Instruction(_IS, TCP, no=3),
        _Instruction(_BYTE_AFTER, start + 13),
        _Instruction(_HAS, _SYN_OR_RST, yes=1),
        _DROP,
    ]
    ipv4 = [
        _Instruction(_SKIP_HEADER, start),
        _Instruction(_BYTE, start + 9),
        *_if(ICMP, [_KEEP]),
        *flags,
        *ends,
        _DROP,
    ]
    ipv6 = [_Instruction(_SKIP, 40), _Instruction(_BYTE, start + 6), *_if(ICMPV6, [_KEEP]), *flags, *ends, _DROP]
    return [_Instruction(_HALF, start - 2), *_if(IPV4, ipv4), *_if(IPV6, ipv6), _DROP]
