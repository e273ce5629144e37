# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find rules without connection tracking that take packets of tracked connections.

OVN then drops the rest of these connections. Pure.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import product

from ..._base.address_ranges import AddressRanges
from ..._ovn.network.rule_records import EndKind, RuleRecord
from ..._ovn.values import InvalidPolicy
from .notices import Notices


def check_tracking(members: Mapping[str, Sequence[str]], rules: Sequence[RuleRecord], notices: Notices) -> None:
    """Refuse rules of one port that take packets from each other.

    If that depends on the members of a group, add a notice.

    :param members: the ports of each group.
    """
    untracked_rules = [rule for rule in rules if not rule.is_stateful]
    tracked_rules = [rule for rule in rules if rule.is_stateful]
    for untracked, tracked in product(untracked_rules, tracked_rules):
        tracked_ports = set(members[tracked.group])
        shared_ports = [port for port in members[untracked.group] if port in tracked_ports]
        if shared_ports and _same_packets(untracked, tracked):
            _check_peers(untracked, tracked, shared_ports[0], notices)


def _check_peers(untracked: RuleRecord, tracked: RuleRecord, port: str, notices: Notices) -> None:
    """Refuse two rules of a port for the same packets if they have an address in common."""
    groups = tracked.group if untracked.group == tracked.group else f"{untracked.group} and {tracked.group}"
    if _same_peers(untracked, tracked):
        raise InvalidPolicy(
            f"port {port} has rules with stateful=false and others for the same packets, so replies would be dropped",
            option=f"security group {groups}",
            remedy="set stateful to the same value in all rules for these packets",
        )
    if any(end.kind is not EndKind.ADDRESS for end in untracked.ends | tracked.ends):
        notices.add(
            "stateless_rules_drop_replies",
            "rules with stateful=false and others drop replies if they apply to the same addresses",
            groups,
        )


def _same_packets(untracked: RuleRecord, tracked: RuleRecord) -> bool:
    """Whether the untracked rule takes requests or replies of the tracked one, for some addresses."""
    if set(untracked.versions).isdisjoint(tracked.versions):
        return False
    if untracked.protocol and tracked.protocol and untracked.protocol != tracked.protocol:
        return False
    if untracked.is_ingress != tracked.is_ingress:
        return not untracked.ports  # the destination port of a reply is that of the client
    return untracked.overlaps(tracked)


def _same_peers(rule: RuleRecord, other: RuleRecord) -> bool:
    """Whether two rules certainly have an address in common."""
    if not rule.ends or not other.ends or rule.ends & other.ends:
        return True
    addresses = AddressRanges.of_texts(rule.names_of(EndKind.ADDRESS))
    return bool(addresses & AddressRanges.of_texts(other.names_of(EndKind.ADDRESS)))
