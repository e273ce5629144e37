# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the port that has an address.

Several networks can use one address, so the search starts on the path of the packet.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property
from typing import Optional

from ...._base.addresses import ips_of, parse_entry
from ...._ovn.graph.ports import Address, Network, Row
from ...._ovn.graph.routers import localnet, physical_switches, reachable
from ..ends.internet import contains
from .trace import PacketTrace

WORKLOADS = ("", "virtual", "external", "localport", "remote", "vtep")  # types of ports


def has_address(network: Network, port: Row, ip: str) -> bool:
    """Return whether the workload at a port has an address."""
    if port["type"] == "virtual":
        return ip in ips_of([port["options"].get("virtual-ip")])
    return port["type"] in WORKLOADS and any(address.ip == ip for address in network.addresses(port))


def router_addresses(network: Network, switch: str) -> list[Address]:
    """Return the addresses that routers have on a switch."""
    on_switch = []
    for _router_port, addresses in network.routers(switch):
        on_switch += addresses
    return on_switch


class AddressOwners:
    """The workloads near the path of a packet."""

    def __init__(self, network: Network, trace: PacketTrace) -> None:
        self._network = network
        self._trace = trace
        self.switches = [port["datapath"] for port in trace.entered(network, "switch")]  # the last one first

    @cached_property
    def routers(self) -> list[str]:
        """The routers that the packet has entered, the last one first; if there are none, those of the sender."""
        ports = self._trace.entered(self._network, "router")
        if not ports:
            for switch in self.switches:
                ports += [port for port, _addresses in self._network.routers(switch)]
        return list(dict.fromkeys(port["datapath"] for port in ports))

    def switch_of(self, ip: str) -> Optional[str]:
        """Return the switch on which one of the routers has the subnet of an address."""
        for router in self.routers:
            for port in self._network.members(router):
                if port["options"].get("peer") and self._has_subnet(port, ip):
                    switch = self._switch_behind(port)
                    if switch:
                        return switch
        return None

    def near(self, ip: str) -> Optional[Row]:
        """Return the port with an address, on the path or next to it."""
        for switch in filter(None, [self.switch_of(ip), *self.switches]):
            owner = self._owner_in([switch], ip)
            if owner:
                return owner
        return None

    def anywhere(self, ip: str) -> Optional[Row]:
        """Return the port with an address, also behind further routers. Only these cost a search in all ports."""
        owner = self.near(ip)
        if owner or self.switch_of(ip) or not self.routers:
            return owner
        return self._owner_in(reachable(self._network, self.routers, stop_at=physical_switches(self._network)), ip)

    def is_unused(self, ip: str) -> bool:
        """Return whether an address is in a subnet whose hosts OVN knows completely, and none of them has it."""
        switch = self.switch_of(ip)
        if switch is None or self.near(ip) or localnet(self._network, switch):
            return False
        if any(map(self._can_have_any_address, self._network.members(switch))) or self._is_permitted(switch, ip):
            return False
        return not any(address.ip == ip for address in router_addresses(self._network, switch))

    def _is_permitted(self, switch: str, ip: str) -> bool:
        """Return whether the port security of a port allows an address, such as one that several ports share."""
        for port in self._network.members(switch):
            for rule in self._network.port_security.get(port["logical_port"], ()):
                if any(contains(allowed.permitted, ip) for allowed in parse_entry(rule).ips):
                    return True
        return False

    def _has_subnet(self, router_port: Row, ip: str) -> bool:
        addresses = self._network.addresses(router_port)
        return any(address.is_neighbor(ip) and not address.is_link_local for address in addresses)

    def _switch_behind(self, router_port: Row) -> Optional[str]:
        peer = self._network.find(router_port["options"]["peer"])
        if peer and self._network.datapath(peer["datapath"]).kind == "switch":
            return str(peer["datapath"])
        return None

    def _owner_in(self, switches: Iterable[str], ip: str) -> Optional[Row]:
        """Return a virtual port rather than its parents, and otherwise the port at which the trace ends."""
        ports = []
        for switch in switches:
            ports += [port for port in self._network.members(switch) if has_address(self._network, port, ip)]
        ends = [delivery.port for delivery in self._trace.deliveries]

        def rank(port: Row) -> tuple[bool, bool, str]:
            return port["type"] != "virtual", port["logical_port"] not in ends, port["logical_port"]

        return min(ports, key=rank, default=None)

    def _can_have_any_address(self, port: Row) -> bool:
        if "unknown" in port["mac"]:
            return True
        if port["type"] != "" or not port["mac"]:
            return False
        return not any(address.ip for address in self._network.addresses(port))
