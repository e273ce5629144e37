# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""OVN uses only the gateways, next hops and backends that it finds alive.

In a twin it must find them before the first question.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import chain

from ..._base.ovsdb.client import Client, Select, map_mutations
from ..._base.packets.formats import BFD
from ..._ovn.southbound.read import native_rows
from .chassis import CopyChassis
from .conversation import PortCables, attend
from .ip_stack import Host

ROUTES, BACKENDS = "routes", "backends"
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
    return bool(
        northbound.transact(
            [{"op": "mutate", "table": "Load_Balancer_Health_Check", "where": [], "mutations": changes}]
        )[0]["count"]
    )


def assume_alive(northbound: Client, closed: Collection[tuple[str, int]]) -> None:
    """Let routes work without their BFD sessions, for a copy that has no chassis.

    Those to the `closed` addresses and ports stay off.
    """
    (sessions,) = native_rows(northbound, Select("BFD", (), ("_uuid", "dst_ip")))
    alive = [[["bfd", "==", ["uuid", row["_uuid"]]]] for row in sessions if (row["dst_ip"], BFD) not in closed]
    northbound.transact(
        [
            {"op": "update", "table": "Logical_Router_Static_Route", "where": where, "row": {"bfd": ["set", []]}}
            for where in alive
        ]
    )


def is_noticed(chassis: Collection[CopyChassis]) -> bool:
    """Return whether all chassis know which others are alive."""
    alive = [one.ip for one in chassis]
    return all(one.knows(alive) for one in chassis)


class Liveness:
    """What OVN must have found out about gateways, next hops and backends.

    :param settle: waits until all chassis know what the databases contain.
    """

    def __init__(
        self,
        southbound: Client,
        chassis: Collection[CopyChassis],
        wire: PortCables,
        hosts: Mapping[str, Sequence[Host]],
        settle: Callable[[], None],
    ) -> None:
        self._southbound, self._chassis, self._wire, self._hosts, self._settle = (
            southbound,
            chassis,
            wire,
            hosts,
            settle,
        )
        everybody = list(chain.from_iterable(hosts.values()))
        self._addresses = {address for host in everybody for address in host.own}
        self._closed = {end for host in everybody for end in host.closed}

    def missing(self) -> set[str]:
        """Return what the Southbound and the tunnels do not show as it is: `ROUTES` for next hops and gateways, and
        `BACKENDS`.
        """
        sessions, monitors, gateways, places = native_rows(self._southbound, _SESSIONS, _MONITORS, _GATEWAYS, _CHASSIS)
        failed = [row["_uuid"] for row in places if row["name"] not in [one.name for one in self._chassis]]
        is_moved = not any(row["chassis"] in failed for row in gateways)
        are_up = all(row["status"] == "up" for row in sessions if self._is_open(row["dst_ip"], BFD))
        probed = [
            row for row in monitors if any(row["ip"] in host.own for host in self._hosts.get(row["logical_port"], ()))
        ]
        are_known = all(
            row["status"] == ("online" if self._is_open(row["ip"], row["port"]) else "offline") for row in probed
        )
        return {
            *(() if is_moved and are_up and is_noticed(self._chassis) else [ROUTES]),
            *(() if are_known else [BACKENDS]),
        }

    def _is_open(self, address: str, port: int) -> bool:
        return address in self._addresses and (address, port) not in self._closed

    def wait(self) -> set[str]:
        """Carry BFD and health checks between the chassis and the hosts until OVN has found them alive.

        Return what is still missing.
        """
        end, missing = time.monotonic() + _PATIENCE, self.missing()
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
