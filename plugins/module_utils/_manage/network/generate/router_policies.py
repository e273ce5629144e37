# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The routing policies of a network's router. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator

from ...._base.address_ranges import EVERYTHING, AddressRanges
from ...._base.addresses import SubnetRange, version_of, version_of_text
from ...._ovn.network.generated import (
    CLOSED_SUBNET_PRIORITY,
    DHCP_REQUESTS,
    FLOATING_IP_REPLY_PRIORITY,
    GUARD_PRIORITY,
    LINK_LOCAL_PACKETS,
    UNUSED_ADDRESS_PRIORITY,
)
from ...._ovn.routes import Route, RouterRows, behind, gateway_ports, routes_of, without
from ...._ovn.values import listed
from ...security_groups.text import Row, one_of
from ..allocation.allocate import UPLINK, Allocation
from ..definition.model import DesiredNetwork, Peer, Uplink, Workload
from ..definition.raw_rows import raw_routes
from .acls import among
from .destinations import behind_peer

# These priorities are below the policies that a user adds.
_OWN_REPLY = 4
_OFF_LINK = 3
_EXCEPTION = CLOSED_SUBNET_PRIORITY + 1


def policies(network: DesiredNetwork, allocation: Allocation) -> Iterator[Row]:
    """Return the policies that follow from the keys of a network."""
    if any(workload.groups for workload in network.workloads.values()):
        yield _policy(GUARD_PRIORITY, "drop", DHCP_REQUESTS)
    if network.uplink:
        for version in (4, 6):
            yield from _closed_subnets(network, allocation, version)
            yield from _replies_of_floating_ips(network, allocation, version)
        yield from _unused_addresses(network, network.uplink)
    for peer in network.peers.values():
        yield from _link_filter(network, allocation, peer)


def _replies_of_floating_ips(network: DesiredNetwork, allocation: Allocation, version: int) -> Iterator[Row]:
    """Let the replies of floating IPs to workloads behind SNAT pass the anti-spoofing filter.

    With a listener at the router's address, the gateway chassis translates the source of such a reply before the
    policies, instead of after them. The reply then seems to be forged if its sender runs on that chassis.
    """
    listening = network.balancers_at_router(version)
    floating = floating_addresses(network, allocation, version)
    if listening and floating:
        router = [address for address in allocation.addresses[UPLINK] if version_of_text(address) == version]
        terms = ("ct.rpl", one_of(f"ip{version}.src", floating), one_of(f"ip{version}.dst", router))
        yield _policy(FLOATING_IP_REPLY_PRIORITY, "allow", *terms)


def _unused_addresses(network: DesiredNetwork, uplink: Uplink) -> Iterator[Row]:
    """Drop packets for routed addresses that no NAT rule or load balancer has taken. They would loop."""
    prefixes = [str(route.get("ip_prefix")) for route in raw_routes(network.document, network.name)]
    passed_on = AddressRanges.of_texts(prefix for prefix in prefixes if not prefix.endswith("/0"))
    if unused := (uplink.routed_ranges - passed_on).texts():
        port = json.dumps(network.names.uplink_router_port)
        yield _policy(UNUSED_ADDRESS_PRIORITY, "drop", f"inport == {port}", f"outport == {port}", among("dst", unused))


def link_local_policies() -> list[Row]:
    """Return the policies with which a router forwards no link-local packets, but still answers a ping.

    OVN forwards them, also back into their subnet. Neither their IP nor their MAC addresses then tell the workloads.
    """
    return [
        _policy(_OFF_LINK, "drop", LINK_LOCAL_PACKETS),
        _policy(_OWN_REPLY, "allow", "icmp6.type == 129", "ip6.dst == fe80::/10"),
    ]


def _link_filter(network: DesiredNetwork, allocation: Allocation, peer: Peer) -> Iterator[Row]:
    """Let the link to a peer carry only packets between its addresses and the listed subnets.

    The peer's switches translate the addresses of the load balancers that it may use, so no packet has one here.
    On the gateway chassis, the router applies all of its load balancers before these policies, past the peer's rules.
    """
    link = json.dumps(network.names.peer_link(peer.name))
    theirs = behind_peer(network, peer)
    own = AddressRanges()
    for subnet in peer.subnets:
        own |= AddressRanges.of_cidrs(subnet.cidrs.values())
    balanced: list[str] = []
    for balancer in network.balancers:
        balanced += allocation.of_balancer(balancer)
    for version in (4, 6):
        if not theirs.of_version(version):
            yield _policy(GUARD_PRIORITY, "drop", f"inport == {link}", f"ip{version}")
            continue
        yield _policy(GUARD_PRIORITY, "drop", f"inport == {link}", _outside_of(theirs, version, "src"))
        yield _policy(GUARD_PRIORITY, "drop", f"inport == {link}", _outside_of(own, version, "dst"))
        yield _policy(GUARD_PRIORITY, "drop", f"outport == {link}", _outside_of(own, version, "src"))
    if addresses := (AddressRanges.of_texts(balanced) & own).texts():
        yield _policy(GUARD_PRIORITY, "drop", f"inport == {link}", among("dst", addresses))
    if balanced:
        yield _policy(GUARD_PRIORITY, "drop", f"inport == {link}", "ct.dnat")


