# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the rules whose ACLs do not show them, and have them in a mark instead. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any, Optional

from ...._base.addresses import subnet_of
from ...._ovn import marks
from ...._ovn.mistakes import Mistakes
from ...._ovn.tables.forms import BOOLEANS
from ...._ovn.values import listed
from ...security_groups.security_groups import RulePlace, acl_of, check_rule
from .rules import EndKind, RuleEnd, RuleRecord, rule_of

_OWN_KEYS = ("group", "action", "from", "to", "except")  # the filter `security_groups` reads the others
_KINDS = {
    "group": EndKind.GROUP,
    "groups": EndKind.GROUP,
    "subnet": EndKind.SUBNET,
    "subnets": EndKind.SUBNET,
    "workload": EndKind.WORKLOAD,
    "workloads": EndKind.WORKLOAD,
    "address_set": EndKind.ADDRESS_SET,
}
_INTERNET = RuleEnd(EndKind.INTERNET, "internet")


def any_rule_of(acl: Mapping[str, Any], port_group: str, groups: Mapping[str, str]) -> Optional[RuleRecord]:
    """Return the rule from which an ACL was made, by its mark or else by its match.

    :param groups: the security group of each port group that is one.
    """
    if mark := mark_of(acl):
        return _marked_rule(mark)
    return rule_of(acl, port_group, groups) if port_group in groups else None


def mark_of(acl: Mapping[str, Any]) -> str:
    """Return the mark with the rule of an ACL; empty if it has none."""
    return str((acl.get("external_ids") or {}).get(marks.RULE, ""))


@lru_cache(maxsize=4096)
def _marked_rule(mark: str) -> Optional[RuleRecord]:
    try:
        written = json.loads(mark)
    except ValueError:
        return None
    if not isinstance(written, dict) or "group" not in written:
        return None
    return written_rule(str(written["group"]), written)


def written_rule(group: str, written: Mapping[str, Any]) -> Optional[RuleRecord]:
    """Return the record of a rule as the user has written it; `None` if it is not valid."""
    options = {key: value for key, value in written.items() if key not in _OWN_KEYS}
    if not check_rule(options, {}, RulePlace(group), Mistakes()):
        return None
    rule = rule_of(acl_of(options, "any", {}), "any", {"any": group})
    if rule is None:
        return None
    return rule._replace(
        action=str(written.get("action", "allow")),
        ends=frozenset(_ends(written.get("from" if rule.is_ingress else "to"))),
        excepted=frozenset(_ends(written.get("except"))),
        log=bool(BOOLEANS.get(str(written.get("log")).lower())),
    )


def _ends(given: Any) -> Iterator[RuleEnd]:
    for word in listed(given):
        if not isinstance(word, Mapping):
            yield _INTERNET if word == _INTERNET.name else _address(word)
            continue
        for key, names in word.items():
            if key in _KINDS:
                yield from (RuleEnd(_KINDS[key], str(name)) for name in listed(names))
            elif key == _INTERNET.name:
                yield _INTERNET
            else:
                yield from map(_address, listed(names))


def _address(word: Any) -> RuleEnd:
    """Return an address or subnet as a match has it."""
    cidr = subnet_of(str(word))
    if cidr is None:
        return RuleEnd(EndKind.ADDRESS, str(word))
    return RuleEnd(EndKind.ADDRESS, cidr.text.partition("/")[0] if cidr.first == cidr.last else cidr.text)
