# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find daemons that do not apply changes."""

from __future__ import annotations

import time
from functools import cached_property
from typing import Optional

from ...._base.errors import GuardFailed, Timeout
from ...._base.ovsdb.client import Client, Select
from ...._ovn.fault import Code, Fault
from ...._ovn.graph.ports import Row
from ...._ovn.southbound.read import where
from ...._verify.reachability.outcomes import BEHIND
from ..path.connection import ConnectionPath, PathChassis

_COPIED = Select("NB_Global", (), ("sb_cfg",))
_PROGRESS = Select("NB_Global", (), ("nb_cfg", "sb_cfg", "sb_cfg_timestamp"))
_PORTS = Select("Logical_Switch_Port", (), ("name",))
_BINDINGS = Select("Port_Binding", (), ("logical_port",))
_INSTALLED = Select("Chassis_Private", (), ("nb_cfg",))
_PATIENCE = 3  # seconds in which a running daemon applies a change


def northd_late(seen: str) -> Fault:
    """Return the fault of a Southbound that differs from the Northbound."""
    return Fault(
        Code.NORTHD_LATE,
        "ovn-northd does not copy changes of the Northbound to the Southbound.",
        seen,
        "Check ovn-northd and its log on the central hosts, for instance with northbound.ovn.health.",
    )


def outdated_southbound(path: ConnectionPath) -> Optional[Fault]:
    """Return the fault if real packets have shown that the Southbound has other rules than the Northbound."""
    if path.answer.simulated_because != BEHIND:
        return None
    return northd_late("A copy of the Northbound treats the packet differently from the Southbound.")


class SyncState:
    """The progress of the daemons. All checks share one wait, which only happens if a daemon is behind."""

    def __init__(self, southbound: Client, northbound: Optional[Client]) -> None:
        self._southbound = southbound
        self._northbound = northbound

    def port_is_not_copied(self, port: Optional[str]) -> Optional[Fault]:
        """Return the cause if only the Northbound has a port."""
        if not port or self._northbound is None:
            return None
        (rows,) = self._northbound.select(where(_PORTS, "name", port))
        if rows and self._stays(self._southbound, where(_BINDINGS, "logical_port", port), []):
            return northd_late(f"The Northbound has the port {port}, and the Southbound does not.")
        return None

    def late_daemons(self, path: Optional[ConnectionPath]) -> list[Fault]:
        """Return the daemons that do not apply changes. The flows that they have installed keep working."""
        northd = self._northd_is_late()
        if path is None:
            return [northd] if northd else []
        faults = [northd or outdated_southbound(path)]
        faults += [self._chassis_is_late(chassis) for chassis in path.chassis.values()]
        return [fault for fault in faults if fault]

    def _northd_is_late(self) -> Optional[Fault]:
        progress = self._progress
        if self._northbound is None or progress is None or progress["sb_cfg"] >= progress["nb_cfg"]:
            return None
        if not self._stays(self._northbound, _COPIED, [{"sb_cfg": progress["sb_cfg"]}]):
            return None
        return northd_late(
            f"The Northbound has configuration {progress['nb_cfg']}, and the Southbound {progress['sb_cfg']}."
        )

    def _chassis_is_late(self, chassis: PathChassis) -> Optional[Fault]:
        if not chassis.lag:
            return None
        installed = where(_INSTALLED, "name", chassis.name)
        waits = not self._has_had_time(chassis)
        if not self._stays(self._southbound, installed, [{"nb_cfg": chassis.nb_cfg}], waits):
            return None
        return Fault(
            Code.CHASSIS_LATE,
            f"{chassis.name} does not install changes.",
            f"{chassis.name} has installed configuration {chassis.nb_cfg}, which is {chassis.lag} behind.",
            f"Check ovn-controller on {chassis.name}.",
            chassis.name,
        )

    def _has_had_time(self, chassis: PathChassis) -> bool:
        """Return whether a newer configuration than that of a chassis has been in the Southbound for long enough."""
        progress = self._progress
        if progress is None or progress["sb_cfg"] <= chassis.nb_cfg:
            return False
        return bool(time.time() - progress["sb_cfg_timestamp"] / 1000 > _PATIENCE)

    @cached_property
    def _progress(self) -> Optional[Row]:
        if self._northbound is None:
            return None
        (rows,) = self._northbound.select(_PROGRESS)
        return rows[0] if rows else None

    @cached_property
    def _deadline(self) -> float:
        return time.monotonic() + _PATIENCE

    def _stays(self, client: Client, select: Select, rows: list[Row], waits: bool = True) -> bool:
        """Return whether a query still has the same result when the wait ends."""
        milliseconds = max(int((self._deadline - time.monotonic()) * 1000), 0) if waits else 0
        wait = {
            "op": "wait",
            "timeout": milliseconds,
            "table": select.table,
            "where": [list(condition) for condition in select.where],
            "columns": list(select.columns),
            "until": "!=",
            "rows": rows,
        }
        try:
            client.transact_with_retry([wait])
        except (GuardFailed, Timeout):
            return True
        return False
