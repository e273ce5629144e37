# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe an ACL that stops a packet in the terms of a network definition: a rule, or a built-in filter."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ...._base.text import few
from ...._ovn.fault import Code, Fault
from ...._ovn.network.generated import RouterFilter, router_filter_of
from ...._ovn.network.names import InternalGroup, RowNames
from ...._ovn.network.row_marks import workload_name
from ...._ovn.network.rule_marks import marked_rule
from ...._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord
from ...._ovn.network.rule_text import packets_text, rule_title
from ..ends.internet import contains, is_internet
from ..ends.phrases import capitalized
from ..path.connection import ConnectionPath
from ..path.networks import MarkedNetworks
from ..path.repairs import remove_next_hop
from ..path.trace import FlowRule, PacketTrace, TraceStep

_REMEDIES = {
    InternalGroup.UPLINK: (
        "Inside addresses do not cross the uplink. Use a floating IP, a forward or a load balancer, "
        "or change the subnet's outside key."
    ),
    InternalGroup.NAME_LOOKUPS: (
        "Without a rule, only the network's own names resolve. "
        "Add {direction: egress, protocol: udp, ports: [53]} to one of the sender's security groups."
    ),
    InternalGroup.UNSECURED: "The sender uses a MAC address of OVN's DHCP server or health checks. Change it.",
    InternalGroup.DNS_GUARD: "Use another source port, or upgrade to OVN 25.03, which does not need this filter.",
    RouterFilter.DHCP: "Networks with security groups route no DHCP requests. Use a DHCP server in the same subnet.",
    RouterFilter.LINK_LOCAL: "Use the workload's own IPv6 address instead of a link-local one.",
    RouterFilter.CLOSED_SUBNET: "Set the subnet's outside key to nat or routed, or give the workload a floating IP.",
    RouterFilter.ANTI_SPOOFING: (
        "The router has no route back to the source address through the port at which the packet arrives. "
        "Check this address, the routes of the workloads, and the cidr of each peer."
    ),
    RouterFilter.UNUSED_ADDRESS: "No floating IP or load balancer has this address and port. Check both.",
    RouterFilter.PEERING: "Check the cidr, subnets and load_balancers keys under peers, in both networks.",
}


def deny_rule_of(step: Optional[TraceStep]) -> Optional[RuleRecord]:
    """Return the rule that drops or rejects, if a step has one of its ACLs."""
    if step is None or step.rule is None or step.rule.table != "ACL":
        return None
    rule = marked_rule(step.rule.columns)
    return rule if rule and rule.denies else None


def in_words_of_network(
    path: ConnectionPath, trace: PacketTrace, last: TraceStep, cause: Fault, is_reply: bool
) -> Optional[Fault]:
    """Return the cause if the ACL of the last step belongs to a network's rule or built-in filter."""
    if last.rule is None or last.rule.owner is None or last.rule.title is None:
        return None
    network = last.rule.owner
    cause = replace(cause, seen=_seen(last, last.rule))
    deny_rule = deny_rule_of(last)
    if deny_rule:
        return _denied(path, trace, cause, deny_rule, network, is_reply)
    if rule := marked_rule(last.rule.columns):
        return _excepted(cause, rule, network)
    if _is_filter_of_uplink(last.rule):
        specific = _route_is_hidden(path, trace, cause, last.rule, network) or _misrouted(
            trace, cause, network, is_reply
        )
        if specific:
            return specific
    return in_words_of_filter(last.rule, cause, is_reply)


def in_words_of_filter(rule: FlowRule, cause: Fault, is_reply: bool) -> Optional[Fault]:
    """Return the cause if an ACL or policy belongs to a network's built-in filter, which the user cannot edit."""
    if rule.title is None or rule.owner is None:
        return None
    purpose = rule.internal_group or router_filter_of(RowNames(rule.owner), rule.columns)
    if purpose not in _REMEDIES:
        return None
    text = f"The {rule.title} drops {'the reply' if is_reply else 'the packet'}."
    return replace(cause, text=text, remedy=_REMEDIES[purpose], commands=())


