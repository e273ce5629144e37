# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find packets from workloads to other networks that a change lets leave with another source address."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ..proof.bdd import NOTHING
from ..proof.header import IN, PACKET, stored
from ..proof.question import RECEIVER, SOURCE
from .connections import PacketComparison

_SENT = frozenset(bit for root in PACKET for bit in stored(root))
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
    sets, source = comparison.sets, SOURCE[comparison.version]
    before, after = several = (comparison.before.sources, comparison.after.sources)
    different = sets.either(sets.without(before, after), sets.without(after, before))
    left = sets.without(
        sets.both(sets.forget(different, source), sets.both(*(sets.forget(some, source) for some in several))),
        comparison.ignored,
    )
    left = sets.without(left, comparison.after.foreign())
    while left != NOTHING:
        example = sets.example(left)
        packet = sets.where({bit: example.get(bit, 0) for bit in _SENT.union(RECEIVER)})
        alike = left
        for some in several:
            ((_all, addresses),) = sets.parts(
                sets.forget(sets.both(some, packet), _SENT.union(RECEIVER)), sorted(source)
            ).items()
            for one in addresses:
                alike = sets.both(alike, sets.forget(sets.both(some, comparison.within(source, [one])), source))
        left = sets.without(left, alike)
        ((_all, senders),) = sets.parts(sets.forget(alike, (_SENT - set(_SENDER)).union(RECEIVER)), _SENDER).items()
        ((_all, receivers),) = sets.parts(sets.forget(alike, _SENT), sorted(RECEIVER)).items()
        yield Move(comparison.senders(senders), comparison.names(receivers), alike)