def _outside_of(addresses: AddressRanges, version: int, end: str) -> str:
    """Return the term for all other addresses of an IP version."""
    cidrs = addresses.of_version(version).cidrs()
    if len(cidrs) == 1:
        return f"ip{version}.{end} != {cidrs[0]}"
    return one_of(f"ip{version}.{end}", (AddressRanges.of_versions([version]) - addresses).cidrs())


def _closed_subnets(network: DesiredNetwork, allocation: Allocation, version: int) -> Iterator[Row]:
    """Drop packets to the uplink from subnets with `outside: none`.

    The filter of the uplink drops them too, but only after the router has asked for the next hop.
    """
    inside = [subnet for subnet in network.subnets.values() if subnet.at_router and version in subnet.cidrs]
    closed = {subnet.name: subnet.cidrs[version].text for subnet in inside if subnet.outside[version] == "none"}
    if not closed:
        return
    uplink = json.dumps(network.names.uplink_router_port)
    yield _policy(
        CLOSED_SUBNET_PRIORITY, "drop", f"outport == {uplink}", one_of(f"ip{version}.src", [*closed.values()])
    )
    for match in dict.fromkeys(_translated(network, allocation, version, set(closed))):
        yield _policy(_EXCEPTION, "allow", match)


def add_anti_spoofing(router: Row, uplink: str, foreign: RouterRows) -> None:
    """Add the policies that compare the source of each packet at the uplink with the routes of the router.

    :param router: with the rows of `document`.
    :param uplink: the name of its port in the uplink.
    :param foreign: what others have added to the router. Their ports have no outward filter, because this network
        cannot follow their changes.
    """
    own = RouterRows(_rows(router, "ports"), _rows(router, "static_routes"))
    ports = [*own.ports, *foreign.ports]
    routes = routes_of(RouterRows(ports, [*own.static_routes, *foreign.static_routes]))
    outside = {uplink, *gateway_ports(ports)}
    inside = [str(port.get("name")) for port in own.ports if str(port.get("name")) not in outside]
    filters: list[Row] = []
    for version in (4, 6):
        of_version = [route for route in routes if version_of(route.cidr.first) == version]
        filters += _inward(uplink, version, of_version, outside)
        if any(route.port == uplink for route in of_version):
            filters += _outward(uplink, version, of_version, inside)
    written = [(policy.get("priority"), policy.get("match")) for policy in _rows(router, "policies")]
    missing = [policy for policy in filters if (policy["priority"], policy["match"]) not in written]
    router["policies"] = listed(router["policies"]) + missing


def _rows(router: Row, option: str) -> list[Row]:
    return [row for row in listed(router.get(option)) if isinstance(row, dict)]


def _inward(uplink: str, version: int, routes: list[Route], outside: set[str]) -> Iterator[Row]:
    """Drop packets from the uplink with a source that lies behind the router."""
    if cidrs := behind(routes, outside):
        sources = one_of(f"ip{version}.src", cidrs)
        yield _policy(GUARD_PRIORITY, "drop", f"inport == {json.dumps(uplink)}", sources)


def _outward(uplink: str, version: int, routes: list[Route], inside: list[str]) -> Iterator[Row]:
    """Drop packets to the uplink with a source that does not lie behind the port at which they have arrived.

    A policy that allows the others would override those of the user that drop.
    """
    sources: dict[str, set[SubnetRange]] = {port: set() for port in inside}
    for cidr, port in routes:
        if port in sources:
            sources[port].add(cidr)
    for port, cidrs in sources.items():
        forged = without(EVERYTHING[version], cidrs)
        if not forged:
            continue
        term = f"ip{version}.src != {min(cidrs).text}" if len(cidrs) == 1 else one_of(f"ip{version}.src", forged)
        yield _policy(GUARD_PRIORITY, "drop", f"inport == {json.dumps(port)}", f"outport == {json.dumps(uplink)}", term)


def _policy(priority: int, action: str, *terms: str) -> Row:
    return {"priority": priority, "match": " && ".join(terms), "action": action}


def _translated(network: DesiredNetwork, allocation: Allocation, version: int, closed: set[str]) -> Iterator[str]:
    """Return matches for the packets of closed subnets that get an outside address anyway.

    They are those of floating IPs, and the replies of backends.
    """
    with_floating_ip = [workload for workload in network.workloads.values() if version in workload.floating]
    if senders := _addresses_in(closed, with_floating_ip, allocation, version):
        yield one_of(f"ip{version}.src", senders)
    for balancer in network.balancers:
        backends = _addresses_in(closed, balancer.backends, allocation, version)
        if backends and balancer.link in (None, network.uplink):
            ports = [str(port) for port in sorted(set(balancer.ports.values()))]
            yield f"{one_of(f'ip{version}.src', backends)} && {one_of(f'{balancer.protocol}.src', ports)}"


def _addresses_in(subnets: set[str], workloads: list[Workload], allocation: Allocation, version: int) -> list[str]:
    """Return the addresses of one IP version that some workloads have in some subnets."""
    addresses = []
    for workload in workloads:
        if workload.subnet.name in subnets:
            addresses += allocation.addresses["workloads", workload.name]
    return [address for address in addresses if version_of_text(address) == version]


def floating_addresses(network: DesiredNetwork, allocation: Allocation, version: int) -> list[str]:
    """Return the floating IPs of one IP version."""
    addresses = []
    for name, workload in network.workloads.items():
        if version in workload.floating:
            addresses.append(allocation.addresses["floating_ips", name][workload.floating.index(version)])
    return addresses
