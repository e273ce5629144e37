# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the options `security_groups` and `unmatched`. Pure.

The `security_groups` filter checks the keys that it knows. A network definition adds `action` and `except`, and more
words for the other end of a connection.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from ipaddress import ip_address
from typing import Any, NamedTuple, Optional

from ...._base.diagnostic import Diagnostic
from ...._ovn.mistakes import AlreadyReported
from ...._ovn.network.names import InternalGroup, RowNames
from ...._ovn.network.records import UnmatchedRecord
from ...._ovn.network.rule_marks import INTERNET, KIND_OF_KEY
from ...._ovn.network.rule_records import EndKind
from ...._ovn.values import InvalidPolicy, excerpt, expect, flag, listed, network, text
from ...security_groups.security_groups import RulePlace, check_rule, group_names
from . import values
from .keys import EndKeys, RuleKeys, UnmatchedKeys
from .model import PeerGroup, Remote, Rule, Subnet
from .reader import OptionMistakes, OptionReader, readable

_WORDS = "an address, a subnet, internet, {group: NAME}, {subnet: NAME}, {workload: NAME} or {address_set: NAME}"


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
    port_groups = mistakes.attempt(
        group_names, groups, RowNames(network_name).internal_group(InternalGroup.DEFAULT_DENY)
    ) or dict.fromkeys(groups, "")
    rules: dict[str, list[Rule]] = {group: [] for group in groups}
    for group, given in groups.items():
        for index, written in enumerate(listed(given)):
            place = RulePlace(f"security_groups.{group}[{index}]", separator=".")
            rule = mistakes.attempt(_rule, written, group, place, names, port_groups, mistakes)
            if rule:
                rules[group].append(rule)
        mistakes.warnings += _rules_without_effect(rules[group])
    return rules


def _rule(
    written: Any,
    group: str,
    place: RulePlace,
    names: RuleNames,
    port_groups: Mapping[str, str],
    mistakes: OptionMistakes,
) -> Rule:
    if not isinstance(written, Mapping):
        check_rule(written, port_groups, place, mistakes)
        raise AlreadyReported
    earlier_mistakes = len(mistakes.errors)
    given_action = written.get("action", RuleKeys.action.default)
    action = mistakes.attempt(RuleKeys.action.type.read, given_action, place.of("action")) or "allow"
    excepted = _excepted(written, place, names, mistakes)
    options = {key: value for key, value in written.items() if key not in ("action", "except", "from", "to")}
    for_filter = dict(options)
    remote = None
    for key in written.keys() & {"from", "to"}:
        needs_addresses = action != "allow" or excepted is not None
        remote = mistakes.attempt(_RemoteReader(names, place.of(key), needs_addresses, mistakes).read, written[key])
        # the filter must see the key, to compare it with the direction
        for_filter[key] = remote.plain if remote and remote.is_plain else ["0.0.0.0/0", "::/0"]
    check_rule(for_filter, port_groups, place, mistakes, RuleKeys.by_name)
    if action != "allow" and "stateful" in written:
        mistakes.add(place.of("stateful"), f"has no effect with the action {action}", "remove it")
    if action != "allow" and remote and remote.peer_groups:
        mistakes.errors.append(_unknown_addresses(f"a group of {remote.peer_groups[0].peer}", place.rule))
    if len(mistakes.errors) > earlier_mistakes:
        raise AlreadyReported
    return Rule(place.rule, group, action, options, remote, excepted, written)


def _excepted(
    written: Mapping[str, Any], place: RulePlace, names: RuleNames, mistakes: OptionMistakes
) -> Optional[Remote]:
    key = place.of("except")
    if "except" in written and written["except"] is None:
        mistakes.warnings.append(
            Diagnostic("key_without_value", key, "has no value, so the rule has no exception", "name them, or write []")
        )
    if not listed(written.get("except")):
        return None
    excepted = mistakes.attempt(
        _RemoteReader(names, key, needs_addresses=True, mistakes=mistakes).read, written["except"]
    )
    if excepted and excepted.peer_groups:
        mistakes.errors.append(_unknown_addresses(f"a group of {excepted.peer_groups[0].peer}", key))
    return excepted


def _unknown_addresses(what: str, place: str) -> InvalidPolicy:
    """Return the error for a set that others fill. If it is missing, OVN ignores the whole rule."""
    return InvalidPolicy(
        f"drop, reject and except need addresses that this network knows, but others decide those of {what}",
        option=place,
        remedy="list the addresses or subnets instead",
    )


