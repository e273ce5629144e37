# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the chassis of a twin, and what each of them has: as in the running site, or as the rows of the Northbound
require.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Client, Select
from ..._base.packets.formats import BFD
from ..._ovn.graph.ports import Network
from ..._ovn.inside_host import inside
from ..._ovn.southbound.read import HA_CHASSIS, HA_GROUPS, candidates, items, native_rows, pairs
from .chassis import Place
from .learned_routes import learned_routes
from .wire import Vlan

Row = dict[str, Any]

HYPERVISOR = "hypervisor"  # has the workloads that no chassis requests
_WORKLOADS = ("", "localport")
_GATEWAYS = ("chassisredirect", "l3gateway", "l2gateway", "external")
_PHYSICAL = ("localnet", "l2gateway")
_CHASSIS = Select("Chassis", (), ("_uuid", "name", "hostname", "other_config"))
_REDUNDANT = (
    Select("Logical_Router_Port", (), ("_uuid", "name", "gateway_chassis", "ha_chassis_group")),
    Select("Logical_Switch_Port", (("ha_chassis_group", "!=", ["set", []]),), ("name", "ha_chassis_group")),
    Select("HA_Chassis_Group", (), ("_uuid", "ha_chassis")),
    Select("Gateway_Chassis", (), ("_uuid", "chassis_name", "priority")),
    Select("HA_Chassis", (), ("_uuid", "chassis_name", "priority")),
)
_ALIVE = Select("BFD", (), ("dst_ip", "status")), Select("Service_Monitor", (), ("ip", "port", "status"))
_PORTS = Select("Port_Binding", (), ("logical_port", "chassis", "virtual_parent"))
_REQUESTS = (Select("Logical_Switch_Port", (), ("options",)), Select("Logical_Router", (), ("options",)))
_REQUESTING = ("requested-chassis", "l2gateway-chassis", "chassis")


class SiteBindings:
    """What only the Southbound of a running site knows: where its ports are, the `learned` routes, and the addresses
    and ports `closed` that are dead.
    """

    def __init__(self, southbound: Client) -> None:
        chassis, ports, sessions, monitors = native_rows(southbound, _CHASSIS, _PORTS, *_ALIVE)
        bound = [row for row in ports if row["chassis"]]
        self.unbound = {row["logical_port"] for row in ports if not row["chassis"]}  # not those that only the copy has
        self.closed = {(row["dst_ip"], BFD) for row in sessions if row["status"] != "up"}
        self.closed |= {(row["ip"], row["port"]) for row in monitors if row["status"] in ("offline", "error")}
        names = {row["_uuid"]: row["name"] for row in chassis}
        self.chassis: dict[str, str] = {row["logical_port"]: names[row["chassis"]] for row in bound}
        self.parents: dict[str, str] = {row["logical_port"]: row["virtual_parent"] for row in bound}
        self.hostnames: dict[str, str] = {row["name"]: row["hostname"] for row in chassis}
        self.networks = {row["name"]: list(pairs(row["other_config"].get("ovn-bridge-mappings"))) for row in chassis}
        self.inside = {
            (row["name"], network)
            for row in chassis
            for network in inside(items(row["other_config"].get("ovn-cms-options")))
        }
        self.with_router_macs = {row["name"] for row in chassis if row["other_config"].get("ovn-chassis-mac-mappings")}
        self.learned = learned_routes(southbound)


def check_chassis(names: Collection[str], northbound: Client, site: Optional[SiteBindings] = None) -> None:
    """Refuse chassis that neither the running site nor, without one, a row of the Northbound has."""
    if not names:
        return
    if site:
        known = {*site.networks}
    else:
        *requests, gateways, members = native_rows(northbound, *_REQUESTS, *_REDUNDANT[-2:])
        known = {HYPERVISOR, *(row["chassis_name"] for row in (*gateways, *members))}
        known |= {
            name for rows in requests for row in rows for key in _REQUESTING for name in items(row["options"].get(key))
        }
    for name in names:
        if name not in known:
            raise InvalidValue(
                f"no chassis is called {name}",
                option="without",
                remedy=f"use one of {', '.join(sorted(known))}",
                object=name,
            )


