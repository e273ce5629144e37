# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sockets that receive what network devices send and receive.

The kernel keeps the frames until they are read, also by another process.
"""

from __future__ import annotations

import fcntl
import socket
import struct
import time
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple, Optional

from .filter import Program, attach

_ALL = 3  # protocols of Ethernet
_GET_MTU = 0x8921
_PACKET, _STATISTICS, _DETAILS = 263, 6, 8  # the level of packet sockets, and two of its options
_TIMES, _FORCE_BUFFER = 35, 33  # options of all sockets
_BUFFER = 1 << 23
_NO_CHECKSUM, _HAS_VLAN = 8, 16  # flags of a frame


class Heard(NamedTuple):
    """A frame of a device.

    :param is_sent: whether the device sent it.
    :param vlan: the tag that the kernel has removed.
    :param lacks_checksum: whether its sender has left the checksum to the network card.
    """

    data: bytes
    time: float
    is_sent: bool
    vlan: Optional[int]
    lacks_checksum: bool


def open_ear(device: str, program: Program) -> socket.socket:
    """Return a socket that receives the frames of a device, or without one the IP packets of all devices."""
    opened = socket.socket(
        socket.AF_PACKET, socket.SOCK_RAW if device else socket.SOCK_DGRAM, 0 if device else socket.htons(_ALL)
    )
    try:
        attach(opened, program)
        if device:
            opened.bind((device, _ALL))
        for dummy in frames(opened):  # those from before the filter
            pass
        overflowed(opened)
        with suppress(PermissionError):  # in a container; the default size is enough for a quiet device
            opened.setsockopt(socket.SOL_SOCKET, _FORCE_BUFFER, _BUFFER)
        opened.setsockopt(socket.SOL_SOCKET, _TIMES, 1)
        opened.setsockopt(_PACKET, _DETAILS, 1)
    except OSError:
        opened.close()
        raise
    return opened


def frames(ear: socket.socket, most: int = 20000) -> Iterator[Heard]:
    """Yield the frames that wait."""
    for dummy in range(most):
        try:
            data, details, _flags, address = ear.recvmsg(65535, 256, socket.MSG_DONTWAIT)
        except OSError:  # none waits, or the device is down
            return
        found = {(level, kind): value for level, kind, value in details}
        status, tag = struct.unpack("I12xH2x", found.get((_PACKET, _DETAILS), bytes(20)))
        seconds, nanoseconds = (
            struct.unpack("ll", found[socket.SOL_SOCKET, _TIMES])
            if (socket.SOL_SOCKET, _TIMES) in found
            else (time.time(), 0)
        )
        vlan = tag & 0xFFF if status & _HAS_VLAN else None
        yield Heard(
            data, seconds + nanoseconds / 1e9, address[2] == socket.PACKET_OUTGOING, vlan, bool(status & _NO_CHECKSUM)
        )


def overflowed(ear: socket.socket) -> bool:
    """Return whether frames were lost since the last call, because too many waited."""
    return bool(struct.unpack("II", ear.getsockopt(_PACKET, _STATISTICS, 8))[1])


def mtu(ear: socket.socket) -> int:
    """Return the MTU of the device to which a socket listens."""
    return int(
        struct.unpack("i", fcntl.ioctl(ear, _GET_MTU, struct.pack("40s", ear.getsockname()[0].encode()))[16:20])[0]
    )
