# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of a network, linked to the rows that they hold. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Optional

from ..tables.columns import OWNER_KEY
from ..tables.named import NAME_KEY
from .names import RowNames

PORTS = "Logical_Switch_Port"
SWITCHES = "Logical_Switch"
ROUTERS = "Logical_Router"
ROUTER_PORTS = "Logical_Router_Port"


def marked_by(owner: str) -> tuple[tuple[str, str, Any], ...]:
    """Return the condition that selects an owner's rows."""
    return (("external_ids", "includes", ["map", [[OWNER_KEY, owner]]]),)


class NetworkRow:
    """A row, before or after a change.

    :param uuid: for a new row, its symbolic name.
    :param values: the native values of its columns.
    """

    def __init__(self, table: str, uuid: str, values: Mapping[str, Any]) -> None:
        self.table = table
        self.uuid = uuid
        self.values = values
        self.ids: Mapping[str, str] = values.get("external_ids") or {}
        self.owner: str = self.ids.get(OWNER_KEY, "")
        self.name: str = values.get("name") or self.ids.get(NAME_KEY, "")
        self.parent: Optional[NetworkRow] = None
        self.children: list[NetworkRow] = []

    def below(self, table: str) -> list[NetworkRow]:
        """Return the rows of a table that this row holds."""
        return [child for child in self.children if child.table == table]


class NetworkRows:
    """The rows of a network, and any rows of other owners that the caller needs.

    :param held_uuids: returns the uuids of the rows that a row holds.
    """

    def __init__(
        self, network: str, rows: Mapping[str, NetworkRow], held_uuids: Callable[[NetworkRow], Iterable[str]]
    ) -> None:
        self.network = network
        self.names = RowNames(network)
        self.by_uuid = rows
        self._own: dict[str, list[NetworkRow]] = {}
        self._named: dict[tuple[str, str], NetworkRow] = {}
        for row in rows.values():
            if self.is_own(row):
                self._own.setdefault(row.table, []).append(row)
                self._named.setdefault((row.table, row.name), row)
            for uuid in held_uuids(row):
                if uuid in rows:
                    rows[uuid].parent = row
                    row.children.append(rows[uuid])

    def is_own(self, row: NetworkRow) -> bool:
        """Whether the network owns a row."""
        return row.owner == self.network

    def own(self, table: str) -> list[NetworkRow]:
        """Return the network's rows of a table."""
        return self._own.get(table, [])

    def named(self, table: str, name: str) -> Optional[NetworkRow]:
        """Return the network's row with a name."""
        return self._named.get((table, name))
