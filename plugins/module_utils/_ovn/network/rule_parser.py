# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse a security group rule, for the `network` module, the `security_groups` filter and stored marks. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from ipaddress import ip_address
from typing import Any, NamedTuple, Optional

from ..._base.addresses import version_of_text
from ..mistakes import AlreadyReported, Mistakes
from ..values import InvalidPolicy, excerpt, expect, flag, known, listed, network, number, port_ranges, text
from .protocols import ICMP_PROTOCOLS, PORT_PROTOCOLS, read_protocol
from .rule_records import ACTIONS, EndKind, RuleEnd, RuleRecord

INTERNET = "internet"
# The keys of an entry in `from`, `to` and `except`. The plurals are the spelling of expectations.
KIND_OF_KEY = {
    "group": EndKind.GROUP,
    "groups": EndKind.GROUP,
    "subnet": EndKind.SUBNET,
    "subnets": EndKind.SUBNET,
    "workload": EndKind.WORKLOAD,
    "workloads": EndKind.WORKLOAD,
    "addresses": EndKind.ADDRESS,
    "address_set": EndKind.ADDRESS_SET,
    INTERNET: EndKind.INTERNET,
}
# What a rule does without a key. The keys `name` and `comment` decide nothing, so they need no value.
_WITHOUT_KEY = {
    "action": "to allow",
    "protocol": "for all protocols",
    "ports": "for all ports",
    "type": "for all ICMP types",
    "code": "for all ICMP codes",
    "from": "for all addresses",
    "to": "for all addresses",
    "except": "for no exception",
    "family": "for both IP versions",
    "stateful": "to track connections",
    "log": "to log nothing",
    "severity": "for info",
    "meter": "for the default",
}
_FAMILIES = {"ipv4": 4, "ipv6": 6}


class RuleSyntax(NamedTuple):
    """The keys that a rule can have. By default, these are the keys of a network definition.

    :param entries: describes the entries of `from`, for messages.
    :param names: the valid names for each key of an entry, to suggest it for a name that stands alone.
    """

    keys: frozenset[str] = frozenset({"direction", "name", "comment", *_WITHOUT_KEY})
    entry_keys: Collection[str] = tuple(KIND_OF_KEY)
    entries: str = (
        "an address, a subnet, internet, {group: NAME}, {subnet: NAME}, {workload: NAME} or {address_set: NAME}"
    )
    names: Mapping[str, Collection[str]] = {}


class RulePlace(NamedTuple):
    """Where the user has written a rule, for messages.

    :param separator: what stands between the rule and one of its keys.
    """

    rule: str
    separator: str = ": "

    def of(self, key: str) -> str:
        """Return the place of a key of the rule."""
        return f"{self.rule}{self.separator}{key}"


