# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that decides who is right about a packet: real packets in the sandbox, ovn-trace, or neither.

A packet passes, is stopped by something with a name, or the answer is unknown. Silence is never an answer.
"""

from __future__ import annotations

import time
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from ..._base.errors import TaskError
from ..trace.parse import Step
from ..trace.verdict import ANSWERED, DELIVERED, DROPPED, REJECTED, UNRESOLVED, Verdict, drop_reason

PACKETS = "packets"
SIMULATION = "simulation"
STOPPED = (DROPPED, REJECTED)
_UNAVAILABLE = ("invalid_value", "not_found", "program_missing", "other_release", "not_isolated")  # codes of errors


class Stop(NamedTuple):
    """Where a real packet ended.

    :param steps: the flow that ended it, after that of the ACL which caused this.
    :param hints: the beginning of the uuid of each flow's Northbound row.
    :param is_rule: whether ACLs, port security or a policy stopped it. Otherwise it was one copy of a flood, or
        something is missing, perhaps only in the sandbox.
    """

    steps: list[Step]
    hints: dict[str, str]
    is_rule: bool


@dataclass(frozen=True)
class Observation:
    """What real packets have shown on one path.

    :param connects: whether the sender has got a reply.
    :param arrived: the ports at which the request has arrived.
    :param answered_by: the port that has replied; `None` for OVN itself.
    :param reason: what the hosts have seen.
    :param stop: where the request ended, or, if it has arrived, a later packet.
    :param obstacle: a failed chassis or missing bridge mapping on the path.
    :param doubt: why the sandbox cannot answer.
    :param is_forced: whether the sender has sent the request without a reply to its ARP request.
    :param was_sent: whether the sender has sent the request.
    :param is_forwarded: whether the request has ended at a next hop, which would send it on.
    :param destinations: the addresses that the request had where it was seen.
    :param source: the source address with which the request has arrived.
    :param limits: what is different in the network itself.
    """

    connects: bool = False
    arrived: list[str] = field(default_factory=list)
    answered_by: Optional[str] = None
    reason: str = ""
    stop: Optional[Stop] = None
    is_rejected: bool = False
    obstacle: str = ""
    doubt: str = ""
    is_forced: bool = False
    was_sent: bool = True
    is_forwarded: bool = False
    destinations: Collection[str] = ()
    source: Optional[str] = None
    limits: list[str] = field(default_factory=list)

    @property
    def passes(self) -> bool:
        """Whether the request has reached a host, or OVN has replied."""
        return self.connects or bool(self.arrived)

    @property
    def is_evident(self) -> bool:
        """Whether the packets are right, whatever ovn-trace says."""
        return self.passes or (not self.doubt and bool(self.obstacle or (self.stop and self.stop.is_rule)))


def is_unavailable(error: TaskError, deadline: float) -> bool:
    """Return whether an error means that this host or network has no sandbox, or not in time.

    Then ovn-trace can answer. A sandbox that breaks is an error.
    """
    return error.code in _UNAVAILABLE or time.monotonic() > deadline - 1


class Ruling(NamedTuple):
    """Which answer counts.

    :param right: `PACKETS`, `SIMULATION`, or `None` for neither.
    :param why: why the packets are not right.
    """

    right: Optional[str]
    why: str = ""


def who_is_right(seen: Observation, simulated: Collection[Verdict]) -> Ruling:
    """Decide between real packets and ovn-trace.

    :param simulated: what ovn-trace says about the paths that the packets can have taken; empty if it cannot tell.
    """
    if seen.is_evident:
        return Ruling(PACKETS)
    if seen.doubt:
        return Ruling(SIMULATION if simulated else None, seen.doubt)

    if seen.stop:  # no rule has stopped the packet: something is missing, perhaps only in the sandbox
        last = seen.stop.steps[-1]
        passing = _passing(simulated, waits_in_sandbox=last.stage.endswith("arp_request"))
        if simulated and len(passing) == len(simulated):
            return Ruling(None, f"the request ended in the sandbox ({drop_reason(last)}){_objection(passing)}")
        return Ruling(PACKETS)

    if not seen.was_sent:
        return Ruling(None, seen.reason)
    passing = _passing(simulated, waits_in_sandbox=False)
    why = f"{seen.reason}, and no flow in the sandbox stopped it{_objection(passing)}"
    if simulated and all(verdict.verdict in STOPPED for verdict in simulated):
        return Ruling(SIMULATION, why)
    return Ruling(None, why)


def _passing(simulated: Collection[Verdict], waits_in_sandbox: bool) -> list[Verdict]:
    """Return the verdicts with which a simulated packet gets further than the real one."""
    further = (DELIVERED, ANSWERED) if waits_in_sandbox else (DELIVERED, ANSWERED, UNRESOLVED)
    return [verdict for verdict in simulated if verdict.verdict in further]


def _objection(passing: list[Verdict]) -> str:
    """Return the end of a sentence that says where ovn-trace delivers a packet; empty if it does not."""
    if not passing:
        return ""
    ports = []
    for verdict in passing:
        if verdict.verdict != UNRESOLVED:
            ports += [output.port for output in verdict.outputs]
    if not ports:
        return ", although ovn-trace lets it pass"
    return f", although ovn-trace lets it pass to {', '.join(dict.fromkeys(ports))}"
