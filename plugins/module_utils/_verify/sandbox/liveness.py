# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""OVN uses only the gateways, next hops and backends that it finds alive.

In a sandbox it must find them before the first question.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import chain

from ..._base.ovsdb.client import Client, Select, map_mutations
from ..._base.packets.formats import BFD
from ..._ovn.southbound.read import Row, native_rows
from .chassis import SandboxChassis
from .conversation import PortCables, attend
from .ip_stack import Host

ROUTES = "routes"
BACKENDS = "backends"
_PATIENCE = 10.0  # seconds; a host that OVN has not found alive by then is dead
_PAUSE = 0.05  # seconds between two reads of the Southbound
_SESSIONS = Select("BFD", (), ("dst_ip", "status"))
_MONITORS = Select("Service_Monitor", (), ("logical_port", "ip", "port", "status"))
_GATEWAYS = Select("Port_Binding", (("type", "==", "chassisredirect"),), ("chassis",))
_CHASSIS = Select("Chassis", (), ("_uuid", "name"))


def check_quickly(northbound: Client, failures: int = 1) -> bool:
    """Let the first health check decide, and not the last of several; OVN needs a minute otherwise.

    Return whether there are health checks.

    :param failures: the number of missed checks after which a backend is offline.
    """
    options = {"interval": "1", "timeout": "1", "success_count": "1", "failure_count": str(failures)}
    changes = map_mutations("options", options, options)
    operation = {"op": "mutate", "table": "Load_Balancer_Health_Check", "where": [], "mutations": changes}
    results = northbound.transact([operation])
    return bool(results[0]["count"])


def assume_alive(northbound: Client, closed: Collection[tuple[str, int]]) -> None:
    """Let routes work without their BFD sessions, for a sandbox that has no chassis.

    Those to the `closed` addresses and ports stay off.
    """
    (sessions,) = native_rows(northbound, Select("BFD", (), ("_uuid", "dst_ip")))
    without_bfd = {"op": "update", "table": "Logical_Router_Static_Route", "row": {"bfd": ["set", []]}}
    alive = [row["_uuid"] for row in sessions if (row["dst_ip"], BFD) not in closed]
    northbound.transact([{**without_bfd, "where": [["bfd", "==", ["uuid", uuid]]]} for uuid in alive])


def is_noticed(running: Collection[SandboxChassis]) -> bool:
    """Return whether all chassis know which others are alive."""
    alive = [chassis.ip for chassis in running]
    return all(chassis.knows(alive) for chassis in running)


class Liveness:
    """What OVN must have found out about gateways, next hops and backends.

    :param settle: waits until all chassis know what the databases contain.
    """

    def __init__(
        self,
        southbound: Client,
        chassis: Collection[SandboxChassis],
        wire: PortCables,
        hosts: Mapping[str, Sequence[Host]],
        settle: Callable[[], None],
    ) -> None:
        self._southbound = southbound
        self._chassis = chassis
        self._wire = wire
        self._hosts = hosts
        self._settle = settle
        self._addresses: set[str] = set()
        self._closed: set[tuple[str, int]] = set()
        for host in chain.from_iterable(hosts.values()):
            self._addresses.update(host.ips)
            self._closed.update(host.closed)

    def missing(self) -> set[str]:
        """Return what OVN does not yet see as it is: `ROUTES` for next hops and gateways, and `BACKENDS`."""
        sessions, monitors, gateways, chassis = native_rows(self._southbound, _SESSIONS, _MONITORS, _GATEWAYS, _CHASSIS)
        missing = set()
        are_up = all(row["status"] == "up" for row in sessions if self._is_open(row["dst_ip"], BFD))
        if not (self._have_moved(gateways, chassis) and are_up and is_noticed(self._chassis)):
            missing.add(ROUTES)
        if not all(self._is_current(monitor) for monitor in monitors):
            missing.add(BACKENDS)
        return missing

    def _have_moved(self, gateways: list[Row], chassis_rows: list[Row]) -> bool:
        """Return whether no gateway is bound to a chassis that has failed."""
        running = {chassis.name for chassis in self._chassis}
        failed = [row["_uuid"] for row in chassis_rows if row["name"] not in running]
        return not any(row["chassis"] in failed for row in gateways)

    def _is_current(self, monitor: Row) -> bool:
        """Return whether a Service_Monitor has the status of its backend, or the sandbox has no host for it."""
        for host in self._hosts.get(monitor["logical_port"], ()):
            if monitor["ip"] in host.ips:
                expected = "offline" if (monitor["ip"], monitor["port"]) in host.closed else "online"
                return bool(monitor["status"] == expected)
        return True

    def _is_open(self, address: str, port: int) -> bool:
        return address in self._addresses and (address, port) not in self._closed

    def wait(self) -> set[str]:
        """Carry BFD and health checks between the chassis and the hosts until OVN has found them alive.

        Return what is still missing.
        """
        end = time.monotonic() + _PATIENCE
        missing = self.missing()
        if missing:
            while missing and time.monotonic() < end:
                _attend(self._wire, self._hosts)
                missing = self.missing()
            self.settle()
        return missing

    def settle(self) -> None:
        """Wait until all chassis know what the databases contain.

        The hosts keep answering, since a session without answers would go down.
        """
        with ThreadPoolExecutor(1) as pool:
            settled = pool.submit(self._settle)
            while not settled.done():
                _attend(self._wire, self._hosts)
        settled.result()


def _attend(wire: PortCables, hosts: Mapping[str, Sequence[Host]]) -> None:
    for dummy in attend(wire, hosts, time.monotonic() + _PAUSE):
        pass
