# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults that ARP and neighbor discovery show at an exit or entrance."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    PacketKind,
    PacketRole,
    SeenResolution,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, nbctl, on_host, sbctl
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from ..glbp import are_of_one_glbp_group
from .packet_tests import ObservedPlace, unanswered
from .path import PhysicalLink
from .physical import correct_tag, in_vlan, is_linux_bridge
from .sightings import Observed
from .steps import first_fault


class _Interfaces:
    """Some interfaces of a physical network, such as the members of a bond, which are judged together."""

    def __init__(self, places: Sequence[ObservedPlace]) -> None:
        self.places = places
        self.names = " and ".join(place.interface for place in places)
        self.resolutions: list[SeenResolution] = []
        for place in places:
            self.resolutions += place.resolutions
        self.received = [resolution for resolution in self.resolutions if resolution.inbound]

    def received_from(self, address: Optional[str]) -> list[SeenResolution]:
        """Return the requests and replies of a host in the physical network."""
        return [resolution for resolution in self.received if resolution.sender == address]

    def has_received_request_for(self, address: str) -> bool:
        """Return whether a host in the physical network has tried to resolve an address."""
        return any(resolution.request and resolution.address == address for resolution in self.received)

    def requests_of_ovn(self, address: Optional[str]) -> list[SeenResolution]:
        """Return the requests with which OVN has tried to resolve an address."""
        sent = [resolution for resolution in self.resolutions if not resolution.inbound]
        return [resolution for resolution in sent if resolution.request and resolution.address == address]


class _LinkTraffic:
    """What has passed the interfaces of an exit or entrance.

    :ivar standby: the members of a bond that it does not use, and `active` all other interfaces.
    :ivar left: the test packets and answers that have left OVN there.
    :ivar asked: the requests of OVN for the MAC address of the next hop.
    """

    def __init__(self, observed: Observed, link: PhysicalLink) -> None:
        self.observed = observed
        self.link = link
        places = observed.at_link(link)
        self.active = _Interfaces([place for place in places if not place.standby])
        self.standby = _Interfaces([place for place in places if place.standby])
        self.left = observed.leaving(ANY_SMALL, PacketKind.REQUEST, PacketKind.ANSWERED, at=self.active.places)
        self.asked = self.active.requests_of_ovn(link.next_hop)

    @property
    def is_used(self) -> bool:
        """Whether OVN has sent something there."""
        return bool(self.left or self.asked)

    @property
    def vlan(self) -> Optional[int]:
        """The tag with which OVN has sent it."""
        return self.left[0].packet.vlan if self.left else self.asked[0].vlan

    def macs_of_next_hop(self) -> list[str]:
        """Return the MAC addresses that the next hop uses in this VLAN."""
        received = self.active.received_from(self.link.next_hop)
        return [resolution.mac for resolution in received if resolution.vlan == self.vlan]


def link_fault(observed: Observed, link: PhysicalLink) -> Optional[Fault]:
    """Return the first fault that ARP or neighbor discovery shows at an exit or entrance."""
    return first_fault(LINK_STEPS, _LinkTraffic(observed, link))


def silent_equal_next_hops(observed: Observed) -> list[Fault]:
    """Return a fault for each of several equal next hops that does not answer, if packets get lost."""
    if not observed.dead_ends(PacketRole.SMALL):  # with BFD, the router does not use it
        return []
    faults = []
    for link in observed.path.exits:
        places = observed.at_link(link)
        silent = [
            hop for hop in link.equal_next_hops if all(place.ignores_requests_for(hop.address) for place in places)
        ]
        if len(silent) == len(link.equal_next_hops):  # some packets pass, so this silence proves nothing
            continue
        for hop in silent:
            text = f"Connections through the next hop {hop.address} fail: it does not answer."
            seen = f"{link.chassis} has asked for its MAC address, and {hop.because} is one of several equal paths."
            remedy = "Repair this next hop, or remove it."
            faults.append(Fault(Code.NEXT_HOP_DOWN, text, seen, remedy, link.chassis, commands=hop.commands))
    return faults


def _only_standby_member_works(traffic: _LinkTraffic) -> Optional[Fault]:
    if traffic.observed.call_backs():
        return None
    evidence = _only_on_standby(traffic.link, traffic.active, traffic.standby)
    if not evidence:
        return None
    link = traffic.link
    used = traffic.active.names
    return Fault(
        Code.BOND_MEMBER,
        f"The bond of {link.chassis} uses {used}, "
        f'which has a link but does not reach the physical network "{link.network}".',
        evidence,
        f"Check the switch port of {used}. Until then, set it down. LACP detects such faults.",
        link.chassis,
        commands=tuple(
            on_host("ip", "link", "set", "dev", place.interface, "down", host=link.chassis)
            for place in traffic.active.places
        ),
    )


def _only_on_standby(link: PhysicalLink, active: _Interfaces, standby: _Interfaces) -> Optional[str]:
    """Return the evidence if only the members that a bond ignores receive something from the physical network."""
    if not active.places:
        return None
    was_resolved = any(link.next_hop in place.neighbors for place in active.places)
    if was_resolved and standby.received_from(link.next_hop) and not active.received_from(link.next_hop):
        return f"The next hop {link.next_hop} answers on {standby.names}, but not on {active.names}."
    if standby.has_received_request_for(link.source) and not active.has_received_request_for(link.source):
        return f"Requests for the MAC address of {link.source} arrive on {standby.names}, but not on {active.names}."
    return None


