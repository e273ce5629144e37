# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about ports in matches that do not exist."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ..._base.diagnostic import SHOWN, Diagnostic
from ..._base.ovsdb.client import MANY, Client, Select
from ..tables.nearest import suggestion
from .lexer import strings_in

_GATEWAY = "cr-"  # the prefix of the name that the gateway of a router port has
_TABLES = ("Logical_Router_Port", "Logical_Switch_Port")  # the smaller one first


class NamedPorts:
    """The names of ports in the matches of a task, with the first match that contains each."""

    def __init__(self) -> None:
        self._matches: dict[str, tuple[str, str]] = {}

    def add(self, text: str, where: str) -> None:
        """Add the ports of a match."""
        place = where, text
        for name in strings_in(text):  # in matches, only ports are strings
            if name:
                self._matches.setdefault(name, place)

    def warnings(self, client: Client, own: Collection[tuple[str, str]]) -> list[Diagnostic]:
        """Return a warning for each port that neither the database nor the task contains."""
        created = {name for table, name in own if table in _TABLES}
        missing = _not_among(self._matches, created)
        if not missing:
            return []
        for table in _TABLES:
            wanted = {*missing, *map(_port_of, missing)}
            missing = _not_among(missing, _names(client, _selects(table, wanted)))
            if not missing:
                return []

        from .parser import excerpt

        known = [*created, *_names(client, [Select(table, (), ("name",)) for table in _TABLES])]
        warnings = []
        for position, name in enumerate(missing):
            where, text = self._matches[name]
            message = f'there is no port "{name}", so it cannot match'
            remedy = suggestion(name, known if position < SHOWN else ())  # the search is slow
            warnings.append(Diagnostic("match_port_missing", f'{where}"{excerpt(text)}"', message, remedy))
        return warnings


def _port_of(name: str) -> str:
    """Return the router port behind the name of a gateway, or any other name unchanged."""
    return name.removeprefix(_GATEWAY)


def _not_among(names: Iterable[str], ports: Iterable[str]) -> list[str]:
    """Return the names that mean neither one of the ports nor its gateway."""
    existing = set(ports)
    return [name for name in names if name not in existing and _port_of(name) not in existing]


def _selects(table: str, names: Collection[str]) -> list[Select]:
    """Return one select for each port, or one for all ports if many are wanted."""
    if len(names) > MANY:
        return [Select(table, (), ("name",))]
    return [Select(table, (("name", "==", name),), ("name",)) for name in names]


def _names(client: Client, selects: list[Select]) -> list[str]:
    names = []
    for rows in client.select(*selects):
        names += [row["name"] for row in rows]
    return names
