# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the match expressions of one task: refuse those that OVN would skip, and warn about others."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.errors import InvalidValue, SchemaMismatch
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema
from ..tables.declare import Column, Entity
from ..tables.releases import needs, release
from .fields import Field
from .lexer import GROUP, SET
from .ports import NamedPorts
from .set_types import SetTypes
from .tree import Expression

_SETS, _GROUPS = "Address_Set", "Port_Group"
_KINDS = {_SETS: "address set", _GROUPS: "port group"}
_TABLES = {SET: _SETS, GROUP: _GROUPS}
_OF_ROUTERS = ("Logical_Router_Policy", "NAT")
_GROUP_SETS = ("_ip4", "_ip6")  # suffixes of the address sets that OVN creates for each port group
MONITOR_SET = "svc_monitor_mac"  # ovn-northd creates this set in the Southbound
_FINAL_COMMENT = "the // comment would hide what ovn-northd appends, so OVN skips the rule; write /* ... */ instead"
_SINGLY = 16  # up to this number of names, each gets its own select
_SET_OR_GROUP = re.compile(r"([$@])([A-Za-z_.][A-Za-z_.0-9]*)")

Name = tuple[str, str]  # a table and the name of a row


class _Use(NamedTuple):
    """Where a task has a match. In a map, `option` ends with the key."""

    option: str
    table: str
    column: str


class Matches:
    """The checks of a task's matches. It stores their warnings and names, but not the matches."""

    def __init__(self) -> None:
        self._warnings: list[Diagnostic] = []
        self._names: dict[Name, str] = {}  # with the option that first uses each
        # port groups without whose ports OVN would skip a match, with the first such match
        self._needing_ports: dict[str, str] = {}
        # fields that some release lacks, with the option that first uses each
        self._fields: dict[Field, _Use] = {}
        self._ports = NamedPorts()
        self._set_types = SetTypes()
        self.with_sender_groups: dict[str, Expression] = {}  # to-lport rules, by their labels
        # forms without warnings, with their direction, and whether they are in a router
        self._good: set[tuple[str, Optional[str], bool]] = set()

    def add(
        self, entity: Entity, column: Column, text: str, path: str, direction: Optional[str], key: str = ""
    ) -> None:
        """Check a match.

        :param path: the path of the row in the task, which precedes the option in messages.
        :param direction: the direction of the row.
        :param key: the key of the match in a map.
        :raises InvalidValue: OVN would reject the match.
        """
        if not text:
            return
        option = f"{path}{column.option}"
        place = f"{option}: {key}" if key else option
        where = f"{place}: "
        self._ports.add(text, where)
        in_router = entity.table in _OF_ROUTERS
        form = form_of(text), direction, in_router
        if form in self._good:
            return
        from .check import check  # a task without matches need not compile the parser
        from .locality import sender_groups
        from .normal_form import ends_in_comment
        from .parser import excerpt
        from .warnings import mentioned, needing_ports, warnings

        try:
            expression = check(text)
            if ends_in_comment(text):
                raise ValueError(f'"{excerpt(text)}": {_FINAL_COMMENT}')
        except ValueError as e:
            problem = f"{key}: {e}" if key else str(e)
            raise InvalidValue(
                problem, option=option, table=entity.table, column=column.name, details=repr(text)
            ) from e
        if expression is None:
            self._warnings.append(
                Diagnostic(
                    "match_not_checked",
                    f'{where}"{excerpt(text)}"',
                    "contains template variables and was not checked; only ovn-controller can expand them",
                )
            )
            return
        label = f'{where}"{excerpt(text)}"'
        doubts = [warning.within(label) for warning in warnings(expression, direction, in_router)]
        self._warnings += doubts
        if direction == "to-lport" and sender_groups(expression):
            self.with_sender_groups[label] = expression
        elif not doubts:
            self._good.add(form)
        self._set_types.add(expression, label)
        for name in mentioned(expression):
            self._names.setdefault((_TABLES[name.kind], name.name), label)
        if not in_router:
            for group in needing_ports(expression):
                self._needing_ports.setdefault(group, label)
        for comparison in expression.comparisons:
            if comparison.field.limited:
                self._fields.setdefault(comparison.field, _Use(place, entity.table, column.name))

    @property
    def sets(self) -> Mapping[Name, str]:
        """The address sets and port groups in the matches, with the option that first uses each.

        This includes the port groups whose address sets OVN creates.
        """
        groups = {}
        for (table, name), where in self._names.items():
            group = group_of(name)
            if table == _SETS and group:
                groups[_GROUPS, group] = where
        return {**groups, **self._names}

    def unsupported(self, schema: Schema) -> Iterator[SchemaMismatch]:
        """Return an error for each field that the server's release lacks."""
        server = release(schema.name, schema.version)
        if not server:
            return
        for field, use in self._fields.items():
            if not field.lacks(server):
                continue
            if server < field.since:
                reason = needs(schema.name, field.since, schema.version)
            else:
                reason = f"does not exist in OVN {server}; it was removed after OVN {field.until}"
            yield SchemaMismatch(
                f"the field {field.name} {reason}",
                option=use.option,
                table=use.table,
                column=use.column,
                object=field.name,
            )

    def warnings(
        self,
        client: Client,
        own: Collection[Name] = (),
        members: Optional[Mapping[Name, Sequence[str]]] = None,
        port_types: Optional[Mapping[str, str]] = None,
    ) -> list[Diagnostic]:
        """Return the warnings about all matches.

        :param own: names of rows that the task itself creates.
        :param members: the addresses of the address sets, and the ports of the port groups, that it writes.
        :param port_types: the types of the switch ports that it writes.
        """
        members = members or {}
        foreign = [name for name in self._names if name != (_SETS, MONITOR_SET) and not _is_among(name, own)]
        existing = _existing(client, foreign)
        messages = list(self._warnings)

        for table, name in foreign:
            if not _is_among((table, name), existing):
                label = self._names[table, name]
                messages.append(
                    Diagnostic(
                        "match_set_missing",
                        label,
                        f"there is no {_KINDS[table]} {name}; OVN skips the rule until it exists",
                    )
                )

        groups = [name for name in self._needing_ports if (_GROUPS, name) in own or (_GROUPS, name) in existing]
        for name in _empty(client, groups, members):
            label = self._needing_ports[name]
            messages.append(
                Diagnostic(
                    "match_port_group_empty",
                    label,
                    f"port group {name} has no ports; OVN skips the whole rule until it has one",
                )
            )

        sets = {name: addresses for (table, name), addresses in members.items() if table == _SETS}
        messages += self._set_types.warnings(client, sets)
        messages += self._ports.warnings(client, own)
        messages += self._about_senders(client, members, port_types or {})
        return messages

    def _about_senders(
        self, client: Client, members: Mapping[Name, Sequence[str]], port_types: Mapping[str, str]
    ) -> Iterator[Diagnostic]:
        if not self.with_sender_groups:
            return
        from .sender_groups import SenderGroups

        groups = {name: ports for (table, name), ports in members.items() if table == _GROUPS}
        senders = SenderGroups(client, groups, port_types)
        for label, expression in self.with_sender_groups.items():
            for warning in senders.warnings(expression):
                yield warning.within(label)


