# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the route or routing policy that sends a packet astray, and NAT rules that a router does not apply."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Optional

from ..._base.errors import few
from ..._ovn.fault import Code, Fault
from ..._ovn.graph.ports import Network
from ..._ovn.graph.routers import Router, localnet, physical_switches, reachable, read_router
from .hops import Row, Way
from .owners import WORKLOADS
from .report import capitalized
from .steps import (
    POLICY,
    ROUTE,
    contains,
    destination,
    entered,
    is_private,
    last_steering,
    next_hop,
    own_steps,
    source,
    steering,
    title,
)

_MODULES = {ROUTE: "northbound.ovn.logical_router_static_route", POLICY: "northbound.ovn.logical_router_policy"}


def _routers(network: Network, way: Way) -> dict[str, str]:
    """Return the datapaths of the routers that the packet has entered, by name, the last one last."""
    steps = [step for step in own_steps(way.traced) if step["datapath_type"] == "router"]
    return {step["datapath"]: port["datapath"] for step in steps if (port := network.find(step["inport"] or ""))}


def _last_router(network: Network, way: Way) -> Optional[Router]:
    datapaths = [*_routers(network, way).values()]
    return read_router(network, datapaths[-1]) if datapaths else None


def wrong_routes(network: Network, way: Way) -> Iterator[Fault]:
    """Yield the cause if a route or policy cannot work, whatever the hosts do."""
    if way.traced["verdict"] == "delivered" and not way.exits:
        return
    yield from _loop(way)
    row, last = last_steering(way.traced), way.traced["decided_by"]
    if row and row["of"] and (datapath := _routers(network, way).get(row["of"]["name"])):
        router, hop = read_router(network, datapath), next_hop(way.traced)
        if router.serves(hop) or any(address.ip == hop for own in router.ports.values() for address in own):
            text = f"The next hop of {title(row)} is an address of this router itself."
            remedy = f"Replace {hop} with the address of the next router: {_MODULES[row['table']]}."
            yield Fault(
                Code.WRONG_ROUTE, text, f"{hop} belongs to {router.name}, so no other host receives the packet.", remedy
            )
    if last and "ip_routing" in last["stage"] and way.traced["verdict"] == "dropped":
        yield from _unusable(network, way, last)


def _loop(way: Way) -> Iterator[Fault]:
    entered = Counter(
        (step["datapath"], step["inport"]) for step in own_steps(way.traced) if step["stage"] == "lr_in_ip_routing"
    )
    # NAT and load balancers can send a packet through a router twice
    if steering(way.traced) and max(entered.values(), default=0) > 2:
        text = (
            "The packet is in a routing loop between "
            f"{' and '.join(dict.fromkeys(router for (router, _port), times in entered.items() if times > 1))}."
        )
        seen = f"It follows {' and '.join(map(title, steering(way.traced)))} until its TTL expires."
        yield Fault(
            Code.WRONG_ROUTE,
            text,
            seen,
            f"Correct one of them, or add a route to {destination(way.traced)}: {_MODULES[ROUTE]}.",
        )


def _unusable(network: Network, way: Way, last: Row) -> Iterator[Fault]:
    """Yield the cause if a router has a route to the destination, and drops the packet all the same."""
    router = _last_router(network, way)
    if router is None:
        return
    for route in router.routes:
        applies = route["policy"] != "src-ip" and route["route_table"] == router.route_tables.get(last["inport"], "")
        if applies and contains(route["ip_prefix"], destination(way.traced)) and _is_stranded(router, route):
            text = (
                f"The next hop of the route {route['ip_prefix']} via {route['nexthop']} of {router.name} is in no "
                "network of this router."
            )
            yield Fault(
                Code.NO_ROUTE,
                text,
                way.traced["summary"],
                f"Correct the next hop, or set output_port: {_MODULES[ROUTE]}.",
            )


def _is_stranded(router: Router, route: Row) -> bool:
    return route["nexthop"] != "discard" and router.port_to(route["nexthop"], route["output_port"]) is None


def without_neighbor(way: Way) -> Iterator[Fault]:
    """Yield the cause if no host can have the address to which a router sends the packet."""
    row, hop, meant = last_steering(way.traced), next_hop(way.traced), way.meant
    if not meant.owners.is_unused(hop) or any(one.port for one in meant.via):
        return
    role, module = "", "northbound.ovn.logical_switch_port"
    balancer = meant.balancer if not row and way.traced["load_balancing"] else None
    if row:
        role, module = f", the next hop of {title(row)}", _MODULES[row["table"]]
    elif balancer:
        role, module = f", a backend of the {balancer.title}", "northbound.ovn.load_balancer"
    elif meant.floating:
        role, module = (
            f", the logical_ip of the floating IP {way.traced['packet']['destination']}",
            "northbound.ovn.nat",
        )
    remedy = f"Correct the address with {module}, or add the port that should have it."
    if not any(port["type"] in WORKLOADS for port in way.network.members(meant.owners.switch_of(hop) or "")):
        remedy = (
            "If this host is outside OVN, its switch needs a port of type localnet, "
            "which connects it to a physical network. Otherwise add its port."
        )
    found = (Code.NO_NEIGHBOR, f"No port has the address {hop}{role}.", way.traced["summary"], remedy)
    yield balancer.cause(*found) if balancer else Fault(*found)


