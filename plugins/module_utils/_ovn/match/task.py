# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the match expressions of one task: refuse those that OVN would skip, and warn about others."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from typing import Any, Optional

from ..._base.errors import InvalidValue, SchemaMismatch
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema
from ..tables.declare import Column, Entity
from ..tables.releases import needs, release
from .check import check
from .fields import Field
from .lexer import GROUP, SET
from .parser import excerpt
from .ports import NamedPorts
from .set_types import SetTypes
from .warnings import mentioned, needing_ports, warnings

_SETS, _GROUPS = "Address_Set", "Port_Group"
_KINDS = {_SETS: "address set", _GROUPS: "port group"}
_TABLES = {SET: _SETS, GROUP: _GROUPS}
_OF_ROUTERS = ("Logical_Router_Policy", "NAT")
_GROUP_SETS = ("_ip4", "_ip6")  # suffixes of the address sets that OVN creates for each port group
_MONITOR = (_SETS, "svc_monitor_mac")  # ovn-northd creates this set in the Southbound
_SINGLY = 16  # up to this number of names, each gets its own select
_SHOWN = 20  # warnings
_SET_OR_GROUP = re.compile(r"([$@])([A-Za-z_.][A-Za-z_.0-9]*)")
_STRING = re.compile('"[^"]*"')

Name = tuple[str, str]  # a table and the name of a row


def matches_in(column: Column, value: Any) -> list[tuple[str, str]]:
    """Return the match expressions in the value of an option, each with its key if the column is a map."""
    if column.match:
        return [("", value)]
    return (
        [(key, text) for key, text in value.items() if key in column.keys and column.keys[key].match]
        if column.keys
        else []
    )


def has_matches(entity: Entity) -> bool:
    """Whether a table or its inline rows have match expressions."""
    own = any(column.match or any(key.match for key in column.keys.values()) for column in entity.columns)
    return own or any(has_matches(child.entity) for child in entity.children)


class Matches:
    """The checks of a task's matches. It stores their warnings and names, but not the matches."""

    def __init__(self) -> None:
        self._warnings: list[str] = []
        self._names: dict[Name, str] = {}  # with the option that first uses each
        # port groups without whose ports OVN would skip a match, with the first such match
        self._needing_ports: dict[str, str] = {}
        # fields that some release lacks, with the option that first uses each
        self._fields: dict[Field, tuple[str, str, str]] = {}
        self._ports = NamedPorts()
        self._set_types = SetTypes()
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
        where = f"{path}{column.option}: {f'{key}: ' if key else ''}"
        self._ports.add(text, where)
        in_router = entity.table in _OF_ROUTERS
        form = _form(text), direction, in_router
        if form in self._good:
            return
        try:
            expression = check(text)
        except ValueError as e:
            raise InvalidValue(f"{where}{e}", table=entity.table, column=column.name, details=repr(text)) from e
        if expression is None:
            self._warnings.append(
                f'{where}"{excerpt(text)}" contains template variables and was not checked; '
                "only ovn-controller can expand them"
            )
            return
        label = f'{where}"{excerpt(text)}"'
        found = [f"{label}: {warning}" for warning in warnings(expression, direction, in_router)]
        self._warnings += found
        if not found:
            self._good.add(form)
        self._set_types.add(expression, label)
        for name in mentioned(expression):
            self._names.setdefault((_TABLES[name.kind], name.name), label)
        for group in () if in_router else needing_ports(expression):
            self._needing_ports.setdefault(group, label)
        for comparison in expression.comparisons:
            if comparison.field.limited:
                self._fields.setdefault(comparison.field, (where, entity.table, column.name))

    @property
    def sets(self) -> Mapping[Name, str]:
        """The address sets and port groups in the matches, including groups whose sets OVN creates, with the option
        that first uses each.
        """
        groups = {
            (_GROUPS, group): where
            for (table, name), where in self._names.items()
            if table == _SETS and (group := _group_of(name))
        }
        return {**groups, **self._names}

    def unsupported(self, schema: Schema) -> Iterator[SchemaMismatch]:
        """Return an error for each field that the server's release lacks."""
        server = release(schema.name, schema.version)
        for field, (where, table, column) in self._fields.items():
            if server and field.lacks(server):
                newer = server < field.since
                message = (
                    needs(schema.name, field.since, schema.version)
                    if newer
                    else f"does not exist in OVN {server}; it was removed after OVN {field.until}"
                )
                yield SchemaMismatch(
                    f"{where}the field {field.name} {message}", table=table, column=column, object=field.name
                )

    def warnings(
        self, client: Client, own: Collection[Name] = (), members: Optional[Mapping[Name, Sequence[str]]] = None
    ) -> list[str]:
        """Return the warnings about all matches.

        :param own: names of rows that the task itself creates.
        :param members: the addresses of the address sets, and the ports of the port groups, that it writes.
        """
        members = members or {}
        sets = {name: addresses for (table, name), addresses in members.items() if table == _SETS}
        unknown = [
            (name, where)
            for name, where in self._names.items()
            if name not in own and name != _MONITOR and not _is_of_group(name, own)
        ]
        existing = _existing(client, [name for name, _where in unknown])
        missing = [
            f"{where}: there is no {_KINDS[table]} {name}; OVN skips the rule until it exists"
            for (table, name), where in unknown
            if (table, name) not in existing and not _is_of_group((table, name), existing)
        ]
        there = {
            name: where
            for name, where in self._needing_ports.items()
            if (_GROUPS, name) in own or (_GROUPS, name) in existing
        }
        empty = [
            f"{there[name]}: port group {name} has no ports; OVN skips the whole rule until it has one"
            for name in _empty(client, there, members)
        ]
        found = [
            *self._warnings,
            *missing,
            *empty,
            *self._set_types.warnings(client, sets),
            *self._ports.warnings(client, own),
        ]
        more = len(found) - _SHOWN
        return [*found[:_SHOWN], f"{more} more warnings about matches"] if more > 0 else found


