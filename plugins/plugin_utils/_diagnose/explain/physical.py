# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why packets get lost in a physical network, on their path out of OVN or into it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.uplinks import ends
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cause import Cause
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.internet import OUTSIDE
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import SMALL

from .sightings import Observed, Sighting, unanswered

Row = Mapping[str, Any]
WATCH = "-e ovn_explain_watch=30"
_LATE = 1  # seconds; the answer to a later attempt can have come after the test


def _in(vlan: Any) -> str:
    return f"in VLAN {vlan}" if vlan else "without a VLAN tag"


def _bond_faults(link: Row, active: Sequence[Row], standby: Sequence[Row]) -> Iterator[Cause]:
    """Yield a cause if the physical network is only heard on the members that a bond ignores."""

    def heard(places: Sequence[Row], **wanted: Any) -> bool:
        return any(
            one["inbound"] and all(one[key] == wanted[key] for key in wanted)
            for place in places
            for one in place["resolutions"]
        )

    hop, source, chassis = link["next_hop"], link["source"], link["chassis"]
    used, spare = (" and ".join(place["interface"] for place in places) for places in (active, standby))
    if (
        any(hop in place["neighbors"] for place in active)
        and heard(standby, sender=hop)
        and not heard(active, sender=hop)
    ):
        evidence = f"The next hop {hop} answers on {spare}, but not on {used}."
    elif active and heard(standby, request=True, address=source) and not heard(active, request=True, address=source):
        evidence = f"Requests for the MAC address of {source} arrive on {spare}, but not on {used}."
    else:
        return
    text = (
        f"The bond of {chassis} uses {used}, which has a link but does not reach the physical network "
        f'"{link["network"]}".'
    )
    remedy = (
        f"Check the switch port of {used}. Until then, run on {chassis}: ip link set dev {used} down. "
        "LACP detects such faults."
    )
    yield Cause("bond_member", text, evidence, remedy, chassis)


