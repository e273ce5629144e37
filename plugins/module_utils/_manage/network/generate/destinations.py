# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses that lie behind a network's router: those of its subnets, routes and peers. Pure."""

from __future__ import annotations

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import SubnetRange
from ...._ovn.routes import size_of
from ..definition.model import DesiredNetwork, Peer


def inside_subnets(network: DesiredNetwork) -> AddressRanges:
    """Return the addresses of the subnets in which the router has a port."""
    cidrs: list[SubnetRange] = []
    for subnet in network.subnets.values():
        if subnet.at_router:
            cidrs += subnet.cidrs.values()
    return AddressRanges.of_cidrs(cidrs)


def behind_workloads(network: DesiredNetwork) -> AddressRanges:
    """Return the addresses of the key `routes`."""
    routes: list[SubnetRange] = []
    for workload in network.workloads.values():
        routes += workload.routes
    return AddressRanges.of_cidrs(routes)


def behind_peer(network: DesiredNetwork, peer: Peer) -> AddressRanges:
    """Return the addresses that a peer may use: its `cidr`, without the narrower subnets that lie elsewhere."""
    local = behind_workloads(network) | _connected(network)
    of_other_peers: list[SubnetRange] = []
    for other in network.peers.values():
        if other is not peer:
            of_other_peers += other.cidrs
    addresses = AddressRanges()
    for cidr in peer.cidrs:
        narrower = [other for other in of_other_peers if size_of(other) < size_of(cidr)]
        addresses |= AddressRanges.of_cidrs([cidr]) - AddressRanges.of_cidrs(narrower)
    return addresses - local


def behind_router(network: DesiredNetwork) -> AddressRanges:
    """Return the addresses of all routes and peers."""
    of_peers: list[SubnetRange] = []
    for peer in network.peers.values():
        of_peers += peer.cidrs
    return behind_workloads(network) | (AddressRanges.of_cidrs(of_peers) - _connected(network))


def _connected(network: DesiredNetwork) -> AddressRanges:
    """Return the addresses of the uplink, and of the subnets that are not isolated."""
    cidrs = [*network.uplink.cidrs.values(), *network.uplink.ranges] if network.uplink else []
    for subnet in network.subnets.values():
        if not subnet.isolated:
            cidrs += subnet.cidrs.values()
    return AddressRanges.of_cidrs(cidrs)
