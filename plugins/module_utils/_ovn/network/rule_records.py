# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule of a security group, and how to read it from its ACL. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from enum import IntEnum
from typing import Any, NamedTuple, Optional

from ..match.acl_terms import RULE_PRIORITY
from ..match.contents import address_of, parsed
from ..match.lexer import GROUP, SET, NumberToken
from ..match.tree import And, Cmp, Name, Node, Or

ACTIONS = ("allow", "drop", "reject")
_PROTOCOLS = ("tcp", "udp", "sctp", "icmp", "icmp6")
_PORT_FIELDS = {"tcp.dst": "tcp", "udp.dst": "udp", "sctp.dst": "sctp"}
_ICMP_PROTOCOLS = {"icmp4": "icmp", "icmp6": "icmp6"}
_FAMILIES = {"ip4": 4, "ip6": 6}
_WHOLE_FAMILY = {4: "0.0.0.0/0", 6: "::/0"}
_STATEFUL = {"allow-related": True, "allow-stateless": False}  # by action


class EndKind(IntEnum):
    """What a rule names in `from`, `to` or `except`."""

    GROUP = 0
    WORKLOAD = 1
    SUBNET = 2
    ADDRESS_SET = 3
    ADDRESS = 4
    INTERNET = 5


class RuleEnd(NamedTuple):
    """One entry of `from`, `to` or `except`."""

    kind: EndKind
    name: str


class RuleRecord(NamedTuple):
    """A rule of a security group.

    :param protocol: a name or a number; empty for all.
    :param ports: the first and last port of each range.
    :param ends: its `from` or `to`; none for all addresses.
    :param family: the only IP version, or 0.
    :param subnets_are_addresses: it was read from a match, which has the addresses of a subnet but not its name.
    """

    group: str
    is_ingress: bool
    action: str = "allow"
    protocol: str = ""
    ports: tuple[tuple[int, int], ...] = ()
    icmp_type: Optional[int] = None
    icmp_code: Optional[int] = None
    ends: frozenset[RuleEnd] = frozenset()
    excepted: frozenset[RuleEnd] = frozenset()
    family: int = 0
    is_stateful: bool = True
    log: bool = False
    severity: str = ""
    meter: str = ""
    name: str = ""
    comment: str = ""
    subnets_are_addresses: bool = False

    @property
    def denies(self) -> bool:
        """Whether it drops or rejects."""
        return self.action != "allow"

    @property
    def direction(self) -> str:
        """The value of its `direction` key."""
        return "ingress" if self.is_ingress else "egress"

    @property
    def names_internet(self) -> bool:
        """Whether its `from` or `to` has `internet`."""
        return any(end.kind is EndKind.INTERNET for end in self.ends)

    @property
    def remote_key(self) -> str:
        """The key that names the other end."""
        return "from" if self.is_ingress else "to"

    @property
    def has_icmp_fields(self) -> bool:
        """Whether it names an ICMP type or code."""
        return self.icmp_type is not None or self.icmp_code is not None

    @property
    def versions(self) -> tuple[int, ...]:
        """The IP versions that its family and protocol permit."""
        if self.family:
            return (self.family,)
        if self.protocol == "icmp6":
            return (6,)
        if self.has_icmp_fields:
            return (4,)
        return (4, 6)

    def names_of(self, kind: EndKind) -> list[str]:
        """Return the entries of one kind in its `from` or `to`, sorted."""
        return sorted(end.name for end in self.ends if end.kind is kind)

    def covers(self, protocol: str, port: int) -> bool:
        """Whether it applies to a destination port."""
        if self.protocol not in ("", protocol):
            return False
        return not self.ports or any(first <= port <= last for first, last in self.ports)

    def includes(self, other: RuleRecord) -> bool:
        """Whether it has the direction, the protocols and all ports of another rule. Addresses do not count."""
        if self.is_ingress != other.is_ingress:
            return False
        is_any_icmp = self.protocol == "icmp" and not self.has_icmp_fields
        if self.protocol not in ("", other.protocol) and not (is_any_icmp and other.protocol == "icmp6"):
            return False
        if self.icmp_type not in (None, other.icmp_type) or self.icmp_code not in (None, other.icmp_code):
            return False
        if not self.ports or not other.ports:
            return not self.ports
        return all(any(first <= start and end <= last for first, last in self.ports) for start, end in other.ports)

    def overlaps(self, other: RuleRecord) -> bool:
        """Whether two rules can have a protocol and a port in common. Directions and addresses do not count."""
        protocols = {self.protocol, other.protocol} - {""}
        if len(protocols) > 1 and protocols != {"icmp", "icmp6"}:
            return False
        if not self.ports or not other.ports:
            return True
        return any(first <= end and start <= last for first, last in self.ports for start, end in other.ports)

    def without_remarks(self) -> RuleRecord:
        """Return the rule with only the fields that select packets."""
        return self._replace(group="", is_stateful=True, log=False, severity="", meter="", name="", comment="")


