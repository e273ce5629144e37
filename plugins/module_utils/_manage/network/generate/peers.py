# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of the links to peers. Pure.

Each network writes its own router port, and OVN connects the two once each names the other. A load balancer or DNS row
of one network must also be in the switches of the other. Both sides write these references alike, from the marks of the
two ports, so it does not matter which one comes second.
"""

from __future__ import annotations

from collections.abc import Mapping

from ...._base.addresses import SubnetRange, link_local, text_of, version_of
from ...._ovn import marks
from ...._ovn.network.names import RowNames
from ...security_groups.text import Row
from ..allocation.allocate import Allocation, mac_of
from ..allocation.peer_sides import PeerLink, PeerSide
from ..definition.model import Balancer, DesiredNetwork, Peer, Subnet
from .dns import records_for_peer
from .document import SourcedDocument


def add_peers(
    rows: SourcedDocument,
    network: DesiredNetwork,
    allocation: Allocation,
    links: Mapping[str, PeerLink],
    router: Row,
    dns_options: Mapping[str, str],
) -> None:
    """Add the ports, routes and DNS rows for the peers. The switches and load balancers must exist."""
    for name, peer in network.peers.items():
        link = links[name]
        offered = offered_balancers(network, peer)
        router["ports"].append(rows.of(peer.key, _port(network, peer, link, offered)))
        routes = [rows.of(peer.key, _route(network, peer, link, cidr)) for cidr in peer.cidrs]
        router.setdefault("static_routes", []).extend(routes)
        names: Row = {"name": network.names.peer_dns(name), "switches": []}
        names["records"] = records_for_peer(network, allocation, peer, offered)
        if dns_options:
            names["options"] = dict(dns_options)
        rows.add("dns", peer.key, names)
        if link.other_side:
            names["switches"] += link.other_side.switches
            _offer_balancers(rows, network, offered, link.other_side)
            _use_rows_of_peer(rows, network, peer, link.other_side)


def offered_balancers(network: DesiredNetwork, peer: Peer) -> list[Balancer]:
    """Return the load balancers whose address and backends are all in the subnets that the link to a peer carries."""
    carried = {subnet.name for subnet in peer.subnets}
    offered = []
    for balancer in network.balancers:
        is_inside = isinstance(balancer.link, Subnet) and balancer.link.name in carried
        if is_inside and all(backend.subnet.name in carried for backend in balancer.backends):
            offered.append(balancer)
    return offered


def _address(first_address: int, network: str, other: str) -> str:
    """Return the address of one network on its link to another one."""
    return text_of(first_address + (1 if network < other else 2))


def _mac(network: str, other: str) -> str:
    return mac_of(network, "peer", other)


def _port(network: DesiredNetwork, peer: Peer, link: PeerLink, offered: list[Balancer]) -> Row:
    ids = {
        marks.PEER: peer.name,
        marks.CIDR: " ".join(cidr.text for cidr in peer.cidrs),
        marks.SUBNETS: " ".join(subnet.name for subnet in peer.subnets),
    }
    if peer.balancers:
        ids[marks.LOAD_BALANCERS] = " ".join(peer.balancers)
    if offered:
        ids[marks.OFFERED] = " ".join(balancer.name for balancer in offered)
    return {
        "name": network.names.peer_link(peer.name),
        "mac": _mac(network.name, peer.name),
        "networks": [f"{_address(link.first_address, network.name, peer.name)}/30"],
        "peer": RowNames(peer.name).peer_link(network.name),
        "external_ids": ids,
    }


def _route(network: DesiredNetwork, peer: Peer, link: PeerLink, cidr: SubnetRange) -> Row:
    """Return a route to a peer. While the peer is missing, its packets end here instead of leaving by the uplink."""
    if version_of(cidr.first) == 4:
        next_hop = _address(link.first_address, peer.name, network.name)
    else:
        next_hop = link_local(_mac(peer.name, network.name))
    return {"ip_prefix": cidr.text, "nexthop": next_hop, "output_port": network.names.peer_link(peer.name)}


def _offer_balancers(rows: SourcedDocument, network: DesiredNetwork, offered: list[Balancer], side: PeerSide) -> None:
    """Put own load balancers into the switches of a peer. Only the switch of the client translates the replies."""
    names = {network.names.balancer(balancer.name) for balancer in offered if balancer.name in side.consent.wanted}
    for row in rows.document.get("load_balancers", ()):
        if row["name"] in names:
            row["switches"] = [*row["switches"], *side.switches]


def _use_rows_of_peer(rows: SourcedDocument, network: DesiredNetwork, peer: Peer, side: PeerSide) -> None:
    """Put the names and load balancers of a peer into the switches that its link carries."""
    carried = {network.names.switch(subnet.name) for subnet in peer.subnets}
    dns_row = side.network.names.peer_dns(network.name)
    balancers = [side.network.names.balancer(name) for name in peer.balancers if name in side.offered]
    for switch in rows.document["logical_switches"]:
        if switch["name"] not in carried:
            continue
        if side.network.rows.named("DNS", dns_row):
            switch.setdefault("dns_records", []).append(dns_row)
        if balancers:
            switch.setdefault("load_balancer", []).extend(balancers)
