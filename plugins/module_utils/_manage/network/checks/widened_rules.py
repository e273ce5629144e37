# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules of a security group that were edited so that they allow more, in the ways in which a slip does that. Pure.

A further rule, port or address is what people add on purpose, so it does not count.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import product

from ...._base.address_ranges import AddressRanges
from ...._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord

Resolve = Callable[[Iterable[RuleEnd]], AddressRanges]


def widenings(old_rules: Iterable[RuleRecord], new_rules: Iterable[RuleRecord], resolve: Resolve) -> Iterator[str]:
    """Describe how the new rules of a group allow more than those that they replace."""
    old = {rule.without_remarks() for rule in old_rules if not rule.denies}
    new = {rule.without_remarks() for rule in new_rules if not rule.denies}
    for added in new - old:
        for replaced in old - new:
            yield from _differences(replaced, added, resolve)


def _differences(old: RuleRecord, new: RuleRecord, resolve: Resolve) -> Iterator[str]:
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
    elif old.ends and _public_versions(new, resolve) - _public_versions(old, resolve):
        yield "now the internet"
    elif old.family and not new.family and not new.ends:
        yield "now both IP versions"
    else:
        for narrow, wide in _nested(old.ends - new.ends, new.ends - old.ends, resolve):
            yield f"now {wide} instead of {narrow}"
    if old.ends == new.ends:
        yield from _lost_exceptions(old.excepted, new.excepted, resolve)


def _lost_exceptions(old: frozenset[RuleEnd], new: frozenset[RuleEnd], resolve: Resolve) -> Iterator[str]:
    """Name the exceptions that go without a replacement, and the subnets among them that shrink."""
    if new < old:
        yield f"now without the exception {', '.join(end.name for end in sorted(old - new))}"
    for narrow, wide in _nested(new - old, old - new, resolve):
        yield f"now except {narrow} instead of {wide}"


def _has_ports(rule: RuleRecord) -> bool:
    return bool(rule.ports) or rule.icmp_type is not None


def _nested(inner: Iterable[RuleEnd], outer: Iterable[RuleEnd], resolve: Resolve) -> Iterator[tuple[str, str]]:
    """Return the name of each inner end with that of each outer one that has its addresses and more."""
    narrow = {end.name: resolve([end]) for end in inner}
    wide = {end.name: resolve([end]) for end in outer}
    for part, whole in product(narrow, wide):
        if narrow[part] and not narrow[part] - wide[whole] and wide[whole] - narrow[part]:
            yield part, whole


def _public_versions(rule: RuleRecord, resolve: Resolve) -> set[int]:
    """Return the IP versions in which a rule names the whole internet, however it spells that."""
    missing = resolve([RuleEnd(EndKind.INTERNET, "")]) - resolve(rule.ends)
    return {version for version in (4, 6) if not missing.of_version(version)}
