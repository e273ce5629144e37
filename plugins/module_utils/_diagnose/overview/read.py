# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows that an overview shows: those of the Northbound, and the port bindings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from itertools import chain
from typing import NamedTuple, Optional, Union

from ..._base.ovsdb.client import MANY, Client, Select
from ..._base.ovsdb.schema import is_uuid
from ..._manage.address_conflicts.model import RouterAddresses, RouterPort, Switch
from ..._manage.address_conflicts.rows import BALANCER, COLUMNS, ROUTER, ROUTER_PORT, SWITCH, AddressRows, Table
from ..._ovn.network.peer_consents import consents_of
from ..._ovn.pools import Pool
from ..._ovn.sentinels import IS_NO_SENTINEL
from ..._ovn.southbound.backend_states import BackendStates
from ..._ovn.southbound.ports import CHASSIS, DATAPATHS, PARENTS, datapath_of, is_down
from ..._ovn.southbound.read import Row, all_rows, by_uuid, native_rows, where

# Beyond those that the model of switches and routers needs.
_MORE = {
    SWITCH: ("acls", "dns_records"),
    ROUTER: ("external_ids",),
    ROUTER_PORT: ("external_ids",),
    BALANCER: ("protocol", "ip_port_mappings", "health_check"),
    "ACL": ("direction", "tier", "priority", "match", "action", "log", "options", "external_ids"),
    "Port_Group": ("name", "ports", "acls", "external_ids"),
    "Address_Set": ("name",),
    "DNS": ("records", "external_ids"),
    "Gateway_Chassis": ("chassis_name", "priority"),
    "HA_Chassis": ("chassis_name", "priority"),
    "HA_Chassis_Group": ("ha_chassis",),
    "NB_Global": ("options",),
}
SELECTS = {
    table: Select(table, (), ("_uuid", *COLUMNS.get(table, ()), *_MORE.get(table, ())))
    for table in {**COLUMNS, **_MORE}
}
SELECTS[SWITCH] = SELECTS[SWITCH]._replace(where=(IS_NO_SENTINEL,))

Datapath = Union[Switch, RouterAddresses]


def read_tables(client: Client, selects: Collection[Select]) -> dict[str, Table]:
    """Return the rows of some selects, which are read in one transaction, in all tables of an overview."""
    tables: dict[str, Table] = {table: {} for table in SELECTS}
    for select, rows in zip(selects, native_rows(client, *selects)):
        tables[select.table].update(by_uuid(rows))
    return tables


class NorthboundRows:
    """All switches and routers, and the other tables by name.

    :ivar attached: the switch of each router port that has one, by uuid; `router_of` has its router.
    :ivar disabled: the router ports that are disabled, or whose switch port is.
    :ivar consents: the entries in `peers` of all networks.
    """

    def __init__(self, client: Client, tables: dict[str, Table]) -> None:
        self.tables = tables
        self.rows = AddressRows(client)
        for table in COLUMNS:
            if self.tables[table]:
                self.rows.take(table, self.tables[table])
        self.switches = {uuid: Switch(self.rows, uuid, row) for uuid, row in self.tables[SWITCH].items()}
        self.routers = {uuid: RouterAddresses(self.rows, uuid, row) for uuid, row in self.tables[ROUTER].items()}
        self.attached: dict[str, Switch] = {}
        self.disabled: set[str] = set()
        for switch in self.switches.values():
            for switch_port, link in switch.links.items():
                self.attached[link.uuid] = switch
                if not switch.is_enabled(switch_port):
                    self.disabled.add(link.uuid)
        self.router_of: dict[str, RouterAddresses] = {}
        for router in self.routers.values():
            for uuid in router.links:
                self.router_of[uuid] = router
        self.consents = consents_of(self.tables[ROUTER_PORT].values())

    def routers_at(self, switch: Switch) -> list[RouterAddresses]:
        """Return the routers that have a port in a switch."""
        routers = [self.router_of[link.uuid] for link in switch.links.values() if link.uuid in self.router_of]
        return list(dict.fromkeys(routers))

    def switches_at(self, router: RouterAddresses) -> list[Switch]:
        """Return the switches in which a router has a port."""
        return [*dict.fromkeys(self.attached[uuid] for uuid in router.links if uuid in self.attached)]

    def peer(self, link: RouterPort) -> Optional[RouterAddresses]:
        """Return the router to which a router port is connected without a switch."""
        if not link.row["peer"]:
            return None
        for uuid in self.rows.find(ROUTER_PORT, "name", [link.row["peer"]]):
            if uuid in self.router_of:
                return self.router_of[uuid]
        return None


class Binding(NamedTuple):
    """The chassis of a port, and its state."""

    chassis: Optional[str]
    state: str


def _read_bindings(client: Client, datapaths: Collection[str]) -> tuple[list[Row], list[Row]]:
    """Return at least the port bindings of some switches and routers, and all chassis."""
    selects = [PARENTS]
    if len(datapaths) <= MANY:
        uuids = [row["_uuid"] for row in all_rows(client, DATAPATHS) if datapath_of(row).nb_uuid in datapaths]
        selects = [where(PARENTS, "datapath", ["uuid", uuid]) for uuid in uuids]
    chassis, *ports = native_rows(client, CHASSIS, *selects)
    return list(chain(*ports)), chassis


class BindingStates:
    """The port bindings. Without a client, their states are unknown.

    :param datapaths: the Northbound uuids of the switches and routers whose ports are needed.
    :param pools: those whose backends are needed.
    """

    def __init__(
        self, client: Optional[Client] = None, datapaths: Collection[str] = (), pools: Collection[Pool] = ()
    ) -> None:
        self.known = client is not None
        ports, chassis = _read_bindings(client, datapaths) if client else ([], [])
        self.backends = BackendStates(client, pools) if client and pools else None
        hosts = Counter(row["hostname"] for row in chassis)
        self._hostnames: dict[str, str] = {}
        for row in chassis:
            if is_uuid(row["name"]) and row["hostname"] and hosts[row["hostname"]] == 1:
                self._hostnames[row["name"]] = row["hostname"]
        names = {row["_uuid"]: self.title(row["name"]) for row in chassis}
        self._bound: dict[str, Binding] = {}
        for port in ports:
            if port["chassis"] in names:
                state = "down" if is_down(port) else "up"
                self._bound[port["logical_port"]] = Binding(names[port["chassis"]], state)

    def title(self, chassis: str) -> str:
        """Return the name of a chassis; its hostname if the name is a UUID, as by default."""
        return str(self._hostnames.get(chassis, chassis))

    def of(self, port: str) -> Binding:
        """Return the binding of a port by its name in the Southbound."""
        return self._bound.get(port) or Binding(None, "unbound" if self.known else "unknown")
