# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the stored ACLs of rules that a definition has in another order or spelling. Pure."""

from __future__ import annotations

import json
from collections.abc import Hashable, Iterable, Mapping
from functools import cached_property
from typing import Any

from ...._ovn import marks
from ...._ovn.match.normal_form import ends_in_comment, normal_form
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
                self._ids[_without_ranges(rule)] = _ids_of_rule(acl)

    def choose(self, acls: Iterable[Row]) -> list[Row]:
        """Return one ACL for each match of a port group, with the stored spelling of its match and its mark."""
        alike: dict[tuple[str, int, str], list[Row]] = {}
        for acl in map(self._with_stored_mark, acls):
            match = self._stored_match(acl["match"])
            alike.setdefault((acl["direction"], acl["priority"], match), []).append({**acl, "match": match})
        chosen = []
        for rivals in alike.values():
            if len(rivals) > 1:
                rivals.sort(key=self._rank)
            chosen.append(rivals[0])
        return chosen

    def _stored_match(self, match: str) -> str:
        spellings = self._matches.get(_first_term(match), set())
        if match in spellings:
            return match
        for stored in sorted(spellings):
            if normal_form(stored) == normal_form(match) and not ends_in_comment(stored):
                return stored
        return match

    def _with_stored_mark(self, acl: Row) -> Row:
        rule = marked_rule(acl)
        ids = self._ids.get(_without_ranges(rule)) if rule else None
        return {**acl, "external_ids": dict(ids)} if ids else acl

    def _rank(self, acl: Row) -> tuple[bool, bool, str]:
        """Prefer the stored ACL, and then one that logs. The order of the rules decides nothing."""
        return _signature(acl) not in self._signatures, not acl.get("log"), json.dumps(acl, sort_keys=True)

    @cached_property
    def _signatures(self) -> set[Hashable]:
        return set(map(_signature, self._acls))


def _first_term(match: str) -> str:
    return match.partition(" && ")[0]


def _ids_of_rule(acl: Mapping[str, Any]) -> dict[str, str]:
    ids = acl.get("external_ids") or {}
    return {key: ids[key] for key in (marks.RULE, "comment") if key in ids}


def _signature(acl: Mapping[str, Any]) -> Hashable:
    settings = [acl.get(column) or None for column in ("direction", "priority", "action", "name", "log", "severity")]
    return acl["match"], *settings, *_ids_of_rule(acl).items()


def _without_ranges(rule: RuleRecord) -> RuleRecord:
    try:
        return rule._replace(ends=_single_workloads(rule.ends), excepted=_single_workloads(rule.excepted))
    except InvalidPolicy:  # a mark that was edited by hand
        return rule


def _single_workloads(ends: Iterable[RuleEnd]) -> frozenset[RuleEnd]:
    single: set[RuleEnd] = set()
    for end in ends:
        if end.kind is EndKind.WORKLOAD:
            single.update(RuleEnd(end.kind, name) for name in names_in_range(end.name, ""))
        else:
            single.add(end)
    return frozenset(single)
