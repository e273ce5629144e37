# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read where the backends of load balancers run, and which of them get connections."""

from __future__ import annotations

from typing import Any, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.network.row_marks import owner_of, workload_marks
from ..._ovn.pools import POOL_COLUMNS, Backend, pools_of
from ..._ovn.sentinels import IS_SENTINEL, sentinel_name
from ..._ovn.southbound.backend_states import BackendStates
from ..._ovn.southbound.read import Row, native_rows
from .records import PoolMember, ServedAddress

_BALANCERS = Select("Load_Balancer", (), POOL_COLUMNS)
_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_SENTINELS = Select("Port_Binding", (IS_SENTINEL,), ("logical_port",))
_BOUND = Select(
    "Port_Binding", (("chassis", "!=", ["set", []]), ("type", "==", "")), ("logical_port", "chassis", "external_ids")
)


def read_backends(northbound: Client, southbound: Client) -> dict[str, Any]:
    """Return the virtual addresses that have a health check or belong to a network, and the watched chassis."""
    (balancers,) = native_rows(northbound, _BALANCERS)
    pools = []
    for balancer in balancers:
        pools += [(pool, owner_of(balancer)) for pool in pools_of([balancer]) if pool.is_of_network or pool.is_checked]
    if not pools:
        return {"addresses": [], "watched": []}

    chassis, sentinels, bindings = native_rows(southbound, _CHASSIS, _SENTINELS, _BOUND)
    places = _Places(chassis, bindings, BackendStates(southbound, [pool for pool, _owner in pools]))
    addresses = []
    for pool, owner in pools:
        members = [places.member(backend, owner) for backend in pool.members]
        drained = [backend.logical_port for backend in pool.drained]
        addresses.append(ServedAddress(pool.balancer, pool.is_of_network, pool.is_checked, members, drained))
    ports = {row["logical_port"] for row in sentinels}
    return {
        "addresses": [address.to_result() for address in addresses],
        "watched": sorted(row["name"] for row in chassis if sentinel_name(row["name"]) in ports),
    }


class _Places:
    """The chassis of the running workloads."""

    def __init__(self, chassis: list[Row], bindings: list[Row], states: BackendStates) -> None:
        names = {row["_uuid"]: row["name"] for row in chassis}
        self._states = states
        self._chassis = {row["logical_port"]: names[row["chassis"]] for row in bindings}
        self._ports: dict[tuple[Optional[str], str], str] = {}  # by network and address
        for row in bindings:
            if workload := workload_marks(row["external_ids"]):
                for address in workload.addresses:
                    self._ports[workload.network, address.partition("/")[0]] = row["logical_port"]

    def member(self, backend: Backend, owner: Optional[str]) -> PoolMember:
        """Return a backend. Without a health check, only the marks of its network lead to its port."""
        port = backend.logical_port or self._ports.get((owner, backend.ip), "")
        return PoolMember(
            name=port or backend.ip,
            chassis=self._chassis.get(port, ""),
            is_used=self._states.gets_connections(backend),
            is_accused=port in self._states.dead_ports,
        )