def _form(text: str) -> str:
    """Return the match with numbers in place of port names.

    Large documents have many matches of one form, which need only one check.
    """
    if "\\" in text or "//" in text or "/*" in text:  # here a quote does not always delimit a string
        return text
    numbers: dict[str, int] = {}
    return _STRING.sub(lambda name: f'"{numbers.setdefault(name[0], len(numbers))}"', text)


def sets_in(text: str) -> Iterator[Name]:
    """Return the address sets and port groups that a match names, including the port group behind a set that OVN
    creates for it.
    """
    for sign, name in _SET_OR_GROUP.findall(text):
        yield _TABLES[SET] if sign == "$" else _TABLES[GROUP], name
        group = _group_of(name) if sign == "$" else None
        if group:
            yield _GROUPS, group


def _group_of(name: str) -> Optional[str]:
    return name[:-4] if name.endswith(_GROUP_SETS) else None


def _is_of_group(name: Name, names: Container[Name]) -> bool:
    """Whether a name is that of an address set that OVN creates for one of the port groups."""
    group = _group_of(name[1])
    return name[0] == _SETS and group is not None and (_GROUPS, group) in names


def _empty(client: Client, groups: Iterable[str], members: Mapping[Name, Sequence[str]]) -> list[str]:
    """Return the port groups that have no ports after a task."""
    others = [name for name in groups if (_GROUPS, name) not in members]
    conditions = [(("name", "==", name),) for name in others] if len(others) <= _SINGLY else [()]
    filled = (
        client.select(
            *(Select(_GROUPS, (*condition, ("ports", "!=", ["set", []])), ("name",)) for condition in conditions)
        )
        if others
        else []
    )
    names = {row["name"] for rows in filled for row in rows}
    return [name for name in groups if not members.get((_GROUPS, name), name in names)]


def _existing(client: Client, names: Iterable[Name]) -> set[Name]:
    """Return the names of existing rows, including port groups whose address sets are wanted."""
    wanted = {*names}
    wanted |= {(_GROUPS, group) for table, name in wanted if table == _SETS for group in [_group_of(name)] if group}
    selects: list[Select] = []
    for table in (_SETS, _GROUPS):
        some = [name for kind, name in wanted if kind == table]
        conditions = [(("name", "==", name),) for name in some] if len(some) <= _SINGLY else [()]
        selects += [Select(table, condition, ("name",)) for condition in conditions]
    return {(select.table, row["name"]) for select, rows in zip(selects, client.select(*selects)) for row in rows}
