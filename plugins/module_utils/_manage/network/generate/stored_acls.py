# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the stored ACLs of rules that a definition has in another order or spelling. Pure."""

from __future__ import annotations

import json
from collections.abc import Hashable, Iterable, Mapping
from functools import cached_property
from typing import Any

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import version_of_text
from ...._ovn import marks
from ...._ovn.match.normal_form import ends_in_comment, normal_form
from ...._ovn.match.ranges import merged
from ...._ovn.name_ranges import names_in_range
from ...._ovn.network.rule_marks import mark_of, marked_rule
from ...._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord
from ...._ovn.values import InvalidPolicy
from ...security_groups.text import Row


class StoredAcls:
    """The ACLs that a network has before a task."""

    def __init__(self, acls: Iterable[Mapping[str, Any]]) -> None:
        self._acls = list(acls)
        self._matches: dict[str, set[str]] = {}  # by their first term, which names the port group
        for acl in self._acls:
            self._matches.setdefault(_first_term(acl["match"]), set()).add(acl["match"])
        self._ids: dict[RuleRecord, dict[str, str]] = {}
        for acl in {mark_of(acl): acl for acl in self._acls}.values():
            if rule := marked_rule(acl):
                self._ids[_meaning(rule)] = _ids_of_rule(acl)

    def choose(self, acls: Iterable[Row]) -> list[Row]:
        """Return one ACL for each match of a port group, with the stored spelling of its match and its mark."""
        alike: dict[tuple[str, int, str], list[Row]] = {}
        marked = [self._with_stored_mark(acl) for acl in acls]
        wanted = {acl["match"] for acl in marked}
        for acl in marked:
            match = self._stored_match(acl["match"], wanted)
            alike.setdefault((acl["direction"], acl["priority"], match), []).append({**acl, "match": match})
        chosen = []
        for rivals in alike.values():
            if len(rivals) > 1:
                rivals.sort(key=self._rank)
            chosen.append(rivals[0])
        return chosen

    def _stored_match(self, match: str, wanted: set[str]) -> str:
        spellings = self._matches.get(_first_term(match), set())
        if match in spellings:
            return match
        usable = [stored for stored in sorted(spellings) if not ends_in_comment(stored)]
        for stored in usable:
            if normal_form(stored) == normal_form(match):
                return stored
        for stored in usable:
            if stored not in wanted and _have_same_packets(stored, match):
                return stored
        return match

    def _with_stored_mark(self, acl: Row) -> Row:
        rule = marked_rule(acl)
        ids = self._ids.get(_meaning(rule)) if rule else None
        return {**acl, "external_ids": dict(ids)} if ids else acl

    def _rank(self, acl: Row) -> tuple[bool, bool, str]:
        """Prefer the stored ACL, and then one that logs. The order of the rules decides nothing."""
        return _signature(acl) not in self._signatures, not acl.get("log"), json.dumps(acl, sort_keys=True)

    @cached_property
    def _signatures(self) -> set[Hashable]:
        return set(map(_signature, self._acls))


def _have_same_packets(one: str, other: str) -> bool:
    """Whether two matches only divide the same ports and addresses into other ranges."""
    from ...._ovn.match.implication import implies

    return implies(one, other) and implies(other, one)


def _first_term(match: str) -> str:
    return match.partition(" && ")[0]


def _ids_of_rule(acl: Mapping[str, Any]) -> dict[str, str]:
    ids = acl.get("external_ids") or {}
    return {key: ids[key] for key in (marks.RULE, "comment") if key in ids}


def _signature(acl: Mapping[str, Any]) -> Hashable:
    settings = [acl.get(column) or None for column in ("direction", "priority", "action", "name", "log", "severity")]
    return acl["match"], *settings, *_ids_of_rule(acl).items()


def _meaning(rule: RuleRecord) -> RuleRecord:
    """Return the form in which rules are equal if they only divide their ports, addresses or workloads differently."""
    has_only_addresses = bool(rule.ends) and all(end.kind is EndKind.ADDRESS for end in rule.ends)
    try:
        return rule._replace(
            ports=merged(rule.ports),
            ends=_plain_ends(rule.ends),
            excepted=_plain_ends(rule.excepted),
            family=0 if has_only_addresses and rule.family == _only_version(rule.ends) else rule.family,
        )
    except InvalidPolicy:  # a mark that was edited by hand
        return rule


def _only_version(addresses: Iterable[RuleEnd]) -> int:
    versions = {version_of_text(end.name) for end in addresses}
    return versions.pop() if len(versions) == 1 else 0


def _plain_ends(ends: Iterable[RuleEnd]) -> frozenset[RuleEnd]:
    plain: set[RuleEnd] = set()
    addresses = []
    for end in ends:
        if end.kind is EndKind.WORKLOAD:
            plain.update(RuleEnd(end.kind, name) for name in names_in_range(end.name, ""))
        elif end.kind is EndKind.ADDRESS:
            addresses.append(end.name)
        else:
            plain.add(end)
    plain.update(RuleEnd(EndKind.ADDRESS, cidr) for cidr in AddressRanges.of_texts(addresses).cidrs())
    return frozenset(plain)
