# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Divide a site into islands, without reading its workloads.

A *border* is the switch of a physical network that only connects routers. An *island* consists of the switches and
routers that are connected without a border between them, such as a network with its peers.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cached_property
from typing import Optional

from ..._base.ovsdb.client import Client
from ..._base.ovsdb.excerpt import VersionedRow, each_uuid, read_versioned, reference_columns
from ..graph.walk import walk
from ..relations import BALANCER_COLUMNS, load_balancers_of
from .island import BorderLink, Island

SWITCH = "Logical_Switch"
ROUTER = "Logical_Router"
PORT = "Logical_Switch_Port"
ROUTER_PORT = "Logical_Router_Port"
GROUP = "Port_Group"
BALANCER = "Load_Balancer"
ADDRESS_SET = "Address_Set"
MEMBERSHIPS = {(SWITCH, "ports"), (GROUP, "ports")}  # the columns that list switch ports, by table
_COLUMNS = {
    ROUTER_PORT: ("name", "peer", "mac", "networks"),
    "NAT": ("type", "external_ip", "external_mac", "logical_ip"),
    "Logical_Router_Static_Route": ("ip_prefix", "nexthop"),
    "Logical_Router_Policy": ("action", "match", "nexthop", "nexthops"),
    "Load_Balancer_Group": ("load_balancer",),
    BALANCER: ("vips",),
    GROUP: ("name",),
}
_PORT_COLUMNS = ("name", "type", "options", "peer", "addresses")
_RULES = ("acls", "qos_rules", *BALANCER_COLUMNS, "forwarding_groups")
_AT_A_BORDER = {"localnet", "router", "localport"}
_EXITS = ("localnet", "l2gateway", "vtep", "remote")
_ADDRESSES = r"ip[46]\.(?:src|dst) == [\da-f.:/{}, ]+"
# It concerns the port of its group, or a sender that forges the MAC address of OVN itself.
_UPLINK_FILTER = re.compile(
    rf"(?:(?:in|out)port == @(?P<group>[\w.]+)|eth\.src == \$svc_monitor_mac) && "
    rf"(?:{_ADDRESSES}|\({_ADDRESSES}\|\| {_ADDRESSES}\))"
)


class NoSlice(Exception):
    """The question needs the whole site, or it cannot be shown that a part is enough."""


