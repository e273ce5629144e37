# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where a packet leaves OVN into a physical network, and the addresses that it has there."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any, Optional

from .._addresses import host
from .._network._ports import Network
from .._ovsdb._client import Client, Select
from .._ovsdb._schema import Schema
from .._trace._corrections import STATIC_MACS
from .._trace._parse import is_generated
from ._hops import Row, Way

_ROUTING = ("lr_in_ip_routing", "lr_in_policy")
_NEXT_HOP = re.compile(r"(?:xx)?reg0 = (ip[46]\.dst|[0-9a-f.:]+);")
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


def exits(southbound: Client, network: Network, way: Way, again: Callable[[Client], Row]) -> list[Row]:
    """Return where the packet leaves OVN.

    :param again: traces the packet in another view of the Southbound.
    """
    if not way.exits:
        return []
    hop, traced = next_hop(way.traced), way.traced
    waiting = _waiting_port(traced)
    if waiting and (port := network.find(waiting)):
        binding = {"logical_port": waiting, "ip": hop, "mac": _MAC, "datapath": ["uuid", port["datapath"]], "override_dynamic_mac": True}
        traced = again(Answered(southbound, binding))
    source = next((change["address"] for change in reversed(traced["nat"]) if change["type"] == "snat"), traced["packet"]["source"])
    return [_exit(network, way, output, chassis) | {"next_hop": hop, "source": source} for output, chassis in way.exits]


def _exit(network: Network, way: Way, output: Row, chassis: Optional[str]) -> Row:
    name, place = output["network_name"], way.chassis.get(chassis or "")
    bridge = place["bridge_mappings"].get(name) if place else None
    return {"network": name, "chassis": chassis, "bridge": bridge, "vlan": network.port(output["port"], "to")["tag"]}


def own_steps(traced: Row) -> list[dict[str, Any]]:
    """Return the tables that the packet itself has met."""
    return [step for step in traced["steps"] if not is_generated(tuple(step["within"]))]


def next_hop(traced: Row) -> str:
    """Return the address whose MAC address the last router uses; without a router, or in its own network, this is the destination."""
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


def _waiting_port(traced: Row) -> Optional[str]:
    """Return the router port at which the path ends, since older releases only continue it when the next hop has answered; C<None> if it continues."""
    if not own_steps(traced)[-1]["stage"].startswith("lr_in_arp_re"):
        return None
    requests = (step["outport"] for step in traced["steps"] if is_generated(tuple(step["within"])) and step["datapath_type"] == "router" and step["outport"])
    return next(requests, None)
