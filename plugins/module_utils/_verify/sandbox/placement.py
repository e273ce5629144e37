# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the chassis of a sandbox and their ports: as in the running site, or as the Northbound requires."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Client, Select
from ..._base.packets.formats import BFD
from ..._ovn.graph.ports import Network
from ..._ovn.inside_host import inside
from ..._ovn.relations import GATEWAY_COLUMNS
from ..._ovn.southbound.read import HA_CHASSIS, HA_GROUPS, candidates, items, native_rows, pairs
from ..._ovn.southbound.unchecked_backends import CheckedBackend
from ..._ovn.southbound.vxlan import uses_vxlan
from ..trace.places import REQUESTS_CHASSIS
from .chassis import Place
from .learned_routes import learned_routes
from .wire import VlanLink

Row = dict[str, Any]

HYPERVISOR = "hypervisor"  # has the workloads that no chassis requests
_WORKLOADS = ("", "localport")
_GATEWAYS = ("chassisredirect", "l3gateway", "l2gateway", "external")
_PHYSICAL = ("localnet", "l2gateway")
_CHASSIS = Select("Chassis", (), ("_uuid", "name", "hostname", "other_config"))
_PRIORITIES = (
    Select("Gateway_Chassis", (), ("_uuid", "chassis_name", "priority")),
    Select("HA_Chassis", (), ("_uuid", "chassis_name", "priority")),
)
_REDUNDANT = (
    Select("Logical_Router_Port", (), ("_uuid", "name", *GATEWAY_COLUMNS)),
    Select("Logical_Switch_Port", (("ha_chassis_group", "!=", ["set", []]),), ("name", "ha_chassis_group")),
    Select("HA_Chassis_Group", (), ("_uuid", "ha_chassis")),
)
_ALIVE = (
    Select("BFD", (), ("dst_ip", "status")),
    Select("Service_Monitor", (), ("logical_port", "ip", "port", "status")),
)
_PORTS = Select("Port_Binding", (), ("logical_port", "chassis", "virtual_parent"))
_REQUESTS = (Select("Logical_Switch_Port", (), ("options",)), Select("Logical_Router", (), ("options",)))
_REQUESTING = ("requested-chassis", "l2gateway-chassis", "chassis")


class SiteBindings:
    """What only the Southbound of a running site knows: where its ports are, what it has learned, and what is dead."""

    def __init__(self, southbound: Client) -> None:
        chassis, ports, sessions, monitors = native_rows(southbound, _CHASSIS, _PORTS, *_ALIVE)
        self.closed = {(row["dst_ip"], BFD) for row in sessions if row["status"] != "up"}  # addresses and ports
        self.offline = _offline(monitors)
        self.learned = learned_routes(southbound)
        self.has_vxlan = uses_vxlan(southbound)

        self.hostnames: dict[str, str] = {}
        self.networks: dict[str, list[str]] = {}  # the physical networks of each chassis
        self.inside: set[tuple[str, str]] = set()  # chassis and physical networks whose uplink goes through the host
        self.with_router_macs: set[str] = set()
        for row in chassis:
            name = row["name"]
            settings = row["other_config"]
            self.hostnames[name] = row["hostname"]
            self.networks[name] = list(pairs(settings.get("ovn-bridge-mappings")))
            self.inside.update((name, network) for network in inside(items(settings.get("ovn-cms-options"))))
            if settings.get("ovn-chassis-mac-mappings"):
                self.with_router_macs.add(name)

        self.chassis: dict[str, str] = {}  # of each bound port
        self.parents: dict[str, str] = {}  # of virtual ports
        self.unbound: set[str] = set()  # not the ports that only the sandbox has
        names = {row["_uuid"]: row["name"] for row in chassis}
        for row in ports:
            if row["chassis"]:
                self.chassis[row["logical_port"]] = names[row["chassis"]]
                self.parents[row["logical_port"]] = row["virtual_parent"]
            else:
                self.unbound.add(row["logical_port"])


def _offline(monitors: list[Row]) -> set[CheckedBackend]:
    """Return the backends that health checks have found dead."""
    dead = [row for row in monitors if row["status"] in ("offline", "error")]
    return {CheckedBackend(row["logical_port"], row["ip"], row["port"]) for row in dead}


