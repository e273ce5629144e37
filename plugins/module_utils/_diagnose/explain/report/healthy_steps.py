# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List what the databases show as working on the path of a packet."""

from __future__ import annotations

from typing import Optional

from ...._ovn.fault import Fault, Trait
from ...._ovn.network.names import InternalGroup, RowNames
from ...._ovn.network.rule_marks import marked_rule
from ..path.connection import ConnectionPath
from ..path.trace import POLICY, ROUTE, FlowRule


def healthy_steps(path: ConnectionPath, cause: Optional[Fault]) -> list[str]:
    """Return what works on the path, each in a few words."""
    steps = _ports(path) + _rules(path, cause)
    if not _has_trait(cause, Trait.WRONG_DIRECTION):
        steps += [f"{change.type.upper()} to {change.address}" for change in path.trace.translations]
    steps += [f"{gateway.chassis} has the gateway {gateway.name}" for gateway in path.gateways if gateway.chassis]
    for border in path.borders:
        if path.has_mapping(border.chassis, border.network):
            steps.append(f'{border.chassis} has a bridge mapping for "{border.network}"')
    return list(dict.fromkeys(steps))


def _has_trait(cause: Optional[Fault], trait: Trait) -> bool:
    return cause is not None and cause.code.has(trait)


def _ports(path: ConnectionPath) -> list[str]:
    workloads = [path.sender, *path.receiving_ports]
    return [
        f"{port.name} is up on {port.chassis}" for port in workloads if port.is_up and port.name not in path.disabled
    ]


def _rules(path: ConnectionPath, cause: Optional[Fault]) -> list[str]:
    """Return the ACLs, routes and load balancers that have done their job."""
    doubtful = _doubtful_rules(path, cause)
    balancers = _working_balancers(path, cause)
    steps = []
    for rule in path.trace.rules:
        if rule.uuid in doubtful or _only_tracks(rule):
            continue
        if rule.table == "ACL" and rule.columns["action"].startswith("allow"):
            steps.append(_acl_allows(rule))
        elif rule.table == ROUTE:
            steps.append(_route_forwards(rule))
        elif rule.table == "Load_Balancer" and rule.name in balancers:
            steps.append(_balancer_forwards(rule))
    return steps


def _only_tracks(rule: FlowRule) -> bool:
    """Return whether a rule is the ACL with which a network makes its switches track connections."""
    return rule.table == "ACL" and rule.internal_group is InternalGroup.SENDERS


def _doubtful_rules(path: ConnectionPath, cause: Optional[Fault]) -> set[str]:
    """Return the uuids of the rules that have stopped the packet, led it astray, or had no effect."""
    doubtful = set()
    last = path.answer.decided_by
    if not path.connects and last and last.rule:
        doubtful.add(last.rule.uuid)

    routes = path.trace.routes
    rerouting = {route.parent for route in routes if route.table == POLICY}  # there a policy has replaced the route
    for route in routes:
        if route.parent in rerouting or _has_trait(cause, Trait.WRONG_DIRECTION):
            doubtful.add(route.uuid)
    return doubtful


def _working_balancers(path: ConnectionPath, cause: Optional[Fault]) -> list[Optional[str]]:
    """Return the names of the load balancers that have chosen a usable backend. Others can have the same address."""
    if _has_trait(cause, Trait.WRONG_DIRECTION) or _has_trait(cause, Trait.OF_A_PORT):
        return []
    return [choice.balancer for choice in path.trace.balancing]


def _acl_allows(acl: FlowRule) -> str:
    if acl.mark:
        return f"the {acl.mark} allows it"
    rule = marked_rule(acl.columns)
    if rule and rule.denies:
        return f"the {acl.title} lets OVN answer DNS queries"
    if acl.title:
        return f"the {acl.title} allows it"
    return f"the ACL {acl.name} of {acl.parent or ''} allows it"


def _route_forwards(route: FlowRule) -> str:
    port = route.columns["output_port"] or ""
    any_link = RowNames(route.owner or "").peer_link("")
    if route.owner and port.startswith(any_link):
        return f"{route.owner} routes it to its peer {port.removeprefix(any_link)}"
    return f"{route.parent or ''} routes it by {route.name}"


def _balancer_forwards(balancer: FlowRule) -> str:
    if balancer.mark:
        return f"the {balancer.mark} has an endpoint"
    return f"the load balancer {balancer.name} has a backend"
