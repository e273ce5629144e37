# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that decides who is right about a packet: real packets in a copy of the network, ovn-trace, or neither.

A packet passes, is stopped by something with a name, or the answer is unknown. Silence in the copy is never an answer.
"""

from __future__ import annotations

import time
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from ..._base.errors import OvsdbError
from ..trace.parse import Step
from ..trace.verdict import ANSWERED, DELIVERED, DROPPED, REJECTED, UNRESOLVED, Verdict

PACKETS, SIMULATION = "packets", "simulation"
STOPPED = (DROPPED, REJECTED)
_UNAVAILABLE = ("invalid_value", "not_found", "program_missing", "other_release", "not_isolated")  # codes of errors


class Stop(NamedTuple):
    """Where a real packet ended.

    :param steps: the flow that ended it, after that of the ACL which caused this.
    :param hints: the beginning of the uuid of each flow's Northbound row.
    :param is_rule: whether ACLs, port security or a policy stopped it. Otherwise it was one copy of a flood, or
        something is missing, perhaps only in the copy.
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
    :param doubt: why the copy cannot answer.
    :param is_forced: whether the sender has sent the request without a reply to its ARP request.
    :param was_sent: whether the sender has sent the request.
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


def is_unavailable(error: OvsdbError, deadline: float) -> bool:
    """Return whether an error means that this host or network has no copy, or not in time.

    Then ovn-trace can answer. A copy that breaks is an error.
    """
    return error.code in _UNAVAILABLE or time.monotonic() > deadline - 1


def who_is_right(seen: Observation, simulated: Collection[Verdict]) -> tuple[Optional[str], str]:
    """Return `PACKETS`, `SIMULATION` or `None`, and why the packets are not right.

    :param simulated: what ovn-trace says about the paths that the packets can have taken; empty if it cannot tell.
    """
    if seen.is_evident:
        return PACKETS, ""
    if seen.doubt:
        return SIMULATION if simulated else None, seen.doubt
    waits = bool(seen.stop and seen.stop.steps[-1].stage.endswith("arp_request"))
    passing = [
        one for one in simulated if one.verdict in (DELIVERED, ANSWERED) or (one.verdict == UNRESOLVED and not waits)
    ]
    ports = ", ".join(
        dict.fromkeys(output.port for one in passing if one.verdict != UNRESOLVED for output in one.outputs)
    )
    against = f", although ovn-trace lets it pass{f' to {ports}' if ports else ''}" if passing else ""
    if seen.stop:
        if len(passing) < max(len(simulated), 1):
            return PACKETS, ""
        return None, f"the request ended in table {seen.stop.steps[-1].stage} of the copy{against}"
    why = f"{seen.reason}, and no flow of the copy stopped it{against}" if seen.was_sent else seen.reason
    return SIMULATION if seen.was_sent and simulated and all(one.verdict in STOPPED for one in simulated) else None, why