def check_chassis(names: Collection[str], northbound: Client, site: Optional[SiteBindings] = None) -> None:
    """Refuse chassis that neither the running site nor, without one, a row of the Northbound has."""
    if not names:
        return
    known = set(site.networks) if site else _requested_chassis(northbound)
    for name in names:
        if name not in known:
            raise InvalidValue(
                f"no chassis is called {name}",
                option="without",
                remedy=f"use one of {', '.join(sorted(known))}",
                object=name,
            )


def _requested_chassis(northbound: Client) -> set[str]:
    """Return the chassis that rows of the Northbound name, and the one for all other workloads."""
    switch_ports, routers, gateways, members = native_rows(northbound, *_REQUESTS, *_PRIORITIES)
    names = {HYPERVISOR}
    names.update(row["chassis_name"] for row in gateways + members)
    for row in switch_ports + routers:
        for option in _REQUESTING:
            names.update(items(row["options"].get(option)))
    return names


def keep_active_gateways(northbound: Client, site: Optional[SiteBindings] = None, failed: Collection[str] = ()) -> None:
    """Remove the other chassis of each gateway from the Northbound of a sandbox.

    Otherwise, the chassis would first have to find out which of them are alive.

    :param site: the running site. Without it, the chassis with the highest priority is active.
    :param failed: chassis that are only active if there is no other one.
    """
    router_ports, switch_ports, groups, gateways, members = native_rows(northbound, *_REDUNDANT, *_PRIORITIES)
    by_uuid = {row["_uuid"]: row for row in gateways + members}
    changes = []

    def keep_active(table: str, row: Row, column: str, port: str) -> None:
        if len(row[column]) <= 1:
            return
        bound = site.chassis.get(port) if site else None
        active = _active([by_uuid[uuid] for uuid in row[column]], bound, failed)
        where = [["_uuid", "==", ["uuid", row["_uuid"]]]]
        changes.append({"op": "update", "table": table, "where": where, "row": {column: ["uuid", active["_uuid"]]}})

    for row in router_ports:
        keep_active("Logical_Router_Port", row, "gateway_chassis", f"cr-{row['name']}")
    port_of_group = {row["ha_chassis_group"]: f"cr-{row['name']}" for row in router_ports}
    port_of_group |= {row["ha_chassis_group"]: row["name"] for row in switch_ports}
    for row in groups:
        keep_active("HA_Chassis_Group", row, "ha_chassis", port_of_group.get(row["_uuid"], ""))
    if changes:
        northbound.transact(changes)


def _active(members: list[Row], bound: Optional[str], failed: Collection[str]) -> Row:
    """Return the row of Gateway_Chassis or HA_Chassis that has a gateway: one that runs, the bound one if possible."""
    return min(members, key=lambda row: (row["chassis_name"] in failed, row["chassis_name"] != bound, -row["priority"]))


@dataclass
class Layout:
    """Where the hosts of a sandbox are.

    :param networks: the physical network and the VLAN of each port that leads to one.
    :param parents: the port and the VLAN through which each port of a container is reached.
    :param others: ports whose hosts are at another port: at the parent of a virtual port, or at a port of the same
        physical network.
    :param failed: ports without a host, since their chassis has failed, and the name of this chassis.
    :param homes: the chassis of each workload and gateway.
    :param closed: the addresses and ports of the BFD sessions that are down in the running site.
    :param offline: the backends that its health checks have found dead.
    :param movable: the workloads that are not bound to a chassis, and request none.
    :param everywhere: the ports that each chassis has.
    """

    chassis: list[Place] = field(default_factory=list)
    networks: dict[str, VlanLink] = field(default_factory=dict)
    parents: dict[str, VlanLink] = field(default_factory=dict)
    others: dict[str, str] = field(default_factory=dict)
    failed: dict[str, str] = field(default_factory=dict)
    homes: dict[str, str] = field(default_factory=dict)
    closed: Collection[tuple[str, int]] = ()
    offline: Collection[CheckedBackend] = ()
    movable: frozenset[str] = frozenset()
    everywhere: frozenset[str] = frozenset()

    def host_port(self, port: str) -> str:
        """Return the port at which the hosts of a port are in the sandbox."""
        return self.others.get(port, port)


