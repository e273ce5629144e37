# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which addresses lie behind each port of a router, according to its routes. Pure."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from typing import Any, NamedTuple, Optional

from .._base.address_ranges import EVERYTHING, AddressRanges
from .._base.addresses import SubnetRange, number_of, subnet_of, version_of
from .relations import is_gateway_port
from .values import listed

Row = dict[str, Any]
_INTERNET = 64  # a route to this fraction of all addresses, or more, is a default route, such as 0.0.0.0/1 of a VPN


class RouterRows(NamedTuple):
    """Ports and static routes of a router. Those of `document` are not checked yet, so invalid values are skipped."""

    ports: Sequence[Row] = ()
    static_routes: Sequence[Row] = ()


class Route(NamedTuple):
    """Addresses that the router reaches through a port."""

    cidr: SubnetRange
    port: str


def routes_of(router: RouterRows) -> list[Route]:
    """Return the subnets of the ports, and then the static routes to destinations, sorted."""
    connected = []
    for row in router.ports:
        connected += [Route(cidr, str(row.get("name"))) for cidr in _cidrs(row.get("networks"))]
    static = []
    for row in router.static_routes:
        port = row.get("output_port") or _port_towards(number_of(str(row.get("nexthop"))), connected)
        if port and row.get("policy") != "src-ip":
            static += [Route(cidr, str(port)) for cidr in _cidrs(row.get("ip_prefix"))]
    return [*connected, *sorted(static)]


def _cidrs(given: Any) -> list[SubnetRange]:
    return [cidr for value in listed(given) if (cidr := subnet_of(str(value)))]


def _port_towards(next_hop: Optional[int], connected: Iterable[Route]) -> Optional[str]:
    """Return the port with the smallest subnet that has a next hop."""
    candidates = [route for route in connected if next_hop is not None and route.cidr.has(next_hop)]
    return min(candidates, key=lambda route: size_of(route.cidr)).port if candidates else None


def size_of(cidr: SubnetRange) -> int:
    """Return the number of addresses in a subnet."""
    return cidr.last - cidr.first + 1


def is_default_route(cidr: SubnetRange) -> bool:
    """Whether a subnet is so large that it stands for the internet."""
    return size_of(cidr) * _INTERNET >= size_of(EVERYTHING[version_of(cidr.first)])


def without(whole: SubnetRange, parts: Iterable[SubnetRange]) -> list[str]:
    """Return the subnets that remain of one if parts are taken out."""
    return (AddressRanges.of_cidrs([whole]) - AddressRanges.of_cidrs(parts)).cidrs()


def behind(routes: Sequence[Route], outside: Container[str]) -> list[str]:
    """Return the subnets that a router reaches through other ports than the outside ones, except default routes."""
    leaving = [route.cidr for route in routes if route.port in outside]
    cidrs: list[str] = []
    for cidr, port in routes:
        if port not in outside and not is_default_route(cidr):
            # the longest prefix wins
            cidrs += without(cidr, [other for other in leaving if size_of(other) <= size_of(cidr)])
    return list(dict.fromkeys(cidrs))


def gateway_ports(ports: Iterable[Row]) -> set[str]:
    """Return the names of the distributed gateway ports."""
    return {str(port.get("name")) for port in ports if is_gateway_port(port)}
