# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn what the hosts and flows of a copy have seen into an observation."""

from __future__ import annotations

from collections.abc import Sequence

from ..._ovn.graph.ports import Network
from ..copy.conversation import ConversationResult
from ..copy.flow_reports import Event, FlowReport
from ..proof.actions import actions_of
from ..trace.parse import Step
from .rule import Observation, Stop


def observation(network: Network, answer: ConversationResult, is_unused: bool = False) -> Observation:
    """Return an observation.

    :param network: that of the copy.
    :param is_unused: whether no host of the real network can have the address whose MAC address the packet waits for.
    """
    last, reason = next(reversed(answer.end), None), answer.reason
    if answer.left and not answer.arrived and not (last and last.is_decisive):
        last, reason = (
            None,
            f"the request left OVN through {answer.left[0]}, where no host of the copy has its destination",
        )
    elif last and last.event is Event.WAITS and not is_unused:
        reason, last = f"{reason}: the router got no reply to its request for the MAC address of {last.next_hop}", None
    elif (
        last
        and last.event is Event.FLOODS
        and not (answer.unresolved and network.port(last.inport, "from")["type"] == "localnet")
    ):
        last = None  # it continues at other ports, unless it only offers a frame from a physical network to OVN
    return Observation(
        answer.connects,
        answer.arrived,
        answer.answered_by,
        reason,
        _stop(network, answer.end) if last else None,
        answer.is_rejected,
        doubt=answer.doubt,
        is_forced=answer.unresolved,
        was_sent=answer.was_sent,
        destinations=answer.destinations,
        source=answer.seen.get("source"),
    )


def _stop(network: Network, end: Sequence[FlowReport]) -> Stop:
    hints = {
        one.flow["_uuid"][:8]: one.flow["external_ids"]["stage-hint"]
        for one in end
        if "stage-hint" in one.flow["external_ids"]
    }
    is_invalid = "ct.inv" in end[0].flow["match"]  # connection tracking of the kernel can have another opinion
    return Stop([_step(network, one) for one in end], hints, end[-1].is_decisive and not is_invalid)


def _step(network: Network, sighting: FlowReport) -> Step:
    """Return a flow as ovn-trace shows it."""
    flow, datapath = sighting.flow, network.datapath(sighting.datapath)[2] or sighting.datapath
    outport = sighting.outport if flow["pipeline"] == "egress" else ""
    step = Step(
        datapath,
        flow["pipeline"],
        sighting.inport,
        outport,
        (),
        flow["table_id"],
        sighting.stage,
        flow["match"],
        flow["priority"],
        flow["_uuid"][:8],
    )
    step.source = flow["external_ids"].get("source", "")
    step.actions = [
        f"{action.text};" if action.nested is None else f"{action.text} {{ ... }};"
        for action in actions_of(flow["actions"])
    ]
    return step
