# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse rules that close an address in only one of its IP versions, and allow rules that their group cancels. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional

from ...._base.address_ranges import AddressRanges
from ...._base.text import few
from ...._ovn.mistakes import Mistakes
from ...._ovn.network.rule_records import EndKind
from ...._ovn.values import InvalidPolicy
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork, Remote, Rule, Subnet
from ..generate.destinations import behind_router
from ..generate.rule_addresses import RuleAddresses
from .canceled_rules import canceling_rules

_OTHER_VERSION = {4: 6, 6: 4}


def refuse_ambiguous_rules(network: DesiredNetwork, allocation: Allocation) -> None:
    """Raise an InvalidValue with all such rules."""
    addresses = RuleAddresses(network, allocation)
    single_stack = _without_other_version(allocation)
    mistakes = Mistakes()
    for rule in network.all_rules():
        mistakes.attempt(_check_effect, network, addresses, rule)
        mistakes.attempt(_check_versions, network, addresses, rule, single_stack)
    try:
        mistakes.raise_if_any()
    except InvalidPolicy as e:
        raise e.for_task() from None


def _check_effect(network: DesiredNetwork, addresses: RuleAddresses, rule: Rule) -> None:
    canceling = canceling_rules(network, addresses, rule, [rule.group], by_membership=False)
    if not canceling:
        return
    remedy = "remove this rule, or add its addresses to except in the deny rule"
    if any(deny_rule.remote is None for deny_rule in canceling):
        remedy = (
            "to deny only the rest, remove the deny rule, since a group already drops what no rule allows and "
            "unmatched: {action: reject} rejects it; to deny these packets too, remove this rule"
        )
    else:
        remedy += "; the unmatched key decides what happens to packets that no rule allows"
    raise InvalidPolicy(
        f"allows nothing, because {few([deny_rule.key for deny_rule in canceling])} denies all its packets, and "
        "deny rules override allow rules in any order",
        option=rule.key,
        remedy=remedy,
    )


def _without_other_version(allocation: Allocation) -> AddressRanges:
    """Return the router's addresses, floating IPs and load balancer addresses that exist in only one IP version."""
    single: list[str] = []
    for (section, _name), addresses in allocation.addresses.items():
        if section in ("uplink", "floating_ips", "load_balancers") and len(addresses) == 1:
            single += addresses
    return AddressRanges.of_texts(single)


def _check_versions(network: DesiredNetwork, addresses: RuleAddresses, rule: Rule, single_stack: AddressRanges) -> None:
    closing = rule.remote if rule.denies else rule.excepted
    if closing is None or not closing.addresses or len(rule.record.versions) == 1:
        return
    listed = AddressRanges.of_cidrs(closing.addresses) - single_stack
    if rule.denies:
        listed -= addresses.excepted_by(rule)
    elif rule.remote and not rule.has_foreign_members:
        listed &= addresses.of_remote(rule.remote, closes=False)

    for version, other in _OTHER_VERSION.items():
        if not listed.of_version(version):
            continue
        for subnet, groups in _members_with(network, rule, other):
            leak = _Leak(network, addresses, rule, other, subnet, groups).find(listed.of_version(version))
            if leak is None:
                continue
            key = rule.remote_key if rule.denies else "except"
            only = f"set family: ipv{version}"
            names_others = any(end.kind is not EndKind.ADDRESS for end in rule.record.ends)
            if not rule.denies or names_others or AddressRanges.of_cidrs(closing.addresses).of_version(other):
                only = f"write one rule with family: ipv{version} and one with family: ipv{other}"
            raise InvalidPolicy(
                f"lists {few(listed.of_version(version).texts())}, but {leak} stays open over IPv{other}",
                option=f"{rule.key}.{key}",
                remedy=f"add the IPv{other} addresses to close both IP versions, or {only} to close only IPv{version}",
            )


def _members_with(network: DesiredNetwork, rule: Rule, version: int) -> list[tuple[Subnet, list[str]]]:
    """Return the subnet and the groups of each kind of member that has an IP version."""
    kinds = {}
    for member in network.members(rule.group):
        if version in member.subnet.cidrs:
            kinds[member.subnet.name, tuple(member.groups)] = member.subnet, member.groups
    return list(kinds.values())


class _Leak:
    """Finds what a rule leaves open in one IP version, for the members with a certain subnet and certain groups."""

    def __init__(
        self,
        network: DesiredNetwork,
        addresses: RuleAddresses,
        rule: Rule,
        version: int,
        subnet: Subnet,
        groups: Iterable[str],
    ) -> None:
        self._network = network
        self._addresses = addresses
        self._version = version
        self._subnet = subnet
        rules = [other for group in groups for other in network.rules[group] if version in other.record.versions]
        self._closing = [other.remote for other in rules if other.denies and other.record.includes(rule.record)]

        allowed = AddressRanges()
        if not rule.denies:
            self._closing.append(rule.excepted)
            allowed = addresses.at_most(rule)
        elif network.unmatched.is_audit:
            allowed = AddressRanges.of_versions()
        else:
            for other in rules:
                if not other.denies and other.is_ingress == rule.is_ingress and other.record.overlaps(rule.record):
                    allowed |= addresses.at_most(other)

        self._closed = AddressRanges()
        for remote in self._closing:
            self._closed |= addresses.of_remote(remote, closes=True) if remote else AddressRanges.of_versions()
        self._open = (allowed - self._closed).of_version(version)

    def find(self, listed: AddressRanges) -> Optional[str]:
        """Name something that has one of the listed addresses, and that is open in this IP version."""
        outside = listed
        open_outside = self._open
        for subnet in self._network.subnets.values():
            cidrs = AddressRanges.of_cidrs(subnet.cidrs.values())
            outside -= cidrs
            open_outside -= cidrs
            if not (self._reaches(subnet) and listed & cidrs and self._open & cidrs):
                continue
            if leak := self._in_subnet(subnet, listed):
                return leak
        if not outside or any(map(self._lists_version, self._closing)):
            return None
        return "the same traffic" if open_outside & self._reachable_outside() else None

    def _reaches(self, subnet: Subnet) -> bool:
        return subnet.name == self._subnet.name or not (subnet.isolated or self._subnet.isolated)

    def _in_subnet(self, subnet: Subnet, listed: AddressRanges) -> Optional[str]:
        cidr = subnet.cidrs[self._version]
        if not self._closed & AddressRanges.of_cidrs([cidr]):
            return f"{cidr.text} of {subnet.key}"
        for workload in self._network.workloads.values():
            is_listed = self._addresses.is_among(workload, _OTHER_VERSION[self._version], listed)
            if (
                is_listed
                and workload.subnet is subnet
                and self._addresses.is_among(workload, self._version, self._open)
            ):
                return f"the workload {workload.name}"
        return None

    def _reachable_outside(self) -> AddressRanges:
        """Return the addresses beyond the network's subnets to which the members have a path."""
        subnet = self._subnet
        if subnet.segment or (subnet.isolated and self._version in subnet.next_hops):
            return AddressRanges.of_versions()
        if subnet.isolated:
            return AddressRanges()
        uplink = self._network.uplink
        if uplink and self._version in uplink.cidrs and subnet.outside[self._version] != "none":
            return AddressRanges.of_versions()
        return behind_router(self._network)

    def _lists_version(self, remote: Optional[Remote]) -> bool:
        """Whether the user has listed addresses of this IP version. Nothing tells whether they are the right ones."""
        return remote is None or bool(AddressRanges.of_cidrs(remote.addresses).of_version(self._version))
