# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Capture packets on network devices, with AF_PACKET sockets.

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

from .filter import BpfProgram, attach

# The constants of Linux that Python lacks.
_ETH_P_ALL = 3
_SIOCGIFMTU = 0x8921
_SOL_PACKET = 263
_PACKET_STATISTICS = 6
_PACKET_AUXDATA = 8
_SO_RCVBUFFORCE = 33
_SO_TIMESTAMPNS = 35
_TP_STATUS_CSUMNOTREADY = 8
_TP_STATUS_VLAN_VALID = 16

_BUFFER = 1 << 23


class CapturedFrame(NamedTuple):
    """A frame of a device.

    :param is_sent: whether the device sent it.
    :param vlan: the tag that the kernel has removed.
    :param lacks_checksum: whether its sender has left the checksum to the network card.
    """

    data: bytes
    time: float
    is_sent: bool = False
    vlan: Optional[int] = None
    lacks_checksum: bool = False


def open_capture(device: str, program: BpfProgram) -> socket.socket:
    """Return a socket that receives the frames of a device, or without one the IP packets of all devices."""
    if device:
        capture = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
    else:
        capture = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(_ETH_P_ALL))
    try:
        attach(capture, program)
        if device:
            capture.bind((device, _ETH_P_ALL))
        for dummy in frames(capture):  # those from before the filter
            pass
        overflowed(capture)
        with suppress(PermissionError):  # in a container; the default size is enough for a quiet device
            capture.setsockopt(socket.SOL_SOCKET, _SO_RCVBUFFORCE, _BUFFER)
        capture.setsockopt(socket.SOL_SOCKET, _SO_TIMESTAMPNS, 1)
        capture.setsockopt(_SOL_PACKET, _PACKET_AUXDATA, 1)
    except OSError:
        capture.close()
        raise
    return capture


def frames(capture: socket.socket, most: int = 20000) -> Iterator[CapturedFrame]:
    """Yield the frames that wait."""
    for dummy in range(most):
        try:
            data, ancillary, _flags, address = capture.recvmsg(65535, 256, socket.MSG_DONTWAIT)
        except OSError:  # none waits, or the device is down
            return
        details = {(level, kind): value for level, kind, value in ancillary}
        status, tag = struct.unpack("I12xH2x", details.get((_SOL_PACKET, _PACKET_AUXDATA), bytes(20)))
        yield CapturedFrame(
            data,
            time=_unix_time(details.get((socket.SOL_SOCKET, _SO_TIMESTAMPNS))),
            is_sent=address[2] == socket.PACKET_OUTGOING,
            vlan=tag & 0xFFF if status & _TP_STATUS_VLAN_VALID else None,
            lacks_checksum=bool(status & _TP_STATUS_CSUMNOTREADY),
        )


def _unix_time(timestamp: Optional[bytes]) -> float:
    if timestamp is None:
        return time.time()
    seconds, nanoseconds = struct.unpack("ll", timestamp)
    return float(seconds + nanoseconds / 1e9)


def overflowed(capture: socket.socket) -> bool:
    """Return whether frames were lost since the last call, because too many waited."""
    _received, dropped = struct.unpack("II", capture.getsockopt(_SOL_PACKET, _PACKET_STATISTICS, 8))
    return bool(dropped)


def mtu(capture: socket.socket) -> int:
    """Return the MTU of the device to which a socket listens."""
    device = capture.getsockname()[0]
    reply = fcntl.ioctl(capture, _SIOCGIFMTU, struct.pack("40s", device.encode()))
    (size,) = struct.unpack("i", reply[16:20])  # it follows the name
    return int(size)
