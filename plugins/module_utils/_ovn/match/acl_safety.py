# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a change that would leave an unsafe set of ACLs.

The server runs the change in a transaction that is then aborted, so check mode sees the same ACLs as the real run.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from typing import Any, NamedTuple
from uuid import uuid4

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import MANY, MANY_UUIDS, Client, Select, guard
from .acl_conflicts import AclRule, contradictions, unprotected
from .lexer import SET, NumberToken, tokens
from .parser import excerpt
from .satisfiable import Contents
from .tree import Name

NO_DEFAULT, CONTRADICTING = "no_default_drop", "contradicting_rules"
CHECKS = (NO_DEFAULT, CONTRADICTING)
SWITCHES, GROUPS = "Logical_Switch", "Port_Group"
_HOLDER = ("_uuid", "name", "acls", "ports")
_ACL = ("direction", "priority", "match", "tier", "action", "name", "options")
_SHOWN = 10  # problems in a message, and ACLs in one problem

Operation = dict[str, Any]
Row = dict[str, Any]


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
    before: list[str] = []
    while True:
        preview = Preview(client, operations)
        touched = _touched(operations)
        changed = {
            holder.uuid for holder in preview.holders if holder.uuid in touched or not touched.isdisjoint(holder.acls)
        }
        checked = changed.union(holders)
        scopes = [scope for scope in _scopes(preview.holders) if any(holder.uuid in checked for holder in scope)]
        acls = preview.acls(uuid for holder in _distinct(scopes) for uuid in holder.acls)
        problems = list(_problems(preview, scopes, acls, checked, checks))
        if not problems:
            new = {operation.get("uuid") for operation in operations}
            affected = _distinct(scope for scope in scopes if any(holder.uuid in changed for holder in scope))
            return [guard for holder in affected if holder.uuid not in new for guard in preview.unchanged(holder, acls)]
        if problems == before:  # problems found once may come from a write between two reads
            more = f"; and {len(problems) - _SHOWN} more" if len(problems) > _SHOWN else ""
            raise InvalidValue(
                f"{'; '.join(problems[:_SHOWN])}{more}", option="refuse", table="ACL", details="\n".join(problems)
            )
        before = problems


class Preview:
    """The switches, port groups and ACLs as the operations will leave them.

    :param operations: their new rows get fixed uuids, so that every query finds the same ones.
    """

    def __init__(self, client: Client, operations: list[Operation]) -> None:
        for operation in operations:
            if operation["op"] == "insert":
                operation.setdefault("uuid", str(uuid4()))
        self._client = client
        self._operations = operations
        self._acl = tuple(name for name in _ACL if client.schema.has("ACL", name))
        tables = (SWITCHES, GROUPS)
        *holders, settings = self._select(
            *(Select(table, (), _HOLDER) for table in tables), Select("NB_Global", (), ("options",))
        )
        self.holders = [AclHolder(table, *row.values()) for table, rows in zip(tables, holders) for row in rows]
        self.drops_by_default = any(row["options"].get("default_acl_drop") == "true" for row in settings)

    def acls(self, uuids: Iterable[str]) -> dict[str, Row]:
        """ACLs by uuid."""
        return self._find("ACL", "_uuid", uuids, MANY_UUIDS, self._acl)

    def ports(self, names: Iterable[str]) -> dict[str, str]:
        """The uuids of ports, by name."""
        return {
            name: row["_uuid"]
            for name, row in self._find("Logical_Switch_Port", "name", names, MANY, ("_uuid",)).items()
        }

    def sets(self, names: Iterable[str]) -> dict[str, list[NumberToken]]:
        """The addresses of address sets, by name."""
        found = self._find("Address_Set", "name", names, MANY, ("addresses",))
        return {name: [tokens(address)[0].value for address in row["addresses"]] for name, row in found.items()}

    def unchanged(self, holder: AclHolder, acls: dict[str, Row]) -> Iterator[Operation]:
        """Guards that fail if another client changes the ACLs of a switch or port group."""
        yield self._guard(holder.table, holder.uuid, {"acls": holder.acls})
        for uuid in holder.acls:
            if uuid in acls:
                yield self._guard("ACL", uuid, {name: acls[uuid][name] for name in self._acl})

    def _guard(self, table: str, uuid: str, values: Row) -> Operation:
        wire = {name: self._client.schema.column(table, name).to_wire(value) for name, value in values.items()}
        return guard(Select(table, (("_uuid", "==", ["uuid", uuid]),), tuple(values)), [wire])

    def _find(self, table: str, key: str, values: Iterable[str], many: int, columns: tuple[str, ...]) -> dict[str, Row]:
        """Rows by their key: one select each, or the whole table if there are more than `many`."""
        wanted = set(values)
        wheres = (
            [((key, "==", ["uuid", value] if key == "_uuid" else value),) for value in wanted]
            if len(wanted) <= many
            else [()]
        )
        return {
            row[key]: row
            for rows in self._select(*(Select(table, where, (key, *columns)) for where in wheres))
            for row in rows
            if row[key] in wanted
        }

    def _select(self, *selects: Select) -> Iterator[list[Row]]:
        schema = self._client.schema
        for select, wires in zip(selects, self._client.preview(self._operations, *selects) if selects else ()):
            natives = [(name, schema.column(select.table, name).to_native) for name in select.columns]
            yield [{name: to_native(wire[name]) for name, to_native in natives} for wire in wires]


