# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rows that a lost packet does not meet, although they are meant for it: OVN creates no flows for them."""

from __future__ import annotations

import contextlib
from typing import Any, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._base.addresses import host
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import is_address
from ..._ovn.southbound.read import native_rows
from .packet import Packet

Row = dict[str, Any]
_BALANCERS = Select("Load_Balancer", (), ("name", "vips"))
_ROUTERS = Select("Logical_Router", (), ("_uuid", "static_routes"))
_ROUTES = Select(
    "Logical_Router_Static_Route", (("bfd", "!=", ["set", []]),), ("_uuid", "ip_prefix", "nexthop", "policy", "bfd")
)
_SESSIONS = Select("BFD", (("status", "!=", "up"),), ("_uuid", "status"))


def unannounced(northbound: Optional[Client], address: str) -> str:
    """Return why the network does not answer for the address of a load balancer; empty if none has it."""
    (rows,) = native_rows(northbound, _BALANCERS) if northbound else [[]]
    names = sorted({row["name"] for row in rows if address in map(host, row["vips"])})
    return (
        (
            f"{address} is an address of load balancer {' and '.join(names)}, "
            "which OVN only announces if a router of the switch has it too"
        )
        if names
        else ""
    )


def without_session(northbound: Optional[Client], router: str, packet: Packet) -> str:
    """Return which routes of a router are off, since their BFD sessions are not up; empty if there is none for the
    packet.

    :param router: its uuid.
    """
    if not northbound:
        return ""
    routers, routes, sessions = native_rows(northbound, _ROUTERS, _ROUTES, _SESSIONS)
    own = {uuid for row in routers if row["_uuid"] == router for uuid in row["static_routes"]}
    down = {row["_uuid"] for row in sessions}
    off = [row for row in routes if row["_uuid"] in own and row["bfd"] in down and _fits(row, packet)]
    words = " and ".join(f"{row['ip_prefix']} via {row['nexthop']}" for row in off)
    return f"the route {words} is off, since its BFD session is not up" if off else ""


def _fits(route: Row, packet: Packet) -> bool:
    address = packet.source if route["policy"] == "src-ip" else packet.destination
    return is_address(route["ip_prefix"].partition("/")[0]) and netaddr.IPAddress(address) in netaddr.IPNetwork(
        route["ip_prefix"]
    )
