# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules of a security group that were edited so that they allow more, in the ways in which a slip does that. Pure.

A further rule, port or address is what people add on purpose, so it does not count.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import product

from ..._base.addresses import SubnetRange, subnet_of
from ..._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord


def widenings(old_rules: Iterable[RuleRecord], new_rules: Iterable[RuleRecord]) -> Iterator[str]:
    """Describe how the new rules of a group allow more than those that they replace."""
    old = {rule.without_remarks() for rule in old_rules if not rule.is_refusal}
    new = {rule.without_remarks() for rule in new_rules if not rule.is_refusal}
    for added in new - old:
        for replaced in old - new:
            yield from _differences(replaced, added)


def _differences(old: RuleRecord, new: RuleRecord) -> Iterator[str]:
    if old.is_ingress != new.is_ingress:
        if old._replace(is_ingress=new.is_ingress) == new:
            yield "now ingress" if new.is_ingress else "now egress"
        return
    if new.protocol not in ("", old.protocol):
        return  # another rule
    if old.protocol and not new.protocol:
        yield "now all protocols"
    elif _has_ports(old) and not _has_ports(new):
        yield "now all ports"
    if old.ends and not new.ends:
        yield "now all addresses"
    elif old.ends and new.names_internet and not old.names_internet:
        yield "now the internet"
    elif old.family and not new.family and not new.ends:
        yield "now both IP versions"
    yield from _wider_subnets(old.ends, new.ends)
    if old.ends == new.ends:
        yield from _lost_exceptions(old.excepted, new.excepted)


def _lost_exceptions(old: frozenset[RuleEnd], new: frozenset[RuleEnd]) -> Iterator[str]:
    """Name the exceptions that go without a replacement, and the subnets among them that shrink."""
    if new < old:
        yield f"now without the exception {', '.join(end.name for end in sorted(old - new))}"
    for narrow, wide in _nested(new - old, old - new):
        yield f"now except {narrow.text} instead of {wide.text}"


def _has_ports(rule: RuleRecord) -> bool:
    return bool(rule.ports) or rule.icmp_type is not None


def _wider_subnets(old: frozenset[RuleEnd], new: frozenset[RuleEnd]) -> Iterator[str]:
    for narrow, wide in _nested(old - new, new - old):
        yield f"now {wide.text} instead of {narrow.text}"


def _nested(inner: Iterable[RuleEnd], outer: Iterable[RuleEnd]) -> Iterator[tuple[SubnetRange, SubnetRange]]:
    """Return each inner subnet with each outer one that contains it."""
    for narrow, wide in product(_cidrs(inner), _cidrs(outer)):
        if wide.has(narrow.first) and wide.has(narrow.last):
            yield narrow, wide


def _cidrs(ends: Iterable[RuleEnd]) -> list[SubnetRange]:
    return [cidr for end in ends if end.kind is EndKind.ADDRESS and (cidr := subnet_of(end.name))]
