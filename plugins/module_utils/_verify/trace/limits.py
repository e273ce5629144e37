# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name what a trace does not simulate, where it can change the result for this packet."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.addresses import host
from .balancers import balanced
from .doubts import port_range
from .packet import Packet
from .parse import REQUESTS, Step
from .places import RESIDENT, PortLocations
from .verdict import ANSWERED, DELIVERED, REJECTED, Verdict, commits, translated

# types of ports that only receive packets on the chassis to which they are bound
_ON_A_CHASSIS = ("", "l2gateway", "vtep", "remote")


def limits(packet: Packet, path: list[Step], verdict: Verdict, places: PortLocations) -> list[str]:
    """Return a sentence for each limit that this packet meets."""
    return [
        *_limits_of_addresses(packet, path),
        *_limits_of_chassis(packet, verdict, places),
        *_limits_of_first_packets(path, verdict),
        *_limits_of_connection_tracking(packet, path, verdict),
        *_limits_of_other_receivers(packet, path, verdict, places),
    ]


def _limits_of_addresses(packet: Packet, path: list[Step]) -> Iterator[str]:
    if packet.assumption:
        yield packet.assumption
    for step in path:
        ports = port_range(step)
        if ports:
            yield f"external_port_range of a NAT rule changes each other destination port to {ports}"


def _limits_of_chassis(packet: Packet, verdict: Verdict, places: PortLocations) -> Iterator[str]:
    if places.names:
        receivers = [output.port for output in verdict.outputs if output.type in _ON_A_CHASSIS]
        unbound = [port for port in receivers if not places.of(port)]
        if unbound:
            yield f"{', '.join(unbound)} is bound to no chassis, so no host receives the packet there"
    if places.port_type(packet.inport) == "localport":
        yield f"the packet only reaches ports on the same chassis, and {packet.inport} exists on each chassis"


def _limits_of_first_packets(path: list[Step], verdict: Verdict) -> Iterator[str]:
    if any("lb_aff_learn" in step.stage for step in path):
        yield (
            "the first packet of a client to a load balancer with affinity_timeout is lost; "
            "this is the path of the repeated packet"
        )
    if verdict.verdict == DELIVERED and any(_requests_mac(step) for step in path):
        yield "the packet waits until the next hop answers the router's request for its MAC address"


def _limits_of_connection_tracking(packet: Packet, path: list[Step], verdict: Verdict) -> Iterator[str]:
    if _reaches_sender(packet, path, verdict):
        yield "whether a host reaches itself through NAT depends on connection tracking, which is not simulated"
    if verdict.verdict in (ANSWERED, REJECTED) and any(step.changes for step in _back(packet, path)):
        is_tracked = commits(path, packet.inport) and not any(translated(step) for step in path)
        if not is_tracked:
            yield "ACLs can drop the answer, since connection tracking does not know the packet"


def _limits_of_other_receivers(
    packet: Packet, path: list[Step], verdict: Verdict, places: PortLocations
) -> Iterator[str]:
    if verdict.answer == "ra":
        yield "whether other hosts receive the router solicitation is not simulated"
    is_dns = packet.protocol == "udp" and packet.destination_port == 53
    if is_dns and any(_looks_up_name(step) for step in path):
        yield "OVN itself answers queries for the names of DNS rows"
    is_physical_flood = packet.is_flooded and places.port_type(packet.inport) == "localnet"
    if is_physical_flood and any(RESIDENT.search(step.match) for step in path):
        yield (
            "each chassis with this physical network receives the packet, "
            "and those without the gateway handle it differently"
        )


def _requests_mac(step: Step) -> bool:
    return not step.generated and any(fork in REQUESTS for fork in step.forks)


def _looks_up_name(step: Step) -> bool:
    return any("dns_lookup()" in action for action in step.actions)


def _reaches_sender(packet: Packet, path: list[Step], verdict: Verdict) -> bool:
    """Return whether a load balancer or a router can send the packet itself back to its sender."""
    for step in path:
        if step.stage == "ls_in_hairpin" and step.priority:
            return True
        if packet.source in map(host, balanced(step)):
            return True
    if verdict.verdict != ANSWERED and any(not step.generated for step in _back(packet, path)):
        return True
    return any(output.port == packet.inport and output.type == "" for output in verdict.outputs)


def _back(packet: Packet, path: list[Step]) -> list[Step]:
    """Return the tables that a packet meets when a router sends it, or an answer to it, back to its sender."""
    return [step for step in path if step.pipeline == "egress" and step.outport == packet.inport != step.inport]
