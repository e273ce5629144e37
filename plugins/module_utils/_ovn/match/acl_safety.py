# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a change that would leave an unsafe set of ACLs.

The check uses a view of the database after the change, so check mode sees the same ACLs as the real run.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from itertools import chain
from typing import Any, NamedTuple
from uuid import uuid4

from ..._base.errors import InvalidValue
from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client, Select, guard
from ..._base.ovsdb.query import all_rows, by_uuid, including
from ..._base.ovsdb.view import View
from ..._base.text import few, few_lines
from .acl_conflicts import AclRule, contradictions, unprotected
from .acl_terms import CONTRADICTING, NO_DEFAULT
from .lexer import SET, tokens
from .parser import excerpt
from .satisfiable import Contents
from .tree import Name

SWITCHES = "Logical_Switch"
GROUPS = "Port_Group"
ACL_COLUMNS = ("direction", "priority", "match", "tier", "action", "name", "options")
_COLUMNS = {
    SWITCHES: ("name", "acls", "ports"),
    GROUPS: ("name", "acls", "ports"),
    "ACL": ACL_COLUMNS,
    "Logical_Switch_Port": ("name",),
    "Address_Set": ("name", "addresses"),
    "NB_Global": ("options",),
}
_SHOWN = 10  # problems in a message, and ACLs in one problem

Acls = dict[str, dict[str, Any]]  # their columns, by uuid


class AclHolder(NamedTuple):
    """A switch or port group, which can hold ACLs."""

    table: str
    uuid: str
    name: str
    acls: list[str]
    ports: list[str]


Scope = list[AclHolder]  # a switch and the port groups with ports on it: OVN evaluates all their ACLs together
Rules = dict[str, list[AclRule]]  # by the uuid of the holder


def check_acls(
    client: Client, operations: list[Operation], holders: Iterable[str], checks: Collection[str]
) -> list[Operation]:
    """Check the ACLs as the operations will leave them.

    :param holders: the uuids of switches and port groups that are checked even if the operations do not change their
        ACLs.
    :param checks: some of `CHECKS`.
    :return: guards to send after the operations. They fail if another client changes the ACLs in the meantime.
    :raises InvalidValue: names the unsafe ACLs, the reason and the remedy.
    """
    for operation in operations:
        if operation["op"] == "insert" and operation["table"] == "ACL":
            operation.setdefault("uuid", str(uuid4()))  # for the guards
    changes = Changes(client.schema, operations)
    earlier_problems: list[str] = []
    while True:
        view = View(client, _COLUMNS, changes)
        all_holders = _read_holders(view)
        changed = _changed_holders(all_holders, changes)
        checked = changed.union(holders)
        scopes = _with_one_of(_scopes(all_holders), checked)
        acls = _read_acls(view, scopes)
        problems = _problems(view, all_holders, scopes, acls, checked, checks)
        if not problems:
            return list(_guards(changes, _with_one_of(scopes, changed), acls))
        if problems == earlier_problems:  # problems found once may come from a write between two reads
            shown = "; ".join(few_lines(problems, _SHOWN))
            raise InvalidValue(shown, option="refuse", table="ACL", details="\n".join(problems))
        earlier_problems = problems


def _read_holders(view: View) -> list[AclHolder]:
    """Return all switches and port groups."""
    switches, groups, _settings = view.search_uuids(all_rows(SWITCHES), all_rows(GROUPS), all_rows("NB_Global"))
    holders = []
    for table, uuids in ((SWITCHES, switches), (GROUPS, groups)):
        for uuid, row in view.values(table, uuids).items():
            holders.append(AclHolder(table, uuid, row.get("name", ""), row.get("acls", []), row.get("ports", [])))
    return holders


def _read_acls(view: View, scopes: list[Scope]) -> Acls:
    """Return the ACLs of some scopes, each with all columns that the server has."""
    uuids: set[str] = set()
    for holder in _distinct(scopes):
        uuids.update(holder.acls)
    schema = view.schema
    empty = {name: schema.column("ACL", name).empty for name in ACL_COLUMNS if schema.has("ACL", name)}
    return {uuid: {**empty, **row} for uuid, row in view.values("ACL", uuids).items()}


def _changed_holders(holders: list[AclHolder], changes: Changes) -> set[str]:
    """Return the uuids of the switches and port groups that gain or lose ACLs, or whose ACLs change."""
    changed: set[str] = set()
    for table in (SWITCHES, GROUPS):
        changed.update(changes.assigned(table, "acls"), changes.updated_in(table, "acls"))
    changed_acls = changes.deleted("ACL").union(changes.updated("ACL"))
    return {holder.uuid for holder in holders if holder.uuid in changed or not changed_acls.isdisjoint(holder.acls)}


def _guards(changes: Changes, scopes: list[Scope], acls: Acls) -> Iterator[Operation]:
    """Return the guards that fail if another client changes the ACLs of the existing holders in some scopes."""
    new_uuids = {name: insert["uuid"] for name, insert in changes.inserted("ACL").items()}

    def unchanged(table: str, uuid: str, values: dict[str, Any]) -> Operation:
        wire = {name: changes.schema.column(table, name).to_wire(value) for name, value in values.items()}
        return guard(Select(table, by_uuid(new_uuids.get(uuid, uuid)), tuple(values)), [wire])

    for holder in _distinct(scopes):
        if holder.uuid in changes.inserted(holder.table):
            continue
        yield unchanged(holder.table, holder.uuid, {"acls": [new_uuids.get(uuid, uuid) for uuid in holder.acls]})
        for uuid in holder.acls:
            if uuid in acls:
                yield unchanged("ACL", uuid, acls[uuid])