def link_faults(seen: Observed, link: Row) -> Iterator[Cause]:
    """Yield what the answers to ARP or neighbor discovery show at an exit or entrance."""
    chassis, hop = link["chassis"], link["next_hop"]
    places, standby = ([place for place in seen.at_link(link) if place["standby"] is which] for which in (False, True))
    yield from _bond_faults(link, places, standby) if not is_called_back(seen) else ()
    heard = [one for place in places for one in place["resolutions"] if one["inbound"]]
    asked = [
        one
        for place in places
        for one in place["resolutions"]
        if not one["inbound"] and one["request"] and one["address"] == hop
    ]
    left = seen.find(SMALL, ("request", "answered"), False, places)
    if not places or not (asked or left):
        return
    vlan, through = (left[0].packet if left else asked[0])["vlan"], " and ".join(place["interface"] for place in places)
    macs = [one["mac"] for one in heard if one["sender"] == hop and one["vlan"] == vlan]
    elsewhere = [one["vlan"] for one in heard if one["sender"] == hop and one["vlan"] != vlan]
    for rival in (
        one
        for one in heard
        if not one["request"] and one["address"] == link["source"] and one["vlan"] == vlan and one["mac"] != link["mac"]
    ):
        text = f'A host in the physical network "{link["network"]}" has the address {link["source"]}.'
        evidence = f"{rival['mac']} answers for it on {through} of {chassis}, and OVN uses {link['mac']}."
        yield Cause(
            "duplicate_address",
            text,
            evidence,
            "Remove the address from that host, or choose another one in OVN.",
            chassis,
        )
    if asked and not macs and not is_called_back(seen):
        text = f'OVN gets no answer {_in(vlan)} from {hop}, the next hop in the physical network "{link["network"]}".'
        evidence = f"{chassis} has asked for its MAC address through {through}" + (
            f"; it answers {_in(elsewhere[0])}." if elsewhere else "."
        )
        remedy = "Check the address of the next hop, its host, and the VLAN of the switch port."
        remedy += (
            f" If {chassis} itself reaches it, look for a filter that drops {link['mac']}: "
            "in a Linux bridge of the host, or at the provider."
        )
        remedy += " An uplink through the host needs no second MAC address."
        if link["inside_host"]:
            remedy = (
                f"The network exists only inside {chassis}. "
                f"Check whether {hop} is in host.addresses of ovn_controller_bridge_mappings."
            )
            remedy += (
                f" If it is, the host's firewall must accept {'neighbor discovery' if ':' in hop else 'ARP'} with the "
                "uplink, in its input and output chains."
            )
        yield Cause(
            "next_hop_silent",
            text,
            evidence,
            f"Correct the tag of {link['port']}, or the VLAN of the switch port." if elsewhere else remedy,
            chassis,
        )
    # the members of a bond can lead to different hosts
    if left and places[1:] and (mac := left[-1].place["neighbors"].get(hop)) in macs:
        macs = [mac]
    if left and macs and (used := left[-1].packet["destination_mac"]) not in macs:
        remedy = (
            f"Remove the row of MAC_Binding with ip={hop}. "
            "It expires only if the router has options:mac_binding_age_threshold."
        )
        remedy = "Correct or remove the row with northbound.ovn.static_mac_binding." if link["static"] else remedy
        evidence = f"The packets leave {chassis} for {used}, and {hop} answers with {macs[0]}."
        yield Cause(
            "stale_mac",
            f"OVN has a wrong MAC address for the next hop {hop}.",
            evidence,
            remedy if link["router_port"] else "",
            chassis,
        )
    # a bond can answer on another member
    if link["source"] in unanswered({"resolutions": [one for place in places for one in place["resolutions"]]}):
        text, evidence = (
            f"OVN does not answer requests for the MAC address of {link['source']}.",
            f"They arrive on {through} of {chassis}.",
        )
        option = f"neighbor_responder of the load balancer {seen.path['balancer']}, " if seen.path["balancer"] else ""
        remedy = (
            f"Check {option}the router that has this address, the flows of {link['bridge']}, "
            f"and the VLAN tag of {link['port']}."
        )
        yield Cause("no_resolution", text, evidence, remedy, chassis)


def misaddressed(link: Row, arrived: Sighting) -> Iterator[Cause]:
    """Yield a cause if a packet from a physical network has a MAC address or VLAN with which OVN does not accept it."""
    packet, chassis = arrived.packet, arrived.chassis
    evidence = (
        f"A packet of {packet['source']} has arrived on {arrived.place['interface']} of {chassis} for "
        f"{packet['destination_mac']} {_in(packet['vlan'])}."
    )
    if link["mac"] and packet["destination_mac"] != link["mac"]:
        text = (
            f"The physical network sends packets for {link['source']} to {packet['destination_mac']}, "
            f"and OVN has {link['mac']}."
        )
        yield Cause(
            "stale_mac",
            text,
            evidence,
            f"Remove the neighbor entry for {link['source']} on {link['next_hop']}, or correct its route.",
            chassis,
        )
    elif (packet["vlan"] or None) != link["vlan"]:
        text = f"Packets for {link['source']} arrive {_in(packet['vlan'])}, and OVN expects them {_in(link['vlan'])}."
        yield Cause(
            "wrong_vlan", text, evidence, f"Correct the tag of {link['port']}, or the VLAN of the switch port.", chassis
        )


