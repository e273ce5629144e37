# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the options `security_groups` and `unmatched`, and resolve the names in rules. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, NamedTuple, Optional

from ...._base.addresses import SubnetRange, subnet_of
from ...._base.diagnostic import Diagnostic
from ...._ovn.network.names import InternalGroup, RowNames
from ...._ovn.network.records import UnmatchedRecord
from ...._ovn.network.rule_parser import RuleParser, RulePlace, RuleSyntax
from ...._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord
from ...._ovn.values import InvalidPolicy, excerpt, listed
from ...security_groups.rule_acl import check_set_name
from ...security_groups.security_groups import group_names
from . import values
from .keys import UnmatchedKeys
from .model import PeerGroup, Remote, Rule, Subnet
from .raw_rows import raw_address_sets
from .reader import OptionMistakes, OptionReader, readable


class RuleNames(NamedTuple):
    """What rules refer to.

    :param subnets: `None` for one with a mistake.
    :param document: the option, which can have address sets.
    """

    groups: Collection[str]
    subnets: Mapping[str, Optional[Subnet]]
    workloads: Collection[str]
    peers: Collection[str]
    document: Mapping[str, Any]


def read_rules(
    groups: Mapping[str, Any], network_name: str, names: RuleNames, mistakes: OptionMistakes
) -> dict[str, list[Rule]]:
    """Return the rules of each security group."""
    mistakes.attempt(group_names, groups, RowNames(network_name).internal_group(InternalGroup.DEFAULT_DENY))
    syntax = RuleSyntax(names={"group": names.groups, "subnet": names.subnets, "workload": names.workloads})
    rules: dict[str, list[Rule]] = {group: [] for group in groups}
    for group, given in groups.items():
        if given is None:
            mistakes.add(f"security_groups.{group}", "has no value", "list its rules, or write [] for none")
        for index, written in enumerate(listed(given)):
            parser = RuleParser(RulePlace(f"security_groups.{group}[{index}]", separator="."), mistakes, syntax)
            rule = mistakes.attempt(_rule, parser, written, group, names)
            if rule:
                rules[group].append(rule)
        mistakes.warnings += _rules_without_effect(rules[group])
    return rules


def _rule(parser: RuleParser, written: Any, group: str, names: RuleNames) -> Rule:
    record = parser.parse(written, group)
    remote = _remote(parser, record, record.remote_key, record.ends, names)
    excepted = _remote(parser, record, "except", record.excepted, names)
    rule = Rule(parser.place.rule, record, remote, excepted)
    if remote and remote.is_plain and not rule.plain_part().ends:
        problem = f"has no address of IPv{record.versions[0]}, which the rule is about"
        raise InvalidPolicy(problem, option=parser.place.of(record.remote_key))
    return rule


def _remote(
    parser: RuleParser, rule: RuleRecord, key: str, ends: frozenset[RuleEnd], names: RuleNames
) -> Optional[Remote]:
    """Resolve the entries of `from`, `to` or `except`."""
    if not ends:
        return None
    place = parser.place.of(key)
    named: dict[EndKind, list[str]] = {kind: [] for kind in EndKind}
    for end in sorted(ends):
        named[end.kind].append(end.name)

    peer_groups = [_peer_group(name, names, place) for name in named[EndKind.GROUP] if "/" in name]
    groups = [_own_group(name, names, place) for name in named[EndKind.GROUP] if "/" not in name]
    subnets: list[SubnetRange] = []
    for name in values.references(named[EndKind.SUBNET], names.subnets, place, "subnets"):
        subnets += readable(names.subnets[name]).cidrs.values()

    addresses = named[EndKind.ADDRESS]
    address_sets = named[EndKind.ADDRESS_SET]
    if peer_groups and (rule.denies or key == "except"):
        raise _unknown_addresses(f"a group of {peer_groups[0].peer}", place)
    if rule.denies or rule.excepted:  # such a rule is calculated from addresses
        for name in address_sets:
            addresses += [parser.address(address, key, rule).name for address in _set_of_document(name, names, place)]
        address_sets = []
    for name in address_sets:
        check_set_name(name, place)

    return Remote(
        addresses=frozenset(filter(None, map(subnet_of, addresses))),
        subnets=frozenset(subnets),
        groups=frozenset(groups),
        address_sets=frozenset(address_sets),
        workloads=frozenset(values.workloads_named(named[EndKind.WORKLOAD], names.workloads, place)),
        peer_groups=frozenset(peer_groups),
        internet=bool(named[EndKind.INTERNET]),
    )


def _own_group(name: str, names: RuleNames, place: str) -> str:
    if name not in names.groups:
        remedy = values.unknown(name, names.groups)
        raise InvalidPolicy(f"there is no security group {name!r}", option=place, remedy=remedy)
    return name


def _peer_group(name: str, names: RuleNames, place: str) -> PeerGroup:
    peer, _slash, group = name.rpartition("/")
    return PeerGroup(values.reference(peer, names.peers, place, "peers"), values.name(group, place))


def _set_of_document(name: str, names: RuleNames, place: str) -> list[str]:
    addresses = raw_address_sets(names.document).get(name)
    if not addresses:
        raise _unknown_addresses(f"the address set {excerpt(name)}", place)
    return addresses


def _unknown_addresses(what: str, place: str) -> InvalidPolicy:
    """Return the error for a set that others fill. If it is missing, OVN ignores the whole rule."""
    return InvalidPolicy(
        f"drop, reject and except need addresses that this network knows, but others decide those of {what}",
        option=place,
        remedy="list the addresses or subnets instead",
    )


def _rules_without_effect(rules: list[Rule]) -> Iterator[Diagnostic]:
    """Warn if a group has a rule for some ports twice, once for all addresses, as after a file was copied."""
    unlimited = {rule.record for rule in rules if rule.record.ports}
    for rule in rules:
        if rule.remote and rule.record._replace(ends=frozenset(), excepted=frozenset()) in unlimited:
            yield Diagnostic(
                "rule_redundant",
                f"{rule.key}.{rule.remote_key}",
                "has no effect, since the group has the same rule for all addresses",
                "remove one of them",
            )


def read_unmatched(mistakes: OptionMistakes, given: Any, place: str) -> UnmatchedRecord:
    """Return what happens to packets that no rule allows."""
    entry = OptionReader(given, UnmatchedKeys, place, mistakes)
    return UnmatchedRecord(
        action=entry.value(UnmatchedKeys.action),
        log=entry.value(UnmatchedKeys.log),
        rate=entry.value(UnmatchedKeys.rate),
    )
