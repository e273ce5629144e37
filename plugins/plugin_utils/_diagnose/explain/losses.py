# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name where a packet ends, and why if an observation shows it."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.uplinks import ends
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    Checksum,
    PacketKind,
    PacketRole,
    PlaceKind,
    Unreachable,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from .clues import PacketLoss
from .inside_chassis import cause_inside_chassis
from .path import PathInfo, PhysicalLink
from .physical import lost_in_crossing, silent_outside
from .receiver import refused, silent_receiver
from .resolution import link_fault
from .sightings import Observed, Sighting
from .steps import first, first_fault
from .tunnels import cause_in_tunnel, peer_of


def cause_of(loss: PacketLoss) -> Optional[Fault]:
    """Return why a packet was last seen at a place; `None` if nothing is wrong with that, as with UDP."""
    return first_fault(LOSS_STEPS, loss)


def _router_reports_unreachable(loss: PacketLoss) -> Optional[Fault]:
    refusal = loss.end.packet
    if refusal.kind is not PacketKind.REFUSED or refusal.unreachable is Unreachable.NOTHING:
        return None
    destinations = [loss.observed.packet.destination]
    destinations += [sighting.packet.destination for sighting in loss.journey if sighting.is_request]
    if refusal.source in destinations:  # the firewall of the receiver can use such a reply
        return None
    destination = destinations[-1]  # after NAT
    link = _uplink_through_host(loss.observed.path, refusal.source)
    if link:
        _in_open_vswitch, on_host = ends(str(link.bridge))
        chassis = link.chassis
        origin = f" from {link.source}"
        command = f"ip route get {destination}{origin} iif {on_host}"
    else:
        chassis = None
        origin = ""
        command = f"ip route get {destination}"
    router = chassis or refusal.source
    evidence = f"{refusal.source} has answered that the {refusal.unreachable.value} is unreachable."
    remedy = f"Check its routes, and rules that reject with this reply: {command}"
    if refusal.unreachable is Unreachable.NETWORK:
        return Fault(Code.NO_ROUTE, f"{router} has no route{origin} to {destination}.", evidence, remedy, chassis)
    remedy = f"Check whether the destination or the next hop is running. {remedy}"
    return Fault(Code.NO_NEIGHBOR, f"{router} does not reach {destination}.", evidence, remedy, chassis)


def _uplink_through_host(path: PathInfo, router: str) -> Optional[PhysicalLink]:
    """Return the exit at which the kernel of a chassis is the router with this address."""
    for link in path.exits:
        if link.inside_host and link.next_hop == router:
            return link
    return None


def _host_refuses(loss: PacketLoss) -> Optional[Fault]:
    if loss.end.packet.kind is not PacketKind.REFUSED:
        return None
    return refused(loss.observed, loss.end)


def _ttl_expires(loss: PacketLoss) -> Optional[Fault]:
    if loss.end.packet.kind is not PacketKind.EXPIRED:
        return None
    return Fault(
        Code.WRONG_ROUTE,
        "The TTL of the packet expires.",
        f"{loss.end.packet.source} reports that its TTL has expired.",
        "Check for routes in a loop, and the sender's TTL.",
    )


def _checksum_is_invalid(loss: PacketLoss) -> Optional[Fault]:
    return invalid_checksum(loss.observed, loss.journey)


def _answer_has_another_source(loss: PacketLoss) -> Optional[Fault]:
    """Compare the source of an answer with the destination of the request at the same place."""
    journey = loss.journey
    answers = [sighting for sighting in journey if sighting.packet.kind is PacketKind.ANSWERED]
    answers.sort(key=lambda answer: not answer.packet.inbound)  # the receiver comes before OVN's translations
    requests = [sighting for sighting in journey if sighting.is_request]
    for answer in answers:
        asked = {request.packet.destination for request in requests if request.place is answer.place}
        if asked and answer.packet.source not in asked and not answer.place.kind.is_tunnel:
            return _wrong_source(answer, asked)
    return None


def _wrong_source(answer: Sighting, asked: set[str]) -> Fault:
    if answer.packet.inbound:
        remedy = "Let the service listen on this address."
    else:
        remedy = "Let the answer pass the same NAT rule or load balancer."
    return Fault(
        Code.WRONG_SOURCE,
        f"The answer comes from {answer.packet.source} instead of {' or '.join(sorted(asked))}, "
        "so it does not belong to the connection.",
        f"It passes {answer.where} on {answer.chassis} with this address.",
        remedy,
        answer.chassis,
    )


def _cause_at_last_place(loss: PacketLoss) -> Optional[Fault]:
    if loss.end.packet.inbound:
        return cause_inside_chassis(loss)
    if loss.end.place.kind.is_tunnel:
        return cause_in_tunnel(loss, peer_of(loss))
    if loss.end.place.kind is PlaceKind.PHYSICAL:
        return lost_in_crossing(loss.observed, loss.end) or _cause_outside(loss)
    return silent_receiver(loss.observed, loss.end)


LOSS_STEPS = (
    _router_reports_unreachable,
    _host_refuses,
    _ttl_expires,
    _checksum_is_invalid,
    _answer_has_another_source,
    _cause_at_last_place,
)


def _cause_outside(loss: PacketLoss) -> Optional[Fault]:
    """Return why a packet that has left OVN gets no answer."""
    observed = loss.observed
    for link in observed.path.links_on(loss.chassis):
        finding = first(loss.findings.behind(link))
        if finding and loss.is_total:
            return finding
        fault = link_fault(observed, link)
        if fault:
            return fault
        if observed.packet.protocol != "udp":  # services need not answer datagrams
            return silent_outside(observed, link, loss.end)
    return None


def invalid_checksum(observed: Observed, sightings: Iterable[Sighting]) -> Optional[Fault]:
    """Return the fault if a host has sent one of these packets without a valid checksum."""
    for sighting in sightings:
        if _lacks_valid_checksum(observed, sighting) and not _similar_packets_pass(observed, sighting):
            name = sighting.place.port or sighting.packet.source
            return Fault(
                Code.CHECKSUM,
                f"{name} leaves checksums to its network card, and nothing computes them, "
                "so its TCP and UDP packets are dropped.",
                f"They arrive on {sighting.place.interface} of {sighting.chassis} without a valid checksum.",
                f"Turn this off in {name}: ethtool -K INTERFACE tx off",
                sighting.chassis,
            )
    return None


def _lacks_valid_checksum(observed: Observed, sighting: Sighting) -> bool:
    """Return whether a packet enters OVN with a wrong checksum, or with one that Open vSwitch does not complete."""
    if not sighting.packet.inbound or sighting.place.kind.is_tunnel:
        return False
    if sighting.packet.checksum is Checksum.MISSING:
        # The userspace datapath learns that a checksum is missing only from its own devices.
        return observed.tests[sighting.chassis].userspace and sighting.place.type in ("", "system")
    return sighting.packet.checksum is Checksum.WRONG


def _similar_packets_pass(observed: Observed, sighting: Sighting) -> bool:
    """Return whether a packet has got an answer that entered OVN at the same place with such a checksum."""
    answers = observed.answers(*ANY_SMALL, PacketRole.OWN, PacketRole.ATTEMPT)
    packet = sighting.packet
    for other in sighting.place.packets:
        is_similar = other.inbound and other.checksum is packet.checksum and other.protocol == packet.protocol
        if is_similar and other.number in answers:
            return True
    return False
