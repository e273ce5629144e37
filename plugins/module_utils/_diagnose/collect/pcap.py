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
from dataclasses import dataclass, field
from typing import Any, Optional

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


@dataclass
class _Recording:
    """A pcap file within its limits. `ended_by` is empty until a limit or an error ends it."""

    most_bytes: int
    most_packets: int
    content: bytearray = field(default_factory=lambda: bytearray(_FILE))
    packets: int = 0
    ended_by: str = ""
    error: Optional[str] = None

    def receive(self, packet_socket: socket.socket, device: CaptureDevice) -> None:
        """Add the next packet of a socket."""
        try:
            record = _receive(packet_socket, device)
        except OSError as e:
            self.ended_by = "error"
            state = "is down or gone" if e.errno == errno.ENETDOWN else f"has failed: {e}"
            self.error = f"{device.name} {state}"
            return
        if len(self.content) + len(record) > self.most_bytes:
            self.ended_by = "size"
        elif record:
            self.content += record
            self.packets += 1
            if self.packets == self.most_packets:
                self.ended_by = "packets"


def capture(programs: Mapping[CaptureDevice, Program], seconds: int, size: int, packets: int) -> dict[str, Any]:
    """Capture until the first limit is reached. Return the result of packet_capture, with the file in `content`."""
    recording = _Recording(size, packets)
    with ExitStack() as stack:
        devices = {}
        for device, program in programs.items():
            packet_socket = stack.enter_context(inside(device.namespace, _new_socket))
            _listen(packet_socket, device, program)
            devices[packet_socket] = device
        _record(recording, devices, seconds)
        dropped = sum(map(_dropped, devices))
    if recording.error and not recording.packets:
        raise CaptureFailed(
            f"nothing was captured, since the interface {recording.error}",
            remedy="check the chassis with northbound.ovn.health",
        )
    return {
        "content": recording.content,
        "packets": recording.packets,
        "dropped": dropped,
        "ended_by": recording.ended_by or "seconds",
        "error": recording.error,
    }


def _record(recording: _Recording, devices: Mapping[socket.socket, CaptureDevice], seconds: int) -> None:
    """Receive packets until the recording ends, or the time is over."""
    waiting = select.poll()
    waiting.register(_STDOUT, 0)  # reports only that the connection of Ansible is gone
    by_descriptor = {}
    for packet_socket, device in devices.items():
        waiting.register(packet_socket, select.POLLIN)
        by_descriptor[packet_socket.fileno()] = packet_socket, device

    end = time.monotonic() + seconds
    while time.monotonic() < end:
        for descriptor, _events in waiting.poll(max(0, end - time.monotonic()) * 1000):
            if descriptor == _STDOUT:
                raise CaptureFailed("the run was interrupted")
            recording.receive(*by_descriptor[descriptor])
            if recording.ended_by:
                return


def _new_socket() -> socket.socket:
    return socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)


def _dropped(packet_socket: socket.socket) -> int:
    """Return the number of packets for which the buffer of a socket had no room."""
    _received, dropped = struct.unpack("II", packet_socket.getsockopt(_PACKET, _STATISTICS, 8))
    return int(dropped)


def _listen(packet_socket: socket.socket, device: CaptureDevice, program: Program) -> None:
    """Connect a socket to its device. It receives nothing before it has its filter."""
    attach(packet_socket, program)
    packet_socket.setsockopt(_PACKET, _AUXILIARY, 1)
    packet_socket.setsockopt(socket.SOL_SOCKET, _TIMESTAMP, 1)
    packet_socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _BUFFER)
    with suppress(PermissionError):  # a container cannot exceed the limit of its host
        packet_socket.setsockopt(socket.SOL_SOCKET, _FORCE_BUFFER, _BUFFER)
    packet_socket.bind((device.name, _ALL))


def _receive(packet_socket: socket.socket, device: CaptureDevice) -> bytes:
    """Return the record of the next packet; nothing if it belongs to another VLAN."""
    frame, ancillary = packet_socket.recvmsg(LONGEST - 4, 256)[:2]
    known = {(level, kind): data for level, kind, data in ancillary}
    status, length, _captured, _mac_offset, _ip_offset, tag, kind = _DETAILS.unpack_from(known[_PACKET, _AUXILIARY])
    if status & _HAS_TAG:  # the kernel keeps it beside the frame
        tag_type = kind if status & _HAS_TYPE else 0x8100
        frame = frame[:12] + struct.pack("!HH", tag_type, tag) + frame[12:]
        length += 4
    if device.vlan is not None and _vlan(frame) != device.vlan:
        return b""
    seconds, microseconds = struct.unpack("ll", known[socket.SOL_SOCKET, _TIMESTAMP])
    return _RECORD.pack(seconds, microseconds, len(frame), length) + frame


def _vlan(frame: bytes) -> int:
    return int.from_bytes(frame[14:16], "big") & 0xFFF if frame[12:14] in _TAGS else 0
