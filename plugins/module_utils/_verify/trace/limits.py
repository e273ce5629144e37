# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name what a trace does not simulate, where it can change the result for this packet."""

from __future__ import annotations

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
    found = [packet.assumption] if packet.assumption else []
    found += [
        f"external_port_range of a NAT rule changes each other destination port to {ports}"
        for ports in map(port_range, path)
        if ports
    ]
    unbound = (
        [output.port for output in verdict.outputs if output.type in _ON_A_CHASSIS and not places.of(output.port)]
        if places.names
        else []
    )
    if unbound:
        found.append(f"{', '.join(unbound)} is bound to no chassis, so no host receives the packet there")
    if places.port_type(packet.inport) == "localport":
        found.append(f"the packet only reaches ports on the same chassis, and {packet.inport} exists on each chassis")
    if any("lb_aff_learn" in step.stage for step in path):
        found.append(
            "the first packet of a client to a load balancer with affinity_timeout is lost; "
            "this is the path of the repeated packet"
        )
    if verdict.verdict == DELIVERED and any(
        word in REQUESTS for step in path if not step.generated for word in step.forks
    ):
        found.append("the packet waits until the next hop answers the router's request for its MAC address")
    back = _back(packet, path)
    hairpin = any(
        (step.stage == "ls_in_hairpin" and step.priority) or packet.source in map(host, balanced(step)) for step in path
    )
    returned = hairpin or (verdict.verdict != ANSWERED and any(not step.generated for step in back))
    if returned or any(output.port == packet.inport and output.type == "" for output in verdict.outputs):
        found.append("whether a host reaches itself through NAT depends on connection tracking, which is not simulated")
    known = commits(path, packet.inport) and not any(translated(step) for step in path)
    if verdict.verdict in (ANSWERED, REJECTED) and any(step.changes for step in back) and not known:
        found.append("ACLs can drop the answer, since connection tracking does not know the packet")
    if verdict.answer == "ra":
        found.append("whether other hosts receive the router solicitation is not simulated")
    if (
        packet.protocol == "udp"
        and packet.destination_port == 53
        and any("dns_lookup()" in action for step in path for action in step.actions)
    ):
        found.append("OVN itself answers queries for the names of DNS rows")
    if (
        int(packet.destination_mac[:2], 16) & 1
        and places.port_type(packet.inport) == "localnet"
        and any(RESIDENT.search(step.match) for step in path)
    ):
        found.append(
            "each chassis with this physical network receives the packet, "
            "and those without the gateway handle it differently"
        )
    return found


def _back(packet: Packet, path: list[Step]) -> list[Step]:
    """Return the tables that a packet meets when a router sends it, or an answer to it, back to its sender."""
    return [step for step in path if step.pipeline == "egress" and step.outport == packet.inport != step.inport]
