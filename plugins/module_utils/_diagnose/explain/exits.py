# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where a packet leaves OVN into a physical network or comes from one, and the addresses that it has there."""

from __future__ import annotations

from collections.abc import Callable
from ipaddress import ip_network
from typing import Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema
from ..._ovn.graph.dhcp import next_hop as dhcp_hop
from ..._ovn.graph.routers import read_router
from ..._ovn.inside_host import inside
from ..._ovn.southbound.read import native_rows
from ..._verify.trace.corrections import STATIC_MACS
from ..._verify.trace.parse import is_generated
from .hops import Row, Way
from .steps import contains, entered, hops_of, next_hop, own_steps, source, source_mac

_MAC = "02:00:5e:00:53:02"  # stands for that of any next hop


class Answered(Client):
    """The Southbound as if the next hop of a packet had answered the router's request for its MAC address.

    :param binding: the row of Static_MAC_Binding with its answer.
    """

    def __init__(self, southbound: Client, binding: Row) -> None:  # it uses the connection of the other client
        self._southbound, self._binding = southbound, binding

    @property
    def remote(self) -> Optional[str]:
        """The current server."""
        return self._southbound.remote

    @property
    def schema(self) -> Schema:
        """The schema of the current server."""
        return self._southbound.schema

    def select(self, *selects: Select) -> list[list[Row]]:
        """Run selects in one transaction."""
        found = self._southbound.select(*selects)
        return [[*rows, self._binding] if select == STATIC_MACS else rows for select, rows in zip(selects, found)]


def resolved(southbound: Client, way: Way, again: Callable[[Client], Row]) -> Row:
    """Return the trace up to the physical network, also if the next hop has not answered yet.

    :param again: traces the packet in another view of the Southbound.
    """
    waiting = _waiting_port(way.traced) if way.exits else None
    if not waiting or not (port := way.network.find(waiting)):
        return way.traced
    binding = {
        "logical_port": waiting,
        "ip": next_hop(way.traced),
        "mac": _MAC,
        "datapath": ["uuid", port["datapath"]],
        "override_dynamic_mac": True,
    }
    return again(Answered(southbound, binding))


def _waiting_port(traced: Row) -> Optional[str]:
    """Return the router port at which the path ends, since older releases only continue it when the next hop has
    answered; `None` if it continues.
    """
    if not own_steps(traced)[-1]["stage"].startswith("lr_in_arp_re"):
        return None
    requests = (
        step["outport"]
        for step in traced["steps"]
        if is_generated(tuple(step["within"])) and step["datapath_type"] == "router" and step["outport"]
    )
    return next(requests, None)


def exits(southbound: Client, way: Way) -> list[Row]:
    """Return where the packet leaves OVN."""
    traced, found = way.resolved, []
    for output, chassis in way.exits:
        switch = way.network.port(output["port"], "to")["datapath"]
        peer = next(
            (
                port["options"].get("peer")
                for port in reversed(entered(way.network, traced, "switch"))
                if port["datapath"] == switch
            ),
            None,
        )
        router = next((port for port, _own in way.network.routers(switch) if port["logical_port"] == peer), None)
        mac = source_mac(traced)
        # each chassis routes with its own address
        if router and router["type"] == "patch" and not way.network.find(f"cr-{peer}") and chassis in way.chassis:
            mac = way.chassis[chassis]["mac_mappings"].get(output["network_name"], mac)
        found.append(
            _border(southbound, way, output, chassis, router, next_hop(way.traced))
            | {"source": source(traced), "mac": mac}
        )
    return found


def entrances(southbound: Client, way: Way) -> list[Row]:
    """Return where the packet of a sender outside OVN enters it."""
    packet, found = way.traced["packet"], []
    for port, chassis in way.entrances:
        routers = way.network.routers(way.network.port(port["port"], "from")["datapath"])
        first = [row["logical_port"] for row in entered(way.network, way.traced, "router")[:1]]
        router = next(
            (
                row
                for row, own in routers
                if row["logical_port"] in first or any(one.mac == packet["destination_mac"] for one in own)
            ),
            None,
        )
        hop = _hop_back(way, router) if router else _hop_of_workload(way)
        found.append(
            _border(southbound, way, port, chassis, router, hop)
            | {"source": packet["destination"], "mac": packet["destination_mac"]}
        )
    return found


def _hop_back(way: Way, port: Row) -> Optional[str]:
    """Return the address to which a router port sends replies; `None` if no static route leads through it."""
    sender, name = str(way.traced["packet"]["source"]), port["logical_port"]
    if any(own.is_neighbor(sender) for own in way.network.addresses(port)):
        return sender
    router, ends = read_router(way.network, port["datapath"]), [one.address for one in way.meant.receivers]
    routes = [
        route
        for route in router.routes
        if any(contains(route["ip_prefix"], end) for end in (ends if route["policy"] == "src-ip" else [sender]))
    ]
    routes.sort(key=lambda route: -ip_network(route["ip_prefix"], strict=False).prefixlen)
    return next(
        (hop for route in routes for hop in hops_of(route) if router.port_to(hop, route["output_port"]) == name), None
    )


def _hop_of_workload(way: Way) -> Optional[str]:
    """Return the address to which a workload in the physical network sends replies; `None` if OVN does not know its
    routes.
    """
    sender = str(way.traced["packet"]["source"])
    owner = next((one.owner for one in way.meant.receivers if one.owner), None)
    if owner is None:
        return None
    own = [
        *way.network.addresses(owner),
        *(one for _port, some in way.network.routers(owner["datapath"]) for one in some),
    ]
    return (
        sender
        if any(one.is_neighbor(sender) for one in own)
        else dhcp_hop(way.network.routes.get(owner["logical_port"], {}), sender)
    )


def _border(
    southbound: Client, way: Way, port: Row, chassis: Optional[str], router: Optional[Row], hop: Optional[str]
) -> Row:
    name, place = port["network_name"], way.chassis.get(chassis or "")
    mac, is_static = _binding(southbound, router["logical_port"], hop) if router and hop else (None, False)
    return {
        "network": name,
        "chassis": chassis,
        "bridge": place["bridge_mappings"].get(name) if place else None,
        "vlan": way.network.port(port["port"], "to")["tag"],
        "port": port["port"],
        "router_port": router["logical_port"] if router else None,
        "next_hop": hop,
        "next_hop_mac": mac,
        "static": is_static,
        "inside_host": name in inside(place["cms_options"] if place else ()),
    }


def _binding(southbound: Client, port: str, address: str) -> tuple[Optional[str], bool]:
    """Return the MAC address that a router port uses for a neighbor, and whether it is static."""
    conditions = (("logical_port", "==", port), ("ip", "==", address))
    static, learned = native_rows(
        southbound, STATIC_MACS._replace(where=conditions), Select("MAC_Binding", conditions, ("mac",))
    )
    if static and (static[0]["override_dynamic_mac"] or not learned):
        return static[0]["mac"].lower(), True
    return (learned[0]["mac"].lower() if learned else None), False
