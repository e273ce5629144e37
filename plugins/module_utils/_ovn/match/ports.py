# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about ports in matches that do not exist."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

from ..._base.ovsdb.client import MANY, Client, Select
from ..tables.nearest import hint
from .parser import excerpt

_PORT = re.compile(r'"([^"\\]+)"')  # in matches, only ports are strings
_GATEWAY = "cr-"  # the prefix of the name that the gateway of a router port has
_TABLES = ("Logical_Router_Port", "Logical_Switch_Port")  # the smaller one first
_SHOWN = 20


class NamedPorts:
    """The names of ports in the matches of a task, with the first match that contains each."""

    def __init__(self) -> None:
        self._matches: dict[str, tuple[str, str]] = {}

    def add(self, text: str, where: str) -> None:
        """Add the ports of a match."""
        place = where, text
        for name in _PORT.findall(text) if "/*" not in text and "//" not in text else ():
            self._matches.setdefault(name, place)

    def warnings(self, client: Client, own: Collection[tuple[str, str]]) -> list[str]:
        """Return a warning for each port that neither the database nor the task contains."""
        missing = {name: name[len(_GATEWAY) :] if name.startswith(_GATEWAY) else name for name in self._matches}
        there = {name for table, name in own if table in _TABLES}
        missing = {name: port for name, port in missing.items() if name not in there and port not in there}
        for table in _TABLES if missing else ():
            found = _names(client, table, {*missing, *missing.values()})
            missing = {name: port for name, port in missing.items() if name not in found and port not in found}
        if not missing:
            return []
        everything = [
            *there,
            *(
                row["name"]
                for rows in client.select(*(Select(table, (), ("name",)) for table in _TABLES))
                for row in rows
            ),
        ]
        some = [(name, *self._matches[name]) for name in list(missing)[:_SHOWN]]
        return [
            f'{where}"{excerpt(text)}": there is no port "{name}", so it cannot match{hint(name, everything)}'
            for name, where, text in some
        ]


def _names(client: Client, table: str, wanted: Iterable[str]) -> set[str]:
    """Return the names of existing ports: the wanted ones, or all if many are wanted."""
    wanted = list(wanted)
    conditions = [(("name", "==", name),) for name in wanted] if len(wanted) <= MANY else [()]
    return {
        row["name"]
        for rows in client.select(*(Select(table, where, ("name",)) for where in conditions))
        for row in rows
    }
