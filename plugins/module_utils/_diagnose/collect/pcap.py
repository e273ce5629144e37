# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Capture packets as a pcap file in memory.

The host gets no file and no process, so an interrupted capture leaves nothing.
"""

from __future__ import annotations

import errno
import select
import socket
import struct
import time
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from typing import Any

from ..._deploy.vif.namespaces import inside
from .devices import CaptureDevice, CaptureFailed
from .filter import LONGEST, Program, attach

# version 2.4, with microseconds and Ethernet frames
_FILE = struct.pack("=IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, LONGEST, 1)
_RECORD = struct.Struct("=IIII")  # seconds, microseconds, stored bytes, bytes on the wire
_ALL = 3  # protocols of Ethernet
_PACKET, _STATISTICS, _AUXILIARY = 263, 6, 8  # the level of the options of packet sockets, and two of them
_TIMESTAMP, _FORCE_BUFFER = 29, 33
_DETAILS = struct.Struct("IIIHHHH")  # struct tpacket_auxdata
_HAS_TAG, _HAS_TYPE = 0x10, 0x40
_TAGS = (b"\x81\x00", b"\x88\xa8")
_BUFFER = 16 << 20  # bytes that can wait in the kernel
_STDOUT = 1


def capture(programs: Mapping[CaptureDevice, Program], seconds: int, size: int, packets: int) -> dict[str, Any]:
    """Capture until the first limit is reached, and return the result of the module packet_capture with the file in
    `content`.
    """
    content, count, ended_by, error = bytearray(_FILE), 0, "", None
    with ExitStack() as stack:
        waiting, ears = select.poll(), {}
        waiting.register(_STDOUT, 0)  # reports only that the connection of Ansible is gone
        for device, program in programs.items():
            ear = stack.enter_context(
                inside(device.namespace, lambda: socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0))
            )
            _listen(ear, device, program)
            waiting.register(ear, select.POLLIN)
            ears[ear.fileno()] = (ear, device)
        end = time.monotonic() + seconds
        while not ended_by and time.monotonic() < end:
            for descriptor, dummy in waiting.poll(max(0, end - time.monotonic()) * 1000):
                if descriptor == _STDOUT:
                    raise CaptureFailed("the run was interrupted")
                try:
                    record = _receive(*ears[descriptor])
                except OSError as e:
                    ended_by, error = (
                        "error",
                        (
                            f"{ears[descriptor][1].name} "
                            f"{'is down or gone' if e.errno == errno.ENETDOWN else f'has failed: {e}'}"
                        ),
                    )
                    break
                if len(content) + len(record) > size:
                    ended_by = "size"
                    break
                content += record
                count += bool(record)
                if count == packets:
                    ended_by = "packets"
                    break
        dropped = sum(struct.unpack("II", ear.getsockopt(_PACKET, _STATISTICS, 8))[1] for ear, dummy in ears.values())
    if error and not count:
        raise CaptureFailed(
            f"nothing was captured, since the interface {error}", remedy="check the chassis with northbound.ovn.health"
        )
    return {"content": content, "packets": count, "dropped": dropped, "ended_by": ended_by or "seconds", "error": error}


def _listen(ear: socket.socket, device: CaptureDevice, program: Program) -> None:
    """Connect a socket to its device. It receives nothing before it has its filter."""
    attach(ear, program)
    ear.setsockopt(_PACKET, _AUXILIARY, 1)
    ear.setsockopt(socket.SOL_SOCKET, _TIMESTAMP, 1)
    ear.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _BUFFER)
    with suppress(PermissionError):  # a container cannot exceed the limit of its host
        ear.setsockopt(socket.SOL_SOCKET, _FORCE_BUFFER, _BUFFER)
    ear.bind((device.name, _ALL))


def _receive(ear: socket.socket, device: CaptureDevice) -> bytes:
    """Return the record of the next packet; nothing if it belongs to another VLAN."""
    frame, ancillary = ear.recvmsg(LONGEST - 4, 256)[:2]
    known = {(level, kind): data for level, kind, data in ancillary}
    status, length, dummy, dummy, dummy, tag, kind = _DETAILS.unpack_from(known[_PACKET, _AUXILIARY])
    if status & _HAS_TAG:  # the kernel keeps it beside the frame
        frame, length = (
            frame[:12] + struct.pack("!HH", kind if status & _HAS_TYPE else 0x8100, tag) + frame[12:],
            length + 4,
        )
    if device.vlan is not None and _vlan(frame) != device.vlan:
        return b""
    return _RECORD.pack(*struct.unpack("ll", known[socket.SOL_SOCKET, _TIMESTAMP]), len(frame), length) + frame


def _vlan(frame: bytes) -> int:
    return int.from_bytes(frame[14:16], "big") & 0xFFF if frame[12:14] in _TAGS else 0
