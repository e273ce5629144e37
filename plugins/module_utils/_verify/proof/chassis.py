# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules of a model that depend on the chassis of ports, by the list in `_ovn/match/locality.py`."""

from __future__ import annotations

from collections.abc import Collection
from typing import Optional

from ..._ovn.match.locality import AT_RECEIVER, BOUND, Dependence, can_depend, dependences
from .actions import REFUSES
from .conditions import Crossing, parsed
from .model import DatapathPort, LogicalFlow, Model, Stage

# The tables in which users' matches decide about packets. Older releases have those without `_eval`.
RULE_STAGES = (
    "ls_in_acl",
    "ls_in_acl_eval",
    "ls_in_acl_after_lb",
    "ls_in_acl_after_lb_eval",
    "ls_out_acl",
    "ls_out_acl_eval",
    "lr_in_policy",
)
OF_SENDER = frozenset({Dependence.SENDER_GROUP, Dependence.SENDER_PORT})


def is_egress(flow: LogicalFlow) -> bool:
    """Return whether a flow is in the egress pipeline of a switch."""
    return flow.stage.startswith("ls_out_")


def refuses(flow: LogicalFlow) -> bool:
    """Return whether the flow of an ACL or a policy drops or rejects its packets."""
    if REFUSES.search(flow.actions):
        return True
    return "next;" not in flow.actions and "select(" not in flow.actions


def dependences_of(flow: LogicalFlow, loses_inport: bool) -> list[Dependence]:
    """Return why the flow of an ACL or a policy depends on the chassis; nothing for OVN's own flows."""
    if flow.stage not in RULE_STAGES or not can_depend(flow.match, is_egress(flow)):
        return []
    expression = parsed(flow.match)
    if not expression:
        return []
    return dependences(expression, is_egress(flow), loses_inport)


def dependent_flows(model: Model) -> dict[LogicalFlow, list[Dependence]]:
    """Return the rules whose matches depend on the chassis. Most networks have none."""
    physical = {port.datapath for port in model.ports.values() if port.type == "localnet"}
    dependent = {}
    for (datapath, _pipeline, _table), flows in model.flows.items():
        for flow in flows:
            reasons = dependences_of(flow, model.has_vxlan or datapath in physical)
            if reasons:
                dependent[flow] = reasons
    return dependent


def crossing_before(model: Model, stage: Stage, ports: Collection[DatapathPort]) -> Optional[Crossing]:
    """Return how packets change the chassis before a table; `None` if its rules see the same sender anyway.

    :param ports: those of its datapath.
    """
    flows = [flow for flow in model.flows.get(stage, ()) if dependences_of(flow, loses_inport=True)]
    if not flows:
        return None
    localnets = {port.name for port in ports if port.type == "localnet"}
    loses_inport = model.has_vxlan or bool(localnets)
    if all(OF_SENDER.isdisjoint(dependences_of(flow, loses_inport)) for flow in flows):
        return None
    bound = {port.name for port in ports if port.type in BOUND}
    by_chassis: dict[str, list[str]] = {}
    for name in bound.intersection(model.chassis):
        by_chassis.setdefault(model.chassis[name], []).append(name)
    at_receiver = {port.name for port in ports if port.type in AT_RECEIVER}
    return Crossing(bound, at_receiver, by_chassis, localnets, model.has_vxlan)
