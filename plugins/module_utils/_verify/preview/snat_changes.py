# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find packets from workloads to other networks that a change lets leave with another source address."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ..proof.bdd import NOTHING, Range, Sets
from ..proof.header import IN, PACKET, bits_of, stored
from ..proof.question import RECEIVER, SOURCE
from .connections import PacketComparison

_SENT = bits_of(PACKET)
_SENT_AND_RECEIVER = _SENT.union(RECEIVER)
_SENDER = sorted(stored(IN))


class Move(NamedTuple):
    """Packets that leave in both networks, but may have another source address in each.

    :param packets: as in `Question.arrivals`.
    """

    senders: frozenset[str]
    receivers: frozenset[str]
    packets: int


def moves(comparison: PacketComparison) -> Iterator[Move]:
    """Return the packets whose source address may change."""
    sets = comparison.sets
    source = SOURCE[comparison.version]
    before = comparison.before.sources
    after = comparison.after.sources
    different = sets.forget(sets.either(sets.without(before, after), sets.without(after, before)), source)
    leaving_in_both = sets.both(sets.forget(before, source), sets.forget(after, source))
    left = sets.without(sets.both(different, leaving_in_both), comparison.ignored)
    left = sets.without(left, comparison.after.foreign())
    left = sets.both(left, sets.both(comparison.before.possible, comparison.after.possible))
    while left != NOTHING:
        alike = _with_same_sources(comparison, left)
        left = sets.without(left, alike)
        senders = _values(sets, sets.forget(alike, _SENT_AND_RECEIVER - set(_SENDER)), _SENDER)
        receivers = _values(sets, sets.forget(alike, _SENT), sorted(RECEIVER))
        yield Move(comparison.senders(senders), comparison.names(receivers), alike)


def _with_same_sources(comparison: PacketComparison, packets: int) -> int:
    """Return those of the packets that can get the same source addresses as one example of them, in both networks."""
    sets = comparison.sets
    source = SOURCE[comparison.version]
    values = sets.example(packets)
    example = sets.where({bit: values.get(bit, 0) for bit in _SENT_AND_RECEIVER})
    for leaving in (comparison.before.sources, comparison.after.sources):
        of_example = sets.forget(sets.both(leaving, example), _SENT_AND_RECEIVER)
        for addresses in _values(sets, of_example, sorted(source)):
            with_addresses = sets.both(leaving, comparison.within(source, [addresses]))
            packets = sets.both(packets, sets.forget(with_addresses, source))
    return packets


def _values(sets: Sets, packets: int, bits: list[int]) -> list[Range]:
    """Return the values that some bits have in a set which depends on no other bits."""
    (ranges,) = sets.parts(packets, bits).values()
    return ranges
