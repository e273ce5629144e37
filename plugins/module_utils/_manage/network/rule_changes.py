# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules of a security group that were edited so that they allow more, in the ways in which a slip does that. Pure.

A further rule, port or address is what people add on purpose, so it does not count.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ..._base.addresses import SubnetRange, subnet_of
from ..security_groups.text import Row

_PROTOCOL = re.compile(r"(?<![\w@$.])(tcp|udp|sctp|icmp|ip\.proto == \d+)")
_PORTS = re.compile(r"(?<![\w@$.])((tcp|udp|sctp)\.dst|icmp[46]\.type)")
_PEERS = re.compile(r"ip[46]\.(?:src|dst) == (\{[^}]*\}|[^\s)]+)")
_ONE_FAMILY = re.compile(r"&& ip[46]$")


class RuleLimits(NamedTuple):
    """What the match of a rule's ACL limits.

    :param protocol: empty for all.
    :param peers: addresses and address sets; none for all.
    """

    is_ingress: bool
    protocol: str
    has_ports: bool
    peers: frozenset[str]
    has_family: bool


def widenings(old: Iterable[Row], new: Iterable[Row]) -> Iterator[str]:
    """Describe how the new ACLs of a group allow more than those that they replace."""
    before = _identities(old)
    after = _identities(new)
    removed = {_rule(*acl) for acl in before - after}
    for added in {_rule(*acl) for acl in after - before} - removed:
        for replaced in removed:
            yield from _differences(replaced, added)


def _identities(acls: Iterable[Row]) -> set[tuple[str, str]]:
    return {(str(acl.get("direction")), str(acl.get("match"))) for acl in acls}


def _rule(direction: str, match: str) -> RuleLimits:
    protocol = _PROTOCOL.search(match)
    peers = frozenset(peer for listed in _PEERS.findall(match) for peer in re.findall(r"[^\s,{}]+", listed))
    return RuleLimits(
        direction == "to-lport",
        protocol[1] if protocol else "",
        bool(_PORTS.search(match)),
        peers,
        bool(_ONE_FAMILY.search(match)),
    )


def _differences(old: RuleLimits, new: RuleLimits) -> Iterator[str]:
    if old.is_ingress != new.is_ingress:
        if old._replace(is_ingress=new.is_ingress) == new:
            yield "now ingress" if new.is_ingress else "now egress"
        return
    if new.protocol not in ("", old.protocol):
        return  # another rule
    if old.protocol and not new.protocol:
        yield "now all protocols"
    elif old.has_ports and not new.has_ports:
        yield "now all ports"
    if old.peers and not new.peers:
        yield "now all addresses"
    elif old.has_family and not new.has_family and not new.peers:
        yield "now both IP versions"
    yield from _wider_subnets(old, new)


def _wider_subnets(old: RuleLimits, new: RuleLimits) -> Iterator[str]:
    for wide in _cidrs(new.peers - old.peers):
        for narrow in _cidrs(old.peers - new.peers):
            if wide.has(narrow.first) and wide.has(narrow.last):
                yield f"now {wide.text} instead of {narrow.text}"


def _cidrs(peers: Iterable[str]) -> list[SubnetRange]:
    return [cidr for peer in peers if (cidr := subnet_of(peer))]
