# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ACLs and routing policies that should drop packets, but that OVN would skip after a change."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cached_property, lru_cache
from typing import NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import including
from ..._base.ovsdb.view import Row, View
from ..._ovn import marks
from ..._ovn.match.acl_terms import STOPS
from ..._ovn.match.contents import parsed
from ..._ovn.match.holders import GROUP, SWITCH, holder_label, holders_of
from ..._ovn.match.lexer import SET
from ..._ovn.match.locality import sender_groups
from ..._ovn.match.parser import excerpt
from ..._ovn.match.sender_groups import SenderGroups
from ..._ovn.match.set_types import needed_kinds
from ..._ovn.match.task import MONITOR_SET, form_of, group_of, sets_in
from ..._ovn.match.tree import Expression, Name, Or
from ..._ovn.match.warnings import mentioned, unmatched_packets
from ..._ovn.network.names import internal_group_of
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.syntax import kind
from .group_placement import GroupPlacement, needed_groups

ADDRESS_SET = "Address_Set"
POLICY = "Logical_Router_Policy"
PORT = "Logical_Switch_Port"
_DROP_RULES = (("ACL", "drop"), ("ACL", "reject"), (POLICY, "drop"))
_COLUMNS = {
    "ACL": ("match", "action", "direction"),
    POLICY: ("match", "action"),
    ADDRESS_SET: ("name",),
    GROUP: ("name",),
    SWITCH: ("name",),
}


class Reason(NamedTuple):
    """Why OVN does not apply a rule."""

    problem: str
    remedy: str = ""


def skipped_drop_rules(
    client: Client, changes: Changes, checks_matches: bool, is_incomplete: bool
) -> Iterator[Diagnostic]:
    """Return a warning for each drop rule that OVN would skip for a reason that it did not have before.

    :param checks_matches: include the rules that the changes write.
    :param is_incomplete: check mode has assumed a missing row, so earlier tasks may also create the missing sets.
    """
    view = View(client, _COLUMNS, changes)
    rules = [*_rules_of_changed_sets(client, view), *_rules_of_growing_groups(view)]
    written = _written_rules(view)
    if checks_matches:
        rules += written
    else:
        rules = list(set(rules).difference(written))
    rules = [rule for rule in dict.fromkeys(rules) if rule.action in STOPS]

    after = _Judge(client, view, rules, is_incomplete)
    reasons = {rule: list(after.reasons(rule)) for rule in rules}
    skipped = [rule for rule in rules if reasons[rule]]
    if not skipped:
        return

    earlier = _unchanged_rules(view.before(), skipped)
    before = _Judge(client, view.before(), earlier.values(), is_incomplete)
    holders = holders_of(view, skipped)
    for rule in skipped:
        known = set(before.reasons(earlier[rule.uuid])) if rule.uuid in earlier else set()
        place = f" of {holder_label(holders[rule.uuid])}" if rule.uuid in holders else ""
        for reason in reasons[rule]:
            if reason not in known:
                message = f"this {rule.action} rule{place} would let its packets pass: {reason.problem}"
                yield Diagnostic("drop_rule_skipped", f'"{excerpt(rule.match)}"', message, reason.remedy)


def _written_rules(view: View) -> list[Row]:
    return [*view.get("ACL", view.changes.written("ACL")), *view.get(POLICY, view.changes.written(POLICY))]


def _unchanged_rules(before: View, rules: list[Row]) -> dict[str, Row]:
    """Return the earlier state of the rules that already dropped packets with the same match, by uuid."""
    matches = {rule.uuid: rule.match for rule in rules}
    unchanged = {}
    for table in ("ACL", POLICY):
        for old in before.get(table, [rule.uuid for rule in rules if rule.table == table]):
            if old.action in STOPS and old.match == matches[old.uuid]:
                unchanged[old.uuid] = old
    return unchanged


def _rules_of_changed_sets(client: Client, view: View) -> list[Row]:
    """Return the drop rules that name a set or group which disappears, gets another type, or loses a port."""
    gone = {*_lost_names(view, ADDRESS_SET), *_lost_names(view, GROUP), *_retyped_sets(view)}
    shrinking = _shrinking_groups(view)
    if not gone and not shrinking:
        return []
    selects = [Select(table, (("action", "==", action),), ("_uuid", "match")) for table, action in _DROP_RULES]
    rules = []
    for select, wires in zip(selects, client.select(*selects)):
        uuids = []
        for wire in wires:
            names = set(sets_in(wire["match"]))
            if names & gone or (names & shrinking and needed_groups(wire["match"])):
                uuids.append(wire["_uuid"][1])
        rules += view.get(select.table, uuids)
    return rules


def _lost_names(view: View, table: str) -> set[tuple[str, str]]:
    """Return the table and name of each row that is removed or renamed."""
    uuids = [*view.changes.deleted(table), *view.changes.updated_in(table, "name")]
    return {(table, row.name) for row in view.before().get(table, uuids)}


def _retyped_sets(view: View) -> Iterator[tuple[str, str]]:
    uuids = view.changes.updated_in(ADDRESS_SET, "addresses")
    old_kinds = {row.uuid: _kind_of(row) for row in view.before().get(ADDRESS_SET, uuids)}
    for row in view.get(ADDRESS_SET, uuids):
        if _kind_of(row) not in (None, old_kinds.get(row.uuid)):
            yield ADDRESS_SET, row.name


def _kind_of(address_set: Row) -> Optional[str]:
    return kind(address_set.addresses[0]) if address_set.addresses else None


