# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the steps of explain decide by."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import FlowTrace
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault

from .findings import PathFindings
from .packet_tests import PacketTest
from .sightings import Observed, Sighting


class Clues(NamedTuple):
    """What the test packets, the chassis and the databases show.

    :param predicted: the cause in the databases. Packets can refute it.
    """

    observed: Observed
    findings: PathFindings
    predicted: Optional[Fault]

    def loss_at(self, end: Sighting, *, is_total: bool) -> PacketLoss:
        """Return the loss of a packet that was last seen at a place."""
        return PacketLoss(self.observed, self.findings, end, is_total)


class PacketLoss(NamedTuple):
    """A packet that has got no answer.

    :param end: its last sighting, or that of its refusal.
    :param is_total: whether no packet passes. Otherwise the flows, which are the same for all, explain nothing.
    """

    observed: Observed
    findings: PathFindings
    end: Sighting
    is_total: bool

    @property
    def chassis(self) -> str:
        """The chassis that has seen it last."""
        return self.end.chassis

    @property
    def test(self) -> PacketTest:
        """The test of this chassis."""
        return self.observed.tests[self.chassis]

    @property
    def trace(self) -> Optional[FlowTrace]:
        """What Open vSwitch does with it there; `None` if it has left Open vSwitch."""
        return self.observed.trace_of(self.end)

    @property
    def journey(self) -> list[Sighting]:
        """All sightings of the packet and its reply."""
        return self.observed.journey(self.end.packet.number)