def layout(
    southbound: Client,
    network: Network,
    needed: Iterable[str],
    site: Optional[SiteBindings] = None,
    failed: Collection[str] = (),
    gateways: Collection[str] = (),
    within: Optional[Collection[str]] = None,
) -> Layout:
    """Return the layout of a sandbox.

    :param southbound: that of the sandbox, which ovn-northd has compiled.
    :param needed: the names of the ports that questions are about.
    :param site: the running site. Without it, ports are where the Northbound requests them.
    :param failed: chassis that do not run.
    :param gateways: chassis that must run. If there are some, one other chassis has the workloads of all others with
        the same physical networks.
    :param within: the datapaths whose gateways are needed; all by default.
    """
    places = Layout(closed=site.closed, offline=site.offline) if site else Layout()
    plugged = _attach_ports(places, network, needed, site)
    gateway_ports = [row for row in _gateway_ports(network) if within is None or row["datapath"] in within]
    places.homes = _homes(southbound, [*plugged.values(), *gateway_ports], site, failed)
    places.everywhere = frozenset(name for name, row in plugged.items() if row["type"] == "localport")
    places.movable = frozenset(name for name, row in plugged.items() if _is_movable(row, site))
    if gateways:
        places.homes = _on_fewer_chassis(places.homes, gateways, site)
    _remove_failed_hosts(places, plugged, failed)
    running = [name for name in dict.fromkeys([*places.homes.values(), *gateways]) if name not in failed]
    places.chassis = [_place(name, places, plugged, site) for name in running or [HYPERVISOR]]
    return places


def _is_movable(port: Row, site: Optional[SiteBindings]) -> bool:
    if site and port["logical_port"] in site.chassis:
        return False
    return port["type"] == "" and not port["options"].get("requested-chassis")


def _attach_ports(
    places: Layout, network: Network, needed: Iterable[str], site: Optional[SiteBindings]
) -> dict[str, Row]:
    """Note in a layout how the hosts of each port are reached. Return the ports that are plugged into a chassis."""
    ports = {row["logical_port"]: row for row in network.load()}
    to_physical = [name for name, row in ports.items() if row["type"] in _PHYSICAL]
    plugged = {}
    for name in dict.fromkeys([*needed, *to_physical]):
        row = ports[name]
        if row["type"] == "virtual":
            row = ports[_parent(row, site)]
            places.others[name] = row["logical_port"]
        if row["type"] in _PHYSICAL:
            _attach_physical(places, name, _physical(row))
        elif row["type"] == "external":
            places.networks[name] = _physical(_localnet_of(network, name, row["datapath"]))
        elif row["type"] not in _WORKLOADS:
            raise InvalidValue(
                f"port {name} of type {row['type']} has no hosts in the sandbox",
                remedy="ask about another port",
                table="Port_Binding",
                object=name,
            )
        elif row["parent_port"]:
            places.parents[row["logical_port"]] = VlanLink(row["parent_port"], row["tag"])
            plugged[row["parent_port"]] = ports[row["parent_port"]]
        else:
            plugged[row["logical_port"]] = row
    return plugged


def _attach_physical(places: Layout, name: str, physical: VlanLink) -> None:
    """Attach a port to a physical network. Ports to the same network and VLAN share the hosts of the first one."""
    for other, link in places.networks.items():
        if link == physical:
            places.others[name] = other
            return
    places.networks[name] = physical


def _localnet_of(network: Network, external_port: str, switch: str) -> Row:
    for row in network.members(switch):
        if row["type"] == "localnet":
            return row
    raise InvalidValue(
        f"port {external_port} is external, and its switch has no port of type localnet",
        remedy="add one",
        table="Port_Binding",
        object=external_port,
    )


def _on_fewer_chassis(homes: dict[str, str], gateways: Collection[str], site: Optional[SiteBindings]) -> dict[str, str]:
    """Move the ports of the chassis that are no gateways to the first one with the same physical networks."""
    first_with: dict[frozenset[str], str] = {}
    moved = {}
    for port, chassis in homes.items():
        if chassis in gateways:
            moved[port] = chassis
        else:
            networks = frozenset(site.networks.get(chassis, ()) if site else ())
            moved[port] = first_with.setdefault(networks, chassis)
    return moved


def _remove_failed_hosts(places: Layout, plugged: dict[str, Row], failed: Collection[str]) -> None:
    """Note in a layout the ports of failed chassis, with their containers."""
    for name, row in plugged.items():
        if places.homes[name] in failed and row["type"] != "localport":
            places.failed[name] = places.homes[name]
    containers = [name for name, parent in places.parents.items() if parent.to in places.failed]
    for name in containers:
        places.failed[name] = places.failed[places.parents[name].to]
    places.parents = {name: parent for name, parent in places.parents.items() if name not in places.failed}


