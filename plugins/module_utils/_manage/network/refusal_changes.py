# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules that drop or reject, and that the new options remove or narrow. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ..._ovn.rule_marks import WrittenRule
from ..._ovn.values import InvalidPolicy
from .address_ranges import AddressRanges
from .changes.marked_rules import record_of
from .changes.rules import EndKind, RuleEnd, RuleRecord
from .model import DesiredNetwork
from .values import expand


class _Named(NamedTuple):
    """What some ends of a rule stand for in the new network.

    :param words: the groups, workloads and other ends whose addresses change with the network.
    """

    addresses: AddressRanges
    words: frozenset[RuleEnd]

    def is_within(self, other: _Named) -> bool:
        """Whether the other ends name all of these."""
        if not AddressRanges.of_versions() - other.addresses:
            return True
        return self.words <= other.words and not self.addresses - other.addresses


class RefusalComparison:
    """Compares earlier refusals with those of a network's options."""

    def __init__(self, network: DesiredNetwork) -> None:
        self._network = network
        self._new_names = {workload.was: name for name, workload in network.workloads.items() if workload.was}

    def is_kept(self, old: RuleRecord, groups: Iterable[str]) -> bool:
        """Whether one rule of some groups still refuses all that an earlier rule did."""
        for group in groups:
            for rule in self._network.rules.get(group, ()):
                new = record_of(WrittenRule(group, rule.written)) if rule.is_refusal else None
                if new and _covers_traffic(new, old) and self._covers_ends(new, old):
                    return True
        return False

    def _covers_ends(self, new: RuleRecord, old: RuleRecord) -> bool:
        if not self._named(new.excepted).is_within(self._named(old.excepted)):
            return False
        if not new.ends:
            return True
        return bool(old.ends) and self._named(old.ends).is_within(self._named(new.ends))

    def _named(self, ends: Iterable[RuleEnd]) -> _Named:
        """Resolve some ends. What the network no longer has needs no refusal."""
        texts = []
        words: set[RuleEnd] = set()
        for end in ends:
            if end.kind is EndKind.ADDRESS:
                texts.append(end.name)
            elif end.kind is EndKind.SUBNET and end.name in self._network.subnets:
                texts += [cidr.text for cidr in self._network.subnets[end.name].cidrs.values()]
            elif end.kind is EndKind.WORKLOAD:
                words.update(self._workloads(end.name))
            elif end.kind in (EndKind.ADDRESS_SET, EndKind.INTERNET) or end.name in self._network.rules:
                words.add(end)
        return _Named(AddressRanges.of_texts(texts), frozenset(words))

    def _workloads(self, written: str) -> Iterator[RuleEnd]:
        try:
            names = expand(written, "")
        except InvalidPolicy:  # a mark that was changed by hand
            return
        for name in names:
            new_name = self._new_names.get(name, name)
            if new_name in self._network.workloads:
                yield RuleEnd(EndKind.WORKLOAD, new_name)


def _covers_traffic(new: RuleRecord, old: RuleRecord) -> bool:
    """Whether a rule is about all protocols and ports of another one."""
    if new.is_ingress != old.is_ingress or new.family not in (0, old.family):
        return False
    if new.protocol not in ("", old.protocol):
        return False
    if new.icmp_type not in (None, old.icmp_type) or new.icmp_code not in (None, old.icmp_code):
        return False
    return not new.ports or (bool(old.ports) and _each_port(old) <= _each_port(new))


def _each_port(rule: RuleRecord) -> set[int]:
    ports: set[int] = set()
    for first, last in rule.ports:
        ports.update(range(first, last + 1))
    return ports