@dataclass
class RuleParser:
    """Parses one rule, and collects all its mistakes.

    :param ambiguities: collects the values with two likely meanings, if these are not `mistakes`. Stored marks can
        have such values.
    """

    place: RulePlace
    mistakes: Mistakes
    syntax: RuleSyntax
    ambiguities: Optional[Mistakes] = None

    def parse(self, written: Any, group: str) -> RuleRecord:
        """Return the rule.

        :raises AlreadyReported: the rule has a mistake.
        """
        if not isinstance(written, Mapping):
            example = "{direction: ingress, protocol: tcp, ports: [80]}"
            self.mistakes.add(self.place.rule, f"must be a rule such as {example}, but is {excerpt(written)}")
            raise AlreadyReported
        earlier_mistakes = len(self.mistakes.errors)
        self.mistakes.attempt(known, written, self.syntax.keys, self.place.rule)
        keys = self._keys_with_values(written)

        rule = RuleRecord(group, is_ingress=keys.get("direction") == "ingress")
        self.mistakes.attempt(self._check_direction, keys, rule)
        for step in (self._with_action, self._with_family, self._with_service, self._with_ends, self._with_remarks):
            rule = self.mistakes.attempt(step, keys, rule) or rule
        if len(self.mistakes.errors) > earlier_mistakes:
            raise AlreadyReported
        return rule

    def _ambiguous(self, key: str, problem: str, remedy: str) -> None:
        (self.ambiguities or self.mistakes).add(self.place.of(key), problem, remedy)

    def _keys_with_values(self, written: Mapping[str, Any]) -> dict[str, Any]:
        keys = {}
        for key, value in written.items():
            if key not in self.syntax.keys:
                continue
            if value is not None:
                keys[key] = value
            elif key in _WITHOUT_KEY:
                self._ambiguous(key, "has no value", f"give it one, or remove the key {_WITHOUT_KEY[key]}")
        return keys

    def _check_direction(self, keys: Mapping[str, Any], rule: RuleRecord) -> None:
        expect(keys.get("direction") in ("ingress", "egress"), self.place.of("direction"), "must be ingress or egress")
        wrong = "to" if rule.is_ingress else "from"
        expect(wrong not in keys, self.place.of(wrong), f"a rule for {rule.direction} has {rule.remote_key} instead")

    def _with_action(self, keys: Mapping[str, Any], rule: RuleRecord) -> RuleRecord:
        action = keys.get("action", "allow")
        expect(action in ACTIONS, self.place.of("action"), f"{excerpt(action)} must be one of {', '.join(ACTIONS)}")
        if "stateful" not in keys:
            return rule._replace(action=str(action))
        place = self.place.of("stateful")
        expect(action == "allow", place, f"has no effect with the action {action}", "remove it")
        return rule._replace(is_stateful=flag(keys["stateful"], place))

    def _with_family(self, keys: Mapping[str, Any], rule: RuleRecord) -> RuleRecord:
        if "family" not in keys:
            return rule
        expect(keys["family"] in ("ipv4", "ipv6"), self.place.of("family"), "must be ipv4 or ipv6")
        return rule._replace(family=_FAMILIES[keys["family"]])

    def _with_service(self, keys: Mapping[str, Any], rule: RuleRecord) -> RuleRecord:
        protocol = read_protocol(keys.get("protocol", "any"), self.place.of("protocol"))
        if protocol == "icmp6":
            expect(rule.family != 4, self.place.of("family"), "must be ipv6 for the protocol icmp6")
        rule = rule._replace(
            protocol=protocol,
            ports=self._ports(keys, protocol),
            icmp_type=self._icmp_field(keys, "type", protocol),
            icmp_code=self._icmp_field(keys, "code", protocol),
        )
        if rule.has_icmp_fields and rule.family == 6:
            return rule._replace(protocol="icmp6")  # ICMP for IPv6 is a protocol of its own, with other types
        return rule

    def _ports(self, keys: Mapping[str, Any], protocol: str) -> tuple[tuple[int, int], ...]:
        if "ports" not in keys:
            return ()
        place = self.place.of("ports")
        expect(protocol in PORT_PROTOCOLS, place, "need the protocol tcp, udp or sctp")
        ranges = port_ranges(keys["ports"], place, least=0)
        expect(bool(ranges), place, "must have at least one port", "omit it for all ports")
        return tuple(sorted(set(ranges)))

    def _icmp_field(self, keys: Mapping[str, Any], key: str, protocol: str) -> Optional[int]:
        if key not in keys:
            return None
        if protocol not in ICMP_PROTOCOLS:
            self._ambiguous(key, "needs the protocol icmp or icmp6", f"set the protocol, or remove {key}")
            return None
        return number(keys[key], 0, 255, self.place.of(key))

    def _with_ends(self, keys: Mapping[str, Any], rule: RuleRecord) -> RuleRecord:
        key = rule.remote_key
        if key in keys:
            expect(bool(listed(keys[key])), self.place.of(key), "must not be empty", "omit it for all addresses")
        ends = frozenset(self._ends(keys.get(key), key, rule))
        excepted = frozenset(self._ends(keys.get("except"), "except", rule))
        return rule._replace(ends=ends, excepted=excepted)

    def _ends(self, given: Any, key: str, rule: RuleRecord) -> Iterator[RuleEnd]:
        for entry in listed(given):
            if isinstance(entry, Mapping):
                expect(bool(entry), self.place.of(key), f"{{}} must be {self.syntax.entries}")
                for entry_key, names in entry.items():
                    yield from self._named_ends(entry_key, names, key, rule)
            elif entry == INTERNET and INTERNET in self.syntax.entry_keys:
                yield RuleEnd(EndKind.INTERNET, INTERNET)
            else:
                yield self.address(entry, key, rule)

    def _named_ends(self, entry_key: Any, names: Any, key: str, rule: RuleRecord) -> Iterator[RuleEnd]:
        place = self.place.of(key)
        if entry_key not in self.syntax.entry_keys:
            remedy = f"use one of {', '.join(self.syntax.entry_keys)}"
            raise InvalidPolicy(f"{excerpt(entry_key)} is an unknown key", option=place, remedy=remedy)
        expect(bool(listed(names)), place, f"{entry_key} has no value", "name one, or remove the key")
        kind = KIND_OF_KEY[entry_key]
        for name in listed(names):
            if kind is EndKind.ADDRESS:
                yield self.address(name, key, rule)
            elif kind is EndKind.INTERNET:
                expect(flag(name, place), place, "internet must be true", "remove the key")
                yield RuleEnd(kind, INTERNET)
            else:
                yield RuleEnd(kind, text(name, place))

    def address(self, given: Any, key: str, rule: RuleRecord) -> RuleEnd:
        """Return an address or CIDR in one key of a rule, with its canonical spelling."""
        place = self.place.of(key)
        try:
            cidr = network(given, place)
        except InvalidPolicy:
            problem = f"{excerpt(given)} must be {self.syntax.entries}"
            raise InvalidPolicy(problem, option=place, remedy=self._entry_for(str(given))) from None

        host = ip_address(str(given).partition("/")[0])
        if host != cidr.network_address:
            remedy = f"write {host} for this host alone, or {cidr} for the whole subnet"
            self._ambiguous(key, f"{given} has host bits", remedy)
        name = str(host) if cidr.num_addresses == 1 else str(cidr)
        if version_of_text(name) not in rule.versions:
            self._ambiguous(key, *outside_versions(f"{name} is an IPv{cidr.version} address", rule))
        return RuleEnd(EndKind.ADDRESS, name)

    def _entry_for(self, word: str) -> Optional[str]:
        """Return how to write a name that stands alone."""
        for entry_key, names in self.syntax.names.items():
            if word in names:
                return f"write {{{entry_key}: {word}}}"
        return None

    def _with_remarks(self, keys: Mapping[str, Any], rule: RuleRecord) -> RuleRecord:
        return rule._replace(
            log=flag(keys.get("log", False), self.place.of("log")),
            severity=text(keys.get("severity", ""), self.place.of("severity")),
            meter=text(keys.get("meter", ""), self.place.of("meter")),
            name=text(keys.get("name", ""), self.place.of("name")),
            comment=str(keys.get("comment", "")),
        )


def outside_versions(subject: str, rule: RuleRecord) -> tuple[str, str]:
    """Return the problem and the remedy for an entry that a rule for one IP version would discard."""
    (version,) = rule.versions
    if rule.protocol == "icmp6" or rule.has_icmp_fields:
        problem = f"{subject}, but this ICMP rule applies only to IPv{version}"
        return problem, "remove the entry, or move it to a rule for the ICMP of its own IP version"
    problem = f"{subject}, but the rule has family: ipv{version}"
    return problem, "remove the entry, or remove family to cover both IP versions"
