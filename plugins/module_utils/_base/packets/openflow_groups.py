# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The messages that read and change groups.

They are those of OpenFlow 1.5: earlier versions cannot ask for one group, and lack its selection method.
"""

from __future__ import annotations

import struct
from collections.abc import Sequence
from typing import NamedTuple

from .openflow import message, parts

VERSION = 6
HELLO = message(0, version=VERSION)
_GROUP_MOD, _MULTIPART_REQUEST, _BUNDLE_CONTROL, _BUNDLE_ADD = 15, 18, 33, 34  # types of messages
_DESCRIPTION, _MODIFY, _COMMIT, _ATOMIC = 7, 1, 4, 1
_ALL, _SELECT = 0, 1  # types of groups
_WATCHES = (1, 2)  # the properties of a bucket that watches a port or a group
_EACH_BUCKET = 0xFFFFFFFF
_GROUP = struct.Struct("!2xBxIH6x")  # type, number and length of the buckets
_BUCKET = struct.Struct("!HHI")  # length, length of the actions, and number


class Group(NamedTuple):
    """A group, with its buckets and properties as bytes. The selection method is a property."""

    number: int
    kind: int
    buckets: Sequence[bytes]
    properties: bytes

    @classmethod
    def parse(cls, entry: bytes) -> Group:
        """Read an element of the reply to `request`."""
        kind, number, length = _GROUP.unpack_from(entry)
        end = _GROUP.size + length
        return cls(number, kind, list(parts(entry[_GROUP.size : end], 0)), entry[end:])

    @property
    def selects_by_hash(self) -> bool:
        """Whether a hash alone selects one of several buckets."""
        return self.kind == _SELECT and len(self.buckets) > 1 and not any(map(_is_watching, self.buckets))

    def pinned(self, index: int) -> Group:
        """Return the group with only one of its buckets. It then needs no hash, and must have no weight."""
        bucket = self.buckets[index]
        _size, length, number = _BUCKET.unpack_from(bucket)
        actions = bucket[_BUCKET.size : _BUCKET.size + length]
        return Group(self.number, _ALL, [_BUCKET.pack(_BUCKET.size + length, length, number) + actions], b"")


def _is_watching(bucket: bytes) -> bool:
    _size, length, _number = _BUCKET.unpack_from(bucket)
    properties = parts(bucket[_BUCKET.size + length :], 2)
    return any(int.from_bytes(part[:2], "big") in _WATCHES for part in properties)


def request(number: int) -> bytes:
    """Return the message that asks for a group.

    Open vSwitch cannot describe one of more than 64 KB, and can abort if a list of all groups has one.
    """
    return message(_MULTIPART_REQUEST, struct.pack("!H6xI4x", _DESCRIPTION, number), VERSION)


def groups(body: bytes) -> list[Group]:
    """Read a reply to `request`. It is empty if the group does not exist."""
    return [Group.parse(entry) for entry in parts(body[8:], 0)]


def replace(changed: Sequence[Group]) -> bytes:
    """Return the messages that replace groups, all at once."""
    messages = []
    for group in changed:
        buckets = b"".join(group.buckets)
        head = struct.pack("!HBxIH2xI", _MODIFY, group.kind, group.number, len(buckets), _EACH_BUCKET)
        change = message(_GROUP_MOD, head + buckets + group.properties, VERSION)
        messages.append(message(_BUNDLE_ADD, struct.pack("!I2xH", 1, _ATOMIC) + change, VERSION))
    messages.append(message(_BUNDLE_CONTROL, struct.pack("!IHH", 1, _COMMIT, _ATOMIC), VERSION))
    return b"".join(messages)
