# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain the backends on some chassis, and put them back."""

from __future__ import annotations

from collections.abc import Collection
from itertools import chain

from ..._base.ovsdb.client import Client
from ..._ovn.pools import drains_in
from ..._ovn.southbound.read import Row, all_rows
from .drain import BackendDrains, DrainPlan
from .join import BALANCERS
from .targets import workloads_on

_MAPPED = BALANCERS._replace(where=(("ip_port_mappings", "!=", ["map", []]),), columns=("_uuid", *BALANCERS.columns))


class ChassisBackends:
    """The backends that are bound to some chassis, or were drained with them."""

    def __init__(self, northbound: Client, southbound: Client, drains: BackendDrains, names: Collection[str]) -> None:
        self._northbound = northbound
        self._drains = drains
        self._names = names
        self._workloads = workloads_on(southbound, names)

    def drain(self, check: bool) -> DrainPlan:
        """Drain them. Each drain records its chassis, because the workload can move or stop."""
        causes = {}
        for chassis, workloads in self._workloads.items():
            causes.update({workload.port: chassis for workload in workloads})
        return self._drains.drain(causes, list(chain(*self._workloads.values())), check)

    def put_back(self, check: bool) -> DrainPlan:
        """Put back those that were drained with these chassis. A drain by the backend module stays."""
        return self._drains.put_back(self._read_mapped, lambda _port, cause: cause in self._names, check)

    def leave(self) -> DrainPlan:
        """Return their drains, without a change."""
        workloads = list(chain(*self._workloads.values()))
        drains = drains_in(self._drains.read_balancers({workload.network for workload in workloads}))
        own = {workload.port: drains[workload.port] for workload in workloads if workload.port in drains}
        return DrainPlan(own, own)

    def _read_mapped(self) -> list[Row]:
        return all_rows(self._northbound, _MAPPED)
