# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about valid matches that probably do not do what the user expects."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Optional

from ..._base.diagnostic import Diagnostic
from .check import check
from .fields import OMITTED
from .lexer import GROUP
from .locality import Dependence, dependences
from .parser import Parser
from .satisfiable import Contents, together, ways
from .tree import Expression, Name, Truth

_EXEMPT = "icmp6.type == {130, 131, 132, 133, 134, 135, 136, 143}"
_EXEMPT_NAMES = re.compile(r"icmp6|\bnd|\bmld")
_ACTIONS_ONLY = ("icmp4.frag_mtu", "icmp6.frag_mtu")


def warnings(expression: Expression, direction: Optional[str] = None, in_router: bool = False) -> Iterator[Diagnostic]:
    """Return the warnings about a match.

    :param direction: `from-lport` or `to-lport`, for an ACL or a QoS rule.
    :param in_router: the match is that of a rule of a router.
    """
    yield from unmatched_packets(expression, direction, in_router)
    yield from harmful_fields(expression)


def harmful_fields(expression: Expression) -> Iterator[Diagnostic]:
    """Return the warnings about comparisons that crash a daemon, or that are true for all packets."""
    for cmp in expression.comparisons:
        name = cmp.field.name
        if name in _ACTIONS_ONLY:
            yield Diagnostic("match_crashes_ovn", "", f"a match with {name} crashes ovn-controller", "remove it")
        if name in OMITTED:
            yield Diagnostic(
                "match_field_ignored",
                "",
                f"OVN does not compare {name}, so the rule applies to packets with any value",
                "remove it, and select the packets by address, protocol or port",
            )
        if cmp.relation not in ("==", "!=") and isinstance(cmp.constants[0], Name):
            yield Diagnostic(
                "match_crashes_ovn",
                "",
                f"{cmp.relation} with an address set crashes OVN's parser if the set contains a network",
                f"compare {name} with a single address",
            )


def unmatched_packets(expression: Expression, direction: Optional[str], in_router: bool) -> Iterator[Diagnostic]:
    """Return the reasons why a rule misses the packets that it describes. See `warnings` for the parameters."""
    if never(expression) and not isinstance(expression.tree, Truth):
        yield Diagnostic("match_contradiction", "", "no packet can match, because its terms contradict each other")
    if in_router:
        for group in _groups(expression):
            yield Diagnostic(
                "match_port_group_in_router",
                "",
                "routers do not know port groups, so OVN skips the whole rule",
                f"compare addresses with ${group}_ip4 or ${group}_ip6 instead of @{group}",
            )
    if direction == "to-lport" and Dependence.PACKET_MARK in dependences(
        expression, is_egress=True, loses_inport=False
    ):
        yield Diagnostic(
            "match_packet_mark",
            "",
            f"{Dependence.PACKET_MARK.value}, so it is 0 for senders there",
            "compare the addresses and ports of the packets that get the mark instead",
        )
    has_outport = any(cmp.field.name == "outport" for cmp in expression.comparisons)
    if has_outport and direction == "from-lport":
        yield Diagnostic(
            "match_outport_unknown",
            "",
            "outport is not known yet in the direction from-lport, so it cannot match",
            "use inport, or the direction to-lport",
        )


def mentioned(expression: Expression) -> Iterator[Name]:
    """Return the address sets and port groups that a match names."""
    for cmp in expression.comparisons:
        for constant in cmp.constants:
            if isinstance(constant, Name):
                yield constant


def _groups(expression: Expression) -> set[str]:
    return {name.name for name in mentioned(expression) if name.kind == GROUP}


def needing_ports(expression: Expression) -> Iterator[str]:
    """Return the port groups whose ports are not necessary for a packet to match.

    Without ports, OVN skips the match nevertheless.
    """
    for group in _groups(expression):
        if ways(expression, Contents({group: frozenset()})):
            yield group


def only_exempt(text: str) -> bool:
    """Return whether a match selects only IPv6 neighbor discovery and MLD, which OVN allows before all ACLs."""
    if not _EXEMPT_NAMES.search(text):
        return False
    try:
        expression = check(text)
    except ValueError:
        return False
    matching = ways(expression) if expression else []
    not_exempt = ways(Parser(_EXEMPT).parse(), opposite=True)
    for way in matching:
        if any(together(way, other) is not None for other in not_exempt):
            return False
    return bool(matching)


def never(expression: Expression) -> bool:
    """Whether it is certain that no packet can match."""
    return not ways(expression)