class SiteOutline:
    """The switches and routers of a Northbound, and how they are connected. Each table is read when it is needed.

    :ivar datapaths: the switches and routers by uuid.
    :ivar datapath_of: the uuid of the switch or router of each port, by its uuid.
    """

    def __init__(self, client: Client) -> None:
        self.client = client
        self._tables: dict[str, dict[str, VersionedRow]] = {}
        self.datapaths: dict[str, VersionedRow] = {}
        self.datapath_of: dict[str, str] = {}
        for table in (SWITCH, ROUTER):
            for row in read_versioned(client, table):
                self.datapaths[row.uuid] = row
                self.datapath_of.update(dict.fromkeys(row["ports"], row.uuid))

    def table(self, name: str) -> dict[str, VersionedRow]:
        """Return the rows of a table by uuid, with the columns that tell where packets can go."""
        if name not in self._tables:
            self._tables[name] = {row.uuid: row for row in read_versioned(self.client, name, columns=_COLUMNS[name])}
        return self._tables[name]

    def referenced(self, rows: Iterable[VersionedRow], column: str) -> list[VersionedRow]:
        """Return the rows to which one column of some rows refers."""
        targets = []
        for row in rows:
            table = self.table(reference_columns(self.client.schema, row.table)[column])
            targets += [table[uuid] for uuid in row.uuids(column) if uuid in table]
        return targets

    def balancers_of(self, datapath: VersionedRow) -> list[VersionedRow]:
        """Return the load balancers of a switch or router."""
        balancers = self.table(BALANCER)
        uuids = load_balancers_of(datapath, self.table("Load_Balancer_Group"))
        return [balancers[uuid] for uuid in uuids if uuid in balancers]

    def groups_with(self, ports: Iterable[str]) -> set[str]:
        """Return the uuids of the port groups that have one of some ports."""
        without = (("ports", "excludes", ["set", [["uuid", uuid] for uuid in ports]]),)
        return self.table(GROUP).keys() - {row.uuid for row in read_versioned(self.client, GROUP, [without], ())}

    @cached_property
    def special_ports(self) -> dict[str, VersionedRow]:
        """The switch ports that have a type, by uuid."""
        rows = read_versioned(self.client, PORT, [(("type", "!=", ""),)], _PORT_COLUMNS)
        return {row.uuid: row for row in rows if row.uuid in self.datapath_of}

    @cached_property
    def borders(self) -> set[str]:
        """The uuids of the switches that treat a router like any host of their physical network."""
        physical = {self.datapath_of[uuid] for uuid, port in self.special_ports.items() if port["type"] == "localnet"}
        return {uuid for uuid in physical if self._is_border(self.datapaths[uuid])}

    def _is_border(self, switch: VersionedRow) -> bool:
        if any(switch[column] for column in _RULES) or _has_evpn(switch):
            return False
        for uuid in switch["ports"]:
            if uuid not in self.special_ports or self.special_ports[uuid]["type"] not in _AT_A_BORDER:
                return False
        return self._has_only_uplink_filters(switch)

    def _has_only_uplink_filters(self, switch: VersionedRow) -> bool:
        """Return whether each port group at a switch is the filter of one router, as `network` writes it."""
        uuids = self.groups_with(switch["ports"])
        group_of_acl = {}
        for group in read_versioned(self.client, GROUP, each_uuid("_uuid", uuids), ("name", "ports", "acls")):
            port, *others = group["ports"] or [""]
            if others or port not in self.special_ports or self.special_ports[port]["type"] != "router":
                return False
            group_of_acl.update(dict.fromkeys(group["acls"], group["name"]))
        for acl in read_versioned(self.client, "ACL", each_uuid("_uuid", group_of_acl), ("action", "match")):
            match = _UPLINK_FILTER.fullmatch(acl["match"])
            if acl["action"] != "drop" or not match or match["group"] not in (None, group_of_acl[acl.uuid]):
                return False
        return True

    @cached_property
    def island_of(self) -> dict[str, Island]:
        """The island of each switch and router except the borders, by uuid."""
        neighbors = defaultdict[str, list[str]](list)
        links = []
        for port, peer in self._connected_ports():
            here = self.datapath_of[port.uuid]
            there = self.datapath_of[peer.uuid]
            if there in self.borders:
                raise NoSlice
            if here in self.borders:
                links.append(BorderLink(port, peer, here))
            else:
                neighbors[here].append(there)
                neighbors[there].append(here)

        islands: dict[str, Island] = {}
        for uuid in self.datapaths.keys() - self.borders:
            if uuid not in islands:
                members = walk([uuid], neighbors.__getitem__)
                islands.update(dict.fromkeys(members, self._island(members)))
        for link in links:
            islands[self.datapath_of[link.router_port.uuid]].links.append(link)
        return islands

    @cached_property
    def islands(self) -> set[Island]:
        """All islands."""
        return set(self.island_of.values())

    def islands_with(self, uuids: Iterable[str]) -> set[Island]:
        """Return the islands of some switches, routers or ports.

        :raises NoSlice: one is at a border, which concerns all.
        """
        datapaths = {self.datapath_of.get(uuid, uuid) for uuid in uuids}
        if not datapaths.issubset(self.island_of):
            raise NoSlice
        return {self.island_of[uuid] for uuid in datapaths}

    def router_alone(self, link: BorderLink) -> Island:
        """Return the router of a link as an island, without its switches and peers."""
        island = self._island([self.datapath_of[link.router_port.uuid]])
        island.links.append(link)
        return island

    def _connected_ports(self) -> Iterator[tuple[VersionedRow, VersionedRow]]:
        ports = [*self.special_ports.values(), *self.table(ROUTER_PORT).values()]
        by_name = {port["name"]: port for port in ports if port.uuid in self.datapath_of}
        if len(by_name) < len(ports):  # ovn-northd ignores one of two ports with the same name
            raise NoSlice
        for port in ports:
            peer = by_name.get(_peer_name(port))
            if peer:
                yield port, peer

    def _island(self, uuids: Iterable[str]) -> Island:
        datapaths = [self.datapaths[uuid] for uuid in uuids]
        routers = [row for row in datapaths if row.table == ROUTER]
        balancers = []
        for router in routers:
            balancers += self.balancers_of(router)
        return Island(
            datapaths=datapaths,
            router_ports=self.referenced(routers, "ports"),
            nat=self.referenced(routers, "nat"),
            routes=self.referenced(routers, "static_routes"),
            policies=self.referenced(routers, "policies"),
            balancers=balancers,
            has_own_exit=any(row.uuid in self._with_exit or _has_evpn(row) for row in datapaths),
        )

    @cached_property
    def _with_exit(self) -> set[str]:
        return {self.datapath_of[uuid] for uuid, port in self.special_ports.items() if port["type"] in _EXITS}


def _peer_name(port: VersionedRow) -> Optional[str]:
    name: Optional[str] = None
    if port.table == ROUTER_PORT:
        name = port["peer"]
    elif port["type"] == "router":
        name = port["options"].get("router-port")
    elif port["type"] == "switch":
        name = port["peer"] or port["options"].get("peer")
    return name


def _has_evpn(datapath: VersionedRow) -> bool:
    return datapath.table == SWITCH and "dynamic-routing-vni" in datapath["other_config"]
