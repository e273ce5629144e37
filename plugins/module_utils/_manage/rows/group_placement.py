# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the switches that skip a rule because one of its port groups has no port there.

OVN skips such a rule even if packets can match without the group.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import all_rows, including
from ..._base.ovsdb.view import Row, View
from ..._base.text import few
from ..._ovn.match.holders import GROUP, SWITCH

_CHOICE = re.compile(r"\|\||!|\{[^}]*@")  # with one of these, packets can match without one of the port groups
_COLUMNS = {SWITCH: ("name", "ports", "acls", "qos_rules"), GROUP: ("name", "ports", "acls")}


class GroupPlacement:
    """The switches in which each port group has ports, and those in which each rule applies."""

    def __init__(self, view: View) -> None:
        switches, groups = view.search(all_rows(SWITCH), all_rows(GROUP))
        for column in _COLUMNS[SWITCH]:
            view.read(switches, column)
        for column in _COLUMNS[GROUP]:
            view.read(groups, column)

        switch_of_port: dict[str, Row] = {}
        self._switches_of_rule: dict[str, set[Row]] = {}
        for switch in switches:
            switch_of_port.update(dict.fromkeys(switch["ports"], switch))
            for uuid in switch["acls"] + switch["qos_rules"]:
                self._switches_of_rule[uuid] = {switch}
        self.switches_of_group: dict[str, set[Row]] = {}
        for group in groups:
            placed = {switch_of_port[port] for port in group["ports"] if port in switch_of_port}
            self.switches_of_group[group.name] = placed
            self._switches_of_rule.update(dict.fromkeys(group["acls"], placed))

    def switches_without(self, group: str, rule: Row) -> set[Row]:
        """Return the switches of a rule in which a port group has no port."""
        return self._switches_of_rule.get(rule.uuid, set()) - self.switches_of_group.get(group, set())


def needed_groups(match: str) -> list[str]:
    """Return the port groups without whose ports OVN skips a match that packets can fit nevertheless."""
    if "@" not in match or not _CHOICE.search(match):
        return []
    from ..._ovn.match.contents import parsed
    from ..._ovn.match.warnings import needing_ports

    expression = parsed(match)
    return list(needing_ports(expression)) if expression else []


def rules_without_ports(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Warn about the new matches of ACLs and QoS rules that some switches skip."""
    written = {*changes.assigned("ACL", "match").values(), *changes.assigned("QoS", "match").values()}
    matches = list(filter(needed_groups, written))
    if not matches:
        return
    from ..._ovn.match.parser import excerpt

    view = View(client, {**_COLUMNS, "ACL": ("match",), "QoS": ("match",)}, changes)
    placement = GroupPlacement(view)
    acls, qos_rules = view.search(including("ACL", "match", matches), including("QoS", "match", matches))
    skipping: dict[tuple[str, str], set[Row]] = {}
    for rule in acls + qos_rules:
        for group in needed_groups(rule.match):
            lacking = placement.switches_without(group, rule)
            if lacking and placement.switches_of_group.get(group):  # an empty group has a warning of its own
                skipping.setdefault((group, rule.match), set()).update(lacking)

    for (group, match), switches in sorted(skipping.items()):
        where = few(sorted(f'"{switch.name}"' for switch in switches), 1)
        yield Diagnostic(
            "port_group_not_in_switch",
            f"port group {group}",
            f'has no port in switch {where}, so OVN skips the whole rule "{excerpt(match)}" there',
            "write a rule for each port group",
        )