def _misrouted(trace: PacketTrace, cause: Fault, network: str, is_reply: bool) -> Optional[Fault]:
    """Return the cause if somebody else's route has sent a packet to the uplink's filter."""
    route = trace.last_route
    if route is None or route.owner == network:
        return None
    noun = "the reply" if is_reply else "the packet"
    return replace(
        cause,
        text=f"{capitalized(route.route_title)} sends {noun} to the uplink, which inside addresses do not cross.",
        remedy=f"It is not part of the network {network}. Correct or remove it.",
        commands=tuple(remove_next_hop(route, trace.next_hop)),
    )


def _excepted(cause: Fault, rule: RuleRecord, network: str) -> Fault:
    """Return the cause if the `except` key of an allow rule closes a load balancer or forward."""
    text = f"The {rule_title(rule, {})} excepts this load balancer or forward, or one of its backends."
    remedy = (
        f"If the packet should pass, allow all backends and their port in another rule of security_groups.{rule.group} "
        f"in the {network} network."
    )
    return replace(cause, text=text, remedy=remedy, commands=())


def uplink_hides_the_source(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the filter of the uplink will drop the packet, once its next hop has answered."""
    trace = path.trace_to_exit
    for step in trace.own_steps:
        acl = step.rule
        if acl and acl.owner and _is_filter_of_uplink(acl):
            cause = Fault(Code.ACL, "", _seen(step, acl), "")
            yield from filter(None, [_route_is_hidden(path, trace, cause, acl, acl.owner)])


def _is_filter_of_uplink(rule: FlowRule) -> bool:
    return rule.internal_group is InternalGroup.UPLINK and rule.columns["action"] == "drop"


def _seen(step: TraceStep, acl: FlowRule) -> str:
    """Return the evidence without the match, which can list hundreds of subnets."""
    return f"The {acl.title} stops it in the switch {step.datapath}."


def _denied(
    path: ConnectionPath, trace: PacketTrace, cause: Fault, rule: RuleRecord, network: str, is_reply: bool
) -> Fault:
    noun = "the reply" if is_reply else "the packet"
    if rule.direction == "ingress":
        addresses = [trace.source]
    elif is_reply:
        addresses = [trace.destination]
    else:
        addresses = _destinations(path, trace, network)
    refused = [address for address in addresses if not _is_excepted(path, rule, network, address)] or addresses
    exceptions = few(dict.fromkeys(_as_exception(path, network, address) for address in refused))
    remedy = (
        f"If the packet should pass, add {exceptions} to except of this rule, in security_groups.{rule.group} of the "
        f"{network} network. No allow rule can override it."
    )
    if rule.direction == "egress" and len(path.targets.receivers) > 1:
        remedy += " One refused backend closes the whole load balancer."
    text = (
        f"A rule of the security group {rule.group} {rule.action}s {noun}: {rule.direction} {packets_text(rule, {})}."
    )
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


def _is_excepted(path: ConnectionPath, rule: RuleRecord, network: str, address: str) -> bool:
    if any(end.kind is EndKind.ADDRESS and contains(end.name, address) for end in rule.excepted):
        return True
    name = _workload_with(path, network, address)
    if name is None or path.network.northbound is None:
        return False
    workload = MarkedNetworks(path.network.northbound).stored(network, with_workloads=True).workloads[name]
    ends = {RuleEnd(EndKind.WORKLOAD, name), RuleEnd(EndKind.SUBNET, workload.subnet)}
    ends.update(RuleEnd(EndKind.GROUP, group) for group in workload.groups)
    return not ends.isdisjoint(rule.excepted)


def _as_exception(path: ConnectionPath, network: str, address: str) -> str:
    if is_internet(address):
        return "the address of the outside host"
    workload = _workload_with(path, network, address)
    return f"{{workload: {workload}}}" if workload else address


def _workload_with(path: ConnectionPath, network: str, address: str) -> Optional[str]:
    """Return the name of the workload on the path that has an address in a network."""
    for port in path.ports.values():
        if port.network == network and any(address in entry.split() for entry in port.addresses):
            return workload_name(port.external_ids)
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
