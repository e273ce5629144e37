# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove the rows of a failed or deleted chassis from the Southbound."""

from __future__ import annotations

import time
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.errors import Conflict
from ..._base.ovsdb.client import Client, Select, guard_existence
from ..._base.ovsdb.commit import commit
from ..._base.text import few
from ..sentinels import is_sentinel
from .read import PRIVATE, Row, all_rows, native_rows, where
from .running_chassis import running_chassis

_LISTED = 20
_REMEDY = (
    "Remove it on its host, with the ovn_controller role (ovn_controller_state: "
    "absent) or with ovn-appctl -t ovn-controller exit"
)
_CHASSIS = Select("Chassis", (), ("_uuid", "name", "hostname", "other_config"))
_PORTS = Select("Port_Binding", (), ("_uuid", "logical_port"))
# Other daemons that create rows in Chassis, and would create a removed row again.
_CREATORS = {"is-remote": "ovn-ic", "is-vtep": "ovn-controller-vtep"}


@dataclass
class Remains:
    """The state of a chassis in the Southbound.

    :param rows: the rows to delete, by table.
    :param ports: the ports that are bound to the chassis.
    :param last_report: time of its last report, in seconds since 1970.
    """

    rows: dict[str, list[Row]] = field(default_factory=dict)
    ports: list[str] = field(default_factory=list)
    last_report: Optional[float] = None


def remove(
    northbound: Client, southbound: Client, name: str, age: int, release_ports: bool, check: bool
) -> tuple[bool, Remains]:
    """Remove a chassis; return whether it existed, and its state before.

    :param age: minimum number of seconds since its last report.
    :param release_ports: remove it even if ports are bound to it.
    :raises Conflict: the chassis is running, has reported too recently, or has ports.
    """

    def attempt() -> Remains:
        remains = _read(southbound, name)
        if remains.rows:
            _refuse(remains, name, age, release_ports)
            if running_chassis(northbound, southbound, {name}, contact=not check) and not check:
                assumed = (
                    "ovn-controller responds, or chassis are configured not to report (enable_chassis_nb_cfg_update)"
                )
                raise _conflict(name, f"{name} is still running: {assumed}. {_REMEDY}")
        return remains

    def request(remains: Remains) -> list[dict[str, Any]]:
        if check:
            return []
        guards = []
        deletions = []
        for table, rows in remains.rows.items():
            for row in rows:
                guards.append(guard_existence(table, row["_uuid"]))
                deletions.append({"op": "delete", "table": table, "where": [["_uuid", "==", ["uuid", row["_uuid"]]]]})
        return guards + deletions

    done = commit(southbound, attempt, request, f"chassis {name}", "Chassis")
    removed = done.lost or done.last
    return bool(removed.rows), removed


def _read(client: Client, name: str) -> Remains:
    chassis, private = native_rows(client, where(_CHASSIS, "name", name), where(PRIVATE, "name", name))
    remains = Remains()
    if chassis:
        remains.rows["Chassis"] = chassis
        uuid = ["uuid", chassis[0]["_uuid"]]
        as_additional = _PORTS._replace(where=(("additional_chassis", "includes", uuid),))
        bound = all_rows(client, where(_PORTS, "chassis", uuid), as_additional)
        remains.ports = sorted({row["logical_port"] for row in bound if not is_sentinel(row["logical_port"])})
    if private:
        remains.rows["Chassis_Private"] = private
    if private and private[0]["nb_cfg_timestamp"]:
        remains.last_report = private[0]["nb_cfg_timestamp"] / 1000
    return remains


def _refuse(remains: Remains, name: str, age: int, release_ports: bool) -> None:
    for row in remains.rows.get("Chassis", []):
        for key, daemon in _CREATORS.items():
            if row["other_config"].get(key) == "true":
                raise _conflict(name, f"{name} belongs to {daemon}, which would create it again; remove it there")
    silent = max(0, time.time() - (remains.last_report or 0))  # the clock of the chassis can be ahead
    if silent < age:
        raise _conflict(
            name,
            (
                f"{name} last reported {silent:.0f} seconds ago and may only be restarting. "
                f"Wait until it is {age} seconds, or lower ovn_remove_chassis_age (in a task: min_age)"
            ),
        )
    if remains.ports and not release_ports:
        remedy = (
            "Start these workloads on another chassis first. "
            "If they no longer exist, set ovn_remove_chassis_ports=true (in a task: release_ports)"
        )
        raise _conflict(
            name,
            f"{name} still has ports: {few(remains.ports, _LISTED)}. {remedy}",
            ", ".join(remains.ports),
        )


def _conflict(name: str, message: str, details: Optional[str] = None) -> Conflict:
    return Conflict(message, option="name", table="Chassis", object=name, details=details)
