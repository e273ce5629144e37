# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the chassis and the place on it where the packets of a logical port or a gateway can be captured."""

from __future__ import annotations

from typing import Any, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..._ovn.graph.ports import Network, Row, is_address
from ..._ovn.graph.routers import localnet
from ..._ovn.southbound.read import native_rows, of_uuid, pairs
from ..explain.ends.containers import Hosts, port_of
from ..explain.ends.resolve import sender

_CHASSIS = Select("Chassis", (), ("name", "other_config"))
_WORKLOADS = ("", "virtual")
_OF_ROUTERS = ("patch", "l3gateway", "chassisredirect")
_NO_INTERFACE = "name a workload, or a router with a gateway"


def capture_point(southbound: Client, network: Network, name: str, hosts: Hosts) -> dict[str, Any]:
    """Return the result of the module capture_point_info.

    :param hosts: those whose containers the name can mean.
    """
    port = _port(southbound, network, name, hosts)
    if port["type"] in _WORKLOADS:
        return _of_workload(southbound, network, port)
    if port["type"] in _OF_ROUTERS:
        return _of_gateway(southbound, network, port)
    raise InvalidValue(
        f"{port['logical_port']} has the type {port['type']}, so no single chassis has its interface",
        option="port",
        remedy=_NO_INTERFACE,
        object=name,
    )


def _port(southbound: Client, network: Network, name: str, hosts: Hosts) -> Row:
    """Return the port with this name, the gateway of the router with this name or address, or a workload's port."""
    port = network.find(name) or _of_router(network, name)
    if port:
        return port
    try:
        workload = sender(southbound, network, port_of(hosts, network, "from", name)).port
    except (Ambiguous, NotFound) as e:
        e.option = "port"
        raise
    if not workload:
        raise NotFound(
            f"{name} is not a workload or a router port of OVN", option="port", remedy=_NO_INTERFACE, object=name
        )
    return network.port(workload, "port")


def _of_router(network: Network, name: str) -> Optional[Row]:
    """Return the only gateway port of a router, or the router port with an address."""
    router_ports = []
    for row in network.load():
        if row["type"] in ("patch", "l3gateway") and network.datapath(row["datapath"]).kind == "router":
            router_ports.append(row)
    if is_address(name):
        ports = [row for row in router_ports if _has_address(network, row, name.lower())]
    else:
        ports = _gateways_of(network, router_ports, name)
    if len(ports) > 1:
        names = sorted(row["logical_port"] for row in ports)
        raise Ambiguous(
            f"{len(names)} router ports belong to {name}: {few(names)}",
            option="port",
            remedy="use the name of one of them",
            object=name,
            details=", ".join(names),
        )
    return ports[0] if ports else None


def _has_address(network: Network, port: Row, ip: str) -> bool:
    return any(address.ip == ip for address in network.addresses(port))


def _gateways_of(network: Network, router_ports: list[Row], router: str) -> list[Row]:
    """Return the ports of a router that are gateways to a physical network; none if no router has this name."""
    ports = [row for row in router_ports if network.datapath(row["datapath"]).name == router]
    gateways = [row for row in ports if _bound_part(network, row) and _uplink(network, row)]
    if ports and not gateways:
        raise NotFound(
            f"the router {router} has no gateway to a physical network",
            option="port",
            remedy="name one of its workloads",
            object=router,
        )
    return gateways


def _bound_part(network: Network, port: Row) -> Optional[Row]:
    """Return the port binding that tells the chassis of a router port; `None` if all chassis have the port."""
    return port if port["type"] == "l3gateway" else network.find(f"cr-{port['logical_port']}")


def _uplink(network: Network, port: Row) -> Optional[Row]:
    """Return the port of type localnet in the switch of a router port."""
    peer = network.find(port["options"].get("peer") or "")
    return localnet(network, peer["datapath"]) if peer else None


def _chassis(southbound: Client, port: Row) -> Row:
    name = port["logical_port"]
    rows = native_rows(southbound, of_uuid(_CHASSIS, port["chassis"]))[0] if port["chassis"] else []
    if not rows:
        raise NotFound(
            f"{name} is not bound to a chassis, so no interface has its packets",
            option="port",
            remedy="find the reason with northbound.ovn.health",
            object=name,
        )
    return rows[0]


def _of_workload(southbound: Client, network: Network, port: Row) -> dict[str, Any]:
    name = port["logical_port"]
    notes = []
    if port["virtual_parent"]:
        port = network.port(port["virtual_parent"], "port")
        notes.append(
            f"{name} is a virtual port, so the capture has all packets of its current parent {port['logical_port']}."
        )
    place = {
        "port": port["parent_port"] or port["logical_port"],
        "bridge": None,
        "mac": None,
        "vlan": port["tag"] if port["parent_port"] else None,
    }
    return {"port": name, "chassis": _chassis(southbound, port)["name"], "place": place, "notes": notes}


def _of_gateway(southbound: Client, network: Network, port: Row) -> dict[str, Any]:
    if port["type"] == "chassisredirect":
        port = network.port(port["options"].get("distributed-port", ""), "port")
    if network.datapath(port["datapath"]).kind != "router":
        port = network.port(port["options"].get("peer", ""), "port")
    name = port["logical_port"]
    bound = _bound_part(network, port)
    uplink = _uplink(network, port)
    if not bound or not uplink:
        raise InvalidValue(
            f"the router port {name} is not a gateway to a physical network, so it has no interface",
            option="port",
            remedy=_NO_INTERFACE,
            object=name,
        )
    chassis = _chassis(southbound, bound)
    physical = uplink["options"].get("network_name")
    bridge = pairs(chassis["other_config"].get("ovn-bridge-mappings")).get(physical)
    if not bridge:
        raise NotFound(
            f"{chassis['name']} has the gateway {name}, but no bridge for the network {physical}",
            option="port",
            remedy="add it to ovn_controller_bridge_mappings",
            object=name,
        )
    addresses = network.addresses(port)
    place = {"port": None, "bridge": bridge, "mac": addresses[0].mac if addresses else None, "vlan": uplink["tag"]}
    note = (
        f"The capture has the packets of {name} in the physical network {physical}, with outside addresses. "
        "Distributed floating IPs do not pass it."
    )
    return {"port": name, "chassis": chassis["name"], "place": place, "notes": [note]}
