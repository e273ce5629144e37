# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""OVN uses only the gateways, next hops and backends that it finds alive. In a twin it must find them before the first question."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import chain

from .._ovsdb._client import Client, Select
from .._packets._formats import BFD
from .._southbound._read import native_rows
from ._chassis import Chassis
from ._conversation import Wire, attend
from ._ip_stack import Host

_PATIENCE = 10.0  # seconds; a host that OVN has not found alive by then is dead
_PAUSE = 0.05  # seconds between two reads of the Southbound
_SESSIONS = Select("BFD", (), ("dst_ip", "status"))
_MONITORS = Select("Service_Monitor", (), ("logical_port", "ip", "port", "status"))
_GATEWAYS = Select("Port_Binding", (("type", "==", "chassisredirect"),), ("chassis",))
_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_QUICK = ["map", [[option, "1"] for option in ("interval", "timeout", "success_count", "failure_count")]]


def check_quickly(northbound: Client) -> None:
    """Let the first health check decide, and not the last of several. OVN needs a minute otherwise."""
    keys = ["set", [key for key, dummy in _QUICK[1]]]
    changes = [["options", "delete", keys], ["options", "insert", _QUICK]]
    northbound.transact([{"op": "mutate", "table": "Load_Balancer_Health_Check", "where": [], "mutations": changes}])


def is_noticed(chassis: Collection[Chassis]) -> bool:
    """Return whether all chassis know which others are alive."""
    alive = [one.ip for one in chassis]
    return all(one.knows(alive) for one in chassis)


def find_alive(southbound: Client, chassis: Collection[Chassis], wire: Wire, hosts: Mapping[str, Sequence[Host]], settle: Callable[[], None]) -> None:
    """Carry BFD and health checks between the chassis and the hosts until OVN has found them alive.

    :param settle: waits until all chassis know what the databases contain.
    """
    everybody = list(chain.from_iterable(hosts.values()))
    addresses = {address for host in everybody for address in host.own}
    closed = {end for host in everybody for end in host.closed}

    def is_known() -> bool:
        sessions, monitors, gateways, places = native_rows(southbound, _SESSIONS, _MONITORS, _GATEWAYS, _CHASSIS)
        found = [(row["status"], "up") for row in sessions if row["dst_ip"] in addresses and (row["dst_ip"], BFD) not in closed]
        open_ = [row["ip"] in addresses and (row["ip"], row["port"]) not in closed for row in monitors]
        found += [(row["status"], "online" if is_open else "offline") for row, is_open in zip(monitors, open_) if row["logical_port"] in hosts]
        failed = [row["_uuid"] for row in places if row["name"] not in [one.name for one in chassis]]
        is_moved = not any(row["chassis"] in failed for row in gateways)
        return is_moved and all(status == expected for status, expected in found) and is_noticed(chassis)

    if is_known():
        return
    end = time.monotonic() + _PATIENCE
    while not is_known() and time.monotonic() < end:
        _attend(wire, hosts)
    with ThreadPoolExecutor(1) as pool:
        settled = pool.submit(settle)
        while not settled.done():  # a session without answers would go down
            _attend(wire, hosts)
    settled.result()


def _attend(wire: Wire, hosts: Mapping[str, Sequence[Host]]) -> None:
    for dummy in attend(wire, hosts, time.monotonic() + _PAUSE):
        pass
