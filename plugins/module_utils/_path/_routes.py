# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the route or routing policy that sends a packet astray, and NAT rules that a router does not apply."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import Optional

from .._addresses import ips_of
from .._network._ports import Network
from .._network._routers import Router, Routers, reachable, read_router
from ._cause import Cause, capitalized
from ._exits import destination, next_hop, own_steps
from ._hops import Row, Way

ROUTE, POLICY = "Logical_Router_Static_Route", "Logical_Router_Policy"
_MODULES = {ROUTE: "northbound.ovn.logical_router_static_route", POLICY: "northbound.ovn.logical_router_policy"}
_PRIVATE = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")


def steering(way: Way) -> list[Row]:
    """Return the routes and policies that have chosen a next hop for the packet, in their order."""
    return [row for row in way.traced["rows"] if row["table"] == ROUTE or (row["table"] == POLICY and row["row"]["action"] == "reroute")]


def _last(way: Way) -> Optional[Row]:
    """Return the route or policy that has chosen the last next hop; `None` if the packet is sent to its destination."""
    hop = next_hop(way.traced)
    return next((row for row in reversed(steering(way)) if hop in ips_of([row["row"].get("nexthop"), *row["row"].get("nexthops", ())])), None)


def _title(row: Row) -> str:
    kind = "route" if row["table"] == ROUTE else "routing policy"
    return f"the {kind} {row['name']}" + (f" of {row['of']['name']}" if row["of"] else "")


def _routers(network: Network, way: Way) -> dict[str, str]:
    """Return the datapaths of the routers that the packet has entered, by name, the last one last."""
    steps = [step for step in own_steps(way.traced) if step["datapath_type"] == "router"]
    return {step["datapath"]: port["datapath"] for step in steps if (port := network.find(step["inport"] or ""))}


def _last_router(network: Network, way: Way) -> Optional[Router]:
    datapaths = [*_routers(network, way).values()]
    return read_router(network, datapaths[-1]) if datapaths else None


def _contains(prefix: str, address: str) -> bool:
    with suppress(ValueError):  # OVN ignores such a row
        return ip_address(address) in ip_network(prefix, strict=False)
    return False


def wrong_routes(network: Network, way: Way) -> Iterator[Cause]:
    """Yield the cause if a route or policy cannot work, whatever the hosts do."""
    if way.traced["verdict"] == "delivered" and not way.exits:
        return
    yield from _loop(way)
    row, last = _last(way), way.traced["decided_by"]
    if row and row["of"] and (datapath := _routers(network, way).get(row["of"]["name"])):
        router, hop = read_router(network, datapath), next_hop(way.traced)
        if router.serves(hop) or any(address.ip == hop for own in router.ports.values() for address in own):
            text = f"The next hop of {_title(row)} is an address of this router itself."
            remedy = f"Replace {hop} with the address of the next router: {_MODULES[row['table']]}."
            yield Cause("wrong_route", text, f"{hop} belongs to {router.name}, so no other host receives the packet.", remedy)
    if last and "ip_routing" in last["stage"] and way.traced["verdict"] == "dropped":
        yield from _unusable(network, way, last)


def _loop(way: Way) -> Iterator[Cause]:
    entered = Counter((step["datapath"], step["inport"]) for step in own_steps(way.traced) if step["stage"] == "lr_in_ip_routing")
    if steering(way) and max(entered.values(), default=0) > 2:  # NAT and load balancers can send a packet through a router twice
        text = f"The packet is in a routing loop between {' and '.join(dict.fromkeys(router for (router, _port), times in entered.items() if times > 1))}."
        seen = f"It follows {' and '.join(map(_title, steering(way)))} until its TTL expires."
        yield Cause("wrong_route", text, seen, f"Correct one of them, or add a route to {destination(way.traced)}: {_MODULES[ROUTE]}.")


def _unusable(network: Network, way: Way, last: Row) -> Iterator[Cause]:
    """Yield the cause if a router has a route to the destination, and drops the packet all the same."""
    if last["row"] and last["row"]["table"] == ROUTE and last["row"]["row"]["nexthop"] == "discard":
        yield Cause("no_route", f"{capitalized(_title(last['row']))} discards the packet.", way.traced["summary"], f"Correct or remove it: {_MODULES[ROUTE]}.")
    router = _last_router(network, way)
    if router is None:
        return
    for route in router.routes:
        applies = route["policy"] != "src-ip" and route["route_table"] == router.route_tables.get(last["inport"], "")
        if applies and _contains(route["ip_prefix"], destination(way.traced)) and _is_stranded(router, route):
            text = f"The next hop of the route {route['ip_prefix']} via {route['nexthop']} of {router.name} is in no network of this router."
            yield Cause("no_route", text, way.traced["summary"], f"Correct the next hop, or set output_port: {_MODULES[ROUTE]}.")


def _is_stranded(router: Router, route: Row) -> bool:
    return route["nexthop"] != "discard" and router.port_to(route["nexthop"], route["output_port"]) is None


def without_neighbor(way: Way) -> Cause:
    """Return the cause if no host has the address to which a router sends the packet."""
    row, hop = _last(way), next_hop(way.traced)
    if row is None:
        return Cause("no_neighbor", "No host has the address of the next hop.", way.traced["summary"], f"Start the host with the address {hop}.")
    remedy = f"Start the host with this address, or correct the next hop: {_MODULES[row['table']]}."
    return Cause("no_neighbor", f"No host has the address {hop}, the next hop of {_title(row)}.", way.traced["summary"], remedy)


def detours(network: Network, way: Way) -> Iterator[Cause]:
    """Yield the cause if real packets have not reached a workload, and a route or policy sends them to another host instead."""
    row, to, hop = _last(way), destination(way.traced), next_hop(way.traced)
    if row is None or hop == to:
        return
    near = reachable(network, _routers(network, way).values(), stop_at=Routers(network).outside)
    receivers = [port["logical_port"] for port in network.with_address(to) if port["datapath"] in near]
    if receivers and not any(output["port"] in receivers for output in way.answered["delivered_to"]):
        text = f"{capitalized(_title(row))} sends the packet to {hop} instead of {receivers[0]}."
        remedy = f"Correct or remove it: {_MODULES[row['table']]}. If this path is intended, check that {hop} may forward the packet."
        yield Cause("wrong_route", text, way.answered["summary"], remedy)


def inactive_snat(network: Network, way: Way) -> Iterator[Cause]:
    """Yield the cause if a packet to the internet keeps its private source address, because the router with its SNAT rule has no gateway."""
    source, to = way.traced["packet"]["source"], destination(way.traced)
    if not way.exits or any(change["type"] == "snat" for change in way.traced["nat"]) or not _is_private(source) or _is_private(to):
        return
    router = _last_router(network, way)
    if router is None or router.gateways or router.port_to(to):
        return
    for nat in router.nat:
        if nat["type"] != "dnat" and _contains(nat["logical_ip"], source):
            text = f"SNAT to {nat['external_ip']} has no effect, because the router {router.name} has no gateway."
            seen = f"The packet leaves OVN with the private source address {source}. OVN applies NAT rules only at a gateway chassis."
            port = router.port_to(next_hop(way.traced)) or "its port in the physical network"
            yield Cause("no_gateway", text, seen, f"Set gateway_chassis of {port} with northbound.ovn.logical_router_port.")


def _is_private(address: str) -> bool:
    return any(_contains(prefix, address) for prefix in _PRIVATE)
