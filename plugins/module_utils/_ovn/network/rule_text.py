# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The wording of a security group rule in diffs, warnings, the overview and diagnoses. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from .protocols import PROTOCOL_NUMBERS
from .rule_records import EndKind, RuleEnd, RuleRecord

SubnetCidrs = Mapping[str, Sequence[str]]  # by the names of a network's subnets
_NOUNS = {
    EndKind.GROUP: "group",
    EndKind.WORKLOAD: "workload",
    EndKind.SUBNET: "subnet",
    EndKind.ADDRESS_SET: "address set",
}
_PROTOCOL_NAMES = {str(number): name for name, number in PROTOCOL_NUMBERS.items()}


def rule_text(rule: RuleRecord, subnets: SubnetCidrs) -> str:
    """Return a whole rule, such as `allows tcp 5432 from group web, logged`."""
    parts = [f"{rule.action}s {packets_text(rule, subnets)}"]
    if not rule.is_stateful:
        parts.append("stateless")
    if rule.log:
        parts.append("logged")
    for key in ("severity", "meter", "name", "comment"):
        if value := getattr(rule, key):
            parts.append(f'{key} "{value}"')
    return ", ".join(parts)


def rule_title(rule: RuleRecord, subnets: SubnetCidrs, network: str = "") -> str:
    """Return a reference to a rule, such as `rule "tcp 5432 from group web" of group shop/db`."""
    group = f"{network}/{rule.group}" if network else rule.group
    return f'rule "{packets_text(rule, subnets)}" of group {group}'


def packets_text(rule: RuleRecord, subnets: SubnetCidrs) -> str:
    """Return the packets of a rule, such as `tcp 22 to 10.0.0.0/8, except workload mirror`."""
    ends = _with_subnet_names(rule.ends, subnets) if rule.subnets_are_addresses else end_texts(rule.ends)
    text = f"{service_text(rule)} {'from' if rule.is_ingress else 'to'} {', '.join(ends) or 'anywhere'}"
    if rule.excepted:
        text += f", except {', '.join(end_texts(rule.excepted))}"
    return text


def service_text(rule: RuleRecord) -> str:
    """Return the protocol, the ports and the IP version, such as `tcp 80, 443 (IPv4)`."""
    words = [rule.protocol or "any protocol"]
    if rule.protocol.isdecimal():
        words = [_PROTOCOL_NAMES.get(rule.protocol, f"protocol {rule.protocol}")]
    if rule.ports:
        words.append(", ".join(range_text(*ports) for ports in rule.ports))
    if rule.icmp_type is not None:
        words.append(f"type {rule.icmp_type}")
    if rule.icmp_code is not None:
        words.append(f"code {rule.icmp_code}")
    if rule.family:
        words.append(f"(IPv{rule.family})")
    return " ".join(words)


def range_text(first: int, last: int) -> str:
    """Return a range of ports."""
    return str(first) if first == last else f"{first}-{last}"


def end_texts(ends: Iterable[RuleEnd]) -> list[str]:
    """Return the entries of `from`, `to` or `except`, such as `group web`."""
    return [f"{_NOUNS[end.kind]} {end.name}" if end.kind in _NOUNS else end.name for end in sorted(ends)]


def _with_subnet_names(ends: frozenset[RuleEnd], subnets: SubnetCidrs) -> list[str]:
    """Name each subnet whose addresses are all listed. An isolated subnet can have the addresses of another one."""
    names_by_cidrs: dict[tuple[str, ...], list[str]] = {}
    for name in sorted(subnets):
        names_by_cidrs.setdefault(tuple(subnets[name]), []).append(name)
    remaining = set(ends)
    texts = []
    for cidrs, names in names_by_cidrs.items():
        of_subnet = {RuleEnd(EndKind.ADDRESS, cidr) for cidr in cidrs}
        if of_subnet and of_subnet <= remaining:
            remaining -= of_subnet
            texts.append(f"subnet {' or '.join(names)} ({', '.join(cidrs)})")
    return [*texts, *end_texts(remaining)]
