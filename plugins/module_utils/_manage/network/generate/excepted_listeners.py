# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Close the load balancers and forwards that the `except` key of an allow rule names. Pure.

The rule's own ACLs only see the backend, so another ACL stops these packets before load balancing. An exception is not
a deny rule: the listener stays open for workloads that have another rule for it.
"""

from __future__ import annotations

import json
from itertools import product
from typing import NamedTuple

from ...security_groups.text import DROP, Row, one_of
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork, Rule, Workload
from .acls import acl, as_unmatched, of_rule
from .listeners import EgressRule, Listener, Senders, own_listeners, senders_of
from .rule_addresses import RuleAddresses

_PRIORITY = DROP - 1  # below the deny rules, whose action and logging take precedence


class ClosedListener(NamedTuple):
    """The ports of a listener that a rule's exception closes for some workloads."""

    rule: Rule
    listener: Listener
    ports: frozenset[int]
    workloads: list[Workload]


def closed_listeners(network: DesiredNetwork, allocation: Allocation) -> list[ClosedListener]:
    """Return what the exceptions close that the rules' own ACLs would let through."""
    if not network.balancers or not any(rule.excepted for rule in network.all_rules()):
        return []
    closed: dict[tuple[str, str], ClosedListener] = {}
    all_senders = senders_of(network, RuleAddresses(network, allocation))
    for senders, listener in product(all_senders, own_listeners(network, allocation)):
        for egress in senders.allow_rules:
            if ports := leaking_ports(senders, egress, listener):
                first = ClosedListener(egress.rule, listener, frozenset(ports), [])
                closed.setdefault((egress.rule.key, listener.term(ports)), first).workloads.extend(senders.workloads)
    return list(closed.values())


def leaking_ports(senders: Senders, egress: EgressRule, listener: Listener) -> set[int]:
    """Return the ports of an excepted listener that a rule's ACLs let through, and that no other rule names."""
    if senders.subnet.name not in listener.clients or not egress.excepts(listener):
        return set()
    ports = set()
    if not senders.subnet.segment:
        ports |= egress.ports_by_backends(listener)
    if senders.subnet.segment or not egress.record.is_stateful:  # the router translates these packets
        ports |= egress.ports_by_address(listener)
    for other in senders.allow_rules:
        if not other.excepts(listener):
            ports -= other.ports_of(listener)
    return ports


def closing_acl(network: DesiredNetwork, closed: ClosedListener) -> Row:
    """Return the ACL that treats the packets like any others that no rule allows."""
    rule = closed.rule
    senders = f"inport == @{network.names.security_group(rule.group)}"
    if len(closed.workloads) < len(network.members(rule.group)):
        senders = one_of("inport", sorted(json.dumps(workload.port) for workload in closed.workloads))
    row = acl("from-lport", _PRIORITY, "drop", senders, closed.listener.term(closed.ports))
    return of_rule(as_unmatched(network, row), rule)
