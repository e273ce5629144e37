# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the causes that the databases show, in the order in which the packet meets them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ..._ovn.fault import Code, Fault
from ..._ovn.graph.ports import Network
from . import duplicates
from .balancers import bypassed, unused
from .drops import dropped, without_unknown
from .hops import PhysicalHop, Row, Way, bridged
from .report import capitalized
from .routes import dead_end, detour, inactive_snat, without_neighbor, wrong_routes
from .steps import destination

_RULES = ("acl", "port_sec", "policy")  # parts of the names of tables that drop a packet whatever its receiver is


def causes(network: Network, way: Way) -> Iterator[Fault]:
    """Yield the causes, the first one first. Where packets have got a reply, they are right about the rules."""
    yield from _port(way, way.ports[way.sender])
    for gateway in way.gateways:
        yield from _gateway(gateway)
        yield from _redirection(way, gateway)
    ended = None if way.connects else stopped(way)
    last = ended.traced["decided_by"] if ended else None
    is_ruled = bool(last and any(piece in last["stage"] for piece in _RULES))
    if not way.connects:
        for place in way.entrances:
            yield from _network(way, *place, "enters")
        yield from bypassed(way)
        yield from (cause for cause in unused(way) if not is_ruled and (cause.code == Code.NO_SERVICE or not way.exits))
        yield from wrong_routes(network, way)
        yield from dead_end(way)
    # the copy of a network routes private addresses back, but the internet does not
    yield from inactive_snat(network, way)
    receivers = [cause for port in way.needed for cause in _port(way, port)]
    if ended and last:
        yield from (cause for cause in receivers if cause.code == Code.PORT_DISABLED)
        if any(piece in last["stage"] for piece in ("l2_", "arp_re")):
            # the packet ends before its receiver
            disabled = [cause for cause in [dropped(ended, last)] if cause.code == Code.ROUTER_DISABLED]
            yield from (*disabled, *receivers, *without_neighbor(way))
        if last["outport"] in way.ends and last["outport"] not in (
            one.port for one in (*way.meant.via, *way.meant.receivers)
        ):
            yield from duplicates.of_ends(way)  # the rule is that of the wrong port
        if not (way.traced["verdict"] == "unresolved" and last["stage"].endswith("arp_request")):
            yield dropped(ended, last)
    for place in () if way.connects else way.exits:
        yield from _network(way, *place)
        if (
            way.traced["verdict"] == "unresolved"
            and "unknown" not in (physical := network.port(place[0]["port"], "to"))["mac"]
        ):
            yield without_unknown(physical)
    for place in way.returns:
        yield from _network(way, *place, "enters")
    yield from () if way.meant.receivers[1:] else duplicates.of_ends(way)
    yield from receivers
    for crossing in () if way.meant.receivers[1:] else way.crossings:
        yield from crossing_causes(way, crossing)
    if way.traced["verdict"] == "unresolved" and not way.exits and not way.connects:
        yield from without_neighbor(way)
    for one in () if way.connects else way.meant.receivers:
        yield from (
            detour(network, way.traced, one.owner) if one.owner and one.address == destination(way.traced) else ()
        )
    if way.connects is False:
        remedy = "Follow the steps of the packet with northbound.ovn.trace_info."
        yield Fault(
            Code.LOST,
            f"{capitalized(way.answered['reason'])}.",
            "Packets in a copy of the network have shown this.",
            remedy,
        )


def stopped(way: Way) -> Optional[Way]:
    """Return the path with the result that names the flow which stops the request; `None` if no flow does, or if that
    is unknown.
    """
    return (
        replace(way, traced=way.answered)
        if way.answered["decided_by"] and way.answered["verdict"] in ("dropped", "rejected")
        else None
    )


def _port(way: Way, port: Row) -> Iterator[Fault]:
    name = port["logical_port"]
    if name in way.disabled:
        remedy = "If it should be in use, set enabled to true with northbound.ovn.logical_switch_port."
        yield Fault(
            Code.PORT_DISABLED,
            f"The port {name} is disabled.",
            "Its column enabled is false in the Northbound.",
            remedy,
        )
    if not port["bindable"] or (port["chassis"] and port["up"] is not False):
        return
    seen = " ".join(port["reasons"])
    if port["chassis"]:
        remedy = f"Check ovn-controller and ovs-vswitchd on {port['chassis']}."
        yield Fault(Code.PORT_DOWN, f"The port {name} is not up on {port['chassis']}.", seen, remedy, port["chassis"])
    else:
        yield Fault(Code.PORT_UNBOUND, f"The port {name} is bound to no chassis.", seen, _binding(port))


