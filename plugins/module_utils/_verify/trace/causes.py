# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a packet cannot be addressed, and the rows that it does not meet, since OVN creates no flows for them."""

from __future__ import annotations

import contextlib
from collections.abc import Sequence
from typing import Any, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._base.addresses import host
from ..._base.errors import InvalidValue, NotFound
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import is_address
from ..._ovn.southbound.read import native_rows
from .packet import Packet
from .verdict import Verdict

Row = dict[str, Any]
_BALANCERS = Select("Load_Balancer", (), ("name", "vips"))
_ROUTERS = Select("Logical_Router", (), ("_uuid", "static_routes"))
_ROUTES_WITH_BFD = Select(
    "Logical_Router_Static_Route", (("bfd", "!=", ["set", []]),), ("_uuid", "ip_prefix", "nexthop", "policy", "bfd")
)
_SESSIONS_DOWN = Select("BFD", (("status", "!=", "up"),), ("_uuid", "status"))


class NoSourceAddress(InvalidValue):
    """OVN does not know the IP or MAC address of the sender."""


class NoCommonIpVersion(NotFound):
    """The receiver has no address with an IP version of the sender."""


class UnknownNeighbor(NotFound):
    """The destination is in a subnet of the sender's switch, but no port has it."""


class NoRouterOnSwitch(NotFound):
    """No port of the sender's switch has the destination, and no router is connected to it."""


class UnclaimedVirtualAddress(NotFound):
    """No parent of a virtual port holds its address."""


class UnannouncedBalancer(NotFound):
    """The destination belongs to a load balancer, but nothing answers requests for its MAC address."""


class BalancerBeyondSwitch(NotFound):
    """The destination belongs to a load balancer whose router may answer through a physical network."""


def unannounced(northbound: Optional[Client], address: str) -> str:
    """Return why the network does not answer for the address of a load balancer; empty if none has it."""
    if northbound is None:
        return ""
    (balancers,) = native_rows(northbound, _BALANCERS)
    names = sorted({balancer["name"] for balancer in balancers if address in map(host, balancer["vips"])})
    if not names:
        return ""
    return (
        f"{address} is an address of load balancer {' and '.join(names)}, "
        "which OVN only announces if a router of the switch has it too"
    )


def add_routes_down(verdict: Verdict, northbound: Optional[Client], packet: Packet) -> None:
    """Add to the verdict of a router which of its routes for the packet are off, since their BFD is not up."""
    if northbound is None or verdict.step is None:
        return
    routers, routes, sessions = native_rows(northbound, _ROUTERS, _ROUTES_WITH_BFD, _SESSIONS_DOWN)
    routes_by_router = {router["_uuid"]: router["static_routes"] for router in routers}
    of_router = set(routes_by_router.get(verdict.step.datapath, ()))
    sessions_down = {session["_uuid"] for session in sessions}

    for route in routes:
        if route["_uuid"] in of_router and route["bfd"] in sessions_down and _fits(route, packet):
            verdict.routes_down += (f"{route['ip_prefix']} via {route['nexthop']}",)
    if verdict.routes_down:
        verdict.reason += f"; {routes_down_reason(verdict.routes_down)}"


def routes_down_reason(routes: Sequence[str]) -> str:
    """Return why a router does not use some routes, for people."""
    return f"the route {' and '.join(routes)} is off, since its BFD session is not up"


def _fits(route: Row, packet: Packet) -> bool:
    prefix = route["ip_prefix"]
    if not is_address(prefix.partition("/")[0]):
        return False
    address = packet.source if route["policy"] == "src-ip" else packet.destination
    return netaddr.IPAddress(address) in netaddr.IPNetwork(prefix)
