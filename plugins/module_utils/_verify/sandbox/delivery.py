# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send single packets with any headers, and see where they arrive."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import count

from ..._base.packets.frames import Frame
from .conversation import ConversationResult, PortCables, Question, until_quiet
from .flow_reports import FlowReport, end_of
from .ip_stack import Host

_AT_ONCE = 50  # frames: an interface of Open vSwitch without a device queues 100 packets, and loses others


@dataclass(frozen=True)
class FrameQuestion(Question):
    """Where does a frame arrive?

    :param mark: a part of the payload, which no network changes.
    """

    frame: bytes = b""
    mark: bytes = b""


def deliver(
    wire: PortCables, hosts: Mapping[str, Sequence[Host]], probes: Sequence[FrameQuestion]
) -> list[ConversationResult]:
    """Return where frames arrive, and with which source address.

    The hosts only answer other frames, such as requests for their MAC addresses.
    """
    answers = {probe.mark: ConversationResult(reason="the packet arrived at no port") for probe in probes}
    left = list(probes)
    for attempt in count(1):
        before = len(left)
        for start in range(0, before, _AT_ONCE):
            batch = left[start : start + _AT_ONCE]
            for probe in batch:
                wire.send(probe.sender, probe.frame)
            reports = until_quiet(wire, partial(_listen, wire, hosts, left, answers), lambda: False)
            for probe in batch:
                _note_reports(answers[probe.mark], [report for report in reports if probe.mark in report.frame])
        left = [probe for probe in left if not answers[probe.mark].connects]
        if attempt > 1 and len(left) == before:  # a router loses the first packets while it resolves a MAC address
            break
    return list(answers.values())


def _note_reports(answer: ConversationResult, reports: Sequence[FlowReport]) -> None:
    answer.choices.update(report.choice for report in reports if report.choice)
    answer.end = [] if answer.connects else end_of(reports)


def _listen(
    wire: PortCables,
    hosts: Mapping[str, Sequence[Host]],
    probes: Sequence[FrameQuestion],
    answers: Mapping[bytes, ConversationResult],
    seconds: float,
) -> bool:
    """Handle the next frame. Return whether there was one in time."""
    for port, data in wire.receive(time.monotonic() + seconds):
        probe = next((probe for probe in probes if probe.mark in data), None)
        if not probe:
            for host in hosts[port]:
                for sent in host.receive(data):
                    wire.send(port, sent)
        elif port != probe.sender:  # an error message for the sender contains the packet
            packet = Frame.parse(data).packet()
            answer = answers[probe.mark]
            answer.connects = True
            answer.arrived.append(port)
            answer.seen = {"source": packet.source if packet else ""}
        return True
    return False
