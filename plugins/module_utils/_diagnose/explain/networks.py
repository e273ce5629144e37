# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The subnets, load balancers and peers of the networks of the module `network`. Each is read when it is needed."""

from __future__ import annotations

from functools import cached_property
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn import marks
from ..._ovn.graph.ports import Row
from ..._ovn.peer_consents import Consents, consents_of
from ..._ovn.southbound.read import native_rows, with_external_id
from ..._ovn.tables.columns import OWNER_KEY
from .internet import contains

_SWITCHES = Select("Logical_Switch", (), ("name", "external_ids"))
_LINKS = Select("Logical_Router_Port", (("peer", "!=", ["set", []]),), ("name", "external_ids"))
_ROUTERS = Select("Logical_Router", (), ("name", "ports"))
_ROUTER_PORTS = Select("Logical_Router_Port", (), ("_uuid", "name"))
_BALANCERS = Select("Load_Balancer", (), ("external_ids",))
_PORTS = Select("Logical_Switch_Port", (), ("external_ids",))


class NetworkSubnet(NamedTuple):
    """A subnet of a network."""

    network: str
    name: str
    switch: str
    cidrs: list[str]

    def cidr_of(self, address: str) -> Optional[str]:
        """Return the one of its CIDRs that has an address."""
        return next((cidr for cidr in self.cidrs if contains(cidr, address)), None)


class MarkedRoute(NamedTuple):
    """An entry in `routes` of a workload."""

    workload: str
    cidr: str


class MarkedNetworks:
    """The networks of a Northbound."""

    def __init__(self, northbound: Client) -> None:
        self._northbound = northbound
        self._rows: dict[tuple[Select, str], list[Row]] = {}

    @cached_property
    def consents(self) -> Consents:
        """The entries in `peers` of all networks."""
        (ports,) = native_rows(self._northbound, _LINKS)
        return consents_of(ports)

    def are_linked(self, network: str, other: str) -> bool:
        """Return whether each of two networks has the other in `peers`."""
        return (network, other) in self.consents and (other, network) in self.consents

    def subnets(self, network: str) -> list[NetworkSubnet]:
        """Return the subnets of a network."""
        return _subnets(self._own_rows(_SWITCHES, network))

    def subnets_with(self, address: str) -> list[NetworkSubnet]:
        """Return the subnets of all networks that contain an address."""
        (switches,) = native_rows(self._northbound, _SWITCHES)
        return [subnet for subnet in _subnets(switches) if subnet.cidr_of(address)]

    def is_at_router(self, subnet: NetworkSubnet) -> bool:
        """Return whether the router of its network has a port in a subnet: it is neither isolated nor physical."""
        name = f"{subnet.network}-to-{subnet.name}"
        uuids = {port["_uuid"] for port in self._own_rows(_ROUTER_PORTS, subnet.network) if port["name"] == name}
        for router in self._own_rows(_ROUTERS, subnet.network):
            if router["name"] == subnet.network and not uuids.isdisjoint(router["ports"]):
                return True
        return False

    def balancer_with(self, network: str, address: str) -> Optional[str]:
        """Return the name of a network's load balancer with an address."""
        for row in self._own_rows(_BALANCERS, network):
            if address in row["external_ids"].get(marks.ADDRESSES, "").split():
                name: Optional[str] = row["external_ids"].get(marks.LOAD_BALANCER)
                return name
        return None

    def uses(self, network: str, address: str) -> bool:
        """Return whether a workload or load balancer of a network has an address."""
        for port in self._own_rows(_PORTS, network):
            interfaces = port["external_ids"].get(marks.ADDRESSES, "").split()
            if any(interface.partition("/")[0] == address for interface in interfaces):
                return True
        return self.balancer_with(network, address) is not None

    def route_to(self, network: str, address: str) -> Optional[MarkedRoute]:
        """Return the route of a network's workload that contains an address."""
        for port in self._own_rows(_PORTS, network):
            ids = port["external_ids"]
            for cidr in ids.get(marks.ROUTES, "").split():
                if contains(cidr, address):
                    return MarkedRoute(ids.get(marks.WORKLOAD, ""), cidr)
        return None

    def _own_rows(self, select: Select, network: str) -> list[Row]:
        if (select, network) not in self._rows:
            (rows,) = native_rows(self._northbound, with_external_id(select, OWNER_KEY, network))
            self._rows[select, network] = rows
        return self._rows[select, network]


def _subnets(switches: list[Row]) -> list[NetworkSubnet]:
    subnets = []
    for switch in switches:
        ids = switch["external_ids"]
        if OWNER_KEY in ids and marks.SUBNET in ids:
            cidrs = ids.get(marks.CIDR, "").split()
            subnets.append(NetworkSubnet(ids[OWNER_KEY], ids[marks.SUBNET], switch["name"], cidrs))
    return sorted(subnets)
