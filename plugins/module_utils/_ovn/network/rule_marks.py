# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mark in which an ACL stores its rule as the user wrote it, if its match does not show the rule. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any, Optional

from ..._base.addresses import subnet_of
from .. import marks
from ..tables.forms import BOOLEANS
from ..values import flag, listed, port_ranges
from .protocols import protocol_name
from .rule_records import ACTIONS, EndKind, RuleEnd, RuleRecord, rule_of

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
_IS_INGRESS = {"ingress": True, "egress": False}
_FAMILIES = {None: 0, "ipv4": 4, "ipv6": 6}


def rule_mark(group: str, keys: Mapping[str, Any]) -> dict[str, str]:
    """Return the entry of `external_ids` that stores a rule."""
    return {marks.RULE: json.dumps({**keys, "group": group}, sort_keys=True, default=str)}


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
        rule = record_of(keys["group"], keys)
    except (ValueError, TypeError, KeyError, OverflowError, RecursionError):  # no mark, or one that was edited by hand
        return None
    return rule if isinstance(keys["group"], str) and rule.action in ACTIONS else None


def record_of(group: str, keys: Mapping[str, Any]) -> RuleRecord:
    """Return the record of a valid rule, given its keys as the user wrote them."""
    is_ingress = _IS_INGRESS[keys["direction"]]
    protocol = protocol_name(keys)
    return RuleRecord(
        group=group,
        is_ingress=is_ingress,
        action=str(keys.get("action", "allow")),
        protocol="" if protocol == "any" else protocol,
        ports=tuple(sorted(set(port_ranges(keys.get("ports"), "ports", least=0)))),
        icmp_type=int(keys["type"]) if "type" in keys else None,
        icmp_code=int(keys["code"]) if "code" in keys else None,
        ends=frozenset(_ends(keys.get("from" if is_ingress else "to"))),
        excepted=frozenset(_ends(keys.get("except"))),
        family=_FAMILIES[keys.get("family")],
        is_stateful=flag(keys.get("stateful", True), "stateful"),
        log=bool(BOOLEANS.get(str(keys.get("log")).lower())),
        severity=str(keys.get("severity") or ""),
        meter=str(keys.get("meter") or ""),
        name=str(keys.get("name") or ""),
        comment=str(keys.get("comment", "")),
    )


def _ends(given: Any) -> Iterator[RuleEnd]:
    for entry in listed(given):
        if isinstance(entry, Mapping):
            for key, names in entry.items():
                yield from (_end(KIND_OF_KEY[key], str(name)) for name in listed(names))
        elif entry == INTERNET:
            yield RuleEnd(EndKind.INTERNET, INTERNET)
        else:
            yield _end(EndKind.ADDRESS, str(entry))


def _end(kind: EndKind, name: str) -> RuleEnd:
    """Return an entry with its canonical spelling."""
    if kind is EndKind.INTERNET:
        return RuleEnd(kind, INTERNET)
    cidr = subnet_of(name)
    if kind is not EndKind.ADDRESS or cidr is None:
        return RuleEnd(kind, name)
    return RuleEnd(kind, cidr.text.partition("/")[0] if cidr.first == cidr.last else cidr.text)
