# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The priorities of a network's ACLs, and the parts of their matches. Pure."""

from __future__ import annotations

from collections.abc import Iterable

from ...._base.address_ranges import EVERYTHING, AddressRanges
from ...._base.addresses import version_of_text
from ...._ovn.network.generated import AUDITED_PACKETS
from ...._ovn.network.rule_marks import rule_mark
from ...security_groups.text import ALLOW, Row, any_of, one_of
from ..definition.model import DesiredNetwork, Rule

ABOVE_RULES = ALLOW + 1
DENY_RULE = 1010
ABOVE_DENY_RULES = DENY_RULE + 1
MONITOR = "$svc_monitor_mac"  # the MAC address of health checks
_LONGEST_NAME = 63  # of an ACL


def acl(direction: str, priority: int, action: str, *terms: str) -> Row:
    """Return an ACL for the packets that meet all terms. An empty term is left out."""
    return {"direction": direction, "priority": priority, "match": " && ".join(filter(None, terms)), "action": action}


def after_balancers(row: Row) -> Row:
    """Return an ACL of the sender that sees the backend of a load balancer instead of its address."""
    return {**row, "apply_after_lb": True}


def among(end: str, addresses: Iterable[str]) -> str:
    """Return the part of a match for addresses of both IP versions.

    :param end: src or dst.
    """
    by_version: dict[int, list[str]] = {}
    for address in addresses:
        by_version.setdefault(version_of_text(address), []).append(address)
    return any_of([one_of(f"ip{version}.{end}", by_version[version]) for version in sorted(by_version)])


def terms_for(end: str, addresses: AddressRanges) -> list[str]:
    """Return the alternatives of a match for some addresses: one for each IP version that they have.

    Give each long list its own ACL. If a match joins both versions, OVN cannot build a conjunctive flow for it, and
    multiplies the addresses by the ports instead.
    """
    terms = []
    for version, everything in EVERYTHING.items():
        texts = addresses.of_version(version).texts()
        if texts == [everything.text]:
            terms.append(f"ip{version}")
        elif texts:
            terms.append(one_of(f"ip{version}.{end}", texts))
    return terms


def of_rule(row: Row, rule: Rule) -> Row:
    """Return an ACL with the rule from which it was made, and with this rule's comment."""
    ids = rule_mark(rule.record)
    if rule.record.comment:
        ids["comment"] = rule.record.comment
    return {**row, "external_ids": ids}


def unmatched_columns(network: DesiredNetwork) -> Row:
    """Return the action and the log settings for packets that no rule allows."""
    columns: Row = {"action": "allow-related" if network.unmatched.is_audit else network.unmatched.action}
    if network.unmatched.log:
        columns.update(log=True, name=unmatched_name(network))
    return columns


def unmatched_name(network: DesiredNetwork) -> str:
    """Return the name in the log lines for packets that no rule allows."""
    return f"{network.name}-unmatched"[-_LONGEST_NAME:]


def as_unmatched(network: DesiredNetwork, row: Row) -> Row:
    """Apply the `unmatched` key to an ACL that drops. An audit logs only the first packet of a connection."""
    match = f"{row['match']} && {AUDITED_PACKETS}" if network.unmatched.is_audit else row["match"]
    return {**row, "match": match, **unmatched_columns(network)}
