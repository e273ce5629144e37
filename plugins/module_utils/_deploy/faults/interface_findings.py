# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults of the physical networks, tunnels and workload interfaces of a chassis. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.errors import few
from ..._ovn.fault import Code, Fault, Stops
from ..ovs import tunnels as _tunnels
from ..ovs.controller_status import Status, integration_bridge, mappings, physical
from ..ovs.finding import DEPLOY, Results

Row = Mapping[str, Any]
_REPORTED = "Open vSwitch reports this state."
_REPLACED = "Open vSwitch still reads from a deleted device of this name"
OPEN_PORTS = (
    "Open 6081/udp for Geneve, or 4789/udp for VXLAN, between all chassis, "
    "in the firewalls of the hosts and of the network."
)


def _fault(one: Row) -> str:
    """Return why an interface transports no packets; empty if it does."""
    if one["error"] or not one["ofport"] or one["ofport"] < 0:
        return f"Open vSwitch cannot use it: {one['error'] or 'it has no ofport'}"
    if one.get("replaced"):
        return _REPLACED
    if not one["mac_in_use"]:  # it is in the network namespace of a container, where Open vSwitch cannot read its state
        return ""
    return "it is down" if one["admin_state"] == "down" else "it has no link" if one["link_state"] == "down" else ""


def _reopen(name: str) -> str:
    return f"""Run: ovs-vsctl set Interface {name} type=none; ovs-vsctl set Interface {name} type='""'"""


def networks(status: Status, needed: Collection[str]) -> Results:
    """Check the bridges of all physical networks, and their interfaces.

    If some are needed, the others are only named for their faults.
    """
    bridges = mappings(status["external_ids"])
    remedy = f"Add it to ovn_controller_bridge_mappings of this host, and run {DEPLOY}."
    for network in (network for network in needed if network not in bridges):
        yield Fault(
            Code.NO_BRIDGE,
            f'The physical network "{network}" has no bridge.',
            "ovn-bridge-mappings does not have it.",
            remedy,
            stops=Stops.SOME,
            network=network,
        )
    for network, bridge in bridges.items():
        own = [one for one in physical(status) if one["bridge"] == bridge]
        # A patch port that OVN has not created leads to another bridge, which can have the interface.
        patched = any(
            one["bridge"] == bridge
            and one["type"] == "patch"
            and not any(key.startswith("ovn-") for key in one["port"])
            for one in status["interfaces"]
        )
        if bridge not in status["bridges"]:
            text, seen = (
                f"ovn-bridge-mappings: bridge {bridge} does not exist.",
                f'The physical network "{network}" needs it.',
            )
            yield Fault(
                Code.NO_BRIDGE,
                text,
                seen,
                f"Create it with {DEPLOY}, or remove it from the mapping.",
                stops=Stops.SOME,
                network=network,
            )
        elif own:
            yield from (
                one
                for one in _uplinks(network, bridge, own)
                if isinstance(one, Fault) or network in (needed or bridges)
            )
        elif network in needed and not patched:
            text = f'Bridge {bridge} of the physical network "{network}" has no interface.'
            remedy = f"Name the interface in ovn_controller_bridge_mappings if it is not there, and run {DEPLOY}."
            yield Fault(
                Code.NO_UPLINK,
                text,
                "It has only internal ports and patch ports, so packets reach only this host.",
                remedy,
                stops=Stops.SOME,
                network=network,
            )


def _uplinks(network: str, bridge: str, own: Sequence[Row]) -> Results:
    working = [one["name"] for one in own if not _fault(one)]
    seen = f'The physical network "{network}" ' + (
        f"still has {few(working)}." if working else "has no working interface."
    )
    code = Code.SPARE_DOWN if working else Code.UPLINK_DOWN
    broken = [one for one in own if one["error"] or one.get("replaced") or one["admin_state"] == "down"]
    for one in broken:
        if one["error"]:
            text, remedy = (
                f"Open vSwitch cannot use {one['name']}: {one['error']}.",
                "Correct the interface, or remove it from the bridge.",
            )
        elif one.get("replaced"):
            text, remedy = f"{one['name']} was created again, and {_REPLACED}.", _reopen(one["name"])
        else:
            text, remedy = f"{one['name']} is down.", f"Run: ip link set dev {one['name']} up"
        yield Fault(code, f"Bridge {bridge}: {text}", seen, remedy, stops=Stops.SOME, network=network)
    unplugged = sorted(one["name"] for one in own if one["link_state"] == "down")
    if unplugged and not working and not broken:
        yield Fault(
            Code.NO_LINK,
            f"{few(unplugged)} {'have' if unplugged[1:] else 'has'} no link.",
            seen,
            "Check its cable and the switch port.",
            stops=Stops.SOME,
            network=network,
        )
    yield from (f"link of {name}" for name in working)


