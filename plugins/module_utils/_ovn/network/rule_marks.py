# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mark in which an ACL stores its rule, if its match does not show the rule. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Optional

from .. import marks
from ..mistakes import Mistakes
from .rule_records import EndKind, RuleEnd, RuleRecord, rule_of


def rule_mark(rule: RuleRecord) -> dict[str, str]:
    """Return the entry of `external_ids` that stores a rule. All spellings of a rule have the same one."""
    keys: dict[str, Any] = {
        "action": rule.action,
        "protocol": rule.protocol,
        "ports": [first if first == last else f"{first}-{last}" for first, last in rule.ports],
        rule.remote_key: _entries(rule.ends),
        "except": _entries(rule.excepted),
        "log": rule.log,
        "severity": rule.severity,
        "meter": rule.meter,
        "name": rule.name,
        "comment": rule.comment,
    }
    keys = {key: value for key, value in keys.items() if value}
    keys.update(group=rule.group, direction=rule.direction)
    if rule.icmp_type is not None:
        keys["type"] = rule.icmp_type
    if rule.icmp_code is not None:
        keys["code"] = rule.icmp_code
    if rule.family:
        keys["family"] = f"ipv{rule.family}"
    if not rule.is_stateful:
        keys["stateful"] = False
    return {marks.RULE: json.dumps(keys, sort_keys=True)}


def _entries(ends: Iterable[RuleEnd]) -> list[Any]:
    entries: list[Any] = []
    for end in sorted(ends):
        if end.kind in (EndKind.ADDRESS, EndKind.INTERNET):
            entries.append(end.name)
        else:
            entries.append({end.kind.name.lower(): end.name})
    return entries


def mark_of(acl: Mapping[str, Any]) -> str:
    """Return the mark with an ACL's rule; empty if it has none."""
    return str((acl.get("external_ids") or {}).get(marks.RULE, ""))


def marked_rule(acl: Mapping[str, Any]) -> Optional[RuleRecord]:
    """Return the rule in an ACL's mark; `None` without a valid mark."""
    return _decode(mark_of(acl))


def any_rule_of(acl: Mapping[str, Any], port_group: str, groups: Mapping[str, str]) -> Optional[RuleRecord]:
    """Return the rule from which an ACL was made, by its mark or else by its match.

    :param groups: the names of the security groups, by port group.
    """
    if mark_of(acl):
        return marked_rule(acl)
    return rule_of(acl, port_group, groups) if port_group in groups else None


@lru_cache(maxsize=4096)
def _decode(mark: str) -> Optional[RuleRecord]:
    try:
        keys = json.loads(mark)
    except (ValueError, RecursionError):  # no mark, or one that was edited by hand
        return None
    if not isinstance(keys, dict) or not isinstance(keys.get("group"), str):
        return None
    from .rule_parser import RuleParser, RulePlace, RuleSyntax

    mistakes = Mistakes()
    parser = RuleParser(RulePlace(""), mistakes, RuleSyntax(), ambiguities=Mistakes())
    group = keys.pop("group")
    return mistakes.attempt(parser.parse, keys, group)
