# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the results of health checks, and the chassis that their witnesses have found dead."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from enum import Enum
from typing import Optional

from ..._base.ovsdb.client import MANY, Client, Select
from ..pools import Backend, Pool
from ..sentinels import IS_SENTINEL, holders
from .read import all_rows, native_rows, where

_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_SENTINELS = Select("Port_Binding", (IS_SENTINEL,), ("logical_port", "chassis"))
_MONITORS = Select("Service_Monitor", (), ("logical_port", "ip", "port", "protocol", "status"))
_PORTS = Select("Port_Binding", (), ("logical_port",))


class BackendState(Enum):
    """The values are part of results."""

    ONLINE = "online"
    OFFLINE = "offline"
    DRAINED = "drained"
    UNREACHABLE = "unreachable"  # its chassis is dead
    UNCHECKED = "unchecked"  # it gets connections, although no health check has a result


def dead_chassis(southbound: Client) -> dict[str, str]:
    """Return the names of the chassis whose sentinel a witness holds, by uuid. Others can be dead as well."""
    (bindings,) = native_rows(southbound, _SENTINELS)
    if not bindings:
        return {}
    (chassis,) = native_rows(southbound, _CHASSIS)
    holder_of = holders(chassis, bindings)
    return {row["_uuid"]: row["name"] for row in chassis if holder_of.get(row["_uuid"], row["_uuid"]) != row["_uuid"]}


def read_statuses(southbound: Client, ports: Collection[str]) -> dict[Backend, Optional[str]]:
    """Return the status of at least the monitors of some logical ports."""
    selects = [where(_MONITORS, "logical_port", port) for port in ports] if len(ports) <= MANY else [_MONITORS]
    return {Backend.of_monitor(row): row["status"] for row in all_rows(southbound, *selects)}


def ports_of(pools: Iterable[Pool]) -> set[str]:
    """Return the logical ports of the checked backends that are not drained."""
    ports: set[str] = set()
    for pool in pools:
        ports.update(backend.logical_port for backend in pool.members)
    return ports - {""}


class BackendStates:
    """The state of the backends in some pools.

    :ivar dead_ports: the chassis of each port that is bound to a dead one.
    """

    def __init__(self, southbound: Client, pools: Iterable[Pool]) -> None:
        self._statuses = read_statuses(southbound, ports_of(pools))
        self.dead_ports: dict[str, str] = {}
        for uuid, name in dead_chassis(southbound).items():
            for row in all_rows(southbound, where(_PORTS, "chassis", ["uuid", uuid])):
                self.dead_ports[row["logical_port"]] = name

    def gets_connections(self, backend: Backend) -> bool:
        """Whether OVN uses a backend that is not drained. A disabled port has no monitor."""
        return not backend.logical_port or self._statuses.get(backend, "offline") in ("online", None)

    def of(self, backend: Backend) -> BackendState:
        """Return the state of a backend that is not drained."""
        if backend.logical_port in self.dead_ports:
            return BackendState.UNREACHABLE
        if not self.gets_connections(backend):
            return BackendState.OFFLINE
        if self._statuses.get(backend) is None:
            return BackendState.UNCHECKED
        return BackendState.ONLINE