def _place(chassis: str, places: Layout, plugged: dict[str, Row], site: Optional[SiteBindings]) -> Place:
    """Return the ports and physical networks of a chassis. One that the site does not have gets all networks."""
    ports = [name for name, row in plugged.items() if row["type"] == "localport" or places.homes[name] == chassis]
    physical = {network.to for network in places.networks.values()}
    if not site:
        return Place(chassis, ports, sorted(physical), hostname=chassis)
    return Place(
        chassis,
        ports,
        sorted(physical.intersection(site.networks.get(chassis, physical))),
        hostname=site.hostnames.get(chassis, chassis),
        has_router_macs=chassis in site.with_router_macs or chassis not in site.networks,
    )


def gateway_chassis(southbound: Client, network: Network, site: Optional[SiteBindings] = None) -> list[str]:
    """Return the chassis that are a gateway, or can become one."""
    groups, members = native_rows(southbound, HA_GROUPS, HA_CHASSIS)
    rows = {row["_uuid"]: row for row in members}
    names = set(_homes(southbound, _gateway_ports(network), site, ()).values()) - {HYPERVISOR}
    for group in groups:
        names.update(entry["name"] for entry in candidates(group, rows, {}))
    return sorted(name for name in names if not site or name in site.networks)


def workload_homes(southbound: Client, network: Network, site: Optional[SiteBindings] = None) -> dict[str, str]:
    """Return the chassis of each workload port. Ports that the running site has bound to no chassis are left out."""
    unbound = site.unbound if site else set()
    ports = [row for row in network.load() if row["type"] == "" and row["logical_port"] not in unbound]
    plugged = _homes(southbound, ports, site, ())
    homes = {row["logical_port"]: plugged.get(row["parent_port"] or row["logical_port"], HYPERVISOR) for row in ports}
    of_virtual_ports = {}
    for row in network.load():
        if row["type"] == "virtual" and row["options"].get("virtual-parents"):
            parent = _parent(row, site)
            if parent in homes:
                of_virtual_ports[row["logical_port"]] = homes[parent]
    return homes | of_virtual_ports


def witnesses(network: Network, homes: Mapping[str, str], gateways: Collection[str]) -> list[str]:
    """Return a workload of each switch that is on another chassis.

    Gateways that see such a chassis know that their own links are up.
    """
    by_switch = {}
    for row in network.load():
        chassis = homes.get(row["logical_port"])
        if row["type"] == "" and chassis and chassis not in gateways:
            by_switch[row["datapath"]] = row["logical_port"]
    return list(by_switch.values())


def _gateway_ports(network: Network) -> list[Row]:
    return [row for row in network.load() if row["type"] in _GATEWAYS]


def _parent(port: Row, site: Optional[SiteBindings]) -> str:
    """Return the port whose host has the address of a virtual port."""
    parent = site and site.parents.get(port["logical_port"])
    parents = items(port["options"].get("virtual-parents"))
    if not parent and not parents:
        name = port["logical_port"]
        raise InvalidValue(
            f"port {name} is virtual, and has no parent",
            remedy="set options:virtual-parents",
            table="Logical_Switch_Port",
            object=name,
        )
    return parent or parents[0]


def _physical(port: Row) -> VlanLink:
    return VlanLink(port["options"].get("network_name", ""), port["tag"])


def _homes(
    southbound: Client, ports: Iterable[Row], site: Optional[SiteBindings], failed: Collection[str]
) -> dict[str, str]:
    """Return the chassis of each port."""
    groups, members = native_rows(southbound, HA_GROUPS, HA_CHASSIS)
    rows = {row["_uuid"]: row for row in members}
    preferred = {group["_uuid"]: candidates(group, rows, {})[0]["name"] for group in groups if group["ha_chassis"]}

    def home(port: Row) -> str:
        bound = site.chassis.get(port["logical_port"]) if site else None
        if bound and not (bound in failed and port["ha_chassis_group"]):
            return bound
        return preferred.get(port["ha_chassis_group"] or "") or _requested_by(port)

    return {port["logical_port"]: home(port) for port in ports}


def _requested_by(port: Row) -> str:
    """Return the first chassis that the options of a port binding name, or else the one for all other workloads."""
    for option in REQUESTS_CHASSIS:
        if port["options"].get(option):
            return items(port["options"][option])[0]
    return HYPERVISOR
