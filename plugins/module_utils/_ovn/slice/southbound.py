# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cut the rows that belong to a slice of the Northbound out of the Southbound, as the site has them now."""

from __future__ import annotations

from ..._base.addresses import number_of
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.excerpt import NONE, Excerpt, VersionedRow, Where, each_equal, each_uuid, read_versioned
from ..match.lexer import strings_in
from ..sentinels import sentinel_name
from ..southbound.backend_states import dead_chassis
from ..southbound.ports import DATAPATHS, datapath_of
from ..southbound.read import native_rows
from .mentions import Mentions
from .northbound import NorthboundSlice
from .outline import NoSlice

_DATAPATH = "Datapath_Binding"
_PORT = "Port_Binding"
_FLOW = "Logical_Flow"
_SHARING = "Logical_DP_Group"
_BALANCER = "Load_Balancer"
_MEMBERSHIPS = {
    (_SHARING, "datapaths"),
    ("DNS", "datapaths"),
    (_BALANCER, "datapaths"),
    ("Multicast_Group", "ports"),
    ("IGMP_Group", "ports"),
}
# These tables have no column with the datapath of a row, or need more than that.
_SPECIAL = (_DATAPATH, _PORT, _FLOW, "Address_Set", "Port_Group", "HA_Chassis_Group", "Service_Monitor", "BFD")


class SouthboundSlice:
    """The datapaths of a slice, with their ports and what they have learned.

    :raises NoSlice: the Southbound leads to an island that the Northbound does not lead to.
    """

    def __init__(self, client: Client, northbound: NorthboundSlice) -> None:
        self._client = client
        self._northbound = northbound
        self.excerpt = Excerpt(client, _MEMBERSHIPS)
        self._omitted_ports: set[str] = set()
        self._omitted_groups: set[str] = set()
        for island in northbound.omitted:
            for link in island.links:
                for port in (link.switch_port, link.router_port):
                    self._omitted_ports.update((port["name"], f"cr-{port['name']}"))

        origins = northbound.datapaths
        (datapaths,) = native_rows(client, DATAPATHS)
        self._datapaths = [row["_uuid"] for row in datapaths if datapath_of(row).nb_uuid in origins]
        self.excerpt.take_uuids(_DATAPATH, self._datapaths)
        self._take_ports()
        for table in client.schema.tables():
            if table not in _SPECIAL:
                self._take_table(table)
        self._check_mac_bindings()

    def take_flows(self) -> None:
        """Add the logical flows, and the rows that ovn-trace needs for them."""
        self._take_port_groups()
        groups = list(self.excerpt.tables[_SHARING])
        conditions = [*each_uuid("logical_datapath", self._datapaths), self._in_own_groups()]
        flows = [flow for flow in read_versioned(self._client, _FLOW, conditions) if not self._is_for_neighbor(flow)]
        self.excerpt.add(_FLOW, flows)
        for column in ("datapath_group", "ls_datapath_group", "lr_datapath_group"):
            self.excerpt.take(_BALANCER, each_uuid(column, groups))
        self.excerpt.take("Address_Set", each_equal("name", Mentions(flows).address_sets()))

    def _in_own_groups(self) -> Where:
        """Return one condition for all shared flows, since the server scans the whole table for each."""
        groups = read_versioned(self._client, _SHARING, columns=())
        others = [["uuid", row.uuid] for row in groups if row.uuid not in self.excerpt.tables[_SHARING]]
        return ("logical_datapath", "==", NONE), ("logical_dp_group", "excludes", ["set", others])

    def _take_port_groups(self) -> None:
        # ovn-northd prefixes the name of a port group with the tunnel key of its datapath.
        prefixes = tuple(f"{row['tunnel_key']}_" for row in self.excerpt.rows(_DATAPATH))
        port_groups = read_versioned(self._client, "Port_Group", columns=["name"])
        uuids = [row.uuid for row in port_groups if row["name"].startswith(prefixes)]
        for group in read_versioned(self._client, "Port_Group", each_uuid("_uuid", uuids)):
            if group["ports"] and self._omitted_ports.issuperset(group["ports"]):
                self._omitted_groups.add(group["name"].partition("_")[2])
            else:
                self.excerpt.add("Port_Group", [group])

    def is_current(self) -> bool:
        """Return whether the ports are unchanged, and no flow can have moved to a group that was not read."""
        groups = read_versioned(self._client, _SHARING, self._having_a_datapath(), ())
        if any(row.uuid not in self.excerpt.tables[_SHARING] for row in groups):
            return False
        return self.excerpt.is_current(self.excerpt.rows(_DATAPATH, _PORT, _SHARING))

    def _take_ports(self) -> None:
        rows = read_versioned(self._client, _PORT, each_uuid("datapath", self._datapaths))
        ports = {row["logical_port"]: row for row in rows if row["logical_port"] not in self._omitted_ports}
        self.excerpt.add(_PORT, ports.values())
        peers = {row["options"]["peer"] for row in ports.values() if "peer" in row["options"]}
        if read_versioned(self._client, _PORT, each_equal("logical_port", peers - ports.keys()), ()):
            raise NoSlice  # ovn-northd has not removed a link yet
        self.excerpt.take(
            _PORT, each_equal("logical_port", set(map(sentinel_name, dead_chassis(self._client).values())))
        )
        for table in ("Service_Monitor", "BFD"):
            checks = read_versioned(self._client, table, columns=["logical_port"])
            self.excerpt.take_uuids(table, [row.uuid for row in checks if row["logical_port"] in ports])

    def _take_table(self, table: str) -> None:
        schema = self._client.schema
        if schema.has(table, "datapath"):
            self.excerpt.take(table, each_uuid("datapath", self._datapaths))
        elif schema.has(table, "datapaths"):
            self.excerpt.take(table, self._having_a_datapath())
        elif schema.is_root(table):
            self.excerpt.take(table)

    def _having_a_datapath(self) -> list[Where]:
        return [(("datapaths", "includes", ["uuid", uuid]),) for uuid in self._datapaths]

    def _check_mac_bindings(self) -> None:
        """Refuse a slice whose router has learned the MAC address of a neighbor for an address of another host."""
        islands = {}
        for island in self._northbound.omitted:
            islands.update(dict.fromkeys(island.outside_macs, island))
        for row in self.excerpt.rows("MAC_Binding"):
            if row["mac"] in islands and number_of(row["ip"]) not in islands[row["mac"]].outside_addresses:
                raise NoSlice

    def _is_for_neighbor(self, flow: VersionedRow) -> bool:
        """Return whether a flow of a border names the port of a router that is left out, or its group."""
        if not self._omitted_groups.isdisjoint(Mentions([flow]).groups()):
            return True
        names = strings_in(flow.wire["match"]) + strings_in(flow.wire["actions"])
        return not self._omitted_ports.isdisjoint(names)
