# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is known about the fields of packets at one point of their path.

Packets that differ are followed together. So a field has no value here, but one entry for each bit: 0, 1, `UNKNOWN`, or
the bit of a set of packets (`Sets`) that holds its value.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cached_property
from itertools import chain

from ..._ovn.match.fields import FIELDS, Field

UNKNOWN = -1
PORT = 20  # bits of the number of a port
IN = "inport"
OUT = "outport"
Bits = tuple[int, ...]  # the lowest bit first

# Protocols use the same memory for these fields.
_SHARED = {
    "tcp.src": "l4.src",
    "udp.src": "l4.src",
    "sctp.src": "l4.src",
    "tcp.dst": "l4.dst",
    "udp.dst": "l4.dst",
    "sctp.dst": "l4.dst",
    "icmp4.type": "icmp.type",
    "icmp6.type": "icmp.type",
    "icmp4.code": "icmp.code",
    "icmp6.code": "icmp.code",
}
_AS_WIDE_AS = {"l4.src": "tcp.src", "l4.dst": "tcp.dst", "icmp.type": "icmp4.type", "icmp.code": "icmp4.code"}
_TO = (
    "ip4.dst",
    "ip6.dst",
    "ip.proto",
    "l4.dst",
    "icmp.type",
    "icmp.code",
    "l4.src",
    "tcp.flags",
    "ip.ttl",
    "ip.dscp",
    "ip.ecn",
    "ip6.label",
)
_FROM = ("eth.dst", "ip4.src", "ip6.src", IN, "eth.src")  # a sender chooses the MAC address of its router
PACKET = (*_TO, *_FROM)
_WRITTEN_TO = (OUT, "eth.src", "eth.dst", "xxreg0", "xxreg1", "ip4.dst", "ip6.dst")
_WRITTEN_FROM = (IN, "ip4.src", "ip6.src")
# Sets test the bits of a packet in this order: first all values that select the receiver, and then those that select
# the sender. In between, a set need not remember which receiver it was. Written values come before sent ones, so that a
# table that writes a field changes few nodes.
_ORDER = [  # a root, and whether its value is a written one
    *((root, True) for root in _WRITTEN_TO),
    *((root, False) for root in _TO),
    *((root, True) for root in _WRITTEN_FROM),
    *((root, False) for root in _FROM),
]
_RANK = {field: rank for rank, field in enumerate(_ORDER, 1)}
_COPIES = 8  # values that a field can have at one time: the one that was sent, and others
_KEPT = (*PACKET, OUT, "eth.type", "pkt.mark")  # later datapaths can read them
_TYPES = {4: 0x800, 6: 0x86DD}  # eth.type
_ABSENT = ("arp.", "rarp.", "nd.")  # fields of packets that are not followed


def place(field: Field, low: int = 0) -> tuple[str, int]:
    """Return where a field or a part of it is stored: the root and the lowest bit."""
    root = field.root or field.name
    return _SHARED.get(root, root), field.low + low


def width(root: str) -> int:
    """Return the number of bits of a root."""
    if root in (IN, OUT):
        return PORT
    field = FIELDS.get(_AS_WIDE_AS.get(root, root))
    return field.width if field else PORT


def stored(root: str, low: int = 0, bits: int = 0, copy: int = 0) -> Bits:
    """Return the bits of sets that hold a value. Copy 0 is the value of the packet as it was sent."""
    start = _RANK[root, copy > 0] * _COPIES + copy << 7
    return tuple(start + 127 - bit for bit in range(low, low + (bits or width(root))))


def bits_of(roots: Iterable[str]) -> frozenset[int]:
    """Return the bits of sets that hold some fields of the packet as it was sent."""
    return frozenset(chain.from_iterable(map(stored, roots)))


def is_wide(root: str) -> bool:
    """Return whether sets can hold the values of a root."""
    return (root, True) in _RANK


def is_sent(bit: int) -> bool:
    """Return whether a bit of a set belongs to the packet as it was sent."""
    return not (bit >> 7) % _COPIES


