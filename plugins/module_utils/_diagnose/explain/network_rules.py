# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe an ACL that stops a packet in the words of the module `network`: a refusal, or the filter of the uplink."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ..._base.errors import few
from ..._manage.network.model import group_name
from ..._ovn import marks
from ..._ovn.fault import Code, Fault
from ..marked_rules import MarkedRule, marked_rule
from .internet import is_internet
from .networks import MarkedNetworks
from .path import ConnectionPath
from .trace import FlowRule, PacketTrace, TraceStep


def refusal_of(step: Optional[TraceStep]) -> Optional[MarkedRule]:
    """Return the rule that drops or rejects, if a step has one of its ACLs."""
    if step is None or step.rule is None or step.rule.table != "ACL":
        return None
    rule = marked_rule(step.rule.columns)
    return rule if rule and rule.is_refusal else None


def in_words_of_network(
    path: ConnectionPath, trace: PacketTrace, last: TraceStep, cause: Fault, is_reply: bool
) -> Optional[Fault]:
    """Return the cause if the ACL of the last step is a refusal, or hides routes from the uplink."""
    if last.rule is None or last.rule.owner is None:
        return None
    network = last.rule.owner
    cause = replace(cause, seen=_seen(last, last.rule))
    refusal = refusal_of(last)
    if refusal:
        return _refused(path, trace, cause, refusal, network, is_reply)
    if _is_filter_of_uplink(last.rule):
        return _route_is_hidden(path, trace, cause, last.rule, network)
    return None


def uplink_hides_the_source(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the filter of the uplink will drop the packet, once its next hop has answered."""
    trace = path.trace_to_exit
    for step in trace.own_steps:
        acl = step.rule
        if acl and acl.owner and _is_filter_of_uplink(acl):
            cause = Fault(Code.ACL, "", _seen(step, acl), "")
            yield from filter(None, [_route_is_hidden(path, trace, cause, acl, acl.owner)])


def _is_filter_of_uplink(rule: FlowRule) -> bool:
    if rule.table != "ACL" or rule.owner is None:
        return False
    return rule.parent == group_name(rule.owner, "uplink") and rule.columns["action"] == "drop"


def _seen(step: TraceStep, acl: FlowRule) -> str:
    """Return the evidence without the match, which can list hundreds of subnets."""
    return f"An ACL of the port group {acl.parent} stops it in the switch {step.datapath}."


def _refused(
    path: ConnectionPath, trace: PacketTrace, cause: Fault, rule: MarkedRule, network: str, is_reply: bool
) -> Fault:
    noun = "the reply" if is_reply else "the packet"
    if rule.direction == "ingress":
        addresses = [trace.source]
    elif is_reply:
        addresses = [trace.destination]
    else:
        addresses = _destinations(path, trace, network)
    exceptions = few(dict.fromkeys(_as_exception(path, network, address) for address in addresses))
    remedy = (
        f"If the packet should pass, add {exceptions} to except of this rule, in security_groups.{rule.group} of the "
        f"network {network}. No rule that allows can override it."
    )
    if rule.direction == "egress" and len(path.targets.receivers) > 1:
        remedy += " One refused backend closes the whole load balancer."
    text = f"A rule of the security group {rule.group} {rule.action}s {noun}: {rule.direction} {rule.packets}."
    return replace(cause, text=text, remedy=remedy)


def _destinations(path: ConnectionPath, trace: PacketTrace, network: str) -> list[str]:
    """Return the addresses that an egress rule must not name, for the packet to pass.

    A network knows what is behind its own floating IPs and load balancers. For a peer's load balancer, the rule sees
    both its address and the backend.
    """
    receivers = path.targets.receivers
    addresses = [receiver.address for receiver in receivers]
    if receivers and all(_workload_with(path, network, address) for address in addresses):
        return addresses
    balancer = path.targets.balancer
    if balancer and balancer.is_attached:
        return [trace.packet.destination, *addresses]
    return [trace.packet.destination]


def _as_exception(path: ConnectionPath, network: str, address: str) -> str:
    if is_internet(address):
        return "the address of the outside host"
    workload = _workload_with(path, network, address)
    return f"{{workload: {workload}}}" if workload else address


def _workload_with(path: ConnectionPath, network: str, address: str) -> Optional[str]:
    """Return the name of the workload on the path that has an address in a network."""
    for port in path.ports.values():
        if port.network == network and any(address in entry.split() for entry in port.addresses):
            return port.external_ids[marks.WORKLOAD]
    return None


def _route_is_hidden(
    path: ConnectionPath, trace: PacketTrace, cause: Fault, acl: FlowRule, network: str
) -> Optional[Fault]:
    if path.network.northbound is None:
        return None
    leaves = acl.columns["direction"] == "from-lport"
    route = MarkedNetworks(path.network.northbound).route_to(network, trace.source if leaves else trace.destination)
    if route is None:
        return None
    if leaves:
        remedy = f"To give these addresses the outside, let {route.workload} masquerade them."
    else:
        remedy = f"Connect to a floating IP or a forward of {route.workload}, and let it forward the packets."
    text = (
        f"The uplink of {network} passes no packet {'from' if leaves else 'to'} {route.cidr}, "
        f"which is in routes of {route.workload}."
    )
    return replace(cause, text=text, remedy=remedy)