def form_of(text: str) -> str:
    """Return the match with numbers in place of port names.

    Large documents have many matches of one form, which need only one check.
    """
    if "\\" in text or "//" in text or "/*" in text:  # here a quote does not always delimit a string
        return text
    parts = text.split('"')
    numbers: dict[str, int] = {}
    parts[1:-1:2] = [str(numbers.setdefault(name, len(numbers))) for name in parts[1:-1:2]]  # those between quotes
    return '"'.join(parts)


def sets_in(text: str) -> Iterator[Name]:
    """Return the address sets and port groups that a match names, and the port groups behind the sets of OVN."""
    for sign, name in _SET_OR_GROUP.findall(text):
        if sign == "@":
            yield _GROUPS, name
            continue
        yield _SETS, name
        group = group_of(name)
        if group:
            yield _GROUPS, group


def group_of(name: str) -> Optional[str]:
    """Return the port group for which OVN would create an address set with this name."""
    return name[:-4] if name.endswith(_GROUP_SETS) else None


def _is_among(wanted: Name, names: Container[Name]) -> bool:
    """Whether a row is among the names, or is an address set that OVN creates for one of their port groups."""
    if wanted in names:
        return True
    table, name = wanted
    group = group_of(name)
    return table == _SETS and group is not None and (_GROUPS, group) in names


def _by_name(table: str, names: Collection[str], *conditions: tuple[str, str, Any]) -> list[Select]:
    """Return one select for each name, or one for the whole table if there are many."""
    if len(names) > _SINGLY:
        return [Select(table, conditions, ("name",))]
    return [Select(table, (("name", "==", name), *conditions), ("name",)) for name in names]


def _empty(client: Client, groups: Iterable[str], members: Mapping[Name, Sequence[str]]) -> list[str]:
    """Return the port groups that have no ports after a task."""
    unwritten = [name for name in groups if (_GROUPS, name) not in members]
    with_ports = {name for name in groups if members.get((_GROUPS, name))}
    if unwritten:
        for rows in client.select(*_by_name(_GROUPS, unwritten, ("ports", "!=", ["set", []]))):
            with_ports.update(row["name"] for row in rows if (_GROUPS, row["name"]) not in members)
    return [name for name in groups if name not in with_ports]


def _existing(client: Client, names: Iterable[Name]) -> set[Name]:
    """Return the names of existing rows, including port groups whose address sets are wanted."""
    wanted: dict[str, set[str]] = {_SETS: set(), _GROUPS: set()}
    for table, name in names:
        wanted[table].add(name)
        group = group_of(name)
        if table == _SETS and group:
            wanted[_GROUPS].add(group)
    selects = [*_by_name(_SETS, wanted[_SETS]), *_by_name(_GROUPS, wanted[_GROUPS])]
    existing: set[Name] = set()
    for select, rows in zip(selects, client.select(*selects)):
        existing.update((select.table, row["name"]) for row in rows)
    return existing