class _NotARule(Exception):
    """No rule of a security group makes this match."""


def rule_of(acl: Mapping[str, Any], port_group: str, groups: Mapping[str, str]) -> Optional[RuleRecord]:
    """Return the rule that an ACL in the port group of a security group stands for; `None` for another ACL.

    :param acl: a stored row, or one of a document.
    :param groups: the security group of each port group.
    """
    expression = parsed(str(acl.get("match")))
    if (
        expression is None
        or acl.get("priority") != RULE_PRIORITY
        or acl.get("action") not in _STATEFUL
        or acl.get("tier")
    ):
        return None
    rule = RuleRecord(
        group=groups[port_group],
        is_ingress=acl.get("direction") == "to-lport",
        is_stateful=_STATEFUL[acl["action"]],
        log=bool(acl.get("log")),
        severity=str(acl.get("severity") or ""),
        meter=str(acl.get("meter") or ""),
        name=str(acl.get("name") or ""),
        comment=str((acl.get("external_ids") or {}).get("comment", "")),
        subnets_are_addresses=True,
    )
    first, *terms = expression.tree.nodes if isinstance(expression.tree, And) else [expression.tree]
    if not _is_equal(first, "outport" if rule.is_ingress else "inport", Name(GROUP, port_group)):
        return None
    try:
        for term in terms:
            rule = _with_term(rule, term, groups)
    except _NotARule:
        return None
    return rule


def _is_equal(node: Node, field: str, constant: Name) -> bool:
    return isinstance(node, Cmp) and (node.field.name, node.relation, node.constants) == (field, "==", (constant,))


def _with_term(rule: RuleRecord, term: Node, groups: Mapping[str, str]) -> RuleRecord:
    """Return a rule with the limits of one more term of its match."""
    alternatives: list[Node] = term.nodes if isinstance(term, Or) else [term]
    field = _first_comparison(term).field.name
    if field.partition(".")[0] in _FAMILIES:
        _require(not rule.ends and not rule.family)
        return _with_ends(rule, alternatives, groups)
    if field in _PORT_FIELDS:
        _require(not rule.protocol)
        ranges = []
        for alternative in alternatives:
            ranges += _port_ranges(alternative, field)
        return rule._replace(protocol=_PORT_FIELDS[field], ports=tuple(sorted(ranges)))
    if not isinstance(term, Cmp):
        raise _NotARule
    if field.endswith((".type", ".code")):
        return _with_icmp_field(rule, term)
    _require(not rule.protocol)
    if field == "ip.proto":
        return rule._replace(protocol=str(_number(term, "==")))
    _require(field in _PROTOCOLS and _is_true(term))
    return rule._replace(protocol=field)


def _require(condition: bool) -> None:
    if not condition:
        raise _NotARule


def _first_comparison(node: Node) -> Cmp:
    while isinstance(node, (And, Or)):
        node = node.nodes[0]
    if not isinstance(node, Cmp):
        raise _NotARule
    return node


def _is_true(predicate: Cmp) -> bool:
    return bool(predicate.field.predicate and predicate.truth(predicate.relation))


