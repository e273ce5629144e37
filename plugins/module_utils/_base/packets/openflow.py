# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The messages of OpenFlow 1.3, with extensions of Open vSwitch, that send and report packets and change flows."""

from __future__ import annotations

import struct
from collections.abc import Iterator, Sequence
from typing import NamedTuple, Optional

VERSION = 4
HEADER = struct.Struct("!BBHI")  # version, type, length and transaction
ERROR, ECHO, EXTENSION, LIST, BARRIER = 1, 2, 4, 19, 21  # types of messages from a bridge
BARRIER_REQUEST = 20
_NICIRA, _ONF, _ANY = 0x2320, 0x4F4E4600, 0xFFFFFFFF
_READER = 0x4E42  # the number of a controller; reports for it do not reach ovn-controller, which has 0
# how these actions begin
_GROUP = b"\x00\x16"
_CONJUNCTION = struct.pack("!HHIH", 0xFFFF, 16, _NICIRA, 34)
_FLOW = struct.Struct("!HB9xH10xQ16x")
_METADATA = 0x8000 << 7 | 2  # the class and number of this field
_REGISTER = 1 << 7  # those of reg0
_PACKET, _COOKIE, _FIELDS, _USER_DATA = 0, 4, 6, 7  # properties of a report


def message(kind: int, body: bytes = b"", version: int = VERSION) -> bytes:
    """Return a message with its header."""
    return HEADER.pack(version, kind, HEADER.size + len(body), 0) + body


def _padded(length: int) -> int:
    return (length + 7) // 8 * 8


HELLO = message(0)
TABLE = 0xFFFFFFF9  # the port that leads to the first flow table
CONTROLLER = 0xFFFFFFFD  # the origin of a packet that no interface has received


def _port(number: int) -> int:
    """Return a port as OpenFlow 1.3 numbers it.

    The database has the numbers of OpenFlow 1.0, which differ for the bridge's own port.
    """
    return number | 0xFFFF0000 if number >= 0xFF00 else number


def packet_out(origin: int, output: int, frame: bytes) -> bytes:
    """Return the message that sends a frame to a port, as if it came from another one."""
    return message(13, struct.pack("!IIH6xHHI8x", _ANY, _port(origin), 16, 0, 16, _port(output)) + frame)


# Hello; send whole packets; in the format with metadata and user data; for this controller.
SUBSCRIBE = b"".join(
    (
        HELLO,
        message(9, struct.pack("!HH", 0, 0xFFFF)),
        message(EXTENSION, struct.pack("!III", _NICIRA, 16, 2)),
        message(EXTENSION, struct.pack("!II6xH", _NICIRA, 20, _READER)),
    )
)
LIST_FLOWS = message(18, struct.pack("!H6xB3xII20xHH4x", 1, 0xFF, _ANY, _ANY, 1, 4))
FINISH = message(BARRIER_REQUEST)  # the bridge replies with `BARRIER` after it has handled all earlier messages
# an action, without its four bytes of user data
_REPORT = struct.pack("!HHIH6xHHH2xHH", 0xFFFF, 32, _NICIRA, 37, 1, 6, _READER, 3, 8)


def bundle(messages: Sequence[bytes]) -> bytes:
    """Return the messages that make many changes at once.

    Open vSwitch would check its cached flows after each single one.
    """
    added = (message(EXTENSION, struct.pack("!III2xH", _ONF, 2301, 1, 1) + change) for change in messages)
    return b"".join([*added, message(EXTENSION, struct.pack("!IIIHH", _ONF, 2300, 1, 4, 1))])


def is_report(body: bytes) -> bool:
    """Return whether a message of the type `EXTENSION` reports a packet."""
    return body.startswith(struct.pack("!II", _NICIRA, 30))


def parts(data: bytes, length_at: int) -> Iterator[bytes]:
    """Split a list whose elements have their length at an offset, and are padded to eight bytes."""
    start = 0
    while start < len(data):
        length = int.from_bytes(data[start + length_at : start + length_at + 2], "big")
        yield data[start : start + length]
        start += _padded(length)


class Flow(NamedTuple):
    """A flow, with its match and actions as bytes."""

    table: int
    priority: int
    cookie: int
    match: bytes
    actions: bytes

    @property
    def group(self) -> Optional[int]:
        """The group to which the flow sends packets."""
        if _GROUP not in self.actions:
            return None
        for action in parts(self.actions, 2):
            if action.startswith(_GROUP):
                return int.from_bytes(action[4:], "big")
        return None

    @property
    def can_report(self) -> bool:
        """Whether the flow neither reports packets yet, nor is in a conjunction, which allows no other action."""
        return not self.actions.startswith((_REPORT, _CONJUNCTION))

    def reporting(self, group: int) -> bytes:
        """Return the message after which the flow first reports each packet, with the number of a group."""
        return self.with_actions(_REPORT + struct.pack("!I", group) + self.actions)

    def with_actions(self, actions: bytes) -> bytes:
        """Return the message that gives the flow other actions."""
        head = struct.pack("!16xBB4xHIII4x", self.table, 2, self.priority, _ANY, _ANY, _ANY)
        return message(14, head + self.match + struct.pack("!HH4x", 4, 8 + len(actions)) + actions)


def flows(body: bytes) -> Iterator[Flow]:
    """Read a reply to `LIST_FLOWS`. OVN uses only the instruction that applies actions."""
    for entry in parts(body[8:], 0):
        _length, table, priority, cookie = _FLOW.unpack_from(entry)
        end = _FLOW.size + _padded(int.from_bytes(entry[_FLOW.size + 2 : _FLOW.size + 4], "big"))
        yield Flow(table, priority, cookie, entry[_FLOW.size : end], entry[end + 8 :])


class PacketIn(NamedTuple):
    """A frame at a flow.

    :param registers: the values of `reg0` to `reg15`.
    :param group: the number that `Flow.reporting` got.
    """

    frame: bytes
    cookie: int
    metadata: int
    registers: tuple[int, ...]
    group: int

    @classmethod
    def parse(cls, body: bytes) -> PacketIn:
        """Read a message for which `is_report` is true."""
        properties = {int.from_bytes(part[:2], "big"): part[4:] for part in parts(body[8:], 2)}
        fields = _fields(properties.get(_FIELDS, b""))
        return cls(
            frame=properties[_PACKET],
            cookie=int.from_bytes(properties.get(_COOKIE, b""), "big"),
            metadata=fields.get(_METADATA, 0),
            registers=tuple(fields.get(_REGISTER + number, 0) for number in range(16)),
            group=int.from_bytes(properties[_USER_DATA], "big"),
        )


def _fields(data: bytes) -> dict[int, int]:
    """Read OXM entries. Return the value of each field by its class and number."""
    fields = {}
    while data:
        field = int.from_bytes(data[:3], "big") >> 1  # the last bit tells whether it has a mask
        end = 4 + data[3]
        fields[field] = int.from_bytes(data[4:end], "big")
        data = data[end:]
    return fields
