# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Return the path of a packet in the format of the module path_info."""

from __future__ import annotations

from ..._base.ovsdb.client import Client
from .exits import entrances, exits
from .hops import Row, Way
from .qos import qos
from .reply import Trace
from .workloads import hosts

_SHOWN = ("verdict", "summary", "limits", "rows", "nat", "load_balancing", "packet", "command")
_RECEIVER = ("port", "chassis", "address", "destination_port", "mac", "online")
_LISTS = ("ports", "gateways", "chassis", "exits", "entrances", "crossings", "receivers", "via", "qos")
NOTHING: Row = {**dict.fromkeys(_LISTS, ()), "hosts": {}, "balancer": None, "trace": None}  # if an end was not found


def results(southbound: Client, way: Way, trace: Trace) -> Row:
    """Return the results."""
    meant = way.meant
    return {
        "ports": list(way.ports.values()),
        "gateways": way.gateway_names,
        "chassis": [_place(way, way.chassis[name]) for name in way.places],
        "exits": exits(southbound, way),
        "entrances": entrances(southbound, way),
        "crossings": _crossings(way),
        "receivers": [
            {name: getattr(one, name) for name in _RECEIVER} for one in meant.receivers if one.port or one.backend
        ],
        "via": [{"port": one.port, "chassis": one.chassis, "because": one.because} for one in meant.via if one.port],
        "qos": qos(way, trace),
        "hosts": hosts(way),
        "balancer": meant.balancer.name if meant.balancer else None,
        "trace": {name: way.traced[name] for name in _SHOWN},
        **{name: way.answered[name] for name in ("answered_by", "simulated_because")},
    }


def _crossings(way: Way) -> list[Row]:
    """Return the physical networks between two chassis. A chassis without the network uses the tunnel."""
    found = {(port["options"].get("network_name"), start, end): port for port, start, end in way.crossings}
    return [
        {"network": network, "vlan": port["tag"], "port": port["logical_port"], "from": start, "to": end}
        for (network, start, end), port in found.items()
        if start in way.chassis and network in way.chassis[start]["bridge_mappings"]
    ]


def _place(way: Way, chassis: Row) -> Row:
    """Return what a chassis has on the path."""
    name = chassis["name"]
    networks = {output["network_name"] for output, place in (*way.entrances, *way.exits, *way.returns) if place == name}
    networks |= {crossing["network"] for crossing in _crossings(way) if name in (crossing["from"], crossing["to"])}
    own = [port for port in way.ports.values() if port["chassis"] == name and port["type"] == ""]
    return {
        "name": name,
        "hostname": chassis["hostname"],
        "encaps": chassis["encaps"],
        "interfaces": [*dict.fromkeys(port["parent_port"] or port["logical_port"] for port in own)],
        "gateways": [port["logical_port"] for port in way.gateways if port["chassis"] == name],
        "networks": {network: bridge for network, bridge in chassis["bridge_mappings"].items() if network in networks},
    }
