# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the new and changed ACLs that share a priority and packets with an ACL of the opposite effect.

OVN applies either of them, so the drop rule may not hold. Most changes have no such rival, and cost one read.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import MANY, Client, Select
from ..._base.ovsdb.view import Row, View
from .acl_conflicts import AclRule, meeting, rank_of
from .acl_safety import ACL_COLUMNS, acl_label, read_contents
from .acl_terms import STOPS
from .holders import GROUP, SWITCH, holder_label, holders_of
from .parser import excerpt
from .satisfiable import UNKNOWN, Contents
from .task import sets_in

_COLUMNS = {
    "ACL": ACL_COLUMNS,
    SWITCH: ("name",),
    GROUP: ("name",),
    "Logical_Switch_Port": ("name",),
    "Address_Set": ("name", "addresses"),
}


class _Side(NamedTuple):
    """The ACLs of one rank that either stop packets, or let them continue."""

    rank: tuple[Any, ...]
    stops: bool

    def opposite(self) -> _Side:
        return self._replace(stops=not self.stops)


def contradicting_acls(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Return a warning for each contradiction that involves a new or changed ACL."""
    view = View(client, _COLUMNS, changes)
    changed = _changed_acls(view)
    changed_sides = _by_side(changed)
    sides = _by_side([*changed, *view.get("ACL", _stored_rivals(client, changed))])
    for side, acls in changed_sides.items():
        rivals = sides.get(side.opposite())
        if not rivals:
            continue
        if not side.stops:  # the pairs of two changed ACLs are found from the other side
            rivals = list(set(rivals).difference(changed_sides.get(side.opposite(), ())))
        yield from _contradictions(view, acls, rivals)


def _values(acl: Row) -> dict[str, Any]:
    return {column: acl[column] for column in ACL_COLUMNS if acl.view.schema.has("ACL", column)}


def _side_of(acl: Row) -> _Side:
    return _Side(rank_of(_values(acl)), acl.action in STOPS)


def _by_side(acls: list[Row]) -> dict[_Side, list[Row]]:
    sides = defaultdict(list)
    for acl in dict.fromkeys(acls):
        sides[_side_of(acl)].append(acl)
    return sides


def _changed_acls(view: View) -> list[Row]:
    """Return the ACLs that are new, or get another match, rank or effect."""
    earlier = {acl.uuid: (_side_of(acl), acl.match) for acl in view.before().get("ACL", view.changes.updated("ACL"))}
    written = view.get("ACL", view.changes.written("ACL"))
    return [acl for acl in written if earlier.get(acl.uuid) != (_side_of(acl), acl.match)]


def _stored_rivals(client: Client, acls: list[Row]) -> list[str]:
    """Return the uuids of the stored ACLs with the priority of one of these, and the opposite effect."""
    dropping = {acl.priority for acl in acls if acl.action in STOPS}
    allowing = {acl.priority for acl in acls if acl.action not in STOPS}
    searches = [(dropping, tuple(("action", "!=", action) for action in STOPS))]
    searches += [(allowing, (("action", "==", action),)) for action in STOPS]

    uuids = []
    for priorities, where in searches:
        selects = [Select("ACL", (*where, ("priority", "==", number)), ("_uuid", "priority")) for number in priorities]
        if len(selects) > MANY:
            selects = [Select("ACL", where, ("_uuid", "priority"))]
        for wires in client.select(*selects):
            uuids += [wire["_uuid"][1] for wire in wires if wire["priority"] in priorities]
    return uuids


def _contradictions(view: View, acls: list[Row], rivals: list[Row]) -> Iterator[Diagnostic]:
    """Compare ACLs with those of the same rank and the opposite effect."""
    holders = holders_of(view, [*acls, *rivals])
    acls = _near(acls, rivals, holders)
    rivals = _near(rivals, acls, holders)
    if not acls:
        return

    names: set[str] = set()
    for acl in acls + rivals:
        names.update(name for table, name in sets_in(acl.match) if table == GROUP)
    groups = view.find(GROUP, "name", names)
    view.read(groups, "ports")
    members = {group.name: frozenset(group["ports"] or [f"@{group.name}"]) for group in groups}  # as if it had a port
    contents = read_contents(view, members, _rules(acls + rivals, holders))

    switches: dict[Row, set[Row]] = {}
    for rule, rival in meeting(_rules(acls, holders, contents), _rules(rivals, holders, contents)):
        holder, other_holder = holders[rule.uuid], holders[rival.uuid]
        for row in {holder, other_holder} - switches.keys():
            switches[row] = _switches_of(row)
        if switches[holder] & switches[other_holder]:
            yield Diagnostic(
                "contradicting_rules",
                f'"{excerpt(rule.match)}"',
                f"this {rule.action} rule of {holder_label(holder)} shares its priority and some packets with "
                f"{acl_label(rival)} of {holder_label(other_holder)}, so OVN applies either of them",
                "give the rule that must win a higher priority",
            )


def _near(acls: list[Row], others: list[Row], holders: dict[str, Row]) -> list[Row]:
    """Return the ACLs that can share a switch with one of the others. A port group can be in any switch."""
    other_holders = {holders[other.uuid] for other in others if other.uuid in holders}
    has_group = any(holder.table == GROUP for holder in other_holders)
    near = []
    for acl in acls:
        holder = holders.get(acl.uuid)
        if holder and other_holders and (has_group or holder.table == GROUP or holder in other_holders):
            near.append(acl)
    return near


def _rules(acls: list[Row], holders: dict[str, Row], contents: Contents = UNKNOWN) -> list[AclRule]:
    rules = []
    for acl in acls:
        with suppress(ValueError):  # OVN skips an invalid match, and only a chassis can expand a template
            rules.append(AclRule(holders[acl.uuid].uuid, acl.uuid, _values(acl), contents))
    return rules


def _switches_of(holder: Row) -> set[Row]:
    """Return the holder, and the switches in which a port group has ports."""
    if holder.table == SWITCH:
        return {holder}
    return {holder, *holder.view.find(SWITCH, "ports", holder["ports"])}
