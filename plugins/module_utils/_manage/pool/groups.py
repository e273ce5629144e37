# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the ports of a pool in port groups.

A port records the groups that the pool has put it in, so it only leaves these.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import Optional

from ..._base.ovsdb.client import Client, Select, guard_existence
from ..._ovn.network.names import port_group_name
from ..._ovn.network.row_marks import security_group_name
from ..._ovn.southbound.read import Row, native_rows, rows_of, where
from ..._ovn.tables.columns import POOL_GROUPS_KEY
from ..._ovn.tables.declare import Ref
from ..rows.expected import ExpectedRows
from ..rows.names import lookup
from ..rows.operations import Operation, mutate, update_references
from .plan import PoolPort

TABLE = "Port_Group"
_NAMES = Select(TABLE, (), ("_uuid", "name"))
_MEMBERS = Select(TABLE, (), ("_uuid", "name", "ports"))


class PoolGroups:
    """The port groups that a task names, and those that the ports of its pool record.

    :param given: names or uuids; `None` if the task leaves the groups as they are.
    :param ports: the rows of the existing ports.
    """

    def __init__(
        self, client: Client, given: Optional[Sequence[str]], ports: Iterable[Row], expected: Optional[ExpectedRows]
    ) -> None:
        uuids = lookup(client, [(Ref(TABLE), name, "port_groups") for name in given or ()], expected)
        rows = rows_of(client, Select(TABLE, (), ("name", "external_ids")), set(uuids.values()))
        names = {row["_uuid"]: row["name"] for row in rows}
        self._uuids = {names.get(uuid, name): uuid for (_ref, name), uuid in uuids.items()}
        self._uuids.update({row["name"]: row["_uuid"] for row in _named(client, _NAMES, _dropping(rows))})
        self.wanted = None if given is None else tuple(sorted(self._uuids))
        recorded = {name for row in ports for name in _recorded(row)}
        recorded_groups = _named(client, _MEMBERS, recorded)
        self._uuids.update({row["name"]: row["_uuid"] for row in recorded_groups})
        self._members = {row["name"]: set(row["ports"]) for row in recorded_groups}

    def of(self, row: Row) -> tuple[str, ...]:
        """Return the groups that the pool has put a port in, and that still have it."""
        return tuple(sorted(name for name in _recorded(row) if row["_uuid"] in self._members.get(name, ())))

    @property
    def record(self) -> dict[str, str]:
        """The keys of a port that has the wanted groups."""
        return {POOL_GROUPS_KEY: " ".join(self.wanted)} if self.wanted else {}

    def operations(self, kept: Iterable[PoolPort], new: list[list[str]]) -> Iterator[Operation]:
        """Return the operations that give ports the wanted groups.

        `new` has references to the ports that the transaction inserts.
        """
        if self.wanted is None:
            return
        changed = [port for port in kept if port.groups != self.wanted]
        for port in changed:
            keys = ["map", [*map(list, self.record.items())]]
            yield mutate(
                "Logical_Switch_Port",
                port.uuid,
                ["external_ids", "delete", ["set", [POOL_GROUPS_KEY]]],
                ["external_ids", "insert", keys],
            )
        for name, uuid in self._uuids.items():
            if name not in self.wanted:
                leaving = [["uuid", port.uuid] for port in changed if name in port.groups]
                yield from update_references(TABLE, uuid, "ports", [], leaving)
            elif changed or new:
                yield guard_existence(TABLE, uuid)
                joining = new + [["uuid", port.uuid] for port in changed]
                yield from update_references(TABLE, uuid, "ports", joining, [])


def _named(client: Client, select: Select, names: Iterable[str]) -> list[Row]:
    selects = [where(select, "name", name) for name in names]
    return list(chain.from_iterable(native_rows(client, *selects)))


def _dropping(groups: Iterable[Row]) -> Iterator[str]:
    """Return the port groups that drop what security groups do not allow.

    Their names are the prefixes of the others.
    """
    for row in groups:
        group = security_group_name(row["external_ids"])
        suffix = f"_{port_group_name(group or '')}"
        if group and row["name"].endswith(suffix):
            yield row["name"].removesuffix(suffix)


def _recorded(row: Row) -> list[str]:
    return str(row["external_ids"].get(POOL_GROUPS_KEY, "")).split()
