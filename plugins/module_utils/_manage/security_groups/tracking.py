# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find rules without connection tracking that take packets of tracked connections.

OVN then drops the rest of these connections. Pure.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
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

    def covers(self, protocol: str, port: int) -> bool:
        """Whether the rule applies to a destination port."""
        if self.protocol not in ("any", protocol):
            return False
        return not self.ports or any(first <= port <= last for first, last in self.ports)


def check_tracking(members: Mapping[str, Sequence[str]], rules: Sequence[Traffic], notices: Notices) -> None:
    """Refuse rules of one port that take packets from each other.

    If that depends on the members of a group, add a notice.

    :param members: the ports of each group.
    """
    untracked_rules = [rule for rule in rules if not rule.tracked]
    tracked_rules = [rule for rule in rules if rule.tracked]
    for untracked, tracked in product(untracked_rules, tracked_rules):
        tracked_ports = set(members[tracked.group])
        shared_ports = [port for port in members[untracked.group] if port in tracked_ports]
        if shared_ports and _same_packets(untracked, tracked):
            _check_peers(untracked, tracked, shared_ports[0], notices)


def _check_peers(untracked: Traffic, tracked: Traffic, port: str, notices: Notices) -> None:
    """Refuse two rules of a port for the same packets if they have an address in common."""
    groups = tracked.group if untracked.group == tracked.group else f"{untracked.group} and {tracked.group}"
    if _same_peers(untracked.peers, tracked.peers):
        raise InvalidPolicy(
            f"port {port} has rules with stateful=false and others for the same packets, so replies would be dropped",
            option=f"security group {groups}",
            remedy="set stateful to the same value in all rules for these packets",
        )
    if any(isinstance(peer, dict) for peer in (*untracked.peers, *tracked.peers)):
        notices.add(
            "stateless_rules_drop_replies",
            "rules with stateful=false and others drop replies if they apply to the same addresses",
            groups,
        )


def _same_packets(untracked: Traffic, tracked: Traffic) -> bool:
    """Whether the untracked rule takes requests or replies of the tracked one, for some addresses."""
    if set(untracked.versions).isdisjoint(tracked.versions):
        return False
    if "any" not in (untracked.protocol, tracked.protocol) and untracked.protocol != tracked.protocol:
        return False
    if untracked.incoming != tracked.incoming:
        return not untracked.ports  # the destination port of a reply is that of the client
    if not untracked.ports or not tracked.ports:
        return True
    pairs = product(untracked.ports, tracked.ports)
    return any(first <= other_last and other_first <= last for (first, last), (other_first, other_last) in pairs)


def _same_peers(peers: tuple[Any, ...], other_peers: tuple[Any, ...]) -> bool:
    """Whether two rules certainly have an address in common."""
    if not peers or not other_peers:
        return True
    return any(_overlap(peer, other) for peer, other in product(peers, other_peers))


def _overlap(peer: Any, other: Any) -> bool:
    if isinstance(peer, dict) or isinstance(other, dict):
        return bool(peer == other)
    network = ipaddress.ip_network(str(peer), strict=False)
    other_network = ipaddress.ip_network(str(other), strict=False)
    return network.version == other_network.version and network.overlaps(other_network)
