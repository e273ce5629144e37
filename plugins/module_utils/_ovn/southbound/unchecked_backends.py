# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backends that no health check has reached yet.

Since OVN 26.09 they are offline. Before, they have no status, and load balancers use them unless we set them offline.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from contextlib import closing
from typing import NamedTuple

from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import by_uuid
from ..tables.releases import parse_version
from .read import native_rows
from .wait import synchronise

OFFLINE = ("status", "==", "offline")
_SCHEMA_OF_26_09 = (21, 13, 0)
_NEVER_BOUND = Select("Service_Monitor", (OFFLINE, ("chassis_name", "==", "")), ("logical_port", "ip", "port"))
_MONITORS = Select("Service_Monitor", (), ("_uuid", "logical_port", "ip", "port", "status"))


def backends_start_offline(southbound: Client) -> bool:
    """Return whether ovn-northd gives a new backend the status offline."""
    return parse_version(southbound.schema.version) >= _SCHEMA_OF_26_09


class CheckedBackend(NamedTuple):
    """What a health check tests. Other networks can have the same address."""

    logical_port: str
    ip: str
    port: int


def never_started_backends(southbound: Client) -> set[CheckedBackend]:
    """Return each backend that is offline only because no chassis has had its port."""
    select = _NEVER_BOUND
    if not southbound.schema.has(select.table, "chassis_name"):
        return set()
    if southbound.schema.has(select.table, "remote"):  # those of other sites have no chassis here
        select = select._replace(where=(*select.where, ("remote", "==", False)))
    (monitors,) = native_rows(southbound, select)
    return {CheckedBackend(**monitor) for monitor in monitors}


def use_unchecked_backends(connect: Callable[[str], Client], failed: Collection[CheckedBackend] = ()) -> None:
    """Let the load balancers of a newly compiled sandbox use their backends, which no chassis has checked.

    :param connect: returns a client of a database of the sandbox.
    :param failed: the exceptions, which are offline.
    """
    with closing(connect("OVN_Southbound")) as southbound:
        (monitors,) = native_rows(southbound, _MONITORS)
        updates = []
        for row in monitors:
            has_failed = CheckedBackend(row["logical_port"], row["ip"], row["port"]) in failed
            if has_failed != (row["status"] == "offline"):
                updates.append(_set_status(row["_uuid"], ["offline"] if has_failed else []))
        if not updates:
            return
        southbound.transact(updates)
    with closing(connect("OVN_Northbound")) as northbound:
        wait_for_statuses(northbound, "sb", lambda: connect("OVN_Southbound"))


def _set_status(monitor: str, status: list[str]) -> Operation:
    return {"op": "update", "table": "Service_Monitor", "where": by_uuid(monitor), "row": {"status": ["set", status]}}


def wait_for_statuses(northbound: Client, level: str, southbound: Callable[[], Client]) -> None:
    """Wait until the flows follow the statuses that the Southbound has now."""
    # ovn-northd can read this request before the statuses, but not the next one
    synchronise(northbound, "sb", southbound)
    synchronise(northbound, level, southbound)