def _scopes(holders: list[AclHolder]) -> Iterable[Scope]:
    """Return one scope for each switch, and one for each port group without ports."""
    scopes = {}
    switch_of: dict[str, str] = {}
    for holder in holders:
        if holder.table == SWITCHES:
            scopes[holder.uuid] = [holder]
            switch_of.update(dict.fromkeys(holder.ports, holder.uuid))
    for holder in holders:
        if holder.table == GROUPS and holder.acls:
            switches = {switch_of[port] for port in holder.ports if port in switch_of}
            for uuid in switches or {holder.uuid}:
                scopes.setdefault(uuid, []).append(holder)
    return scopes.values()


def _with_one_of(scopes: Iterable[Scope], uuids: set[str]) -> list[Scope]:
    """Return the scopes that contain one of some switches and port groups."""
    return [scope for scope in scopes if any(holder.uuid in uuids for holder in scope)]


def _distinct(scopes: Iterable[Scope]) -> Iterable[AclHolder]:
    """Return the switches and port groups of all scopes, each once."""
    return {holder.uuid: holder for holder in chain.from_iterable(scopes)}.values()


def _problems(
    view: View,
    holders: list[AclHolder],
    scopes: list[Scope],
    acls: Acls,
    checked: Collection[str],
    checks: Collection[str],
) -> list[str]:
    """Return a message for each unsafe combination of ACLs."""
    if any(row.options.get("default_acl_drop") == "true" for row in view.all("NB_Global")):
        checks = set(checks) - {NO_DEFAULT}
    groups = {}
    for holder in holders:
        if holder.table == GROUPS:  # one without ports is checked as if it had one
            groups[holder.name] = frozenset(holder.ports or [f"@{holder.name}"])
    rules = _rules(scopes, acls, Contents(groups))
    suspects = [scope for scope in scopes if any(_unsafe(scope, rules, checked, checks))]
    if not suspects:
        return []
    # Addresses and ports are read only for these scopes: with them, a match can exclude more packets.
    of_suspects = chain.from_iterable(rules[holder.uuid] for holder in _distinct(suspects))
    rules = _rules(suspects, acls, read_contents(view, groups, of_suspects))
    problems: list[str] = []
    for scope in suspects:
        problems += _unsafe(scope, rules, checked, checks)
    return list(dict.fromkeys(problems))


def read_contents(view: View, groups: dict[str, frozenset[str]], rules: Iterable[AclRule]) -> Contents:
    """Return the port groups, with the ports and address sets that some rules name."""
    constants: set[Any] = set()
    for rule in rules:
        for comparison in rule.expression.comparisons:
            constants.update(comparison.constants)
    port_names = [constant for constant in constants if isinstance(constant, str)]
    set_names = [constant.name for constant in constants if isinstance(constant, Name) and constant.kind == SET]
    ports, address_sets = view.search(
        including("Logical_Switch_Port", "name", port_names), including("Address_Set", "name", set_names)
    )
    port_uuids = {name: name for name in port_names}  # a missing port differs from all others
    port_uuids.update({port.name: port.uuid for port in ports})
    addresses = {row.name: [tokens(address)[0].value for address in row.addresses] for row in address_sets}
    return Contents(groups, port_uuids, addresses)


def _rules(scopes: Iterable[Scope], acls: Acls, contents: Contents) -> Rules:
    rules: Rules = {}
    for holder in _distinct(scopes):
        rules[holder.uuid] = []
        for uuid in holder.acls:
            # OVN skips an invalid match too; another client may have removed the ACL
            with suppress(ValueError, KeyError):
                rules[holder.uuid].append(AclRule(holder.uuid, uuid, acls[uuid], contents))
    return rules


def _unsafe(scope: Scope, rules: Rules, checked: Collection[str], checks: Collection[str]) -> Iterator[str]:
    """Return a message for each unsafe combination in one scope."""
    names = {}
    all_rules = []
    for holder in scope:
        names[holder.uuid] = f"{'switch' if holder.table == SWITCHES else 'port group'} {holder.name}"
        all_rules += rules[holder.uuid]
    if CONTRADICTING in checks:
        yield from _contradicting(all_rules, checked, names)
    if NO_DEFAULT in checks:
        yield from _without_default(all_rules, checked, names)


def _contradicting(rules: list[AclRule], checked: Collection[str], names: dict[str, str]) -> Iterator[str]:
    for pair in contradictions(rules):
        if any(rule.holder in checked for rule in pair):
            first, second = sorted(f"{acl_label(rule)} of {names[rule.holder]}" for rule in pair)
            yield (
                f"{CONTRADICTING}: {first} and {second} have the same priority and can match the same packets; "
                "OVN then applies either of them. Give them different priorities, "
                "or make their matches exclude each other"
            )


def _without_default(rules: list[AclRule], checked: Collection[str], names: dict[str, str]) -> Iterator[str]:
    allowing: dict[tuple[str, str], list[str]] = {}
    for rule in unprotected(rules, checked):
        allowing.setdefault((rule.holder, rule.direction), []).append(acl_label(rule))
    for (holder, _direction), labels in allowing.items():
        yield (
            f"{NO_DEFAULT}: {names[holder]} allows {few(labels, _SHOWN)}, "
            "but no ACL drops the other packets; OVN allows packets that match no ACL. "
            "Add an ACL of lower priority with action drop and a match that covers all of these, "
            "or set default_acl_drop in the options of nb_global"
        )


def acl_label(rule: AclRule) -> str:
    """Return an ACL for messages."""
    name = f" ({rule.name})" if rule.name else ""
    return f"{rule.direction} {rule.priority} '{excerpt(rule.match)}' {rule.action}{name}"