def keep_active_gateways(northbound: Client, site: Optional[SiteBindings] = None, failed: Collection[str] = ()) -> None:
    """Remove the other chassis of each gateway from the Northbound of a twin.

    Otherwise, the chassis would first have to find out which of them are alive.

    :param site: the running site. Without it, the chassis with the highest priority is active.
    :param failed: chassis that are only active if there is no other one.
    """
    routers, switches, groups, gateways, members = native_rows(northbound, *_REDUNDANT)
    rows = {row["_uuid"]: row for row in (*gateways, *members)}
    ports = {row["ha_chassis_group"]: f"cr-{row['name']}" for row in routers} | {
        row["ha_chassis_group"]: row["name"] for row in switches
    }
    gateway_ports = [("Logical_Router_Port", "gateway_chassis", row, f"cr-{row['name']}") for row in routers]
    changes = []
    for table, column, row, port in [
        *gateway_ports,
        *(("HA_Chassis_Group", "ha_chassis", group, ports.get(group["_uuid"], "")) for group in groups),
    ]:
        bound = site.chassis.get(port) if site else None
        chassis = sorted(
            (rows[uuid] for uuid in row[column]),
            key=lambda one: (one["chassis_name"] in failed, one["chassis_name"] != bound, -one["priority"]),
        )
        if len(chassis) > 1:
            active = {column: ["uuid", chassis[0]["_uuid"]]}
            changes.append(
                {"op": "update", "table": table, "where": [["_uuid", "==", ["uuid", row["_uuid"]]]], "row": active}
            )
    if changes:
        northbound.transact(changes)


@dataclass
class Layout:
    """Where the hosts of a twin are.

    :param networks: the physical network and the VLAN of each port that leads to one.
    :param parents: the port and the VLAN through which each port of a container is reached.
    :param others: ports whose hosts are at another port: at the parent of a virtual port, or at a port of the same
        physical network.
    :param failed: ports without a host, since their chassis has failed, and the name of this chassis.
    :param homes: the chassis of each workload and gateway.
    :param closed: addresses and ports that OVN has found dead in the running site.
    """

    chassis: list[Place] = field(default_factory=list)
    networks: dict[str, tuple[str, Vlan]] = field(default_factory=dict)
    parents: dict[str, tuple[str, Vlan]] = field(default_factory=dict)
    others: dict[str, str] = field(default_factory=dict)
    failed: dict[str, str] = field(default_factory=dict)
    homes: dict[str, str] = field(default_factory=dict)
    closed: Collection[tuple[str, int]] = ()

    def host_port(self, port: str) -> str:
        """Return the port at which the hosts of a port are in the copy."""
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
    """Return the layout of a twin.

    :param southbound: that of the twin, which ovn-northd has compiled.
    :param needed: the names of the ports that questions are about.
    :param site: the running site. Without it, ports are where the Northbound requests them.
    :param failed: chassis that do not run.
    :param gateways: chassis that must run. If there are some, one other chassis has the workloads of all others with
        the same physical networks.
    :param within: the datapaths whose gateways are needed; all by default.
    """
    ports = {row["logical_port"]: row for row in network.load()}
    found, plugged = Layout(closed=site.closed if site else ()), dict[str, Row]()
    for name in dict.fromkeys([*needed, *(name for name, row in ports.items() if row["type"] in _PHYSICAL)]):
        row = ports[name]
        if row["type"] == "virtual":
            row = ports[_parent(row, site)]
            found.others[name] = row["logical_port"]
        if row["type"] in _PHYSICAL:
            place = _physical(row)
            same = next((other for other, its in found.networks.items() if its == place), None)
            if same:
                found.others[name] = same
            else:
                found.networks[name] = place
        elif row["type"] == "external":
            outside = [other for other in network.members(row["datapath"]) if other["type"] == "localnet"]
            if not outside:
                raise InvalidValue(
                    f"port {name} is external, and its switch has no port of type localnet",
                    remedy="add one",
                    table="Port_Binding",
                    object=name,
                )
            found.networks[name] = _physical(outside[0])
        elif row["type"] not in _WORKLOADS:
            raise InvalidValue(
                f"port {name} of type {row['type']} has no hosts in the copy",
                remedy="ask about another port",
                table="Port_Binding",
                object=name,
            )
        elif row["parent_port"]:
            found.parents[row["logical_port"]] = (row["parent_port"], row["tag"])
            plugged[row["parent_port"]] = ports[row["parent_port"]]
        else:
            plugged[row["logical_port"]] = row
    routing = [row for row in _gateway_ports(network) if within is None or row["datapath"] in within]
    homes = _homes(southbound, [*plugged.values(), *routing], site, failed)
    if gateways:
        first: dict[Any, str] = {}
        homes = {
            port: name if name in gateways else first.setdefault(site and frozenset(site.networks.get(name, ())), name)
            for port, name in homes.items()
        }
    found.homes = homes
    found.failed = {
        name: homes[name] for name, row in plugged.items() if homes[name] in failed and row["type"] != "localport"
    }
    found.failed |= {
        name: found.failed[parent] for name, (parent, dummy) in found.parents.items() if parent in found.failed
    }
    found.parents = {name: place for name, place in found.parents.items() if name not in found.failed}
    names = [name for name in dict.fromkeys([*homes.values(), *gateways]) if name not in failed] or [HYPERVISOR]
    physical = {network for network, dummy in found.networks.values()}
    found.chassis = [
        Place(
            name,
            [port for port, row in plugged.items() if row["type"] == "localport" or homes[port] == name],
            sorted(physical.intersection(site.networks.get(name, physical)) if site else physical),
            site.hostnames.get(name, name) if site else name,
            not site or name in site.with_router_macs or name not in site.networks,
        )
        for name in names
    ]
    return found


