# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the neighbors of routers whose packets need not be followed, since they are delivered to no receiver."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

from .model import LogicalFlow, Model

SENDS = re.compile(r'outport = "([^"\\]*)"; output;')
_MAC = "([0-9a-f]{2}(?::[0-9a-f]{2}){5})"
_TO = re.compile(f"eth.dst == {_MAC}")
_ANY = re.compile(_MAC)
_NEIGHBOR = re.compile(r'outport == "([^"\\]*)" && ')
_RESOLVED = re.compile(f"eth.dst = {_MAC}; next;")
Neighbor = tuple[str, str]  # a router port, and the MAC address of a neighbor


def lost_neighbors(model: Model, exits: Mapping[str, Collection[str]]) -> set[Neighbor]:
    """Return the neighbors to which packets get lost.

    :param exits: by switch, the ports where packets to receivers can leave it.
    """
    lost: dict[str, set[str]] = {}
    others: set[str] = set()  # with further rules
    for (datapath, _pipeline, _table), flows in model.flows.items():
        for flow in flows:
            if "eth.dst ==" in flow.match:
                to = _TO.fullmatch(flow.match)
                sends = SENDS.fullmatch(flow.actions)
                port = model.ports.get(sends[1]) if sends else None
                if to and port and port.datapath == datapath and datapath in exits and port.name not in exits[datapath]:
                    lost.setdefault(datapath, set()).add(to[1])
                else:
                    others.update(_ANY.findall(flow.match))
    neighbors: set[Neighbor] = set()
    for port in model.ports.values():
        if port.peer in model.ports:
            macs = lost.get(model.ports[port.peer].datapath, set()) - others
            neighbors.update((port.name, mac) for mac in macs)
    return neighbors


def neighbor(flow: LogicalFlow) -> Neighbor:
    """Return the neighbor whose MAC address a flow sets; empty names for other flows."""
    port = _NEIGHBOR.match(flow.match)
    mac = _RESOLVED.fullmatch(flow.actions)
    return (port[1], mac[1]) if port and mac else ("", "")