def row(bits: Bits, value: int, mask: int = -1) -> dict[int, int]:
    """Return the bits of sets that hold a value. Unknown bits can have any."""
    return {bit: value >> place & 1 for place, bit in enumerate(bits) if bit > 1 and mask >> place & 1}


def number(bits: Bits, example: Mapping[int, int]) -> int:
    """Return the value that bits have in a packet. Bits that can have any value are 0."""
    return sum((bit if bit in (0, 1) else example.get(bit, 0)) << place for place, bit in enumerate(bits))


class Header:
    """The known values. They never change: each write returns a new header. A field without an entry is 0."""

    def __init__(self, fields: Mapping[str, Bits]) -> None:
        self._fields = {root: bits for root, bits in fields.items() if any(bits)}
        self.key = frozenset(self._fields.items())
        # results of Conditions, which are always the same for a header
        self.predicates: dict[str, tuple[int, int]] = {}

    @classmethod
    def sent(cls, version: int) -> Header:
        """Return the header of any IPv4 or IPv6 packet as a workload sends it: untagged, and not fragmented."""
        kind = _TYPES[version]
        packet = {root: stored(root) for root in PACKET if not root.startswith(f"ip{10 - version}")}
        return cls({**packet, "eth.type": tuple(kind >> bit & 1 for bit in range(16))})

    @cached_property
    def bits(self) -> frozenset[int]:
        """The bits of sets to which the fields refer."""
        return frozenset(bit for bits in self._fields.values() for bit in bits if bit > 1)

    def read(self, root: str, low: int, bits: int) -> Bits:
        """Return some bits of a field."""
        if root.startswith(_ABSENT):
            return (UNKNOWN,) * bits
        whole = self._fields.get(root)
        return whole[low : low + bits] if whole else (0,) * bits

    def write(self, root: str, low: int, bits: Iterable[int]) -> Header:
        """Return the header with other bits in a field."""
        if root.startswith(_ABSENT):
            return self
        new = list(bits)
        whole = list(self._fields.get(root) or (0,) * width(root))
        whole[low : low + len(new)] = new
        return Header({**self._fields, root: tuple(whole)})

    def moved(self) -> tuple[Header, dict[int, int]]:
        """Return the header with each value at its first free place, and the new bits by the old ones.

        So equal headers are found to be equal.
        """
        places = {bit >> 7 for bit in self.bits}
        new: dict[int, int] = {}
        for old in sorted(places):
            first = old - old % _COPIES + 1
            if old % _COPIES > 1 and first not in places:
                places.add(first)
                new[old] = first
        if not new:
            return self, {}
        bits = {bit: bit + (new[bit >> 7] - (bit >> 7) << 7) for bit in self.bits if bit >> 7 in new}
        fields = {root: tuple(bits.get(bit, bit) for bit in whole) for root, whole in self._fields.items()}
        return Header(fields), bits

    def needed(self, used: Mapping[str, int]) -> Header:
        """Return the header without the bits of registers that no later table reads.

        They would only distinguish packets that are handled alike.

        :param used: a mask of the bits that are read, by root.
        """
        fields = dict(self._fields)
        for root, bits in self._fields.items():
            if root not in _KEPT:
                mask = used.get(root, 0)
                fields[root] = tuple([bit if mask >> position & 1 else 0 for position, bit in enumerate(bits)])
        return self if fields == self._fields else Header(fields)

    def without(self, *beginnings: str) -> Header:
        """Return the header without the fields whose names begin like this, which are then 0."""
        return Header({root: bits for root, bits in self._fields.items() if not root.startswith(beginnings)})

    def free(self, root: str, low: int, bits: int, taken: frozenset[int]) -> Bits:
        """Return bits of sets that can hold a new value, since neither this header nor `taken` refers to them."""
        for copy in range(1, _COPIES):
            room = stored(root, low, bits, copy)
            if self.bits.isdisjoint(room) and taken.isdisjoint(room):
                return room
        raise AssertionError(root)
