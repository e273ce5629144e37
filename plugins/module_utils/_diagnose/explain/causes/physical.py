# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the chassis that lack a physical network of the path, and the hosts that do not forward a port to one."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ...._base.addresses import ips_of
from ...._ovn.command import nbctl
from ...._ovn.fault import Code, Fault
from ...._ovn.graph.ports import Row
from ...._ovn.inside_host import forwards, inside, missing_route
from ...._verify.trace.verdict import UNRESOLVED
from ..ends.phrases import service_name
from ..path.address_owners import router_addresses
from ..path.connection import (
    ConnectionPath,
    NetworkBorder,
    PathChassis,
    PathPort,
    PhysicalHop,
    bridged_network,
    network_of,
)
from ..path.exits import router_port_after, router_port_before
from ..path.host_forwarding import FORWARD_OPTION


def entrance_lacks_mapping(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the chassis where the packet of a sender outside must enter OVN lacks its network."""
    if path.entrance:
        yield from _border_lacks_mapping(path, path.entrance, "enters")


def exit_is_unusable(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the packet cannot leave OVN into a physical network."""
    for border in path.exits:
        yield from _border_lacks_mapping(path, border, "leaves")
        if path.trace.verdict == UNRESOLVED:
            port = path.network.port(border.port, "to")
            if "unknown" not in port["mac"]:
                yield localnet_lacks_unknown(port)


def reentry_lacks_mapping(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the chassis of a receiver in a physical network lacks this network."""
    for border in path.reentries:
        yield from _border_lacks_mapping(path, border, "enters")


def _border_lacks_mapping(path: ConnectionPath, border: NetworkBorder, passes: str) -> Iterator[Fault]:
    chassis = path.find_chassis(border.chassis)
    if chassis is None or border.network in chassis.bridges:
        return

    mappings = f"ovn-bridge-mappings of {chassis.name} has these networks: {', '.join(chassis.bridges) or 'none'}."
    if border.network in path.unmapped and chassis.bridges:
        yield Fault(
            Code.NO_BRIDGE_MAPPING,
            f'No chassis is connected to the physical network "{border.network}".',
            mappings,
            f"Correct network_name of {border.port}, or add the network with northbound.ovn.chassis.",
        )
    else:
        yield _not_connected(chassis.name, border.network, f"The packet {passes} OVN there, and {mappings}")


def _not_connected(chassis: str, network: Optional[str], seen: str, remedy: str = "") -> Fault:
    text = f'{chassis} is not connected to the physical network "{network}".'
    remedy = remedy or f"Add the network to {chassis} with northbound.ovn.chassis."
    return Fault(Code.NO_BRIDGE_MAPPING, text, seen, remedy, chassis)


def localnet_lacks_unknown(port: Row) -> Fault:
    """Return the cause if a port of type localnet only gets broadcasts."""
    return Fault(
        Code.NO_NEIGHBOR,
        f"The port {port['logical_port']} gets no packets for hosts of the physical network.",
        "Its column addresses lacks the value unknown.",
        "Set its addresses to unknown: northbound.ovn.logical_switch_port.",
        commands=(nbctl("lsp-set-addresses", port["logical_port"], "unknown"),),
    )


def redirection_lacks_mapping(path: ConnectionPath, gateway: PathPort) -> Iterator[Fault]:
    """Yield the cause if a workload's chassis lacks the physical network through which it must send to a gateway."""
    physical = bridged_network(path.network, gateway)
    network = network_of(physical) if physical else None
    if not network:
        return

    workloads = path.receiving_ports if path.entrance else [path.sender]
    for workload in workloads:
        chassis = workload.chassis
        if chassis and chassis != gateway.chassis and path.lacks_mapping(chassis, network):
            seen = (
                f"{gateway.name} has redirect-type=bridged, "
                f"so {chassis} must send packets to this gateway through that network."
            )
            remedy = (
                f"Remove this option from the router port, or add the network to {chassis} with northbound.ovn.chassis."
            )
            router_port = gateway.options["distributed-port"]
            command = nbctl("remove", "Logical_Router_Port", router_port, "options", "redirect-type")
            yield replace(_not_connected(chassis, network, seen, remedy), commands=(command,))


def crossing_is_unusable(path: ConnectionPath) -> Iterator[Fault]:
    """Yield a missing mapping between two chassis as the cause. With several backends, there are other paths."""
    if len(path.targets.receivers) <= 1:
        yield from crossing_lacks_mapping(path)


def crossing_lacks_mapping(path: ConnectionPath) -> Iterator[Fault]:
    """Yield a fault if only one of two chassis has the physical network between them.

    If neither has it, both use their tunnel.
    """
    is_routed = len(path.targets.owners.switches) > 1  # then the reply leaves through another switch
    for hop in path.crossings:
        start_lacks_it = path.lacks_mapping(hop.start, hop.network)
        end_lacks_it = path.lacks_mapping(hop.end, hop.network)
        if end_lacks_it and not start_lacks_it:
            yield _one_side_lacks_mapping(hop, hop.end, hop.start)
        elif start_lacks_it and not end_lacks_it and not is_routed:
            yield _one_side_lacks_mapping(hop, hop.start, hop.end)


def _one_side_lacks_mapping(hop: PhysicalHop, lacking: str, other: str) -> Fault:
    seen = (
        f"{other} sends the packets of this switch through that network, "
        f"and ovn-bridge-mappings of {lacking} does not have it."
    )
    return _not_connected(lacking, hop.network, seen)


def host_does_not_forward(path: ConnectionPath) -> Iterator[Fault]:
    """Yield why the packet of a sender outside does not get from a host to the physical network inside it."""
    entrance = path.entrance
    chassis = path.find_chassis(entrance.chassis) if entrance else None
    if entrance is None or chassis is None or entrance.network not in inside(chassis.cms_options):
        return

    forwarded = path.question.forwarded
    if forwarded and forwarded.chassis != chassis.name:
        yield Fault(
            Code.FORWARD_ELSEWHERE,
            f"{forwarded.chassis} forwards the port to {forwarded.forward.to}, "
            f"which is on {chassis.name} at the moment.",
            f'The physical network "{entrance.network}" exists only inside each host.',
            f"Connect to the address of {chassis.name}, or move the gateway to {forwarded.chassis}.",
            forwarded.chassis,
        )

    router_port = router_port_after(path, entrance)
    if router_port and _is_off_link(path, router_port, path.trace.packet.destination):
        yield from _unrouted(path, chassis, router_port, path.trace.packet.destination)
    elif not _sender_is_the_host(path, entrance) and not _forwards_packet(path, chassis):
        packet = path.trace.packet
        service = service_name(packet.protocol, packet.destination_port)
        yield Fault(
            Code.NO_FORWARD,
            f"{chassis.name} forwards no port to {packet.destination}, {service}.",
            f'The physical network "{entrance.network}" exists only inside {chassis.name}, '
            "so other hosts reach only its forwarded TCP and UDP ports.",
            f"Add a port to {FORWARD_OPTION}, and run northbound.ovn.deploy.",
            chassis.name,
        )


def host_does_not_route_source(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the hosts that drop a packet from their inner physical network for its source address."""
    source = path.trace_to_exit.source
    for border in path.exits:
        chassis = path.find_chassis(border.chassis)
        if chassis is None or border.network not in inside(chassis.cms_options):
            continue
        router_port = router_port_before(path, border)
        if source and router_port and _is_off_link(path, router_port, source):
            yield from _unrouted(path, chassis, router_port, source)


def _is_off_link(path: ConnectionPath, router_port: Row, address: str) -> bool:
    return not any(own.is_neighbor(address) for own in path.network.addresses(router_port))


def _unrouted(path: ConnectionPath, chassis: PathChassis, router_port: Row, address: str) -> Iterator[Fault]:
    is_translated = not any(address in ips_of(port.addresses) for port in path.ports.values())
    routers = [own.ip for own in path.network.addresses(router_port) if own.ip and (":" in own.ip) == (":" in address)]
    entries = [missing_route(chassis.cms_options, address, router, is_translated) for router in routers]
    if entries and all(entries):
        yield Fault(
            Code.NOT_ROUTED_BY_HOST,
            f"{chassis.name} drops the packets from and to {address}.",
            "Its uplink goes through the host, and no entry of host.routed routes this address to its router.",
            f"If your provider routes the address to {chassis.name}, add {entries[0]} or the whole prefix to "
            "host.routed in ovn_controller_bridge_mappings, or correct the via of its entry. "
            "Then run northbound.ovn.deploy.",
            chassis.name,
        )


def _sender_is_the_host(path: ConnectionPath, entrance: NetworkBorder) -> bool:
    """Return whether the sender has an address of the network inside a host."""
    switch = path.network.port(entrance.port, "from")["datapath"]
    return any(address.is_neighbor(path.trace.packet.source) for address in router_addresses(path.network, switch))


def _forwards_packet(path: ConnectionPath, chassis: PathChassis) -> bool:
    packet = path.trace.packet
    wanted = (packet.protocol, packet.destination, packet.destination_port)
    return any((forward.protocol, forward.to, forward.to_port) == wanted for forward in forwards(chassis.cms_options))
