# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which addresses lie behind each port of a network's router, according to its routes. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from ipaddress import ip_address, summarize_address_range
from typing import Any, NamedTuple, Optional

from ..._base.addresses import IPV6, SubnetRange, number_of, subnet_of, text_of
from ..._ovn.values import listed
from ..security_groups.text import Row

EVERYTHING = {4: SubnetRange(0, (1 << 32) - 1, "0.0.0.0/0"), 6: SubnetRange(IPV6, 2 * IPV6 - 1, "::/0")}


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


def without(whole: SubnetRange, parts: Iterable[SubnetRange]) -> list[str]:
    """Return the subnets that remain of one if parts are taken out."""
    remaining: list[str] = []
    first = whole.first
    for part in sorted(part for part in parts if part.overlaps(whole)):
        remaining += _covering(first, part.first - 1)
        first = max(first, part.last + 1)
    return [*remaining, *_covering(first, whole.last)]


def _covering(first: int, last: int) -> list[str]:
    """Return the fewest subnets with exactly the addresses of a range."""
    if first > last:
        return []
    return [*map(str, summarize_address_range(ip_address(text_of(first)), ip_address(text_of(last))))]
