# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find daemons that do not apply changes."""

from __future__ import annotations

import time
from collections.abc import Iterator
from functools import cached_property
from typing import Any, Optional

from ..._base.errors import GuardFailed, Timeout
from ..._base.ovsdb.client import Client, Select
from ..._ovn.fault import Code, Fault
from ..._ovn.southbound.read import where

_GLOBAL = Select("NB_Global", (), ("sb_cfg",))
_PROGRESS = Select("NB_Global", (), ("nb_cfg", "sb_cfg", "sb_cfg_timestamp"))
_OWN = Select("Logical_Switch_Port", (), ("name",))
_BOUND = Select("Port_Binding", (), ("logical_port",))
_SYNC = Select("Chassis_Private", (), ("nb_cfg",))
_PATIENCE = 3  # seconds in which a running daemon applies a change


def northd_late(seen: str) -> Fault:
    """Return the cause for a Southbound that differs from the Northbound."""
    text = "ovn-northd does not copy changes of the Northbound to the Southbound."
    return Fault(
        Code.NORTHD_LATE,
        text,
        seen,
        "Check ovn-northd and its log on the central hosts, for instance with northbound.ovn.health.",
    )


class Sync:
    """The progress of the daemons. All checks share one wait, which only happens if a daemon is behind."""

    def __init__(self, southbound: Client, northbound: Optional[Client]) -> None:
        self._southbound, self._northbound = southbound, northbound

    def northd(self) -> Iterator[Fault]:
        """Yield a cause if ovn-northd does not copy changes to the Southbound."""
        row = self._progress
        if (
            self._northbound
            and row
            and row["sb_cfg"] < row["nb_cfg"]
            and self._stays(self._northbound, _GLOBAL, [{"sb_cfg": row["sb_cfg"]}])
        ):
            yield northd_late(f"The Northbound has configuration {row['nb_cfg']}, and the Southbound {row['sb_cfg']}.")

    def missing(self, port: Optional[str]) -> Iterator[Fault]:
        """Yield a cause if only the Northbound has a port."""
        exists = port and self._northbound and self._northbound.select(where(_OWN, "name", port))[0]
        if exists and self._stays(self._southbound, where(_BOUND, "logical_port", port), []):
            yield northd_late(f"The Northbound has the port {port}, and the Southbound does not.")

    def controller(self, chassis: dict[str, Any]) -> Iterator[Fault]:
        """Yield a cause if a chassis installs no changes."""
        name, row = chassis["name"], self._progress
        if not chassis["late"]:
            return
        has_had_time = (
            row and row["sb_cfg"] > chassis["nb_cfg"] and time.time() - row["sb_cfg_timestamp"] / 1000 > _PATIENCE
        )
        if self._stays(
            self._southbound, where(_SYNC, "name", name), [{"nb_cfg": chassis["nb_cfg"]}], waits=not has_had_time
        ):
            seen = f"{name} has installed configuration {chassis['nb_cfg']}, which is {chassis['lag']} behind."
            yield Fault(
                Code.CHASSIS_LATE, f"{name} does not install changes.", seen, f"Check ovn-controller on {name}.", name
            )

    @cached_property
    def _progress(self) -> Optional[dict[str, Any]]:
        return next(iter(self._northbound.select(_PROGRESS)[0]), None) if self._northbound else None

    @cached_property
    def _deadline(self) -> float:
        return time.monotonic() + _PATIENCE

    def _stays(self, client: Client, select: Select, rows: list[dict[str, Any]], waits: bool = True) -> bool:
        """Return whether a query still has the same result when the wait ends."""
        left = max(int((self._deadline - time.monotonic()) * 1000), 0) if waits else 0
        wait = {
            "op": "wait",
            "timeout": left,
            "table": select.table,
            "where": [list(one) for one in select.where],
            "columns": list(select.columns),
        }
        try:
            client.transact([{**wait, "until": "!=", "rows": rows}])
        except (GuardFailed, Timeout):
            return True
        return False