def _another_host_has_the_address(traffic: _LinkTraffic) -> Optional[Fault]:
    if not traffic.is_used:
        return None
    link = traffic.link
    replies = [resolution for resolution in traffic.active.received if not resolution.request]
    for reply in replies:
        if reply.address == link.source and reply.vlan == traffic.vlan and reply.mac != link.mac:
            return Fault(
                Code.DUPLICATE_ADDRESS,
                f'A host in the physical network "{link.network}" has the address {link.source}.',
                f"{reply.mac} answers for it on {traffic.active.names} of {link.chassis}, and OVN uses {link.mac}.",
                "Remove the address from that host, or choose another one in OVN.",
                link.chassis,
            )
    return None


def _next_hop_is_silent(traffic: _LinkTraffic) -> Optional[Fault]:
    if not traffic.asked or traffic.macs_of_next_hop() or traffic.observed.call_backs():
        return None
    link = traffic.link
    evidence = f"{link.chassis} has asked for its MAC address through {traffic.active.names}"
    in_other_vlans = traffic.active.received_from(link.next_hop)
    if in_other_vlans:
        evidence += f"; it answers {in_vlan(in_other_vlans[0].vlan)}"
        remedy = correct_tag(link)
    elif link.inside_host:
        protocol = "neighbor discovery" if ":" in str(link.next_hop) else "ARP"
        remedy = (
            f"The network exists only inside {link.chassis}. "
            f"Check whether {link.next_hop} is in host.addresses of ovn_controller_bridge_mappings. "
            f"If it is, the host's firewall must accept {protocol} with the uplink, in its input and output chains."
        )
    else:
        remedy = _how_to_reach_next_hop(traffic)
    text = (
        f"OVN gets no answer {in_vlan(traffic.vlan)} from {link.next_hop}, "
        f'the next hop in the physical network "{link.network}".'
    )
    return Fault(Code.NEXT_HOP_SILENT, text, f"{evidence}.", remedy, link.chassis)


def _how_to_reach_next_hop(traffic: _LinkTraffic) -> str:
    link = traffic.link
    remedy = (
        f"Check whether {link.next_hop} is the right next hop and is running, "
        f"and whether the switch port of {traffic.active.names} has the VLAN and accepts {link.mac}."
    )
    if any(is_linux_bridge(link, place.interface) for place in traffic.active.places):
        remedy += f" The Linux bridge of {link.chassis} can have such a filter, too."
    standby = traffic.observed.path.standby_gateways(link)
    if standby:
        remedy += (
            f" If northbound.ovn.health finds the uplink of {' or '.join(standby)} working, "
            "move the gateway there with northbound.ovn.drain_chassis."
        )
    return remedy


def _next_hop_has_another_mac(traffic: _LinkTraffic) -> Optional[Fault]:
    if not traffic.left:
        return None
    link = traffic.link
    last = traffic.left[-1]
    macs = traffic.macs_of_next_hop()
    behind_this_member = last.place.neighbors.get(link.next_hop)
    # the members of a bond can lead to different hosts
    if len(traffic.active.places) > 1 and behind_this_member in macs:
        macs = [behind_this_member]
    macs += filter(None, (last.place.neighbors.get(hop.address) for hop in link.equal_next_hops))
    if not macs or last.packet.destination_mac in macs:
        return None
    if are_of_one_glbp_group(macs[0], last.packet.destination_mac):
        return None
    if not link.router_port:
        remedy = ""
    elif link.static:
        remedy = "Correct or remove the row with northbound.ovn.static_mac_binding."
    else:
        remedy = (
            f"Remove the row of MAC_Binding with ip={link.next_hop}. "
            "It expires only if the router has options:mac_binding_age_threshold."
        )
    return Fault(
        Code.STALE_MAC,
        f"OVN has a wrong MAC address for the next hop {link.next_hop}.",
        f"The packets leave {link.chassis} for {last.packet.destination_mac}, "
        f"and {link.next_hop} answers with {macs[0]}.",
        remedy,
        link.chassis,
        commands=_forget_mac(link),
    )


def _forget_mac(link: PhysicalLink) -> tuple[Command, ...]:
    if link.static:
        return (nbctl("static-mac-binding-del", str(link.router_port), str(link.next_hop)),)
    if link.mac_binding:
        return (sbctl("--if-exists", "destroy", "MAC_Binding", link.mac_binding),)
    return ()


def _ovn_ignores_requests(traffic: _LinkTraffic) -> Optional[Fault]:
    link = traffic.link
    # a bond can answer on another member
    if not traffic.is_used or link.source not in unanswered(traffic.active.resolutions):
        return None
    balancer = traffic.observed.path.balancer
    option = f"neighbor_responder of the load balancer {balancer}, " if balancer else ""
    return Fault(
        Code.NO_RESOLUTION,
        f"OVN does not answer requests for the MAC address of {link.source}.",
        f"They arrive on {traffic.active.names} of {link.chassis}.",
        f"Check {option}the router that has this address, the flows of {link.bridge}, and the VLAN tag of {link.port}.",
        link.chassis,
    )


LINK_STEPS = (
    _only_standby_member_works,
    _another_host_has_the_address,
    _next_hop_is_silent,
    _next_hop_has_another_mac,
    _ovn_ignores_requests,
)