def _binding(port: Row) -> str:
    """Return how a port gets a chassis."""
    if port["type"] == "virtual":
        return "Check which parent should hold the address, and the service that moves it, such as keepalived."
    if port["type"] or port["parent_port"]:
        return (
            f"Check its {'parent ' + port['parent_port'] if port['parent_port'] else 'chassis'} with "
            "northbound.ovn.port_binding_info."
        )
    where = (
        f" on {port['requested_chassis'][0]}, or correct options:requested-chassis" if port["requested_chassis"] else ""
    )
    return (
        f"Check that the workload runs, and that its interface has external_ids:iface-id={port['logical_port']} on "
        f"the integration bridge{where}."
    )


def _gateway(port: Row) -> Iterator[Fault]:
    if port["chassis"]:
        return
    running, others = (
        [entry["name"] for entry in port["ha_chassis"] if entry["exists"] is exists] for exists in (True, False)
    )
    if port["type"] == "l3gateway":
        remedy = "Check options:chassis of the router, and ovn-controller on that chassis."
    elif running:
        remedy = f"Check ovn-controller and the tunnels of {', '.join(running)}."
    else:
        remedy = (
            f"Start ovn-controller on {' or '.join(others)}, or correct the name."
            if others
            else "Add chassis to gateway_chassis of the router port."
        )
    yield Fault(
        Code.GATEWAY_UNBOUND, f"No chassis has the gateway {port['logical_port']}.", " ".join(port["reasons"]), remedy
    )


def _redirection(way: Way, gateway: Row) -> Iterator[Fault]:
    """Yield the cause if a workload's chassis lacks the physical network through which it must send to a gateway."""
    physical = bridged(way.network, gateway)
    network = physical and physical["options"].get("network_name")
    for port in (way.needed if way.entrances else [way.ports[way.sender]]) if network else ():
        name = port["chassis"]
        if name in way.chassis and name != gateway["chassis"] and network not in way.chassis[name]["bridge_mappings"]:
            seen = (
                f"{gateway['logical_port']} has redirect-type=bridged, "
                f"so {name} must send packets to this gateway through that network."
            )
            remedy = (
                f"Remove this option from the router port, or add the network to {name} with northbound.ovn.chassis."
            )
            yield Fault(
                Code.NO_BRIDGE_MAPPING,
                f'{name} is not connected to the physical network "{network}".',
                seen,
                remedy,
                name,
            )


def _network(way: Way, port: Row, chassis: Optional[str], passes: str = "leaves") -> Iterator[Fault]:
    network, known = port["network_name"], way.chassis.get(chassis or "")
    if known is None or network in known["bridge_mappings"]:
        return
    mapped = ", ".join(known["bridge_mappings"]) or "none"
    if network in way.nowhere and known["bridge_mappings"]:
        text, seen = (
            f'No chassis is connected to the physical network "{network}".',
            f"ovn-bridge-mappings of {chassis} has these networks: {mapped}.",
        )
        yield Fault(
            Code.NO_BRIDGE_MAPPING,
            text,
            seen,
            f"Correct network_name of {port['port']}, or add the network with northbound.ovn.chassis.",
        )
        return
    text = f'{chassis} is not connected to the physical network "{network}".'
    seen = f"The packet {passes} OVN there, and ovn-bridge-mappings of {chassis} has these networks: {mapped}."
    yield Fault(
        Code.NO_BRIDGE_MAPPING, text, seen, f"Add the network to {chassis} with northbound.ovn.chassis.", chassis
    )


def crossing_causes(way: Way, crossing: PhysicalHop) -> Iterator[Fault]:
    """Yield the cause if only one of two chassis has the physical network between them.

    If neither has it, both use their tunnel.
    """
    network, ends = crossing.localnet["options"].get("network_name"), [crossing.start, crossing.end]
    lacking = [name for name in ends if name in way.chassis and network not in way.chassis[name]["bridge_mappings"]]
    # a routed reply leaves through another switch
    if lacking == [crossing.end] or (len(lacking) == 1 and not way.meant.owners.switches[1:]):
        (name,), (other,) = lacking, set(ends) - set(lacking)
        text = f'{name} is not connected to the physical network "{network}".'
        seen = (
            f"{other} sends the packets of this switch through that network, "
            f"and ovn-bridge-mappings of {name} does not have it."
        )
        yield Fault(Code.NO_BRIDGE_MAPPING, text, seen, f"Add the network to {name} with northbound.ovn.chassis.", name)
