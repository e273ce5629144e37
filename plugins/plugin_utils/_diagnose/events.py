# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare successive states of the Southbound, and tell what people act on."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client, Select
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.chassis import chassis_info
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.read import native_rows

# the ports of OpenStack that no server uses
RESERVED = ("external_ids", "excludes", ["map", [["neutron:device_id", ""]]])
DOWN = Select("Port_Binding", (("type", "==", ""), ("up", "==", False), RESERVED), ("_uuid", "logical_port"))
BFD = Select("BFD", (("status", "==", "down"),), ("_uuid", "logical_port", "dst_ip"))

Event = dict[str, str]


@dataclass(frozen=True)
class SouthboundState:
    """The Southbound at one moment.

    :param gateways: the chassis of each active gateway port.
    :param faults: events for what is wrong. It may be so for a moment after a change.
    """

    chassis: frozenset[str]
    gateways: dict[str, str]
    faults: list[Event]


def read(client: Client) -> SouthboundState:
    """Read the state."""
    chassis = chassis_info(client)["chassis"]
    down, bfd = native_rows(client, DOWN, BFD)
    gateways = {}
    for row in chassis:
        for port in row["gateway_ports"]:
            if port["active"]:
                gateways[port["port"]] = row["name"]
    faults = [{"type": "chassis_late", "chassis": row["name"]} for row in chassis if row["late"]]
    faults += [{"type": "port_down", "port": row["logical_port"]} for row in down]
    faults += [{"type": "bfd_down", "port": row["logical_port"], "peer": row["dst_ip"]} for row in bfd]
    return SouthboundState(frozenset(row["name"] for row in chassis), gateways, faults)


class Watch:
    """Tells each event once.

    :param patience: seconds that a fault must last.
    """

    def __init__(self, patience: float) -> None:
        self._patience = patience
        self._last = SouthboundState(frozenset(), {}, [])
        self._since: dict[tuple[str, ...], float] = {}

    def events(self, state: SouthboundState, now: float) -> Iterator[Event]:
        """Return what has happened since the last state. `now` is in seconds."""
        last = self._last
        self._last = state
        for name in sorted(last.chassis - state.chassis):
            yield {"type": "chassis_gone", "chassis": name}
        for port, chassis in state.gateways.items():
            if last.gateways.get(port, chassis) != chassis:
                yield {"type": "gateway_moved", "port": port, "from": last.gateways[port], "to": chassis}
        faults = {tuple(fault.values()): fault for fault in state.faults}
        self._since = {key: self._since.get(key, now) for key in faults}
        for key, since in self._since.items():
            if since + self._patience <= now:
                self._since[key] = float("inf")  # told
                yield faults[key]
