# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Classic BPF programs for packet sockets.

The kernel drops the packets that cannot belong to a test, so that a busy device does not keep this host busy.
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
_SO_ATTACH_FILTER = 26
_SYN_OR_RST = 6
_ETHERNET_HEADER = 14
_UDP_HEADER = 8

# The opcodes.
_LOAD_HALF = 0x28
_LOAD_BYTE = 0x30
_SKIP = 0x01  # sets the bytes that the next two add to their offset
_LOAD_HALF_AFTER = 0x48
_LOAD_BYTE_AFTER = 0x50
_SKIP_IPV4_HEADER = 0xB1  # like _SKIP, with the length of the header at an offset
_IS = 0x15
_IS_ABOVE = 0x25
_IS_AT_LEAST = 0x35
_HAS_BITS = 0x45
_SHIFT_RIGHT = 0x74
_RETURN = 0x06


class _Instruction(NamedTuple):
    """An instruction. A comparison skips `yes` or `no` further ones."""

    code: int
    value: int
    yes: int = 0
    no: int = 0

    def pack(self) -> bytes:
        """Return it as the kernel reads it."""
        return struct.pack("HBBI", self.code, self.yes, self.no, self.value)


BpfProgram = list[_Instruction]
_DROP = _Instruction(_RETURN, 0)
_KEEP = _Instruction(_RETURN, 65535)


def attach(capture: socket.socket, program: BpfProgram) -> None:
    """Let a socket receive only what a program keeps."""
    data = b"".join(instruction.pack() for instruction in program)
    memory = ctypes.create_string_buffer(data, len(data))
    capture.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, struct.pack("HP", len(program), ctypes.addressof(memory)))


def for_frames(ports: Sequence[range], service: int) -> BpfProgram:
    """Return the program for a device.

    It keeps ARP, ICMP, and packets with one of these ports; of TCP only those that begin or refuse a connection.
    """
    tagged = _by_ethertype(16, ports, service)
    untagged = _by_ethertype(12, ports, service)
    return [_Instruction(_LOAD_HALF, 12), *_if(VLAN, tagged), *untagged]


def for_tunnels(ports: Sequence[range]) -> BpfProgram:
    """Return the program for IP packets of the underlay: it keeps those that transport such packets."""
    return [
        _Instruction(_LOAD_BYTE, 0),
        _Instruction(_SHIFT_RIGHT, 4),  # the IP version
        *_if(4, _encapsulated(ports, protocol_offset=9, header_size=20)),
        *_if(6, _encapsulated(ports, protocol_offset=6, header_size=40)),
        _DROP,
    ]


def _encapsulated(ports: Sequence[range], protocol_offset: int, header_size: int) -> BpfProgram:
    """Return the part for an outer IP packet of one version."""
    datagram = [_Instruction(_LOAD_HALF, header_size + 2)]  # its destination port
    for port, tunnel_header in TUNNELS.items():
        inner_start = header_size + _UDP_HEADER + tunnel_header + _ETHERNET_HEADER
        datagram += _if(port, _ip(inner_start, ports, 0))
    return [_Instruction(_LOAD_BYTE, protocol_offset), *_if(UDP, [*datagram, _DROP]), _DROP]


def _if(value: int, block: BpfProgram) -> BpfProgram:
    """Return a block that only runs if the last loaded value is this one. It must end the program."""
    return [_Instruction(_IS, value, no=len(block)), *block]


def _by_ethertype(offset: int, ports: Sequence[range], service: int) -> BpfProgram:
    return [_Instruction(_LOAD_HALF, offset), *_if(ARP, [_KEEP]), *_ip(offset + 2, ports, service)]


def _ip(start: int, ports: Sequence[range], service: int) -> BpfProgram:
    """Return the part for a frame whose IP packet starts at this offset."""
    transport = _transport(start, ports, service)
    ipv4 = [_Instruction(_SKIP_IPV4_HEADER, start), _Instruction(_LOAD_BYTE, start + 9), *_if(ICMP, [_KEEP])]
    ipv6 = [_Instruction(_SKIP, 40), _Instruction(_LOAD_BYTE, start + 6), *_if(ICMPV6, [_KEEP])]
    return [_Instruction(_LOAD_HALF, start - 2), *_if(IPV4, ipv4 + transport), *_if(IPV6, ipv6 + transport), _DROP]


def _transport(start: int, ports: Sequence[range], service: int) -> BpfProgram:
    """Return the part for the header after that of IP. The last loaded value must be its protocol."""
    program = [
        _Instruction(_IS, TCP, no=3),
        _Instruction(_LOAD_BYTE_AFTER, start + 13),
        _Instruction(_HAS_BITS, _SYN_OR_RST, yes=1),
        _DROP,
    ]
    for offset in (0, 2):  # of the source and the destination port
        program += [_Instruction(_LOAD_HALF_AFTER, start + offset), *_if(service, [_KEEP])]
        for wanted in ports:
            program += [_Instruction(_IS_AT_LEAST, wanted[0], no=2), _Instruction(_IS_ABOVE, wanted[-1], yes=1), _KEEP]
    return [*program, _DROP]
