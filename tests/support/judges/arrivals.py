# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow all packets through a Southbound at once, and ask which of them arrive where."""

from __future__ import annotations

import gc
import time
from collections.abc import Collection
from contextlib import closing
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.bdd import NOTHING, Sets
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.conditions import PortNumbers, parsed
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.header import (
    IN,
    OUT,
    PACKET,
    PORT,
    Header,
    number,
    stored,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.model import ends
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.propagate import Spread
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.question import Example, many_frames
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.source import FlowSource
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT

# OVN lets neighbor discovery and multicast listener messages pass in every switch.
_NEIGHBORS = "icmp6.type == {130, 131, 132, 133, 134, 135, 136, 143}"


class Packets(NamedTuple):
    """Some packets of one IP version.

    :param sent: a match for them at their sender, and `received` one at their receiver, after all translations.
    :param unless: matches for packets that do not count, as they are sent.
    """

    version: int
    senders: Collection[str]
    receivers: Collection[str]
    sent: str = "ip"
    received: str = "ip"
    unless: Collection[str] = ()


class Arrivals:
    """The packets of one IP version that may arrive, by the proof of the module reachability. Others certainly do not.

    :param senders: the ports whose packets are followed; by default all.
    :param returning: physical networks can send a packet back to any of their ports.
    """

    def __init__(self, sb: Ovsdb, version: int, senders: Collection[str] = (), returning: bool = True) -> None:
        with closing(Client("OVN_Southbound", sb.remotes, timeout=TASK_TIMEOUT)) as client:
            model = FlowSource(client).everything()
        receivers = ends(model.ports.values())
        self._version = version
        self._senders = set(senders or receivers)
        self._as_sent = Header.sent(version)
        self._sets = Sets()
        self._numbers = PortNumbers(sorted(model.ports))
        self._spread = Spread(model, self._sets, self._numbers, self._senders, receivers, time.monotonic() + 900)
        self._spread.closed = not returning
        starts = []
        for datapath in {model.ports[name].datapath for name in self._senders}:
            names = [name for name in self._senders if model.ports[name].datapath == datapath]
            starts.append((datapath, self._as_sent, self._sent(names, "ip", [_NEIGHBORS])))
        gc.disable()  # as in a module; it would take as long as the proof
        try:
            with many_frames():
                self._spread.run(starts)
        finally:
            gc.enable()
        assert not self._spread.obstacles

    def follows(self, packets: Packets) -> bool:
        """Return whether some of the packets were followed."""
        return packets.version == self._version and not self._senders.isdisjoint(packets.senders)

    def example(self, packets: Packets) -> str | None:
        """Describe one of the packets that arrives; `None` if none does."""
        with many_frames():
            sent = self._sent(packets.senders, packets.sent, packets.unless)
            for header, arrived in self._spread.arrived:
                there = self._sets.both(self._sets.both(arrived, sent), self._spread.at(header, OUT, packets.receivers))
                if there == NOTHING:
                    continue
                there = self._matching(packets.received, header, there)
                if there != NOTHING:
                    return self._describe(header, there)
        return None

    def _sent(self, senders: Collection[str], match: str, unless: Collection[str]) -> int:
        packets = self._matching(match, self._as_sent, self._spread.at(self._as_sent, IN, senders))
        for other in unless:
            packets = self._sets.without(packets, self._matching(other, self._as_sent, packets))
        return packets

    def _matching(self, match: str, header: Header, among: int) -> int:
        assert parsed(match), match
        possible, _certain = self._spread.conditions.of(match, header, among)
        return possible

    def _describe(self, header: Header, packets: int) -> str:
        bits = self._sets.example(packets)
        values = {root: number(stored(root), bits) for root in PACKET if root != IN}
        example = Example(self._numbers.name(number(stored(IN), bits)), self._version, values)
        return f"{self._numbers.name(number(header.read(OUT, 0, PORT), bits))} receives {example.match}"
