# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn what the hosts and flows of a sandbox have seen into an observation."""

from __future__ import annotations

from collections.abc import Sequence

from ..._ovn.graph.ports import Network
from ..proof.actions import actions_of
from ..sandbox.conversation import ConversationResult
from ..sandbox.flow_reports import Event, FlowReport
from ..trace.parse import Step
from .rule import Observation, Stop


def observation(network: Network, answer: ConversationResult, is_unused: bool = False) -> Observation:
    """Return an observation.

    :param network: that of the sandbox.
    :param is_unused: whether no host of the real network can have the address whose MAC address the packet waits for.
    """
    last = answer.end[-1] if answer.end else None
    reason = answer.reason
    is_stopped = last is not None
    if answer.left and not answer.arrived and not (last and last.is_decisive):
        is_stopped = False
        reason = f"the request left OVN through {answer.left[0]}, where no host in the sandbox has its destination"
    elif last and last.event is Event.WAITS and not is_unused:
        is_stopped = False
        reason += f": the router got no reply to its request for the MAC address of {last.next_hop}"
    elif last and last.event is Event.FLOODS:
        # it continues at other ports, unless it only offers a frame from a physical network to OVN
        is_stopped = answer.unresolved and network.port(last.inport, "from")["type"] == "localnet"
    return Observation(
        connects=answer.connects,
        arrived=answer.arrived,
        answered_by=answer.answered_by,
        reason=reason,
        stop=_stop(network, answer.end) if is_stopped else None,
        is_rejected=answer.is_rejected,
        doubt=answer.doubt,
        is_forced=answer.unresolved,
        was_sent=answer.was_sent,
        is_forwarded=answer.is_forwarded,
        destinations=answer.destinations,
        source=answer.seen.get("source"),
    )


def _stop(network: Network, end: Sequence[FlowReport]) -> Stop:
    hints = {}
    for report in end:
        external_ids = report.flow["external_ids"]
        if "stage-hint" in external_ids:
            hints[report.flow["_uuid"][:8]] = external_ids["stage-hint"]
    is_invalid = "ct.inv" in end[0].flow["match"]  # connection tracking of the kernel can have another opinion
    return Stop([_step(network, report) for report in end], hints, end[-1].is_decisive and not is_invalid)


def _step(network: Network, report: FlowReport) -> Step:
    """Return a flow as ovn-trace shows it."""
    flow = report.flow
    northbound_uuid = network.datapath(report.datapath).nb_uuid
    actions = []
    for action in actions_of(flow["actions"]):
        actions.append(f"{action.text};" if action.nested is None else f"{action.text} {{ ... }};")
    return Step(
        datapath=northbound_uuid or report.datapath,
        pipeline=flow["pipeline"],
        inport=report.inport,
        outport=report.outport if flow["pipeline"] == "egress" else "",
        within=(),
        table=flow["table_id"],
        stage=report.stage,
        match=flow["match"],
        priority=flow["priority"],
        flow=flow["_uuid"][:8],
        source=flow["external_ids"].get("source", ""),
        actions=actions,
    )