def _numbers(comparison: Cmp, relation: str) -> list[int]:
    """Return the plain numbers with which a whole field is compared."""
    _require(comparison.relation == relation and comparison.bits == comparison.field.width)
    numbers = []
    for constant in comparison.constants:
        if not isinstance(constant, NumberToken) or constant.mask is not None:
            raise _NotARule
        numbers.append(constant.value)
    return numbers


def _number(comparison: Cmp, relation: str) -> int:
    first, *others = _numbers(comparison, relation)
    _require(not others)
    return first


def _port_ranges(node: Node, field: str) -> list[tuple[int, int]]:
    """Return the ports in `tcp.dst == {22, 80}` or `8000 <= tcp.dst <= 8010`."""
    nodes = node.nodes if isinstance(node, And) else [node]
    comparisons = [part for part in nodes if isinstance(part, Cmp) and part.field.name == field]
    _require(len(comparisons) == len(nodes) <= 2)
    if len(comparisons) == 1:
        return [(port, port) for port in _numbers(comparisons[0], "==")]
    return [(_number(comparisons[0], ">="), _number(comparisons[1], "<="))]


def _with_icmp_field(rule: RuleRecord, comparison: Cmp) -> RuleRecord:
    prefix, _dot, key = comparison.field.name.partition(".")
    _require(prefix in _ICMP_PROTOCOLS)
    protocol = _ICMP_PROTOCOLS[prefix]
    if key == "type":
        _require(not rule.protocol)
        return rule._replace(protocol=protocol, icmp_type=_number(comparison, "=="))
    _require(rule.protocol in ("", protocol) and rule.icmp_code is None)
    return rule._replace(protocol=protocol, icmp_code=_number(comparison, "=="))


def _with_ends(rule: RuleRecord, alternatives: list[Node], groups: Mapping[str, str]) -> RuleRecord:
    """Return a rule with the addresses of its other end."""
    by_version: dict[int, set[RuleEnd]] = {}
    for alternative in alternatives:
        if not isinstance(alternative, Cmp) or alternative.field.name[:3] not in _FAMILIES:
            raise _NotARule
        version = _FAMILIES[alternative.field.name[:3]]
        by_version.setdefault(version, set()).update(_ends(alternative, version, rule.is_ingress, groups))
    ends = frozenset().union(*by_version.values())
    for of_version in by_version.values():
        _require(all(end in of_version for end in ends if end.kind is EndKind.GROUP))
    if all(end.name in _WHOLE_FAMILY.values() for end in ends):
        ends = frozenset()
    addresses_tell_the_family = bool(ends) and all(end.kind is not EndKind.GROUP for end in ends)
    if len(by_version) > 1 or addresses_tell_the_family:
        return rule._replace(ends=ends)
    return rule._replace(ends=ends, family=min(by_version))


def _ends(comparison: Cmp, version: int, is_ingress: bool, groups: Mapping[str, str]) -> list[RuleEnd]:
    if comparison.field.name in _FAMILIES:
        _require(_is_true(comparison))
        return [RuleEnd(EndKind.ADDRESS, _WHOLE_FAMILY[version])]
    _require(comparison.field.name == f"ip{version}.{'src' if is_ingress else 'dst'}")
    _require(comparison.relation == "==" and comparison.bits == comparison.field.width)
    ends = []
    for constant in comparison.constants:
        if isinstance(constant, Name) and constant.kind == SET:
            ends.append(_named_end(constant.name, version, groups))
        elif address := address_of(constant):
            ends.append(RuleEnd(EndKind.ADDRESS, address))
        else:
            raise _NotARule
    return ends


def _named_end(address_set: str, version: int, groups: Mapping[str, str]) -> RuleEnd:
    """Return what an address set stands for. OVN makes one for each port group and IP version."""
    port_group, _underscore, family = address_set.rpartition("_")
    if port_group in groups and family == f"ip{version}":
        return RuleEnd(EndKind.GROUP, groups[port_group])
    return RuleEnd(EndKind.ADDRESS_SET, address_set)
