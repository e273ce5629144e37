# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the packets that a change can concern.

All others meet the same rules in both networks, so they need not be followed.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from itertools import chain
from typing import Optional

from ..._ovn.match.tree import Cmp
from ..proof.bdd import ALL, NOTHING, Sets
from ..proof.conditions import MAYBE, Conditions, Pair, PortNumbers
from ..proof.effects import Effects
from ..proof.header import Header, is_sent, place, stored, width
from ..proof.model import Model
from ..proof.propagate import OWN_MAC
from ..proof.security import Security

_FIXED = ("eth.type", "ip.proto", "icmp.type", "icmp.code")  # fields that no network changes
# Addresses from which no host can open a connection, and to which none can. No ACL stops packets from the MAC address
# of OVN itself.
_POINTLESS = {
    4: "ip4.src == {0.0.0.0/8, 127.0.0.0/8, 224.0.0.0/3} || ip4.dst == {0.0.0.0/8, 127.0.0.0/8}",
    6: "ip6.src == {::/127, ff00::/8} || ip6.dst == ::/127",
}
_WRITES = re.compile(r"\bct_(?:lb|[sd]nat)|\b(?:ip4|ip6|tcp|udp|sctp)\.(?:src|dst) *(?:=|<->)")
Values = Mapping[str, Optional[Collection[int]]]  # the values that a network writes to each field; `None` for any


class _Anywhere(Conditions):
    """The packets that match a rule somewhere on their path, with their sent values or those that are written."""

    def __init__(self, model: Model, sets: Sets, ports: PortNumbers, written: Values) -> None:
        super().__init__(sets, ports, model.groups, model.addresses)
        self._written = written

    def _compared(self, cmp: Cmp, positive: bool, header: Header) -> Pair:
        root = place(cmp.field)[0]
        if cmp.field.predicate or root in _FIXED:
            return super()._compared(cmp, positive, header)
        values = self._written.get(root)
        if values is None:
            return self._joined(MAYBE, self._predicate(cmp.field.needs, header), True) if cmp.field.needs else MAYBE
        can, must = super()._compared(cmp, positive, header)
        for value in values:
            written = header.write(root, 0, [value >> bit & 1 for bit in range(width(root))])
            can_then, must_then = super()._compared(cmp, positive, written)
            can = self._sets.either(can, can_then)
            must = self._sets.both(must, must_then)
        return can, must


class Relevant:
    """The packets to compare: those that can match one of the rules, and that can open a connection.

    :param rules: the matches of the rules, each with its network; `None` if all packets can behave differently.
    :param models: the networks that the packets pass.
    """

    def __init__(
        self,
        rules: Optional[Mapping[str, Model]],
        models: Collection[Model],
        sets: Sets,
        ports: PortNumbers,
        version: int,
    ) -> None:
        self._header = Header.sent(version)
        self._sets = sets
        conditions = [Conditions(sets, ports, model.groups, model.addresses) for model in models]
        written: dict[str, Optional[set[int]]] = {
            root: set() for root in (f"ip{version}.src", f"ip{version}.dst", "l4.src", "l4.dst")
        }
        for model, of_model in zip(models, conditions):
            self._add_written(written, model, Effects(sets, ports, of_model, Security(sets, ports, of_model, {}, {})))
        self._conditions = {id(model): _Anywhere(model, sets, ports, written) for model in models}
        pointless = []
        for of_model in conditions:
            for match in (_POINTLESS[version], f"eth.src == ${OWN_MAC}"):
                pointless.append(of_model.of(match, self._header)[0])
        every = ALL if rules is None else sets.any_of(self._matching(model, match) for match, model in rules.items())
        self.packets = sets.without(every, sets.any_of(pointless))

    def _add_written(self, written: dict[str, Optional[set[int]]], model: Model, effects: Effects) -> None:
        """Add the values that the flows of a network write to the fields of `written`."""
        flows = chain.from_iterable(model.flows.values())
        for actions in {flow.actions for flow in flows if _WRITES.search(flow.actions)}:
            for _target, after, packets in effects.of(actions, self._header):
                for root, value in _changes(after, self._sets.only(packets), written):
                    known = written[root]
                    if known is None or value is None:
                        written[root] = None
                    else:
                        known.add(value)

    def meets(self, model: Model, match: str) -> bool:
        """Return whether some of the packets can match a rule."""
        return self._matching(model, match, self.packets) != NOTHING

    def _matching(self, model: Model, match: str, among: int = ALL) -> int:
        return self._conditions[id(model)].of(match, self._header, among)[0]


def _changes(
    after: Header, bits: Optional[Mapping[int, int]], roots: Collection[str]
) -> Iterator[tuple[str, Optional[int]]]:
    """Return the fields that actions have written, each with its value; `None` for any value."""
    for root in roots:
        entries = after.read(root, 0, width(root))
        if entries != stored(root):
            known = [bit if bit < 2 else (bits or {}).get(bit, -1) for bit in entries]
            certain = not any(bit < 0 for bit in known) and not any(bit > 1 and is_sent(bit) for bit in entries)
            yield root, sum(bit << position for position, bit in enumerate(known)) if certain else None
