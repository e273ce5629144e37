# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why a packet that is sent into a tunnel does not arrive at the other chassis."""

from __future__ import annotations

from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import FlowTrace, PlaceKind
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops

from .clues import PacketLoss
from .sightings import Sighting
from .steps import first, first_fault

TUNNEL_PORTS = "6081/udp for Geneve or 4789/udp for VXLAN"


class _TunnelLoss:
    """A packet that gets lost on its path to another chassis.

    :param peer: this chassis, or its tunnel address; `None` if both are unknown.
    :ivar has_left: whether the packet was seen on a device of the underlay.
    """

    def __init__(self, loss: PacketLoss, peer: Optional[str]) -> None:
        self.loss = loss
        self.chassis = loss.chassis
        self.peer = peer
        self.peer_name = peer or "the next chassis"
        self.trace = loss.trace or FlowTrace()
        self.has_left = loss.end.place.kind is PlaceKind.UNDERLAY and not loss.end.packet.inbound

    @property
    def depends_on_conntrack(self) -> bool:
        """Whether the trace only assumes that connection tracking accepts the packet."""
        return "ct" in self.trace.passes and not self.trace.remark

    @property
    def destination(self) -> str:
        """The tunnel addresses of the peer, in a sentence."""
        chassis = self.loss.observed.path.chassis_named(self.peer)
        if chassis and chassis.tunnel_addresses:
            return " or ".join(chassis.tunnel_addresses)
        return self.peer_name

    @property
    def evidence(self) -> str:
        """How far the packet has come, without a period."""
        if self.has_left:
            return f"It has left {self.chassis} through {self.loss.end.where}"
        condition = " if connection tracking accepts it" if self.depends_on_conntrack else ""
        remark = f" ({self.trace.remark})" if self.trace.remark else ""
        return (
            f"The flows of {self.chassis} send it into the tunnel to {self.destination}{condition}, "
            f"but it is not seen on a device of {self.chassis}{remark}"
        )


def cause_in_tunnel(loss: PacketLoss, peer: Optional[str]) -> Fault:
    """Return why a packet does not arrive at another chassis, or at least where it gets lost."""
    tunnel = _TunnelLoss(loss, peer)
    return first_fault(TUNNEL_STEPS, tunnel) or _lost_between(tunnel)


def peer_of(loss: PacketLoss) -> Optional[str]:
    """Return the chassis to which a packet was sent, or else its tunnel address."""
    header = loss.end.packet.tunnel
    address = header.destination if header else None
    for chassis in loss.observed.path.chassis:
        if address in chassis.tunnel_addresses:
            return chassis.name
    for sighting in loss.journey:
        if sighting.chassis == loss.chassis and sighting.is_request is loss.end.is_request:
            trace = loss.observed.trace_of(sighting)
            if trace and trace.tunnel:
                return trace.tunnel
    return address


def _peer_forwards_nothing(tunnel: _TunnelLoss) -> Optional[Fault]:
    if not tunnel.peer:
        return None
    return first(tunnel.loss.findings.stopping(Stops.PACKETS, on=tunnel.peer))


def _tunnel_has_a_finding(tunnel: _TunnelLoss) -> Optional[Fault]:
    if not tunnel.loss.is_total:
        return None
    return first(tunnel.loss.findings.between(tunnel.chassis, tunnel.peer))


def _no_route_to_peer(tunnel: _TunnelLoss) -> Optional[Fault]:
    if "routing failed" not in (tunnel.trace.remark or ""):  # the words of Open vSwitch
        return None
    return Fault(
        Code.TUNNEL_ADDRESS,
        f"{tunnel.chassis} has no route to {tunnel.destination}, the tunnel address of {tunnel.peer_name}.",
        f"{tunnel.evidence}.",
        f"Correct this address, or the routes of {tunnel.chassis}. "
        "The userspace datapath only uses routes through its bridges.",
        tunnel.chassis,
    )


def _underlay_bridge_drops(tunnel: _TunnelLoss) -> Optional[Fault]:
    if not tunnel.trace.underlay_drops or not tunnel.loss.is_total:
        return None
    text = f"A bridge of the underlay on {tunnel.chassis} drops the {tunnel.loss.end.noun}."
    return Fault(Code.FLOW_DROPS, text, f"{tunnel.evidence}.", "Remove or correct this flow.", tunnel.chassis)


def _peer_is_off_the_path(tunnel: _TunnelLoss) -> Optional[Fault]:
    if not tunnel.peer or tunnel.loss.observed.path.chassis_named(tunnel.peer):
        return None
    return off_the_path(tunnel.loss.end, f"the chassis {tunnel.peer}", f"{tunnel.evidence}.")


def _peer_has_failed(tunnel: _TunnelLoss) -> Optional[Fault]:
    if not tunnel.peer or tunnel.peer in tunnel.loss.observed.tests:
        return None
    return tunnel.loss.findings.failed_host(tunnel.peer, _evidence_of_both_ends(tunnel))


TUNNEL_STEPS = (
    _peer_forwards_nothing,
    _tunnel_has_a_finding,
    _no_route_to_peer,
    _underlay_bridge_drops,
    _peer_is_off_the_path,
    _peer_has_failed,
)


def _lost_between(tunnel: _TunnelLoss) -> Fault:
    """Return the place, since no step has found the cause."""
    if tunnel.has_left:
        place = f"between {tunnel.chassis} and {tunnel.peer_name}"
        start = f"the network and {tunnel.peer_name}"
    else:
        place = f"on its path from Open vSwitch on {tunnel.chassis} to {tunnel.peer_name}"
        start = tunnel.chassis
    if tunnel.loss.is_total:
        suspects = f"the firewalls ({TUNNEL_PORTS}), links and routes"
    else:
        suspects = "the error counters, load and filters of the links"
    remedy = f"Check {suspects} between the tunnel addresses of both, starting at {start}."
    if tunnel.depends_on_conntrack:
        remedy += " If other packets cross this tunnel, check stateful ACLs and NAT rules."
    text = f"The {tunnel.loss.end.noun} gets lost {place}."
    return Fault(Code.LOST_BETWEEN, text, _evidence_of_both_ends(tunnel), remedy, tunnel.chassis)


def _evidence_of_both_ends(tunnel: _TunnelLoss) -> str:
    if tunnel.peer in tunnel.loss.observed.tests:
        return f"{tunnel.evidence}, and no device of {tunnel.peer_name} has received it."
    return f"{tunnel.evidence}. {tunnel.peer_name} could not be observed."


def off_the_path(end: Sighting, name: str, evidence: str) -> Fault:
    """Return where a packet ends that the flows send to a chassis or workload which is not on its path."""
    return Fault(
        Code.NOT_FORWARDED,
        f"The {end.noun} is sent to {name}, which is off its expected path, and does not come back.",
        evidence,
        f"Check the routing policies, routes and NAT rules for {end.packet.source} to {end.packet.destination}. "
        f"If this is intended, check {name}.",
        end.chassis,
    )