@dataclass
class _RemoteReader:
    """Reads one `from`, `to` or `except`.

    :param needs_addresses: the rule is calculated from addresses, so that an address set must be in `document`.
    """

    names: RuleNames
    place: str
    needs_addresses: bool
    mistakes: OptionMistakes
    _plain: list[Any] = field(default_factory=list)
    _workloads: list[str] = field(default_factory=list)
    _peer_groups: list[PeerGroup] = field(default_factory=list)
    _has_internet: bool = False

    def read(self, given: Any) -> Remote:
        """Return what a list of words names."""
        for word in listed(given):
            if isinstance(word, Mapping):
                expect(bool(word), self.place, f"{{}} must be {_WORDS}")
                for key, named in word.items():
                    self._add_named(key, named)
            elif word == INTERNET:
                self._has_internet = True
            else:
                self._add_address(word)
        return Remote(self._plain, self._workloads, self._peer_groups, self._has_internet)

    def _add_named(self, key: Any, given: Any) -> None:
        if key not in EndKeys.by_name:
            remedy = values.unknown(key, EndKeys.by_name)
            raise InvalidPolicy(f"{excerpt(key)} is an unknown key", option=self.place, remedy=remedy)
        expect(bool(listed(given)), self.place, f"{key} has no value", "name one, or remove the key")
        add = {
            EndKind.GROUP: self._add_group,
            EndKind.SUBNET: self._add_subnet,
            EndKind.WORKLOAD: self._add_workload,
            EndKind.ADDRESS: self._add_address,
            EndKind.ADDRESS_SET: self._add_address_set,
            EndKind.INTERNET: self._add_internet,
        }[KIND_OF_KEY[key]]
        for name in listed(given):
            add(name)

    def _add_address(self, word: Any) -> None:
        try:
            parsed = network(word, self.place)
        except InvalidPolicy:
            problem = f"{excerpt(word)} must be {_WORDS}"
            raise InvalidPolicy(problem, option=self.place, remedy=self._remedy_for(str(word))) from None
        self._plain.append(str(parsed))
        address = str(word).partition("/")[0]
        if ip_address(address) != parsed.network_address:
            message = f"{word} stands for the whole subnet {parsed}"
            remedy = f"write {address} for this host alone, or {parsed} for the subnet"
            self.mistakes.warnings.append(Diagnostic("address_means_subnet", self.place, message, remedy))

    def _remedy_for(self, word: str) -> Optional[str]:
        """Return how to write a name that stands alone."""
        known = {"group": self.names.groups, "subnet": self.names.subnets, "workload": self.names.workloads}
        for kind, names in known.items():
            if word in names:
                return f"write {{{kind}: {word}}}"
        return None

    def _add_internet(self, given: Any) -> None:
        expect(flag(given, self.place), self.place, "internet must be true", "remove the key")
        self._has_internet = True

    def _add_group(self, given: Any) -> None:
        peer, slash, group = text(given, self.place).rpartition("/")
        if slash:
            values.reference(peer, self.names.peers, self.place, "peers")
            self._peer_groups.append(PeerGroup(peer, values.name(group, self.place)))
            return
        if group not in self.names.groups:
            remedy = values.unknown(group, self.names.groups)
            raise InvalidPolicy(f"there is no security group {given!r}", option=self.place, remedy=remedy)
        self._plain.append({"group": group})

    def _add_subnet(self, given: Any) -> None:
        name = values.reference(given, self.names.subnets, self.place, "subnets")
        self._plain += [cidr.text for cidr in readable(self.names.subnets[name]).cidrs.values()]

    def _add_workload(self, given: Any) -> None:
        self._workloads += values.workloads_named(given, self.names.workloads, self.place)

    def _add_address_set(self, name: Any) -> None:
        if not self.needs_addresses:
            self._plain.append({"address_set": name})
            return
        rows = [row for row in listed(self.names.document.get("address_sets")) if isinstance(row, Mapping)]
        addresses = next((listed(row.get("addresses")) for row in rows if row.get("name") == name), None)
        if not addresses:
            raise _unknown_addresses(f"the address set {excerpt(name)}", self.place)
        for address in addresses:
            self._add_address(address)


def _rules_without_effect(rules: list[Rule]) -> Iterator[Diagnostic]:
    """Warn if a group has a rule for some ports twice, once for all addresses, as after a file was copied."""
    unlimited = []
    for rule in rules:
        if "ports" in rule.options and rule.remote is None and rule.excepted is None:
            unlimited.append((rule.action, rule.options))
    for rule in rules:
        if rule.remote and (rule.action, rule.options) in unlimited:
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
