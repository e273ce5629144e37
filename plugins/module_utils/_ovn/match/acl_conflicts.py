# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare ACLs that OVN evaluates together: contradictions, and allowed packets that no other ACL would drop."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Container, Hashable, Iterable, Iterator, Mapping
from functools import cached_property
from itertools import chain, combinations
from typing import Any, Optional

from .acl_terms import STOPS
from .check import check
from .satisfiable import MANY, UNKNOWN, Contents, Way, intersection, together, ways

_THROUGH = ("allow", "allow-related", "allow-stateless")
Pair = tuple["AclRule", "AclRule"]


class AclRule:
    """One ACL.

    :param holder: the uuid of the switch or port group that holds it.
    :param row: its columns.
    :param contents: the members of the sets and groups that its match names.
    :raises ValueError: its match is invalid, or contains template variables, which only ovn-controller can expand.
    """

    def __init__(self, holder: str, uuid: str, row: dict[str, Any], contents: Contents = UNKNOWN) -> None:
        self.holder = holder
        self.uuid = uuid
        self.direction: str = row["direction"]
        self.priority: int = row["priority"]
        self.tier: int = row.get("tier", 0)
        self.action: str = row["action"]
        self.match: str = row["match"]
        self.name: Optional[str] = row["name"]
        self.rank = rank_of(row)
        expression = check(self.match)
        if expression is None:
            raise ValueError(self.match)
        self.expression = expression
        self._contents = contents

    @property
    def effect(self) -> str:
        """The verdict; allow actions that differ only in connection tracking are equal."""
        return "allow" if self.action in _THROUGH else self.action

    @cached_property
    def ways(self) -> list[Way]:
        """The ways to match it."""
        return ways(self.expression, self._contents)

    @cached_property
    def others(self) -> list[Way]:
        """The ways not to match it."""
        return ways(self.expression, self._contents, opposite=True)


def rank_of(acl: Mapping[str, Any]) -> tuple[str, bool, int, int]:
    """Return what orders ACLs. Among those of equal rank, OVN applies any one."""
    return acl["direction"], acl["options"].get("apply-after-lb") == "true", acl.get("tier", 0), acl["priority"]


def contradictions(rules: Iterable[AclRule]) -> Iterator[Pair]:
    """Pairs of rules with equal rank and different effects that can match the same packets.

    OVN applies either of them.
    """
    ranks: dict[Any, dict[str, list[AclRule]]] = {}
    for rule in rules:
        ranks.setdefault(rule.rank, {}).setdefault(rule.effect, []).append(rule)
    for effects in ranks.values():
        for rules_of_effect, others in combinations(effects.values(), 2):
            yield from meeting(rules_of_effect, others)


def unprotected(rules: Iterable[AclRule], holders: Container[str]) -> Iterator[AclRule]:
    """Rules that allow packets which no other rule drops.

    Such a rule has no effect: OVN allows packets that match no ACL.

    :param holders: the uuids of the switches and port groups whose rules are checked.
    """
    stops: dict[tuple[str, str], list[AclRule]] = {}
    through = []
    # default drop rules have a low priority; comparing with them first is fastest
    for rule in sorted(rules, key=lambda rule: rule.priority):
        if rule.action in STOPS:
            stops.setdefault((rule.direction, rule.holder), []).append(rule)
        elif rule.holder in holders:
            through.append(rule)
    for rule in through:
        candidates = [stops.get((rule.direction, rule.holder), [])]  # those of its own holder first
        for (direction, holder), dropping in stops.items():
            if direction == rule.direction and holder != rule.holder:
                candidates.append(dropping)
        if not _covered(rule, chain.from_iterable(candidates)):
            yield rule


def _covered(rule: AclRule, stops: Iterable[AclRule]) -> bool:
    """Whether the others together match every packet that the rule matches."""
    left = rule.ways
    for stop in stops:
        if rule.action == "pass" and stop.tier <= rule.tier:
            continue  # the packets have already passed to the next tier
        rest = intersection(left, stop.others) if left else []
        if not rest:
            return True
        if len(rest) <= MANY:
            left = rest
    return not left


def meeting(rules: list[AclRule], others: list[AclRule]) -> Iterator[Pair]:
    """Pairs of one rule from each list that can match the same packet.

    Most rules name a port or an address. An index by the most frequent such field avoids comparing every pair.
    """
    index = _Index(_most_selective_key(rules + others), others)
    for rule in rules:
        met: set[str] = set()
        for way in rule.ways:
            for other_way, other in index.candidates(way):
                if other.uuid not in met and together(way, other_way) is not None:
                    met.add(other.uuid)
                    yield rule, other


def _most_selective_key(rules: list[AclRule]) -> Any:
    """Return the field for which the rules name the most different values; `None` if they name none."""
    named = set()
    for rule in rules:
        for way in rule.ways:
            for key, fact in way.items():
                for value in _values(key, fact):
                    named.add((key, value))
    counts = Counter(key for key, _value in named)
    return max(counts, key=lambda key: counts[key], default=None)


class _Index:
    """The ways to match some rules, by their values of one field; under `None` those that allow many values."""

    def __init__(self, key: Any, rules: list[AclRule]) -> None:
        self._key = key
        self._by_value: dict[Any, list[tuple[Way, AclRule]]] = {}
        for rule in rules:
            for way in rule.ways:
                for value in _values(key, way.get(key)) or (None,):
                    self._by_value.setdefault(value, []).append((way, rule))
        self._all = list(chain.from_iterable(self._by_value.values()))

    def candidates(self, way: Way) -> Iterable[tuple[Way, AclRule]]:
        """Return the ways, each with its rule, that do not contradict a way in this field."""
        values = _values(self._key, way.get(self._key))
        if not values:
            return self._all
        return chain.from_iterable(self._by_value.get(value, ()) for value in (*values, None))


def _values(key: Any, fact: Any) -> Collection[Hashable]:
    """The possible values of a field, if they are few."""
    if fact is None or isinstance(key, str):
        return ()
    values: Collection[Hashable]
    if len(key) == 2:  # ports
        values, is_complete = fact
    else:  # ranges
        values = [lowest for lowest, _highest in fact]
        is_complete = all(lowest == highest for lowest, highest in fact)
    return values if is_complete and len(values) <= MANY else ()
