# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow packets twice: on the paths that need no assumption, and then on all that are possible.

Most tables do the same both times, and are only evaluated once.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple, Optional

from ..proof.bdd import NOTHING
from ..proof.chassis import RULE_STAGES, refuses
from ..proof.conditions import Pair, parsed
from ..proof.header import IN, OUT, PORT, UNKNOWN, Bits, Header, is_sent, stored, width
from ..proof.model import LogicalFlow, Stage
from ..proof.propagate import Arrival, Spread
from .certain_flows import CertainFlows, is_user_rule

Start = tuple[str, Header, int]  # packets that enter a datapath


class UncertainRule(NamedTuple):
    """A flow that may or may not match some packets, for example only on some chassis."""

    match: str
    refuses: bool


def is_translated(header: Header) -> bool:
    """Return whether packets no longer have the destination address to which they were sent."""
    return all(header.read(root, 0, width(root)) != stored(root) for root in ("ip4.dst", "ip6.dst"))


class CertainSpread(Spread):
    """The paths of packets through a network, with and without assumptions.

    Without them, other networks return no packet, and an uncertain rule only matches if it refuses packets.
    """

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.direct: list[Arrival] = []  # the packets that certainly arrive, without those of `returned`
        self.returned: list[Arrival] = []  # those that a router has sent back into their subnet, untranslated
        self.met: dict[UncertainRule, int] = {}  # the packets, as they were sent, that may match each rule
        self._certain: Optional[CertainFlows] = None  # only set while nothing is assumed
        self._rewritten: set[Stage] = set()
        self._uncertain: dict[tuple[Stage, Any], list[tuple[UncertainRule, int]]] = {}
        self._returning: list[Start] = []
        self._moves: dict[tuple[Any, ...], tuple[Header, int]] = {}
        self._at: dict[tuple[Bits, frozenset[str]], int] = {}
        self._follows_returns = False

    def reuse(self, other: CertainSpread) -> None:
        """Share the results that do not depend on the network with one that has the same sets and port numbers."""
        self._effects.reuse(other._effects)
        self._moves = other._moves
        self._at = other._at

    def at(self, header: Header, root: str, names: Iterable[str]) -> int:
        """Return the packets whose input or output port has one of the names."""
        ports = frozenset(names)
        key = (header.read(root, 0, PORT), ports)
        if key not in self._at:
            self._at[key] = super().at(header, root, sorted(ports))
        return self._at[key]

    def run_certain(self, starts: Iterable[Start]) -> None:
        """Follow packets without assumptions. This must precede `run`."""
        self._certain = CertainFlows(self._model)
        self.closed = True
        self.direct = self._arrivals_of(starts)
        self._follows_returns = True
        for start in self._returning:
            self.returned += self._arrivals_of([start])
        self._follows_returns = False
        self.closed = False
        self._certain = None
        for stage, header in list(self._stages):
            if stage in self._rewritten or (stage, header) in self._uncertain:
                del self._stages[stage, header]
        self._uncertain.clear()

    def _arrivals_of(self, starts: Iterable[Start]) -> list[Arrival]:
        self.run(starts)
        arrivals = list(self.arrived)
        self.arrived.clear()
        return arrivals

    def _flows(self, stage: Stage) -> Iterable[LogicalFlow]:
        flows = list(super()._flows(stage))
        if not self._certain:
            return flows
        certain = self._certain.of(stage)
        if certain != flows:
            self._rewritten.add(stage)
        return certain

    def _matching(self, stage: Stage, flow: LogicalFlow, header: Header, among: int) -> Pair:
        can, must = super()._matching(stage, flow, header, among)
        if can == must or not self._certain:
            return can, must
        if parsed(flow.match) and not is_user_rule(flow):
            return can, must  # OVN's own choices, such as that between ECMP routes
        if UNKNOWN in header.read("l4.src", 0, 1):  # SNAT keeps the port unless another connection has it
            can, must = super()._matching(stage, flow, header.write("l4.src", 0, stored("l4.src")), among)
        rule = UncertainRule(flow.match, flow.stage in RULE_STAGES and refuses(flow))
        self._uncertain.setdefault((stage, header.key), []).append((rule, self._sets.without(can, must)))
        if rule.refuses:
            return can, can
        return must, must

    def _through(self, stage: Stage, header: Header, packets: int) -> Iterator[tuple[Stage, Header, int]]:
        yield from super()._through(stage, header, packets)
        sets = self._sets
        for rule, may_match in self._uncertain.get((stage, header.key), ()):
            written = {bit for bit in header.bits if not is_sent(bit)}
            sent = sets.forget(sets.both(packets, may_match), written)
            self.met[rule] = sets.either(self.met.get(rule, NOTHING), sent)

    def _move(self, packets: int, condition: int, before: Header, after: Header) -> tuple[Header, int]:
        key = (self._sets.both(packets, condition), before.key, after.key)
        if key not in self._moves:
            self._moves[key] = super()._move(packets, condition, before, after)
        return self._moves[key]

    def _delivered(self, datapath: str, header: Header, packets: int) -> Iterator[tuple[Stage, Header, int]]:
        """Hold back the packets that a router returns to their subnet with the same destination.

        Hosts do not choose this detour, so it must not hide a change of the direct path.
        """
        if self._follows_returns or is_translated(header):
            yield from super()._delivered(datapath, header, packets)
            return
        sets = self._sets
        links = [port.name for port in self._of_datapath[datapath] if port.peer]
        back = sets.any_of(sets.both(self.at(header, IN, [name]), self.at(header, OUT, [name])) for name in links)
        yield from super()._delivered(datapath, header, sets.without(packets, back))
        if self._certain:
            for stage, after, moved in super()._delivered(datapath, header, sets.both(packets, back)):
                if moved != NOTHING:
                    self._returning.append((stage[0], after, moved))
