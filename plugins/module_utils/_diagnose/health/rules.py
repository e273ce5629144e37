# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules whose match OVN cannot parse. ovn-controller ignores them, and only writes to its log."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ..._base.ovsdb.client import Client, Select
from ..._ovn.match.check import KnownSets, MatchError, check
from ..._ovn.match.parser import excerpt
from ..._ovn.match.task import form_of, sets_in
from ..._ovn.network.rule_marks import marked_rule
from ..._ovn.southbound.read import Row, all_rows, native_rows
from ..._ovn.tables.releases import release
from .records import UnparsableRule

_SETS = Select("Address_Set", (), ("name", "addresses"))
_GROUPS = Select("Port_Group", (), ("name", "ports"))
_COLUMNS = ("_uuid", "name", "match", "external_ids")


class _RuleTable(NamedTuple):
    """A table with matches, and the `column` of the `parents` that has its rows."""

    name: str
    noun: str
    parents: tuple[str, ...]
    column: str


_TABLES = (
    _RuleTable("ACL", "ACL", ("Logical_Switch", "Port_Group"), "acls"),
    _RuleTable("QoS", "QoS rule", ("Logical_Switch",), "qos_rules"),
    _RuleTable("Logical_Router_Policy", "policy", ("Logical_Router",), "policies"),
    _RuleTable("NAT", "NAT rule", ("Logical_Router",), "nat"),
)


def unparsable_rules(northbound: Client) -> Iterator[UnparsableRule]:
    """Yield each ignored rule, once for each switch, port group or router that has it."""
    selects = [Select(table.name, (), _COLUMNS) for table in _TABLES]
    sets, groups, *rules = native_rows(northbound, _SETS, _GROUPS, *selects)
    known = _known_sets(sets, groups)
    version = release(northbound.schema.name, northbound.schema.version)
    for table, rows in zip(_TABLES, rules):
        broken = dict(_broken(table, rows, known, version))
        if not broken:
            continue
        for parent in all_rows(northbound, *(Select(name, (), ("name", table.column)) for name in table.parents)):
            for uuid in broken.keys() & parent[table.column]:
                yield broken[uuid]._replace(parent=parent["name"])


def _known_sets(set_rows: list[Row], group_rows: list[Row]) -> KnownSets:
    """Return the sets and groups. One address of the right type stands for those in a set that ovn-northd fills."""
    sets = {"svc_monitor_mac": ["02:00:00:00:00:01"]}
    for group in group_rows:
        sets[f"{group['name']}_ip4"] = ["192.0.2.1"]
        sets[f"{group['name']}_ip6"] = ["2001:db8::1"]
    for row in set_rows:
        sets[row["name"]] = row["addresses"]
    return KnownSets(sets, {group["name"]: group["ports"] for group in group_rows})


def _broken(table: _RuleTable, rows: list[Row], known: KnownSets, version: str) -> Iterator[tuple[str, UnparsableRule]]:
    """Yield the rules without their parents, each with its uuid."""
    valid_forms = {""}  # a NAT rule needs no match
    for row in rows:
        match = row.get("match", "")
        form = form_of(match)
        if form in valid_forms:
            continue
        try:
            check(match, known, version)
        except MatchError as e:
            name = row.get("name") or f"({excerpt(match)})"
            yield row["_uuid"], UnparsableRule(f"{table.noun} {name}", "", e.reason, _waits_for_peer(row, known))
        else:
            valid_forms.add(form)


def _waits_for_peer(row: Row, known: KnownSets) -> bool:
    """Return whether a rule of the module network lacks a group. The module creates all but those of peers."""
    if marked_rule(row) is None:
        return False
    return any(table == _GROUPS.table and name not in known.groups for table, name in sets_in(row["match"]))
