# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find rules without connection tracking that take packets of tracked connections.

OVN then drops the rest of these connections. Pure.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple

from ..._ovn.values import InvalidPolicy
from .notices import Notices


class Traffic(NamedTuple):
    """The packets of a rule.

    :param ports: ranges of destination ports; empty for all.
    :param peers: networks, and groups or address sets as dictionaries; empty for all addresses.
    """

    group: str
    incoming: bool
    tracked: bool
    protocol: str
    versions: tuple[int, ...]
    ports: tuple[tuple[int, int], ...]
    peers: tuple[Any, ...]


def check_tracking(members: Mapping[str, Sequence[str]], rules: Iterable[Traffic], notices: Notices) -> None:
    """Refuse rules of one port that take packets from each other.

    If that depends on the members of a group, add a notice.

    :param members: the ports of each group.
    """
    known = [*rules]
    untracked = [rule for rule in known if not rule.tracked]
    for one, other in product(untracked, [rule for rule in known if rule.tracked] if untracked else []):
        shared = [port for port in members[one.group] if port in set(members[other.group])]
        if not shared or not _same_packets(one, other):
            continue
        groups = f"{one.group} and {other.group}" if one.group != other.group else one.group
        if _same_peers(one.peers, other.peers):
            raise InvalidPolicy(
                f"security group {groups}: port {shared[0]} has rules with stateful=false and others for the same "
                "packets, so replies would be dropped; set stateful to the same value in all rules for these packets"
            )
        if any(isinstance(peer, dict) for peer in (*one.peers, *other.peers)):
            notices.add("rules with stateful=false and others drop replies if they apply to the same addresses", groups)


def _same_packets(one: Traffic, other: Traffic) -> bool:
    """Whether the untracked rule takes requests or replies of the tracked one, for some addresses."""
    if not set(one.versions) & set(other.versions) or (
        "any" not in (one.protocol, other.protocol) and one.protocol != other.protocol
    ):
        return False
    if one.incoming != other.incoming:
        return not one.ports  # the destination port of a reply is that of the client
    return (
        not one.ports
        or not other.ports
        or any(first <= end and start <= last for (first, last), (start, end) in product(one.ports, other.ports))
    )


def _same_peers(one: tuple[Any, ...], other: tuple[Any, ...]) -> bool:
    """Whether two rules certainly have an address in common."""
    if not one or not other:
        return True
    for first, second in product(one, other):
        if isinstance(first, dict) or isinstance(second, dict):
            if first == second:
                return True
        else:
            networks = [ipaddress.ip_network(str(peer), strict=False) for peer in (first, second)]
            if networks[0].version == networks[1].version and networks[0].overlaps(networks[1]):
                return True
    return False
