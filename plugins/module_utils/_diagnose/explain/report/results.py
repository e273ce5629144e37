# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Return the path of a packet in the format of the module path_info."""

from __future__ import annotations

from ...._base.ovsdb.client import Client
from ...._ovn.graph.ports import Row
from ..path.connection import ConnectionPath, PathChassis, PhysicalHop
from ..path.exits import entrance_result, exit_result
from ..path.receivers import Receiver
from .qos import qos_results
from .workloads import host_results

_KEYS_OF_TRACE = ("verdict", "summary", "limits", "rows", "nat", "load_balancing", "packet", "command")
_LISTS = ("ports", "gateways", "chassis", "exits", "entrances", "crossings", "receivers", "via", "qos")
NO_PATH: Row = {**dict.fromkeys(_LISTS, ()), "hosts": {}, "balancer": None, "trace": None}  # if an end was not found


def path_results(southbound: Client, path: ConnectionPath) -> Row:
    """Return the results that describe the path."""
    targets = path.targets
    return {
        "ports": [port.result for port in path.ports.values()],
        "gateways": [gateway.name for gateway in path.gateways],
        "chassis": [_chassis(path, chassis) for chassis in _chassis_in_order(path)],
        "exits": [exit_result(southbound, path, border) for border in path.exits],
        "entrances": [entrance_result(southbound, path, path.entrance)] if path.entrance else [],
        "crossings": [_crossing(hop) for hop in _used_crossings(path)],
        "receivers": [_receiver(receiver) for receiver in targets.receivers if receiver.port or receiver.backend],
        "via": [{"port": hop.port, "chassis": hop.chassis, "because": hop.because} for hop in targets.via if hop.port],
        "qos": qos_results(path),
        "hosts": host_results(path),
        "balancer": targets.balancer.name if targets.balancer else None,
        "trace": {key: path.trace.result[key] for key in _KEYS_OF_TRACE},
        "answered_by": path.answer.answered_by,
        "simulated_because": path.answer.simulated_because,
    }


def _receiver(receiver: Receiver) -> Row:
    return {
        "port": receiver.port,
        "chassis": receiver.chassis,
        "address": receiver.address,
        "destination_port": receiver.destination_port,
        "mac": receiver.mac,
        "online": receiver.online,
    }


def _used_crossings(path: ConnectionPath) -> list[PhysicalHop]:
    """Return each physical network between two chassis once. A chassis without the network uses the tunnel."""
    hops = {(hop.network, hop.start, hop.end): hop for hop in path.crossings}
    return [hop for hop in hops.values() if path.has_mapping(hop.start, hop.network)]


def _crossing(hop: PhysicalHop) -> Row:
    port = hop.localnet
    return {"network": hop.network, "vlan": port["tag"], "port": port["logical_port"], "from": hop.start, "to": hop.end}


def _chassis_in_order(path: ConnectionPath) -> list[PathChassis]:
    """Return the chassis in the order in which the packet meets them."""
    names = dict.fromkeys(port.chassis for port in path.ports.values())
    return [path.chassis[name] for name in names if name in path.chassis]


def _chassis(path: ConnectionPath, chassis: PathChassis) -> Row:
    """Return what a chassis has on the path."""
    workloads = [port for port in path.ports.values() if port.chassis == chassis.name and port.type == ""]
    return {
        "name": chassis.name,
        "hostname": chassis.hostname,
        "encaps": chassis.encaps,
        "interfaces": list(dict.fromkeys(port.parent_port or port.name for port in workloads)),
        "gateways": [gateway.name for gateway in path.gateways if gateway.chassis == chassis.name],
        "networks": _used_bridges(path, chassis),
    }


def _used_bridges(path: ConnectionPath, chassis: PathChassis) -> dict[str, str]:
    """Return the bridge of each physical network that the packet uses on a chassis."""
    used = {border.network for border in path.borders + path.reentries if border.chassis == chassis.name}
    used |= {hop.network for hop in _used_crossings(path) if chassis.name in (hop.start, hop.end)}
    return {network: bridge for network, bridge in chassis.bridges.items() if network in used}
