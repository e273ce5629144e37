# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the port that has an address.

Several networks can use one address, so the search starts on the path of the packet.
"""

from __future__ import annotations

from functools import cached_property
from typing import Optional

from ..._base.addresses import ips_of
from ..._ovn.graph.ports import Network
from ..._ovn.graph.routers import localnet, physical_switches, reachable
from .steps import Row, entered

WORKLOADS = ("", "virtual", "external", "localport", "remote", "vtep")  # types of ports


def has_address(network: Network, port: Row, address: str) -> bool:
    """Return whether the workload at a port has an address."""
    if port["type"] == "virtual":
        return address in ips_of([port["options"].get("virtual-ip")])
    return port["type"] in WORKLOADS and any(own.ip == address for own in network.addresses(port))


class Owners:
    """The workloads near the path of a packet."""

    def __init__(self, network: Network, traced: Row) -> None:
        self._network, self._traced = network, traced
        # the last one first
        self.switches = [port["datapath"] for port in reversed(entered(network, traced, "switch"))]

    @cached_property
    def routers(self) -> list[str]:
        """The routers that the packet has entered, the last one first; if there are none, those of the sender."""
        ports = entered(self._network, self._traced, "router")[::-1] or [
            port for switch in self.switches for port, _own in self._network.routers(switch)
        ]
        return [*dict.fromkeys(port["datapath"] for port in ports)]

    def switch_of(self, address: str) -> Optional[str]:
        """Return the switch on which one of the routers has the subnet of an address."""
        ports = (
            port for router in self.routers for port in self._network.members(router) if port["options"].get("peer")
        )
        near = (
            port
            for port in ports
            if any(own.is_neighbor(address) and not own.is_link_local for own in self._network.addresses(port))
        )
        peers = (self._network.find(port["options"]["peer"]) for port in near)
        return next(
            (peer["datapath"] for peer in peers if peer and self._network.datapath(peer["datapath"])[1] == "switch"),
            None,
        )

    def near(self, address: str) -> Optional[Row]:
        """Return the port with an address, on the path or next to it."""
        for switch in filter(None, [self.switch_of(address), *self.switches]):
            if found := self._best(
                [port for port in self._network.members(switch) if has_address(self._network, port, address)]
            ):
                return found
        return None

    def anywhere(self, address: str) -> Optional[Row]:
        """Return the port with an address, also behind further routers. Only these cost a search in all ports."""
        found = self.near(address)
        if found or self.switch_of(address) or not self.routers:
            return found
        connected = reachable(self._network, self.routers, stop_at=physical_switches(self._network))
        return self._best(
            [
                port
                for switch in connected
                for port in self._network.members(switch)
                if has_address(self._network, port, address)
            ]
        )

    def _best(self, ports: list[Row]) -> Optional[Row]:
        """Return a virtual port rather than its parents, and otherwise the port at which the trace ends."""
        ends = [output["port"] for output in self._traced["delivered_to"]]
        return min(
            ports,
            key=lambda port: (port["type"] != "virtual", port["logical_port"] not in ends, port["logical_port"]),
            default=None,
        )

    def is_unused(self, address: str) -> bool:
        """Return whether an address is in a subnet whose hosts OVN knows completely, and none of them has it."""
        switch = self.switch_of(address)
        if switch is None or self.near(address) or localnet(self._network, switch):
            return False
        ports = self._network.members(switch)
        is_open = any(
            "unknown" in port["mac"] or (port["type"] == "" and port["mac"] and not self._has_ip(port))
            for port in ports
        )
        return not is_open and not any(
            own.ip == address for _port, some in self._network.routers(switch) for own in some
        )

    def _has_ip(self, port: Row) -> bool:
        return any(own.ip for own in self._network.addresses(port))
