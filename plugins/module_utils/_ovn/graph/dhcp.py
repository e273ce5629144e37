# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes that DHCP gives to the host at a port."""

from __future__ import annotations

import re
from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import Optional

from ..._base.ovsdb.client import Client, Select
from ..southbound.read import native_rows

_PORTS = Select("Logical_Switch_Port", (("dhcpv4_options", "!=", ["set", []]),), ("name", "dhcpv4_options"))
_OPTIONS = Select("DHCP_Options", (), ("_uuid", "cidr", "options"))
_WORD = re.compile(r"[0-9./]+")
ON_LINK = "0.0.0.0"  # the next hop of a network that needs no router

Routes = dict[str, str]  # the next hop by network, the longest prefix first


def dhcp_routes(northbound: Optional[Client]) -> dict[str, Routes]:
    """Return the routes of each port that gets some by DHCP."""
    if northbound is None:
        return {}
    ports, rows = native_rows(northbound, _PORTS, _OPTIONS)
    by_options = {row["_uuid"]: _routes(row["cidr"], row["options"]) for row in rows}
    by_port = {}
    for port in ports:
        routes = by_options[port["dhcpv4_options"]]
        if routes:
            by_port[port["name"]] = routes
    return by_port


def _routes(cidr: str, options: dict[str, str]) -> Routes:
    """Return the network of the host, the classless routes, and the router unless they have a default route.

    Without a route, return nothing.
    """
    given = []
    routers = _WORD.findall(options.get("router", ""))
    if routers:
        given.append(("0.0.0.0/0", routers[0]))
    words = _WORD.findall(options.get("classless_static_route", ""))
    given += zip(words[::2], words[1::2])  # each network is followed by its router
    if not given:
        return {}
    given.append((cidr, ON_LINK))

    hops = {}
    for network, hop in given:
        with suppress(ValueError):  # OVN does not send such an option
            hops[ip_network(network, strict=False)] = str(ip_address(hop))
    return {str(network): hops[network] for network in sorted(hops, key=lambda network: -network.prefixlen)}


def next_hop(routes: Routes, destination: str) -> Optional[str]:
    """Return the next hop of a host for a destination outside its own network; `None` if it has no route."""
    for network, hop in routes.items():
        if ip_address(destination) in ip_network(network):
            return destination if hop == ON_LINK else hop
    return None
