# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACL of a rule whose other end is made of addresses, groups and address sets. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Optional

from ..._base.addresses import number_of, version_of_text
from ..._ovn.network.rule_parser import outside_versions
from ..._ovn.network.rule_records import EndKind, RuleRecord
from ..._ovn.values import InvalidPolicy, expect
from .text import Row, any_of, one_of, port_range
from .text import rule as allowing_acl

_ICMP_FIELDS = {"icmp": "icmp4", "icmp6": "icmp6"}
_SET_NAME = re.compile(r"[A-Za-z_.][\w.]*", re.ASCII)


def acl_of(rule: RuleRecord, port_groups: Mapping[str, str], set_versions: Mapping[str, int]) -> Row:
    """Return the ACL of an allow rule.

    :param port_groups: the port group of each security group.
    :param set_versions: the IP version of each address set in the rule.
    """
    direction = "to-lport" if rule.is_ingress else "from-lport"
    terms = [service_of(rule), _other_end(rule, port_groups, set_versions)]
    action = "allow-related" if rule.is_stateful else "allow-stateless"
    acl = allowing_acl(direction, port_groups[rule.group], terms, action)
    if rule.comment:
        acl["external_ids"] = {"comment": rule.comment}
    return {**acl, **log_columns(rule)}


def log_columns(rule: RuleRecord) -> Row:
    """Return the name and the log settings that a rule has."""
    columns = {"name": rule.name, "log": rule.log, "severity": rule.severity, "meter": rule.meter}
    return {column: value for column, value in columns.items() if value}


def service_of(rule: RuleRecord) -> str:
    """Return the part of the match about protocol, ports, type and code; it is empty for all."""
    if rule.ports:
        return _ports(rule)
    if rule.has_icmp_fields:
        fields = {"type": rule.icmp_type, "code": rule.icmp_code}
        prefix = _ICMP_FIELDS[rule.protocol]
        return " && ".join(f"{prefix}.{field} == {value}" for field, value in fields.items() if value is not None)
    if rule.protocol.isdecimal():
        return f"ip.proto == {rule.protocol}"
    return rule.protocol


def _ports(rule: RuleRecord) -> str:
    field = f"{rule.protocol}.dst"
    single = [str(first) for first, last in rule.ports if first == last]
    terms = [port_range(field, first, last) for first, last in rule.ports if first != last]
    if single:
        terms.insert(0, one_of(field, single))
    return any_of(terms)


def _other_end(rule: RuleRecord, port_groups: Mapping[str, str], set_versions: Mapping[str, int]) -> str:
    if not rule.ends:
        return f"ip{rule.family}" if rule.family else ""
    end = "src" if rule.is_ingress else "dst"
    addresses = sorted(rule.names_of(EndKind.ADDRESS), key=lambda address: number_of(address) or 0)
    terms = []
    for version in rule.versions:
        values = [address for address in addresses if version_of_text(address) == version]
        values += [f"${port_groups[group]}_ip{version}" for group in rule.names_of(EndKind.GROUP)]
        values += [f"${name}" for name in rule.names_of(EndKind.ADDRESS_SET) if set_versions[name] == version]
        if any(value.endswith("/0") for value in values):  # a whole family needs no list of addresses
            terms.append(f"ip{version}")
        elif values:
            terms.append(one_of(f"ip{version}.{end}", values))
    return any_of(terms)


def check_set_name(name: str, place: str) -> None:
    """Expect a name that a match can contain."""
    expect(bool(_SET_NAME.fullmatch(name)), place, f"{name!r} is not the name of an address set")


def version_of_set(name: str, rule: RuleRecord, place: str, actual: Optional[int] = None, only: int = 0) -> int:
    """Return the IP version with which a rule compares an address set. With a wrong one, OVN skips the whole ACL.

    :param actual: the version of the addresses in the set, if it is known to have any.
    :param only: the IP version of the ports, if all of them have the same one.
    """
    if actual is None and len(rule.versions) == 1:
        return rule.versions[0]
    if actual is None and name.endswith(("_ip4", "_ip6")):  # OVN makes these sets for each port group
        return int(name[-1])
    version = actual or only
    expect(
        bool(version),
        place,
        f"the IP version of the address set {name} is unknown, and a set has only one",
        "add family: ipv4 or family: ipv6; if the rule has other entries, give the set a rule of its own",
    )
    if version not in rule.versions:
        problem, remedy = outside_versions(f"the address set {name} has IPv{version} addresses", rule)
        raise InvalidPolicy(problem, option=place, remedy=remedy)
    return version
