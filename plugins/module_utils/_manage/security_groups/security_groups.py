# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn security groups into port groups with ACLs. Pure.

Each group becomes a port group with an ACL for each rule. One more port group has all ports, and drops what no rule
allows.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._ovn.mistakes import Mistakes
from ..._ovn.network.names import port_group_name
from ..._ovn.network.rule_parser import RuleParser, RulePlace, RuleSyntax
from ..._ovn.network.rule_records import EndKind, RuleRecord
from ..._ovn.values import expect, known, listed
from .notices import Notices
from .rule_acl import acl_of, check_set_name, version_of_set
from .text import Row, isolation
from .text import rule as allowing_acl
from .tracking import check_tracking

_SYNTAX = RuleSyntax(
    keys=RuleSyntax().keys - {"action", "except"},
    entry_keys=("group", "address_set"),
    entries="an address, a network, {group: NAME} or {address_set: NAME}",
)


def port_groups(groups: Mapping[str, Any], prefix: str, notices: Notices) -> list[Row]:
    """Return the port groups for security groups.

    :param prefix: the name of the port group with all ports, and the beginning of all other names.
    """
    names = group_names(groups, prefix)
    syntax = _SYNTAX._replace(names={"group": names})
    mistakes = Mistakes()
    ports_of: dict[str, list[str]] = {}
    rules: list[RuleRecord] = []
    rows = []
    for group, content in groups.items():
        ports_of[group] = _members(content, f"security group {group}")
        acls = []
        for number, written in enumerate(listed(content.get("rules"))):
            place = RulePlace(f"security group {group}: rules[{number}]")
            rule = mistakes.attempt(RuleParser(place, mistakes, syntax).parse, written, group)
            if rule:
                rules.append(rule)
                acls.append(mistakes.attempt(_acl, rule, names, place))
        rows.append(group_row(group, names[group], ports_of[group], _without_repeats(filter(None, acls))))
    mistakes.raise_if_any()
    check_tracking(ports_of, rules, notices)
    if rows and not any(ports_of.values()):
        notices.add("input_without_effect", "no security group has a port, so nothing is filtered", prefix)
    if rows:
        rows.append(default_deny_row(prefix, ports_of))
    return rows


def _members(content: Any, place: str) -> list[str]:
    """Check the keys of a security group, and return its ports."""
    expect(isinstance(content, Mapping), place, f"must have ports and rules, but is {content!r}")
    known(content, {"ports", "rules"}, place)
    for key, value in content.items():
        expect(value is not None, f"{place}: {key}", "has no value", f"list the {key}, or write [] for none")
    ports = listed(content.get("ports"))
    expect(all(isinstance(port, str) for port in ports), f"{place}: ports", "must be names of ports")
    return ports


def _acl(rule: RuleRecord, names: Mapping[str, str], rule_place: RulePlace) -> Row:
    place = rule_place.of(rule.remote_key)
    for group in rule.names_of(EndKind.GROUP):
        expect(group in names, place, f"there is no security group {group!r}")
    set_versions = {}
    for name in rule.names_of(EndKind.ADDRESS_SET):
        check_set_name(name, place)
        set_versions[name] = version_of_set(name, rule, place)
    return {**acl_of(rule, names, set_versions), "log": rule.log}  # a task without `exact` also turns logging off


def _without_repeats(acls: Iterable[Row]) -> list[Row]:
    """Return the first ACL for each match, since a repeated rule allows nothing more."""
    by_match: dict[str, Row] = {}
    for acl in acls:
        by_match.setdefault(acl["match"], acl)
    return list(by_match.values())


def group_row(group: str, port_group: str, ports: Sequence[str], acls: list[Row]) -> Row:
    """Return the port group of a security group."""
    return {"name": port_group, "ports": ports, "external_ids": {"security_group": group}, "acls": acls}


def default_deny_row(port_group: str, ports_of: Mapping[str, Sequence[str]], always_sent: str = "") -> Row:
    """Return the port group that drops what no rule allows. The rules decide whether connections are tracked.

    :param ports_of: the ports of each security group.
    :param always_sent: a match for the packets that ports may send without a rule, instead of all DHCP and neighbor
        discovery.
    """
    members: dict[str, None] = {}
    for ports in ports_of.values():
        members.update(dict.fromkeys(ports))
    incoming = isolation("to-lport", port_group, tracked=False)
    allow_sent, drop_sent = isolation("from-lport", port_group, tracked=False)
    if always_sent:
        allow_sent = allowing_acl("from-lport", port_group, [always_sent], "allow")
    return {"name": port_group, "ports": [*members], "acls": [*incoming, allow_sent, drop_sent]}


def group_names(groups: Iterable[str], prefix: str) -> dict[str, str]:
    """Return the name of the port group of each security group."""
    names: dict[str, str] = {}
    owners: dict[str, str] = {}
    for group in groups:
        expect(isinstance(group, str) and bool(group), f"security group {group!r}", "the name must be a string")
        names[group] = f"{prefix}_{port_group_name(group)}"
        other = owners.setdefault(names[group], group)
        expect(
            other == group,
            f"security groups {other} and {group}",
            f"both would have the port group {names[group]}",
            "rename one of them",
        )
    return names