def workloads(status: Status, needed: Collection[str]) -> Results:
    """Check the interfaces of these logical ports."""
    bridge = integration_bridge(status["external_ids"])
    for port in needed:
        named = [one for one in status["interfaces"] if one["external_ids"].get("iface-id") == port]
        own = [one for one in named if one["bridge"] == bridge]
        if named and not own:
            name = named[0]["name"]
            text, remedy = f"The interface {name} of {port} is not on {bridge}.", f"Connect the workload to {bridge}."
            yield Fault(
                Code.NO_INTERFACE,
                text,
                f"Open vSwitch has it on the bridge {named[0]['bridge']}.",
                remedy,
                stops=Stops.SOME,
                port=port,
            )
        elif not own:
            seen = f"No Open vSwitch interface has external_ids:iface-id={port}."
            yield Fault(
                Code.NO_INTERFACE,
                f"The port {port} has no interface.",
                seen,
                "Start the workload, or correct its iface-id.",
                stops=Stops.SOME,
                port=port,
            )
        elif all(_fault(one) for one in own):
            text = f"The interface {own[0]['name']} of {port} does not work: {_fault(own[0])}."
            remedy = f"Check whether the workload runs, and its interface: ip link show {own[0]['name']}"
            seen, remedy = (
                ("The device has no packet socket.", _reopen(own[0]["name"]))
                if own[0].get("replaced")
                else (_REPORTED, remedy)
            )
            yield Fault(Code.INTERFACE_DOWN, text, seen, remedy, stops=Stops.SOME, port=port)
        else:
            yield f"interface of {port}"


def wrong_address(addresses: Collection[str]) -> Fault:
    """Return the finding for silent tunnels of a host that does not have its tunnel addresses."""
    text = f"No interface has the tunnel address {few(addresses)}."
    remedy = f"Give the address back to the host, or correct ovn_address, and run {DEPLOY}."
    return Fault(Code.TUNNEL_ADDRESS, text, "No packets arrive through the tunnels.", remedy, stops=Stops.SOME)


def tunnels(status: Status, needed: Collection[str], silent: Collection[str]) -> Results:
    """Check that the tunnels to these chassis exist, and all tunnels that BFD monitors.

    :param silent: the chassis whose test packets did not arrive.
    """
    by_peer: dict[str, list[Row]] = {}
    for one in status["interfaces"]:
        by_peer.setdefault(_tunnels.peer(one["port"]), []).append(one)
    by_peer.pop("", None)
    watched = {
        peer: found
        for peer, own in by_peer.items()
        if (found := [one for one in own if one["bfd"].get("enable") == "true"])
    }
    down = sorted(peer for peer, own in watched.items() if all(one["bfd_status"].get("state") != "up" for one in own))
    cause = None
    if status["underlay_down"] and by_peer:
        text = (
            f"The underlay interface {few(status['underlay_down'])} is down or has no link, "
            "so no packet crosses a tunnel."
        )
        cause = Fault(
            Code.NO_LINK,
            text,
            "The host reports this state.",
            "Set the interface up, and check its cable and the switch port.",
            stops=Stops.SOME,
        )
    elif status["missing_addresses"] and (down or silent) and len(down) == len(watched):
        cause = wrong_address(status["missing_addresses"])
    if cause:
        yield from [replace(cause, peer=peer) for peer in needed] or [cause]
        return
    flow_based = status["external_ids"].get("ovn-enable-flow-based-tunnels") == "true"  # all chassis share one port
    for peer in needed:
        if peer not in by_peer and not flow_based:
            seen = f"No Open vSwitch port has external_ids:ovn-chassis-id={peer}@ADDRESS."
            remedy = "Compare ovn-encap-type and ovn-transport-zones of both chassis."
            yield Fault(
                Code.NO_TUNNEL, f"The chassis has no tunnel to {peer}.", seen, remedy, stops=Stops.SOME, peer=peer
            )
        elif peer in by_peer and peer not in down and not all(one["error"] for one in by_peer[peer]):
            # only BFD shows that packets cross it
            yield (f"tunnel to {peer}" if peer in watched else f"tunnel port for {peer}")
    for peer, own in by_peer.items():
        if all(one["error"] for one in own):
            seen, remedy = (
                f"Open vSwitch reports for {own[0]['name']}: {own[0]['error']}.",
                "Remove the interface that has the same UDP port or address.",
            )
            yield Fault(
                Code.TUNNEL_DOWN,
                f"Open vSwitch cannot create the tunnel to {peer}.",
                seen,
                remedy,
                stops=Stops.SOME,
                peer=peer,
            )
        elif peer in down:
            state = watched[peer][0]["bfd_status"]
            seen = (
                f"BFD on {watched[peer][0]['name']} is {state.get('state', 'off')}: "
                f"{state.get('diagnostic', 'no answer')}."
            )
            remedy = f"Check that {peer} and its Open vSwitch are running. {OPEN_PORTS}"
            yield Fault(
                Code.TUNNEL_DOWN, f"No packets cross the tunnel to {peer}.", seen, remedy, stops=Stops.SOME, peer=peer
            )
