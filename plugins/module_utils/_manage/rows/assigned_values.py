# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the values that ovn-northd has chosen for a row, such as dynamic addresses."""

from __future__ import annotations

from typing import Any, Callable, Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import by_uuid
from ..._ovn.tables.declare import Assigned
from .plan import Plan


class AssignedValues:
    """The columns of one row for which it requests a value. A column without a value is `None`."""

    def __init__(self, client: Client, table: str, uuid: Optional[str], requested: list[Assigned]) -> None:
        self._client = client
        self._table = table
        self._uuid = uuid
        self._requested = requested

    def awaited(self, southbound: Callable[[], Client]) -> dict[str, Any]:
        """Return the values, and wait for missing ones: the task that requested them may not have waited."""
        values = self._read()
        if None not in values.values():
            return values
        from ..._ovn.southbound.wait import synchronise

        synchronise(self._client, "sb", southbound)
        return self._read()

    def known(self, plan: Plan) -> dict[str, Any]:
        """Return the values without waiting. Those whose request the plan changes are outdated."""
        values = self._read()
        for assigned in self._requested:
            if plan.before.get(assigned.option) != plan.after.get(assigned.option):
                values[assigned.column] = None
        return values

    def _read(self) -> dict[str, Any]:
        values: dict[str, Any] = {assigned.column: None for assigned in self._requested}
        if self._uuid is None:
            return values
        (wires,) = self._client.select(Select(self._table, by_uuid(self._uuid), tuple(values)))
        for wire in wires:
            for name in values:
                values[name] = self._client.schema.column(self._table, name).to_native(wire[name])
        return values