def silent_outside(seen: Observed, link: Row, left: Sighting) -> Cause:
    """Return where a packet ends that has left OVN."""
    packet = left.packet
    is_bridged = not link["inside_host"] and left.place["interface"] == ends(link["bridge"])[0]
    moved = "reached the kernel of" if link["inside_host"] else "entered a Linux bridge of" if is_bridged else "left"
    evidence = (
        f"It has {moved} {left.chassis} through {left.place['interface']} {_in(packet['vlan'])} from "
        f"{packet['source']}, and no answer came back."
    )
    evidence += (
        f" The next hop {link['next_hop']} answers for its MAC address."
        if left.place["neighbors"].get(link["next_hop"])
        else ""
    )
    if seen.answers(("ping",)):
        evidence += f" {packet['destination']} answers pings, so the routes work."
        remedy = "Check the firewalls on the path and of the destination for this port."
    else:
        remedy = (
            f"Check whether the network has a route back to {packet['source']}, whether the destination is running, "
            "and the firewalls on the path."
        )
        if packet["source"] == seen.packet["source"] and link["router_port"]:
            remedy += (
                " No SNAT rule has translated it; if one should, check its logical_ip, "
                "match and lists of external addresses."
            )
    if seen.at_link(link)[1:]:
        remedy += (
            f" The uplink has several interfaces: check also where the switch port of {left.place['interface']} leads."
        )
    if is_bridged:
        remedy += (
            f" The bridge on {left.chassis} can stop it, too: bridge -details link show; bridge fdb show; "
            "nft list ruleset."
        )
    if link["inside_host"]:
        commands = (
            "ip -6 route; ip -6 rule; nft list ruleset; ip6tables-save"
            if ":" in packet["source"]
            else "ip route; ip rule; nft list ruleset; iptables-save"
        )
        remedy = (
            f"Check whether {left.chassis} itself reaches the destination, and its own rules: {commands}; "
            "ip xfrm policy."
        )
        remedy += (
            " The router needs an SNAT rule for the sender."
            if packet["source"] == seen.packet["source"] and link["router_port"]
            else ""
        )
        remedy += " This uplink does not lead to the host's own services, OVN's ports, or the metadata service."
    return Cause(
        "outside_silent",
        f'The packet ends in the physical network "{link["network"]}", or behind it.',
        evidence,
        remedy,
        left.chassis,
    )


def lost_in_crossing(seen: Observed, left: Sighting) -> Iterator[Cause]:
    """Yield where a packet ends that a physical network should take to another chassis."""
    start, goal = ("from", "to") if left.is_request else ("to", "from")
    for crossing in (one for one in seen.path["crossings"] if one[start] == left.chassis):
        peer, vlan = crossing[goal], _in(left.packet["vlan"])
        text = (
            f"The {left.noun} gets lost between {left.chassis} and {peer}, "
            f'in the physical network "{crossing["network"]}".'
        )
        evidence = f"It has left {left.chassis} through {left.place['interface']} {vlan}"
        evidence += f", and {peer} has not received it." if peer in seen.tests else f". {peer} could not be observed."
        yield Cause(
            "lost_between",
            text,
            evidence,
            f"Check whether the switch ports of both chassis transport packets {vlan}.",
            left.chassis,
        )


def call_backs(seen: Observed) -> list[Sighting]:
    """Return what a sender outside OVN has sent in reaction to the test."""
    return seen.find((*SMALL, "far"), ("reset", "answered"), True, seen.own) if seen.entrance else []


def is_called_back(seen: Observed) -> bool:
    """Return whether packets of a sender outside OVN have arrived."""
    return bool(call_backs(seen))


def attempts(seen: Observed) -> tuple[list[Sighting], list[Sighting]]:
    """Return the packets that the sender itself has sent to the service meanwhile: those with an answer, and those
    without.

    An answer that a TCP server repeats does not count: its handshake has not ended.
    """
    is_anyone = seen.entrance and seen.packet["source"] in OUTSIDE.values()
    sent = [
        one
        for one in seen.find(("attempt",), ("request",), True, seen.own)
        if is_anyone or one.packet["source"] == seen.packet["source"]
    ]
    answered = {
        number
        for number, one in seen.answers(("attempt",)).items()
        if seen.packet["protocol"] != "tcp" or one.packet["count"] == 1
    }
    failed = [
        one for one in sent if one.packet["number"] not in answered and one.packet["time"] < seen.sent["ended"] - _LATE
    ]
    return [one for one in sent if one.packet["number"] in answered], failed
