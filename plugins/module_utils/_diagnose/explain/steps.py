# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read from the trace of a packet where it goes, with which addresses, and because of which routes."""

from __future__ import annotations

import re
from contextlib import suppress
from ipaddress import ip_address, ip_network
from typing import Any, Optional

from ..._base.addresses import host, ips_of
from ..._ovn.graph.ports import Network
from ..._verify.trace.parse import is_generated

Row = dict[str, Any]
ROUTE, POLICY = "Logical_Router_Static_Route", "Logical_Router_Policy"
_ROUTING = ("lr_in_ip_routing", "lr_in_policy")
_NEXT_HOP = re.compile(r"(?:xx)?reg0 = (ip[46]\.dst|[0-9a-f.:]+);")
_NEW_MAC = re.compile(r"eth\.(src|dst) = ([0-9a-f:]{17});")
_LEARNED = re.compile(r"/\* MAC binding to ([0-9a-f:]{17})")
_PRIVATE = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")


def own_steps(traced: Row) -> list[Row]:
    """Return the tables that the packet itself has met."""
    return [step for step in traced["steps"] if not is_generated(tuple(step["within"]))]


def entered(network: Network, traced: Row, kind: str) -> list[Row]:
    """Return the ports through which the packet has entered a `switch` or a `router`, the last one last."""
    names = [step["inport"] for step in own_steps(traced) if step["datapath_type"] == kind and step["inport"]]
    return [port for name in [*dict.fromkeys(reversed(names))][::-1] if (port := network.find(name))]


def next_hop(traced: Row) -> str:
    """Return the address whose MAC address the last router uses; without a router, or in its own network, this is the
    destination.
    """
    actions = (action for step in own_steps(traced) if step["stage"].startswith(_ROUTING) for action in step["actions"])
    chosen = [found[1] for action in actions if (found := _NEXT_HOP.fullmatch(action))]
    if chosen and not chosen[-1].endswith(".dst"):
        return str(chosen[-1])
    return destination(traced)


def destination(traced: Row) -> str:
    """Return the address to which the packet is sent at last, after NAT and load balancing."""
    backends = [host(entry["backend"]) for entry in traced["load_balancing"] if entry["backend"]]
    translated = [change["address"] for change in traced["nat"] if change["type"] == "dnat"]
    return str([traced["packet"]["destination"], *backends, *translated][-1])


def source(traced: Row) -> str:
    """Return the source address that the packet has at last, after SNAT."""
    return str(
        [traced["packet"]["source"], *(change["address"] for change in traced["nat"] if change["type"] == "snat")][-1]
    )


def source_mac(traced: Row) -> str:
    """Return the source MAC address that the packet has at last."""
    return _mac(traced, "src", traced["packet"]["source_mac"])


def destination_mac(traced: Row) -> str:
    """Return the destination MAC address that the packet has at last."""
    return _mac(traced, "dst", traced["packet"]["destination_mac"])


def _mac(traced: Row, field: str, mac: str) -> str:
    for step in own_steps(traced):
        written = [
            found[2] for action in step["actions"] if (found := _NEW_MAC.fullmatch(action)) and found[1] == field
        ]
        learned = [found[1] for note in step["notes"] if field == "dst" and (found := _LEARNED.match(note))]
        mac = [mac, *written, *learned][-1]
    return mac


def steering(traced: Row) -> list[Row]:
    """Return the routes and policies that have chosen a next hop for the packet, in their order."""
    return [
        row
        for row in traced["rows"]
        if row["table"] == ROUTE or (row["table"] == POLICY and row["row"]["action"] == "reroute")
    ]


def last_steering(traced: Row) -> Optional[Row]:
    """Return the route or policy that has chosen the last next hop; `None` if the packet is sent to its destination."""
    hop = next_hop(traced)
    return next((row for row in reversed(steering(traced)) if hop in hops_of(row["row"])), None)


def hops_of(row: Row) -> list[str]:
    """Return the next hops of a route or policy."""
    return ips_of([row.get("nexthop"), *row.get("nexthops", ())])


def title(row: Row) -> str:
    """Return the name of a route or policy in a sentence."""
    kind = "route" if row["table"] == ROUTE else "routing policy"
    return f"the {kind} {row['name']}" + (f" of {row['of']['name']}" if row["of"] else "")


def contains(prefix: str, address: str) -> bool:
    """Return whether a prefix of a row contains an address."""
    with suppress(ValueError):  # OVN ignores such a row
        return ip_address(address) in ip_network(prefix, strict=False)
    return False


def is_private(address: str) -> bool:
    """Return whether the internet has no route to an address."""
    return any(contains(prefix, address) for prefix in _PRIVATE)