def gateway_chassis(southbound: Client, network: Network, site: Optional[SiteBindings] = None) -> list[str]:
    """Return the chassis that are a gateway, or can become one."""
    groups, members = native_rows(southbound, HA_GROUPS, HA_CHASSIS)
    rows = {row["_uuid"]: row for row in members}
    names = {entry["name"] for group in groups for entry in candidates(group, rows, {})}
    names |= {*_homes(southbound, _gateway_ports(network), site, ()).values()} - {HYPERVISOR}
    return sorted(name for name in names if not site or name in site.networks)


def workload_homes(southbound: Client, network: Network, site: Optional[SiteBindings] = None) -> dict[str, str]:
    """Return the chassis of each workload port. Ports that the running site has bound to no chassis are left out."""
    ports = {
        row["logical_port"]: row
        for row in network.load()
        if row["type"] == "" and (not site or row["logical_port"] not in site.unbound)
    }
    homes = _homes(southbound, ports.values(), site, ())
    found = {name: homes.get(row["parent_port"] or name, HYPERVISOR) for name, row in ports.items()}
    virtual = [row for row in network.load() if row["type"] == "virtual" and row["options"].get("virtual-parents")]
    return found | {row["logical_port"]: found[parent] for row in virtual if (parent := _parent(row, site)) in found}


def witnesses(network: Network, homes: Mapping[str, str], gateways: Collection[str]) -> list[str]:
    """Return a workload of each switch that is on another chassis.

    Gateways that see such a chassis know that their own links are up.
    """
    found = {
        row["datapath"]: row["logical_port"]
        for row in network.load()
        if row["type"] == "" and homes.get(row["logical_port"], "") not in ("", *gateways)
    }
    return [*found.values()]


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


def _physical(port: Row) -> tuple[str, Vlan]:
    return port["options"].get("network_name", ""), port["tag"]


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
        requested = [port["options"].get(f"{key}-chassis") for key in ("requested", "l3gateway", "l2gateway")]
        return str(
            preferred.get(port["ha_chassis_group"] or "")
            or next((items(name)[0] for name in requested if name), HYPERVISOR)
        )

    return {port["logical_port"]: home(port) for port in ports}
