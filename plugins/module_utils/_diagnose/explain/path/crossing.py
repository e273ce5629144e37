# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether a packet goes from a workload of one network to an inside address of another."""

from __future__ import annotations

from dataclasses import dataclass
from ipaddress import ip_network
from typing import Optional

from ...._ovn.graph.routers import localnet, read_router
from ...._ovn.network.names import RowNames
from ...._ovn.network.peer_consents import PeerConsent
from ..ends.internet import contains, is_internet
from .connection import ConnectionPath
from .networks import MarkedNetworks, NetworkSubnet


@dataclass(frozen=True)
class NetworkCrossing:
    """A packet that is meant for another network, and does not get there.

    :param start: the subnet of the sender.
    :param end: that of the destination; `None` if the packet takes the link to a peer that has no such subnet.
    :param other: the other network.
    :param is_certain: false if the question has only an address, which a host outside OVN can have as well.
    """

    networks: MarkedNetworks
    source: str
    destination: str
    start: NetworkSubnet
    end: Optional[NetworkSubnet]
    other: str
    is_certain: bool

    @property
    def own(self) -> str:
        """The network of the sender."""
        return self.start.network


def find_crossing(path: ConnectionPath) -> Optional[NetworkCrossing]:
    """Return the crossing of a path; `None` if the packet stays in its network, or needs no peers to arrive."""
    northbound = path.network.northbound
    packet = path.trace.packet
    if northbound is None or path.sender.network is None or is_internet(packet.destination):
        return None
    networks = MarkedNetworks(northbound)
    start = _subnet_of_sender(path, networks, path.sender.network)
    if start is None:
        return None

    meant = _named_network(path)
    if meant == start.network:
        return None
    if meant:
        end = _subnet_of_named(path, networks, meant)
    elif _stays_in_network(path, networks, start):
        return None
    else:
        link = _link_taken(path, networks, start.network)
        end = _subnet_of_address(networks, start.network, link, packet.destination)
        if end is None and link:
            return NetworkCrossing(networks, packet.source, packet.destination, start, None, link.peer, True)
    if end is None or _enters(path, end) or _is_open_to_the_outside(path, networks, end):
        return None
    is_certain = bool(meant) or not path.exits
    return NetworkCrossing(networks, packet.source, packet.destination, start, end, end.network, is_certain)


def _subnet_of_sender(path: ConnectionPath, networks: MarkedNetworks, network: str) -> Optional[NetworkSubnet]:
    """Return the subnet of the sender, unless it is physical: its packets then take the routers outside OVN."""
    if localnet(path.network, path.network.port(path.sender.name, "from")["datapath"]):
        return None
    name = path.sender.subnet
    return next((subnet for subnet in networks.subnets(network) if subnet.name == name), None)


def _named_network(path: ConnectionPath) -> Optional[str]:
    """Return the network of the workload or load balancer that the question names."""
    if path.question.named in path.ports:
        return path.ports[path.question.named].network
    return path.question.named_network


def _subnet_of_named(path: ConnectionPath, networks: MarkedNetworks, network: str) -> Optional[NetworkSubnet]:
    """Return the subnet of the receiver that the question names; `None` for a load balancer in the uplink."""
    subnets = [subnet for subnet in networks.subnets(network) if subnet.cidr_of(path.trace.packet.destination)]
    if path.question.named in path.ports:  # an isolated subnet can have the addresses of another one
        name = path.ports[path.question.named].subnet
        subnets = [subnet for subnet in subnets if subnet.name == name]
    return subnets[0] if subnets else None


def _stays_in_network(path: ConnectionPath, networks: MarkedNetworks, start: NetworkSubnet) -> bool:
    """Return whether the destination is in a subnet that the sender reaches, or behind a workload."""
    if any(hop.port for hop in path.targets.via):
        return True
    for subnet in networks.subnets(start.network):
        if subnet.cidr_of(path.trace.packet.destination) and (subnet == start or networks.is_at_router(subnet)):
            return True
    return False


def _link_taken(path: ConnectionPath, networks: MarkedNetworks, network: str) -> Optional[PeerConsent]:
    """Return the link into which the router of the sender routes the packet, also if a rule drops it earlier."""
    links = {consent.port: consent for consent in networks.consents.values() if consent.network == network}
    if not links or not path.targets.owners.routers:
        return None
    router = read_router(path.network, path.targets.owners.routers[-1])
    destination = path.trace.packet.destination
    routes = [route for route in router.routes if contains(route["ip_prefix"], destination)]
    if not routes or router.port_to(destination):
        return None
    narrowest = max(routes, key=lambda route: ip_network(route["ip_prefix"], strict=False).prefixlen)
    return links.get(narrowest["output_port"])


def _subnet_of_address(
    networks: MarkedNetworks, own: str, link: Optional[PeerConsent], address: str
) -> Optional[NetworkSubnet]:
    """Return the subnet that an address means. Many networks can have it, so the nearest ones come first."""
    subnets = [subnet for subnet in networks.subnets_with(address) if subnet.network != own]
    if not subnets:
        return None
    behind_link = [subnet for subnet in subnets if link and subnet.network == link.peer]
    of_peers = [subnet for subnet in subnets if _either_consents(networks, own, subnet.network)]
    for candidates in (behind_link, of_peers):
        routed = list(filter(networks.is_at_router, candidates))
        if len(routed) == 1:
            return routed[0]
    if len(subnets) == 1 and networks.uses(subnets[0].network, address):
        return subnets[0]
    return None


def _either_consents(networks: MarkedNetworks, network: str, other: str) -> bool:
    return (network, other) in networks.consents or (other, network) in networks.consents


def _enters(path: ConnectionPath, subnet: NetworkSubnet) -> bool:
    """Return whether the packet gets into a subnet, as it also can by the rows of a document."""
    return any(step.datapath_type == "switch" and step.datapath == subnet.switch for step in path.trace.own_steps)


def _is_open_to_the_outside(path: ConnectionPath, networks: MarkedNetworks, subnet: NetworkSubnet) -> bool:
    """Return whether the packet takes the uplink to a subnet that is physical, or that its uplink does not hide."""
    uplink = RowNames(path.sender.network or "").uplink_router_port
    # The next hop can be the router of that subnet, so the packet never leaves OVN.
    asks_next_hop = any(step.is_generated and step.outport == uplink for step in path.trace.steps)
    if not path.exits and not asks_next_hop:
        return False
    if not networks.is_at_router(subnet):
        return any(port["type"] == "localnet" for port in path.network.of_switch(subnet.switch))
    return subnet.cidr_of(path.trace.packet.destination) in networks.stored(subnet.network).routed_cidrs
