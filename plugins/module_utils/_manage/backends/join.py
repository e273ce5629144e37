# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep new backends out of a load balancer that is in service, until they have passed their health checks.

Before OVN 26.09, a backend without a result gets connections. Only its own chassis checks it, so one whose machine has
not started would keep them.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable
from contextlib import closing

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client, Select, logged
from ..._ovn.pools import POOL_COLUMNS, Backend, Pool, dispensable, pools_of
from ..._ovn.southbound.backend_states import ports_of, read_statuses
from ..._ovn.southbound.read import all_rows, rows_of
from ..._ovn.southbound.unchecked_backends import backends_start_offline

BALANCERS = Select("Load_Balancer", (), POOL_COLUMNS)
_DISABLED = Select("Logical_Switch_Port", (("enabled", "==", False),), ("name",))
_MONITORS = "Service_Monitor"
_SHARE = 0.5  # of the task's remaining time, in which ovn-northd must create the monitors


def hold_back_new_backends(
    northbound: Client, southbound: Callable[[], Client], balancers: Collection[str]
) -> list[Diagnostic]:
    """Set the new backends of written load balancers offline. The change is written, so nothing fails.

    :param balancers: their uuids.
    """
    try:
        pools = [pool for pool in pools_of(rows_of(northbound, BALANCERS, balancers)) if pool.is_checked]
        if any(pool.is_of_network for pool in pools):
            with closing(southbound()) as client:
                client.deadline = northbound.deadline
                hold_back(northbound, client, pools)
    except TaskError as error:
        problem = f"new backends may get connections before they have passed their health checks: {error.message}"
        return [Diagnostic("backends_unknown", "", problem, "check that ovn-northd and the Southbound are running")]
    return []


def hold_back(northbound: Client, southbound: Client, pools: list[Pool]) -> None:
    """Set those backends offline that have no result, if their pools have others that are online."""
    if backends_start_offline(southbound):
        return
    statuses = read_statuses(southbound, ports_of(pools))
    online = {backend for backend, status in statuses.items() if status == "online"}
    new = [backend for backend in dispensable(pools, online) if statuses.get(backend) is None]
    if not new:
        return
    disabled = {port["name"] for port in all_rows(northbound, _DISABLED)}  # these get no monitor
    seconds = (northbound.deadline - time.monotonic()) * _SHARE
    operations = _set_offline([backend for backend in new if backend.logical_port not in disabled], seconds)
    southbound.transact_with_retry([*operations, logged("ansible northbound.ovn: new backends")])


def _set_offline(backends: Iterable[Backend], seconds: float) -> list[Operation]:
    """Return the operations. The server waits for the monitors, and so writes as soon as they exist."""
    operations: list[Operation] = []
    for backend in backends:
        where = [[column, "==", value] for column, value in backend._asdict().items()]
        exists = {"columns": ["_uuid"], "until": "!=", "rows": [], "timeout": max(0, int(seconds * 1000))}
        operations.append({"op": "wait", "table": _MONITORS, "where": where, **exists})
        without_result = [*where, ["status", "==", ["set", []]]]
        operations.append({"op": "update", "table": _MONITORS, "where": without_result, "row": {"status": "offline"}})
    return operations
