# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for the first health checks of a written load balancer. A new backend gets no connections before them."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from contextlib import closing, suppress
from itertools import chain
from typing import NamedTuple

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..._base.time_limit import wait_until
from ..._ovn.southbound.read import Row, native_rows, rows_of, where
from ..._ovn.southbound.unchecked_backends import OFFLINE, backends_start_offline, wait_for_statuses
from ..._ovn.tables.releases import older

_MAPPINGS = Select("Load_Balancer", (), ("ip_port_mappings",))
_OFFLINE_MONITORS = Select("Service_Monitor", (OFFLINE,), ("logical_port", "port", "options"))
_BINDINGS = Select("Port_Binding", (), ("logical_port", "up"))
_DEFAULTS = {"interval": 5, "timeout": 3, "success_count": 1}  # of ovn-controller
_PAUSE = 0.2  # seconds between two reads
_RESERVE = 2  # seconds of the task's time limit, for the flows of the backends that are online


class Backend(NamedTuple):
    """A backend that is offline.

    :param patience: the seconds after which it would be online if it answered.
    """

    logical_port: str
    port: int
    patience: int


def wait_for_backends(
    northbound: Client, southbound: Callable[[], Client], balancers: Collection[str]
) -> list[Diagnostic]:
    """Wait until the running backends of load balancers are online, and return a warning if some stay offline.

    The change is written, so nothing fails.

    :param balancers: the uuids of the load balancers.
    """
    try:
        ports = _checked_ports(northbound, balancers)
        if not ports:
            return []
        offline = _wait(northbound, southbound, ports)
    except TaskError as error:
        return _unread_backends_warnings(northbound, error)
    if not offline:
        return []
    names = few(sorted({f"{backend.logical_port}:{backend.port}" for backend in offline}))
    return [
        (
            Diagnostic(
                "backends_offline",
                "wait",
                f"backends get no connections, because they have not answered their health checks yet: {names}",
                "check the service and the ACLs there",
            )
        )
    ]


def _unread_backends_warnings(northbound: Client, error: TaskError) -> list[Diagnostic]:
    """Return a warning that the backends were not read, unless the release uses new backends at once."""
    if older(northbound.schema.name, "26.09", northbound.schema.version):
        return []
    return [
        (
            Diagnostic(
                "backends_unknown",
                "wait",
                "it is unknown whether the backends have passed their first health checks, and get connections: "
                f"{error.message}",
            )
        )
    ]


def _checked_ports(northbound: Client, balancers: Collection[str]) -> set[str]:
    if not balancers:
        return set()
    ports: set[str] = set()
    for row in rows_of(northbound, _MAPPINGS, balancers):
        ports.update(mapping.partition(":")[0] for mapping in row["ip_port_mappings"].values())
    return ports


def _wait(northbound: Client, southbound: Callable[[], Client], ports: set[str]) -> list[Backend]:
    """Return the running backends at these ports that are still offline after their first health checks.

    A backend that the task has just set offline is in the flows until the chassis have followed its status.
    """
    with closing(southbound()) as client:
        client.deadline = northbound.deadline
        monitors = _offline_monitors(client, ports)
        if not monitors and not backends_start_offline(client):
            return []
        offline = _offline_backends(client, monitors)
        patience = max((backend.patience for backend in offline), default=0)
        end = min(time.monotonic() + patience, northbound.deadline - _RESERVE)
        if offline and time.monotonic() < end:
            offline = wait_until(
                lambda: _offline_backends(client, _offline_monitors(client, ports)),
                end,
                _PAUSE,
                lambda offline: not offline,
            )
    wait_for_statuses(northbound, "hv", southbound)
    return offline


def _offline_monitors(southbound: Client, ports: set[str]) -> list[Row]:
    (monitors,) = native_rows(southbound, _OFFLINE_MONITORS)
    return [monitor for monitor in monitors if monitor["logical_port"] in ports]


def _offline_backends(southbound: Client, monitors: list[Row]) -> list[Backend]:
    """Return the backends of those offline monitors whose ports are up. No health check reaches the others."""
    names = {monitor["logical_port"] for monitor in monitors}
    if not names:
        return []
    bindings = native_rows(southbound, *(where(_BINDINGS, "logical_port", name) for name in names))
    running = {row["logical_port"] for row in chain(*bindings) if row["up"]}
    return [
        Backend(monitor["logical_port"], monitor["port"], _patience(monitor))
        for monitor in monitors
        if monitor["logical_port"] in running
    ]


def _patience(monitor: Row) -> int:
    """Return the seconds for the checks that a backend must pass, and for one that is sent before its flows exist."""
    options = dict(_DEFAULTS)
    for key in _DEFAULTS:
        with suppress(KeyError, ValueError):
            options[key] = int(monitor["options"][key])
    return (options["success_count"] + 1) * (options["interval"] + options["timeout"])