def _shrinking_groups(view: View) -> set[tuple[str, str]]:
    """Return the table and name of each port group that loses a port, or whose port leaves its switch."""
    changes = view.changes
    before = view.before()
    ports: list[str] = []
    for taken_out in changes.taken_out(SWITCH, "ports").values():
        ports += taken_out
    for switch in before.get(SWITCH, changes.deleted(SWITCH)):
        ports += switch["ports"]
    groups = before.get(GROUP, [*changes.taken_out(GROUP, "ports"), *changes.assigned(GROUP, "ports")])
    if ports:
        groups += before.find(GROUP, "ports", ports)
    return {(GROUP, group.name) for group in groups}


def _rules_of_growing_groups(view: View) -> list[Row]:
    """Return the ACLs of the existing port groups that gain ports, and so may reach further switches."""
    growing = view.changes.added(GROUP, "ports").keys() - view.changes.inserted(GROUP).keys()
    return [rule for rule in view.follow(view.get(GROUP, growing), "acls") if needed_groups(rule.match)]


@lru_cache(maxsize=4096)
def _reasons_in_match(form: str, direction: Optional[str]) -> list[Reason]:
    """Return the reasons that do not depend on other rows. A routing policy has no direction."""
    expression = parsed(form)
    if expression is None:
        return []
    warnings = unmatched_packets(expression, direction, in_router=direction is None)
    return [Reason(warning.message, warning.remedy) for warning in warnings]


def _relies_on_sender_groups(rule: Row, expression: Expression) -> bool:
    """Whether a to-lport rule is meant to select senders by their port group, without another rule's help."""
    groups = sender_groups(expression)
    if not groups or marks.RULE in rule.external_ids:  # a deny rule has another ACL for the senders' addresses
        return False
    if internal_group_of(rule.external_ids.get(OWNER_KEY), groups[0]):  # from the export of a network
        return False
    return not _is_for_both_directions(expression)


def _is_for_both_directions(expression: Expression) -> bool:
    """Whether a match has the form `inport == @web || outport == @web`, which Incus writes for either direction."""
    comparisons = expression.comparisons
    if not isinstance(expression.tree, Or) or {cmp.field.name for cmp in comparisons} != {"inport", "outport"}:
        return False
    return len({cmp.constants for cmp in comparisons}) == 1


class _Judge:
    """Finds the reasons why OVN skips some rules in one view."""

    def __init__(self, client: Client, view: View, rules: Iterable[Row], is_incomplete: bool) -> None:
        self._client = client
        self._view = view
        self._is_incomplete = is_incomplete
        names: dict[str, set[str]] = {ADDRESS_SET: set(), GROUP: set()}
        for rule in rules:
            for table, name in sets_in(rule.match):
                names[table].add(name)
        sets, groups = view.search(
            including(ADDRESS_SET, "name", names[ADDRESS_SET]), including(GROUP, "name", names[GROUP])
        )
        self._sets = {row.name: row for row in sets}
        self._groups = {row.name: row for row in groups}

    def reasons(self, rule: Row) -> Iterator[Reason]:
        """Return the reasons for one of the rules."""
        form = form_of(rule.match)
        expression = parsed(form)
        if expression is None:
            return
        direction = rule.direction if rule.table == "ACL" else None
        yield from _reasons_in_match(form, direction)
        if not self._is_incomplete:
            yield from self._missing_sets(expression)
        yield from self._wrong_types(expression)
        if direction:
            yield from self._groups_without_ports(rule)
        if direction == "to-lport" and _relies_on_sender_groups(rule, expression):
            for warning in self._senders.warnings(parsed(rule.match) or expression):
                yield Reason(warning.message, warning.remedy)

    def _missing_sets(self, expression: Expression) -> Iterator[Reason]:
        for name in dict.fromkeys(mentioned(expression)):
            if not self._exists(name):
                noun = "address set" if name.kind == SET else "port group"
                remedy = f"check the spelling, or create the {noun} first"
                if self._exists_in_database(name):
                    remedy = "remove or change the rule first"
                yield Reason(f"OVN skips it without the {noun} {name.name}", remedy)

    def _exists_in_database(self, name: Name) -> bool:
        rows = sets_in(f"{name.kind}{name.name}")
        return any(self._view.before().find(table, "name", [row_name]) for table, row_name in rows)

    def _exists(self, name: Name) -> bool:
        if name.kind != SET:
            return name.name in self._groups
        return name.name in self._sets or name.name == MONITOR_SET or group_of(name.name) in self._groups

    def _wrong_types(self, expression: Expression) -> Iterator[Reason]:
        for name, wanted in dict.fromkeys(needed_kinds(expression)):
            actual = self._kind_of_set(name)
            if actual not in (None, wanted):
                yield Reason(f"it needs {wanted}, but the address set {name} has {actual}", "use one set for each type")

    def _kind_of_set(self, name: str) -> Optional[str]:
        if name in self._sets:
            return _kind_of(self._sets[name])
        if group_of(name):
            return f"IPv{name[-1]} addresses"
        return None

    def _groups_without_ports(self, rule: Row) -> Iterator[Reason]:
        for group in sorted(self._groups.keys() & needed_groups(rule.match)):
            for switch in sorted(row.name for row in self._placement.switches_without(group, rule)):
                yield Reason(
                    f'OVN skips it in switch "{switch}", where the port group {group} has no port',
                    "write a rule for each port group",
                )

    @cached_property
    def _placement(self) -> GroupPlacement:
        return GroupPlacement(self._view)

    @cached_property
    def _senders(self) -> SenderGroups:
        types = {}
        for port in self._view.get(PORT, self._view.changes.written(PORT)):
            types[port.name] = types[port.uuid] = port.type
        members = {name: group["ports"] for name, group in self._groups.items()}
        return SenderGroups(self._client, members, types)
