# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules that drop or reject, and that the new options remove or narrow. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import subnet_of
from ...._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord
from ...._ovn.values import InvalidPolicy
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork, Remote
from ..definition.values import expand
from ..generate.rule_addresses import RuleAddresses


class DenyRuleComparison:
    """Compares earlier deny rules with those of a definition, by the addresses that both name in this network."""

    def __init__(self, network: DesiredNetwork, allocation: Allocation) -> None:
        self._network = network
        self._addresses = RuleAddresses(network, allocation)
        self._new_names = {workload.was: name for name, workload in network.workloads.items() if workload.was}

    def is_kept(self, old: RuleRecord, groups: Iterable[str]) -> bool:
        """Whether one rule of some groups still denies all that an earlier rule did."""
        for group in groups:
            for rule in self._network.rules.get(group, ()):
                new = rule.record if rule.denies else None
                if new and covers_traffic(new, old) and self._covers_ends(new, old):
                    return True
        return False

    def _covers_ends(self, new: RuleRecord, old: RuleRecord) -> bool:
        if _address_sets(old.ends) - _address_sets(new.ends) and new.ends:
            return False
        if _address_sets(new.excepted) - _address_sets(old.excepted):
            return False
        return not self._denied(old) - self._denied(new)

    def _denied(self, rule: RuleRecord) -> AddressRanges:
        named = AddressRanges.of_versions()
        if rule.ends:
            named = self._addresses.of_remote(self._remote(rule.ends), closes=True)
        return named - self._addresses.of_remote(self._remote(rule.excepted), closes=False)

    def addresses_of(self, ends: Iterable[RuleEnd]) -> AddressRanges:
        """Return the addresses that some ends of an allow rule name in this network."""
        return self._addresses.of_remote(self._remote(ends), closes=False)

    def _remote(self, ends: Iterable[RuleEnd]) -> Remote:
        """Resolve some ends. What the network no longer has needs no deny rule."""
        cidrs: list[str] = []
        groups: list[str] = []
        workloads: list[str] = []
        has_internet = False
        for end in ends:
            if end.kind is EndKind.ADDRESS:
                cidrs.append(end.name)
            elif end.kind is EndKind.SUBNET and end.name in self._network.subnets:
                cidrs += [cidr.text for cidr in self._network.subnets[end.name].cidrs.values()]
            elif end.kind is EndKind.GROUP:
                groups.append(end.name)
            elif end.kind is EndKind.WORKLOAD:
                workloads += self._workloads(end.name)
            elif end.kind is EndKind.INTERNET:
                has_internet = True
        addresses = frozenset(filter(None, map(subnet_of, cidrs)))
        return Remote(addresses, groups=frozenset(groups), workloads=frozenset(workloads), internet=has_internet)

    def _workloads(self, written: str) -> Iterator[str]:
        try:
            names = expand(written, "")
        except InvalidPolicy:  # a mark that was changed by hand
            return
        for name in names:
            new_name = self._new_names.get(name, name)
            if new_name in self._network.workloads:
                yield new_name


def _address_sets(ends: Iterable[RuleEnd]) -> set[str]:
    return {end.name for end in ends if end.kind is EndKind.ADDRESS_SET}


def covers_traffic(new: RuleRecord, old: RuleRecord) -> bool:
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
