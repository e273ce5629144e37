# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the route or routing policy that sends a packet astray."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import chain
from typing import Optional

from ...._base.text import few
from ...._ovn.command import sbctl
from ...._ovn.fault import Code, Fault
from ...._ovn.graph.ports import Address, Network, Row
from ...._ovn.graph.routers import Router, localnet, physical_switches, reachable, read_router
from ...._verify.trace.parse import learned_mac
from ...._verify.trace.verdict import DELIVERED, DROPPED, UNRESOLVED, DropKind
from ..ends.internet import contains
from ..ends.phrases import capitalized
from ..path.address_owners import WORKLOADS
from ..path.connection import ConnectionPath
from ..path.exits import mac_binding
from ..path.repairs import remove_next_hop
from ..path.trace import POLICY, ROUTE, PacketTrace

_MODULES = {ROUTE: "northbound.ovn.logical_router_static_route", POLICY: "northbound.ovn.logical_router_policy"}


def routing_loop(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if routers send the packet to each other."""
    trace = path.trace
    if _arrives_inside(path) or not trace.routes:
        return
    visits = Counter((step.datapath, step.inport) for step in trace.own_steps if step.stage == "lr_in_ip_routing")
    if max(visits.values(), default=0) <= 2:  # NAT and load balancers can send a packet through a router twice
        return

    routers = dict.fromkeys(router for (router, _port), times in visits.items() if times > 1)
    yield Fault(
        Code.WRONG_ROUTE,
        f"The packet is in a routing loop between {' and '.join(routers)}.",
        f"It follows {' and '.join(route.route_title for route in trace.routes)} until its TTL expires.",
        f"Correct one of them, or add a route to {trace.destination}: {_MODULES[ROUTE]}.",
    )


def next_hop_is_the_router_itself(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the last route or policy leads to an address of its own router."""
    route = path.trace.last_route
    if _arrives_inside(path) or route is None or route.parent is None:
        return
    datapath = _routers_entered(path).get(route.parent)
    if datapath is None:
        return

    router = read_router(path.network, datapath)
    hop = path.trace.next_hop
    if router.serves(hop) or _has_port_with(router, hop):
        yield Fault(
            Code.WRONG_ROUTE,
            f"The next hop of {route.route_title} is an address of this router itself.",
            f"{hop} belongs to {router.name}, so no other host receives the packet.",
            f"Replace {hop} with the address of the next router: {_MODULES[route.table]}.",
        )


def next_hop_is_in_no_network(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a router has a route to the destination, and drops the packet all the same."""
    last = path.trace.decided_by
    if last is None or not last.is_in("ip_routing") or path.trace.verdict != DROPPED:
        return
    router = last_router(path)
    if router is None:
        return

    route_table = router.route_tables.get(last.inport, "")
    for route in router.routes:
        if _leads_to(route, route_table, path.trace.destination) and _has_no_port(router, route):
            yield Fault(
                Code.NO_ROUTE,
                f"The next hop of the route {route['ip_prefix']} via {route['nexthop']} of {router.name} is in no "
                "network of this router.",
                path.trace.summary,
                f"Correct the next hop, or set output_port: {_MODULES[ROUTE]}.",
            )


def _arrives_inside(path: ConnectionPath) -> bool:
    return path.trace.verdict == DELIVERED and not path.exits


def _routers_entered(path: ConnectionPath) -> dict[str, str]:
    """Return the datapaths of the routers that the packet has entered, by name, the last one last."""
    datapaths = {}
    for step in path.trace.own_steps:
        port = path.network.find(step.inport) if step.datapath_type == "router" else None
        if port:
            datapaths[step.datapath] = port["datapath"]
    return datapaths


def last_router(path: ConnectionPath) -> Optional[Router]:
    datapaths = list(_routers_entered(path).values())
    return read_router(path.network, datapaths[-1]) if datapaths else None


def _has_port_with(router: Router, ip: str) -> bool:
    return any(address.ip == ip for address in chain.from_iterable(router.ports.values()))


def _leads_to(route: Row, route_table: str, destination: str) -> bool:
    if route["policy"] == "src-ip" or route["route_table"] != route_table:
        return False
    return contains(route["ip_prefix"], destination)


def _has_no_port(router: Router, route: Row) -> bool:
    return route["nexthop"] != "discard" and router.port_to(route["nexthop"], route["output_port"]) is None


def port_has_no_peer(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a packet ends at a port between a switch and a router."""
    delivery = path.trace.only_delivery
    if delivery is None or delivery.type not in ("patch", "l3gateway"):
        return
    port = path.network.find(delivery.port)
    if port and not path.network.find(port["options"].get("peer", "")):
        yield Fault(
            Code.PORT_UNCONNECTED,
            f"The port {delivery.port} of the {delivery.datapath_type} {delivery.datapath} is connected to nothing.",
            "The packet ends there, and the Southbound has no peer for this port.",
            "Check that a switch port of type router has the name of the router port in options:router-port.",
        )


def router_has_stale_mac(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a router sends the packet to a learned MAC address that cannot have its destination."""
    trace = path.trace
    step = trace.stopped_by
    is_refused = trace.drop is DropKind.PORT_SECURITY and step is not None and step.is_egress
    if not is_refused and trace.drop is not DropKind.UNKNOWN_MAC:
        return
    mac = trace.destination_mac
    if not any(learned_mac(earlier.notes) == mac for earlier in trace.own_steps):
        return
    if is_refused and trace.next_hop != trace.destination:  # a next hop must be allowed to forward
        return
    yield from next_hop_has_no_port(path)  # deleting the binding does not help if no port has the address
    switch = trace.entered(path.network, "switch")[0]
    binding = mac_binding(path.network.southbound, switch["options"].get("peer", ""), trace.next_hop)
    if binding.uuid:
        yield Fault(
            Code.STALE_MAC,
            f"The router has an outdated MAC address for {trace.next_hop}: it still sends to {mac}.",
            trace.summary,
            "Delete the MAC binding, so that the router asks again.",
            commands=(sbctl("--if-exists", "destroy", "MAC_Binding", binding.uuid),),
        )


def next_hop_does_not_answer(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a router requests a MAC address inside OVN, which no host can have."""
    if path.trace.verdict == UNRESOLVED and not path.exits:
        yield from next_hop_has_no_port(path)


def next_hop_has_no_port(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if no host can have the address to which a router sends the packet."""
    trace = path.trace
    targets = path.targets
    hop = trace.next_hop
    if not targets.owners.is_unused(hop) or any(workload.port for workload in targets.via):
        return

    route = trace.last_route
    balancer = targets.balancer if trace.balancing and not route else None
    if route:
        role = f", the next hop of {route.route_title}"
        module = _MODULES[route.table]
    elif balancer:
        role = f", a backend of the {balancer.title}"
        module = "northbound.ovn.load_balancer"
    elif targets.floating_to:
        role = f", the logical_ip of the floating IP {trace.packet.destination}"
        module = "northbound.ovn.nat"
    else:
        role = ""
        module = "northbound.ovn.logical_switch_port"

    text = f"No port has the address {hop}{role}."
    remedy = _how_to_add_next_hop(path, hop, module)
    if balancer:
        yield balancer.fault(Code.NO_NEIGHBOR, text, trace.summary, remedy)
    elif route and route.table == POLICY:
        remedy = f"If {hop} is gone for good, do not reroute to it. Otherwise add its port, or correct the policy."
        yield Fault(Code.NO_NEIGHBOR, text, trace.summary, remedy, commands=remove_next_hop(route, hop))
    else:
        yield Fault(Code.NO_NEIGHBOR, text, trace.summary, remedy)


def _how_to_add_next_hop(path: ConnectionPath, hop: str, module: str) -> str:
    switch = path.targets.owners.switch_of(hop) or ""
    if any(port["type"] in WORKLOADS for port in path.network.members(switch)):
        return f"Correct the address with {module}, or add the port that should have it."
    return (
        "If this host is outside OVN, its switch needs a port of type localnet, "
        "which connects it to a physical network. Otherwise add its port."
    )


def route_leads_past_receiver(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the packet for a workload leaves OVN."""
    for receiver in path.targets.receivers:
        if receiver.owner and receiver.address == path.trace.destination:
            yield from detour(path.network, path.trace, receiver.owner, "packet")


def detour(network: Network, trace: PacketTrace, port: Row, noun: str) -> Iterator[Fault]:
    """Yield the cause if a route or policy sends a packet for a port out of OVN, and nothing shows that it returns.

    :param noun: `packet` or `reply`.
    """
    route = trace.last_route
    exits = [delivery.network for delivery in trace.deliveries if delivery.type == "localnet"]
    if route is None or trace.next_hop == trace.destination or not exits or exits[0] is None:
        return

    name = port["logical_port"]
    seen = f'The {noun} leaves OVN into the physical network "{exits[0]}" by {route.route_title}.'
    routers = {router_port["datapath"] for router_port in trace.entered(network, "router")}
    subnets = _addresses_on_switch(network, routers, port["datapath"])
    if any(subnet.is_neighbor(trace.destination) for subnet in subnets):
        yield Fault(
            Code.WRONG_ROUTE,
            f"{capitalized(route.route_title)} sends the {noun} to {trace.next_hop} instead of {name}.",
            seen,
            f"If this path is intended, check that {trace.next_hop} forwards the {noun}. Otherwise correct it: "
            f"{_MODULES[route.table]}.",
        )
    elif subnets:
        switch = network.datapath(port["datapath"]).name
        yield Fault(
            Code.NO_ROUTE,
            f"The address {trace.destination} of {name} is in no subnet that the router has on the switch "
            f"{switch}: {few(str(subnet.network.cidr) for subnet in subnets)}.",
            seen,
            "Correct the address of the port, or the networks of the router port.",
        )
    elif not localnet(network, port["datapath"]):
        yield from _no_route_to_switch(network, routers, port, noun, seen)


def _addresses_on_switch(network: Network, routers: set[str], switch: str) -> list[Address]:
    """Return the addresses that some routers have on a switch."""
    on_switch = []
    for router_port, addresses in network.routers(switch):
        if router_port["datapath"] in routers:
            on_switch += [address for address in addresses if not address.is_link_local]
    return on_switch


def _no_route_to_switch(network: Network, routers: set[str], port: Row, noun: str, seen: str) -> Iterator[Fault]:
    """Yield the cause if none of the routers of a packet is on the switch of its receiver."""
    name = port["logical_port"]
    switch = network.datapath(port["datapath"]).name
    outside = physical_switches(network)
    connected = reachable(network, [port["datapath"]], stop_at=outside)
    if not routers.isdisjoint(connected):
        text = f"No route in OVN leads to {name} on the switch {switch}."
        yield Fault(Code.NO_ROUTE, text, seen, f"Add a route to its subnet: {_MODULES[ROUTE]}.")
    elif set(outside).isdisjoint(connected):
        text = f"No router connects the switch {switch} of {name} to the path of the {noun}."
        remedy = f"If these networks should be connected, check the port of type router of {switch}, or add one."
        yield Fault(Code.NO_ROUTE, text, seen, remedy)
