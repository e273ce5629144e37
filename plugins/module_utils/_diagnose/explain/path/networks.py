# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The subnets, load balancers and peers of the networks of the module `network`. Each is read when it is needed."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ...._base.ovsdb.client import Client, Select
from ...._ovn.network.peer_consents import Consents, consents_of
from ...._ovn.network.read import read_stored_network
from ...._ovn.network.row_marks import subnet_marks
from ...._ovn.network.rows import SWITCHES
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.southbound.read import native_rows
from ..ends.internet import contains

_SWITCHES = Select("Logical_Switch", (), ("name", "external_ids"))
_LINKS = Select("Logical_Router_Port", (("peer", "!=", ["set", []]),), ("name", "external_ids"))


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
        self._networks: dict[tuple[str, bool], StoredNetwork] = {}

    def stored(self, network: str, with_workloads: bool = False) -> StoredNetwork:
        """Return a network."""
        if (network, with_workloads) not in self._networks:
            self._networks[network, with_workloads] = read_stored_network(self._northbound, network, with_workloads)
        return self._networks[network, with_workloads]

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
        return _subnets(switch.values for switch in self.stored(network).rows.own(SWITCHES))

    def subnets_with(self, address: str) -> list[NetworkSubnet]:
        """Return the subnets of all networks that contain an address."""
        (switches,) = native_rows(self._northbound, _SWITCHES)
        return [subnet for subnet in _subnets(switches) if subnet.cidr_of(address)]

    def is_at_router(self, subnet: NetworkSubnet) -> bool:
        """Return whether the router of its network has a port in a subnet: it is neither isolated nor physical."""
        record = self.stored(subnet.network).subnets.get(subnet.name)
        return record is not None and record.at_router

    def balancer_with(self, network: str, address: str) -> Optional[str]:
        """Return the name of a network's load balancer with an address."""
        for name, balancer in self.stored(network).balancers.items():
            if address in balancer.address:
                return name
        return None

    def uses(self, network: str, address: str) -> bool:
        """Return whether a workload or load balancer of a network has an address."""
        for workload in self.stored(network, with_workloads=True).workloads.values():
            if address in workload.address:
                return True
        return self.balancer_with(network, address) is not None

    def route_to(self, network: str, address: str) -> Optional[MarkedRoute]:
        """Return the route of a network's workload that contains an address."""
        for workload in self.stored(network, with_workloads=True).workloads.values():
            for cidr in workload.routes:
                if contains(cidr, address):
                    return MarkedRoute(workload.name, cidr)
        return None


def _subnets(switches: Iterable[Mapping[str, Any]]) -> list[NetworkSubnet]:
    subnets = []
    for switch in switches:
        subnet = subnet_marks(switch["external_ids"])
        if subnet and subnet.network:
            subnets.append(NetworkSubnet(subnet.network, subnet.name, switch["name"], subnet.cidrs))
    return sorted(subnets)
