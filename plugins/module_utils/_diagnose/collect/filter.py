# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The BPF program with which the kernel selects the packets of a capture, so that a busy device costs little CPU."""

from __future__ import annotations

import ctypes
import socket
import struct
from functools import partial
from typing import Optional

from ..._base.errors import InvalidValue
from ..._base.program.run import Run
from ..._deploy.vif.namespaces import inside
from .devices import CaptureDevice, CaptureFailed

# each instruction has its code, those to skip if its test is true and if it is false, and a value
Program = list[tuple[int, ...]]
LONGEST = 262144  # bytes of a packet that pcap files can have
_WORD, _HALF, _BYTE = 0x20, 0x28, 0x30  # these load from the packet
_IS, _HAS, _RETURN = 0x15, 0x45, 0x06
_ATTACH_FILTER = 26


def program(run: Run, tcpdump: Optional[str], device: CaptureDevice, wanted: str) -> Program:
    """Return the program for a device.

    :param wanted: the filter of the user, which only tcpdump can translate.
    """
    selection = _translated(run, tcpdump, device, wanted) if wanted else [(_RETURN, 0, 0, LONGEST)]
    return _of_gateway(device) + selection


def attach(packet_socket: socket.socket, instructions: Program) -> None:
    """Let a socket receive only the packets that a program keeps."""
    code = b"".join(struct.pack("HBBI", *instruction) for instruction in instructions)
    memory = ctypes.create_string_buffer(code, len(code))
    packet_socket.setsockopt(
        socket.SOL_SOCKET, _ATTACH_FILTER, struct.pack("HP", len(instructions), ctypes.addressof(memory))
    )


def _of_gateway(device: CaptureDevice) -> Program:
    """Return the instructions that drop the packets of other hosts in a physical network."""
    if not device.mac:
        return []
    first, last = struct.unpack("!IH", bytes.fromhex(device.mac.replace(":", "")))

    def address(place: int, rest: int) -> Program:
        return [(_WORD, 0, 0, place), (_IS, 0, 2, first), (_HALF, 0, 0, place + 4), (_IS, rest, 0, last)]

    return [
        (_BYTE, 0, 0, 0),
        (_HAS, 9 if device.has_broadcasts else 8, 0, 1),
        *address(0, 5),
        *address(6, 1),
        (_RETURN, 0, 0, 0),
    ]


def _translated(run: Run, tcpdump: Optional[str], device: CaptureDevice, wanted: str) -> Program:
    if not tcpdump:
        raise CaptureFailed(
            "needs tcpdump, which is not installed on this chassis",
            option="filter",
            remedy="install the package tcpdump there, or capture without a filter",
        )
    output = ""
    expressions = [wanted]  # each is checked, and the last one is used
    if device.vlan:
        expressions.append(f"vlan and ({wanted})")  # the word vlan moves the offsets of all that follows
    for expression in expressions:
        command = [tcpdump, "-p", f"--interface={device.name}", "-ddd", "--", expression]
        code, output, error = inside(device.namespace, partial(run, command))
        if code:
            raise InvalidValue(
                f"tcpdump refuses '{wanted}' ({error.strip()})",
                option="filter",
                remedy="use the syntax of pcap-filter(7), such as 'tcp port 443'",
            )
    return [tuple(map(int, line.split())) for line in output.splitlines()[1:]]