def _touched(operations: list[Operation]) -> set[str]:
    """The uuids of the rows that gain or lose ACLs, and of the ACLs that change."""
    found = set()
    for operation in operations:
        if operation["op"] == "insert":
            if "acls" in operation["row"]:
                found.add(operation["uuid"])
        elif operation["table"] == "ACL" or any(mutation[0] == "acls" for mutation in operation.get("mutations", ())):
            found.add(operation["where"][0][2][1])
    return found


def _scopes(holders: list[AclHolder]) -> Iterable[Scope]:
    """One scope for each switch, and one for each port group without ports."""
    found = {holder.uuid: [holder] for holder in holders if holder.table == SWITCHES}
    switch_of = {port: holder.uuid for holder in holders if holder.table == SWITCHES for port in holder.ports}
    for holder in holders:
        if holder.table == GROUPS and holder.acls:
            for uuid in {switch_of[port] for port in holder.ports if port in switch_of} or {holder.uuid}:
                found.setdefault(uuid, []).append(holder)
    return found.values()


def _distinct(scopes: Iterable[Scope]) -> Iterable[AclHolder]:
    """The switches and port groups of all scopes, each once."""
    return {holder.uuid: holder for scope in scopes for holder in scope}.values()


def _problems(
    preview: Preview, scopes: list[Scope], acls: dict[str, Row], checked: Collection[str], checks: Collection[str]
) -> Iterable[str]:
    """A message for each unsafe combination of ACLs."""
    checks = [check for check in checks if check != NO_DEFAULT or not preview.drops_by_default]
    # A port group without ports is checked as if it had one.
    groups = {
        holder.name: frozenset(holder.ports or [f"@{holder.name}"])
        for holder in preview.holders
        if holder.table == GROUPS
    }
    rules = _rules(scopes, acls, Contents(groups))
    scopes = [scope for scope in scopes if any(_unsafe(scope, rules, checked, checks))]
    if not scopes:
        return ()
    # Addresses and ports are read only for these scopes: with them, a match can exclude more packets.
    comparisons = [
        comparison
        for holder in _distinct(scopes)
        for rule in rules[holder.uuid]
        for comparison in rule.expression.comparisons
    ]
    constants = {constant for comparison in comparisons for constant in comparison.constants}
    ports = {name: name for name in constants if isinstance(name, str)}
    sets = {name.name for name in constants if isinstance(name, Name) and name.kind == SET}
    rules = _rules(scopes, acls, Contents(groups, {**ports, **preview.ports(ports)}, preview.sets(sets)))
    return dict.fromkeys(problem for scope in scopes for problem in _unsafe(scope, rules, checked, checks))


def _rules(scopes: Iterable[Scope], acls: dict[str, Row], contents: Contents) -> Rules:
    found: Rules = {}
    for holder in _distinct(scopes):
        found[holder.uuid] = []
        for uuid in holder.acls:
            # OVN skips an invalid match too; another client may have removed the ACL
            with suppress(ValueError, KeyError):
                found[holder.uuid].append(AclRule(holder.uuid, uuid, acls[uuid], contents))
    return found


def _unsafe(scope: Scope, rules: Rules, checked: Collection[str], checks: Collection[str]) -> Iterator[str]:
    """A message for each unsafe combination in one scope."""
    names = {holder.uuid: f"{'switch' if holder.table == SWITCHES else 'port group'} {holder.name}" for holder in scope}
    everything = [rule for holder in scope for rule in rules[holder.uuid]]
    for pair in contradictions(everything) if CONTRADICTING in checks else ():
        if any(rule.holder in checked for rule in pair):
            one, other = sorted(f"{_label(rule)} of {names[rule.holder]}" for rule in pair)
            yield (
                f"{CONTRADICTING}: {one} and {other} have the same priority and can match the same packets; "
                "OVN then applies either of them. Give them different priorities, "
                "or make their matches exclude each other"
            )
    allowing: dict[tuple[str, str], list[str]] = {}
    for rule in unprotected(everything, checked) if NO_DEFAULT in checks else ():
        allowing.setdefault((rule.holder, rule.direction), []).append(_label(rule))
    for (holder, _direction), labels in allowing.items():
        more = f" and {len(labels) - _SHOWN} more" if len(labels) > _SHOWN else ""
        yield (
            f"{NO_DEFAULT}: {names[holder]} allows {', '.join(labels[:_SHOWN])}{more}, "
            "but no ACL drops the other packets; OVN allows packets that match no ACL. "
            "Add an ACL of lower priority with action drop and a match that covers all of these, "
            "or set default_acl_drop in the options of nb_global"
        )


def _label(rule: AclRule) -> str:
    name = f" ({rule.name})" if rule.name else ""
    return f"{rule.direction} {rule.priority} '{excerpt(rule.match)}' {rule.action}{name}"