def detour(network: Network, traced: Row, port: Row, kind: str = "packet") -> Iterator[Fault]:
    """Yield the cause if a route or policy sends a packet for the workload at a port out of OVN, and nothing shows that
    it returns.
    """
    row, to, hop, name = last_steering(traced), destination(traced), next_hop(traced), port["logical_port"]
    physical = next((output["network_name"] for output in traced["delivered_to"] if output["type"] == "localnet"), None)
    if row is None or hop == to or physical is None:
        return
    switch, seen = (
        network.datapath(port["datapath"])[0],
        f'The {kind} leaves OVN into the physical network "{physical}" by {title(row)}.',
    )
    routers = {router["datapath"] for router in entered(network, traced, "router")}
    attached = [
        own
        for router, some in network.routers(port["datapath"])
        if router["datapath"] in routers
        for own in some
        if not own.is_link_local
    ]
    if any(own.is_neighbor(to) for own in attached):
        remedy = (
            f"If this path is intended, check that {hop} forwards the {kind}. Otherwise correct it: "
            f"{_MODULES[row['table']]}."
        )
        yield Fault(
            Code.WRONG_ROUTE, f"{capitalized(title(row))} sends the {kind} to {hop} instead of {name}.", seen, remedy
        )
    elif attached:
        text = (
            f"The address {to} of {name} is in no subnet that the router has on the switch {switch}: "
            f"{few(str(own.network.cidr) for own in attached)}."
        )
        yield Fault(Code.NO_ROUTE, text, seen, "Correct the address of the port, or the networks of the router port.")
    elif not localnet(network, port["datapath"]):
        outside = physical_switches(network)
        connected = reachable(network, [port["datapath"]], stop_at=outside)
        if not routers.isdisjoint(connected):
            yield Fault(
                Code.NO_ROUTE,
                f"No route in OVN leads to {name} on the switch {switch}.",
                seen,
                f"Add a route to its subnet: {_MODULES[ROUTE]}.",
            )
        elif set(outside).isdisjoint(connected):
            text = f"No router connects the switch {switch} of {name} to the path of the {kind}."
            yield Fault(
                Code.NO_ROUTE,
                text,
                seen,
                f"If these networks should be connected, check the port of type router of {switch}, or add one.",
            )


def dead_end(way: Way) -> Iterator[Fault]:
    """Yield the cause if a packet ends at a port between a switch and a router, because it has no peer."""
    outputs = way.traced["delivered_to"]
    port = (
        way.network.find(outputs[0]["port"])
        if len(outputs) == 1 and outputs[0]["type"] in ("patch", "l3gateway")
        else None
    )
    if port and not way.network.find(port["options"].get("peer", "")):
        text = (
            f"The port {port['logical_port']} of the {outputs[0]['datapath_type']} {outputs[0]['datapath']} is "
            "connected to nothing."
        )
        remedy = "Check that a switch port of type router has the name of the router port in options:router-port."
        yield Fault(
            Code.PORT_UNCONNECTED, text, "The packet ends there, and the Southbound has no peer for this port.", remedy
        )


def _keeps_private_source(way: Way) -> bool:
    """Return whether a packet to the internet leaves OVN with the private address of its sender."""
    own = way.traced["packet"]["source"]
    return (
        bool(way.exits) and source(way.resolved) == own and is_private(own) and not is_private(destination(way.traced))
    )


def without_snat(way: Way) -> Iterator[Fault]:
    """Yield the fault if a router sends a packet to the internet with the private address of its sender."""
    if way.gateways and _keeps_private_source(way):
        text = (
            f"The packet leaves OVN with the private source address {source(way.resolved)}, "
            "so the physical network must route or translate it."
        )
        yield Fault(
            Code.NO_SNAT,
            text,
            "No SNAT rule has translated it.",
            "Unless this is intended, add an SNAT rule for the subnet: northbound.ovn.nat.",
        )


def inactive_snat(network: Network, way: Way) -> Iterator[Fault]:
    """Yield the cause if a packet to the internet keeps its private source address, because the router with its SNAT
    rule has no gateway.
    """
    own, to = way.traced["packet"]["source"], destination(way.traced)
    if not _keeps_private_source(way):
        return
    router = _last_router(network, way)
    if router is None or router.gateways or router.port_to(to):
        return
    for nat in router.nat:
        if nat["type"] != "dnat" and contains(nat["logical_ip"], own):
            text = f"SNAT to {nat['external_ip']} has no effect, because the router {router.name} has no gateway."
            seen = (
                f"The packet leaves OVN with the private source address {own}. "
                "OVN applies NAT rules only at a gateway chassis."
            )
            port = router.port_to(next_hop(way.traced)) or "its port in the physical network"
            yield Fault(
                Code.NO_GATEWAY, text, seen, f"Set gateway_chassis of {port} with northbound.ovn.logical_router_port."
            )
