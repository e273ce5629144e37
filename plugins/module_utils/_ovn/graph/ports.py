# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of a network, as the Southbound has them: their addresses, and the routers that their switches are
connected to.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._base.addresses import is_address, link_local, parse_entry
from ..._base.errors import NotFound
from ..._base.ovsdb.client import Client, Select
from ..southbound.ports import DATAPATHS, datapath_of, datapath_uuid
from ..southbound.read import native_rows, where
from .dhcp import Routes, dhcp_routes
from .walk import walk

__all__ = ["PORTS", "Address", "Network", "Row", "addresses", "is_address", "is_mac", "link_local"]

Row = dict[str, Any]
PORTS = Select(
    "Port_Binding",
    (),
    (
        "_uuid",
        "logical_port",
        "type",
        "datapath",
        "mac",
        "options",
        "chassis",
        "ha_chassis_group",
        "tag",
        "parent_port",
        "virtual_parent",
        "mirror_port",
    ),
)
DYNAMIC = Select("Logical_Switch_Port", (("dynamic_addresses", "!=", ["set", []]),), ("name", "dynamic_addresses"))
_DISABLED = Select("Logical_Router", (("enabled", "==", False),), ("name", "ports"))
_ROUTER_PORTS = (
    Select("Logical_Router_Port", (), ("_uuid", "name", "mac", "networks")),
    Select("Logical_Switch_Port", (("type", "==", "router"),), ("name", "options")),
)
GROUPS = Select("Port_Group", (), ("_uuid", "name", "ports"))

# of the Northbound
SECURED = Select("Logical_Switch_Port", (("port_security", "!=", ["set", []]),), ("name", "port_security"))


@dataclass(frozen=True)
class Address:
    """An address of a port.

    `network` is set if the address has a prefix length: always for router ports, and for some workloads.
    """

    mac: str
    ip: Optional[str]
    network: Any = None  # netaddr.IPNetwork

    @property
    def version(self) -> Optional[int]:
        """The IP version."""
        return None if self.ip is None else 6 if ":" in self.ip else 4

    @property
    def is_link_local(self) -> bool:
        """Whether it is an IPv6 link-local address, which newer releases list for each router port."""
        return bool(self.ip and self.ip.startswith("fe80:"))

    def is_neighbor(self, ip: str) -> bool:
        """Return whether a text is an address in the network of this one."""
        return self.network is not None and is_address(ip) and netaddr.IPAddress(ip) in self.network


def is_mac(text: str) -> bool:
    """Return whether the text is a valid MAC address."""
    return len(text) == 17 and bool(netaddr.valid_mac(text))


def addresses(port: Row) -> list[Address]:
    """Return the addresses of a port binding in their configured order."""
    return [
        Address(
            entry.mac,
            ip.address if ip else None,
            netaddr.IPNetwork(ip.interface) if ip and ip.length is not None else None,
        )
        for entry in map(parse_entry, port["mac"])
        if entry.mac
        for ip in entry.ips or (None,)
    ]


class Network:
    """Port bindings and datapaths. Each is read once, when it is first needed.

    :param northbound: has the addresses that OVN has chosen, and the rows without flows; `None` if they do not matter.
    """

    def __init__(self, client: Client, northbound: Optional[Client] = None) -> None:
        self._client, self.northbound = client, northbound
        self._ports: dict[str, Optional[Row]] = {}
        self._complete = False  # whether all ports have been read
        self._datapaths: dict[str, Row] = {}
        self._members: dict[str, list[Row]] = {}
        self._macs: dict[str, dict[str, str]] = {}
        self._routers: dict[str, list[tuple[Row, list[Address]]]] = {}

    def find(self, name: str) -> Optional[Row]:
        """Return the port with this name, or `None`."""
        if name not in self._ports and not self._complete:
            (rows,) = native_rows(self._client, where(PORTS, "logical_port", name))
            self._ports[name] = rows[0] if rows else None
        return self._ports.get(name)

    def load(self) -> list[Row]:
        """Read and return all ports."""
        if not self._complete:
            (rows,) = native_rows(self._client, PORTS)
            self._ports.update((row["logical_port"], row) for row in rows)
            self._members = {}
            for row in rows:
                self._members.setdefault(row["datapath"], []).append(row)
            self._complete = True
        return [row for row in self._ports.values() if row]

    def port(self, name: str, option: str) -> Row:
        """Return the port with this name.

        :param option: the task option that has the name, for the message.
        :raises NotFound: the port does not exist.
        """
        row = self.find(name)
        if row is None:
            raise NotFound(
                f"the Southbound has no port {name!r}",
                option=option,
                remedy="check the spelling, or wait for ovn-northd with northbound.ovn.sync",
                table="Port_Binding",
                object=name,
            )
        return row

    def addresses(self, port: Row) -> list[Address]:
        """Return the addresses of a port.

        A virtual port has the MAC address of the parent that holds its IP address, or no address.
        """
        if port["type"] != "virtual":
            return addresses(
                {
                    "mac": [
                        self._dynamic.get(port["logical_port"], entry) if "dynamic" in entry.split() else entry
                        for entry in port["mac"]
                    ]
                }
            )
        parent = self.find(port["virtual_parent"] or "")
        found = self.addresses(parent) if parent else []
        return [Address(found[0].mac, str(netaddr.IPAddress(port["options"]["virtual-ip"])))] if found else []

    @cached_property
    def _dynamic(self) -> dict[str, str]:
        """The addresses that OVN has chosen, by port. The Southbound only has the word `dynamic`."""
        (rows,) = native_rows(self.northbound, DYNAMIC) if self.northbound else [[]]
        return {row["name"]: row["dynamic_addresses"] for row in rows}

    @cached_property
    def routes(self) -> dict[str, Routes]:
        """The routes that DHCP gives to hosts, by port."""
        return dhcp_routes(self.northbound)

    def datapath(self, uuid: str) -> tuple[str, str, Optional[str]]:
        """Return the name, the type (`switch` or `router`) and the Northbound uuid of a datapath."""
        if uuid not in self._datapaths:
            (rows,) = native_rows(self._client, DATAPATHS)
            self._datapaths = {row["_uuid"]: row for row in rows}
        row = self._datapaths.get(uuid)
        return datapath_of(row) if row else ("", "", None)

    def datapath_names(self) -> dict[str, tuple[str, str]]:
        """Return the name and type of every datapath by its Northbound uuid."""
        self.datapath("")
        names = {}
        for row in self._datapaths.values():
            name, kind, uuid = datapath_of(row)
            names[uuid or row["_uuid"]] = (name, kind)
        return names

    def members(self, datapath: str) -> list[Row]:
        """Return the ports of a datapath."""
        if datapath not in self._members:
            (rows,) = native_rows(self._client, where(PORTS, "datapath", ["uuid", datapath]))
            self._members[datapath] = rows
            self._ports.update((row["logical_port"], row) for row in rows)
        return self._members[datapath]

    def of_switch(self, name: str) -> list[Row]:
        """Return the ports of a switch.

        :raises NotFound: the switch does not exist.
        :raises Ambiguous: several switches have the name.
        """
        return self.members(datapath_uuid(self._client, "switch", name))

    def of_group(self, name: str) -> list[str]:
        """Return the names of the ports of a port group.

        :raises NotFound: the port group does not exist or is empty.
        """
        (rows,) = native_rows(self._client, GROUPS)
        # ovn-northd creates one group for each datapath, and prefixes its name with the tunnel key of the datapath
        mine = [
            row
            for row in rows
            if row["name"] == name
            or (row["name"].partition("_")[0].isdigit() and row["name"].partition("_")[2] == name)
        ]
        if not mine:
            raise NotFound(
                f"the Southbound has no port group {name!r} that contains ports",
                option="port_groups",
                table="Port_Group",
                object=name,
            )
        return sorted({port for row in mine for port in row["ports"]})

    def with_address(self, ip: str) -> list[Row]:
        """Return the ports of all switches that have the IP address, without router ports."""
        return [
            row
            for row in self.load()
            if self.datapath(row["datapath"])[1] == "switch"
            and any(address.ip == ip for address in self.addresses(row))
        ]

    @cached_property
    def mirrors(self) -> dict[str, str]:
        """The sink of each port of the type `mirror`.

        The host at the sink gets the packets of this port, whatever its ACLs say.
        """
        return {
            row["logical_port"]: row["mirror_port"]
            for row in self.load()
            if row["type"] == "mirror" and row["mirror_port"]
        }

    def mac(self, datapath: str, ip: str) -> Optional[str]:
        """Return the MAC address of the port that has the IP address, in this switch or one that is connected to it, or
        `None`.
        """
        if datapath not in self._macs:
            found = [
                address
                for switch in self._connected(datapath)
                for port in self.members(switch)
                for address in self.addresses(port)
            ]
            self._macs[datapath] = {address.ip: address.mac for address in reversed(found) if address.ip}
        return self._macs[datapath].get(ip)

    def routers(self, datapath: str) -> list[tuple[Row, list[Address]]]:
        """Return the router ports that a switch is connected to, with their addresses."""
        if datapath not in self._routers:
            peers = [row for switch in self._connected(datapath) for row in self.peers(switch)]
            self._routers[datapath] = [
                (row, addresses(row)) for row in peers if self.datapath(row["datapath"])[1] == "router"
            ]
        return self._routers[datapath]

    def disabled_routers(self, datapath: str) -> dict[str, list[Address]]:
        """Return the addresses that disabled routers have on a switch, by router.

        The Southbound lacks them, but hosts still use them.
        """
        found = (self._disabled.get(row["logical_port"]) for row in self.members(datapath)) if self._disabled else ()
        return dict(filter(None, found))

    @cached_property
    def _disabled(self) -> dict[str, tuple[str, list[Address]]]:
        """The name and the addresses of the disabled router behind a switch port."""
        routers = native_rows(self.northbound, _DISABLED)[0] if self.northbound else []
        if not routers or not self.northbound:
            return {}
        ports, peers = native_rows(self.northbound, *_ROUTER_PORTS)
        names = {uuid: row["name"] for row in routers for uuid in row["ports"]}
        own = {
            row["name"]: (names[row["_uuid"]], addresses({"mac": [" ".join([row["mac"], *row["networks"]])]}))
            for row in ports
            if row["_uuid"] in names
        }
        return {row["name"]: own[name] for row in peers if (name := row["options"].get("router-port")) in own}

    def _connected(self, datapath: str) -> list[str]:
        """Return the switch and those that are connected to it without a router."""
        return [
            *walk(
                [datapath],
                lambda switch: [
                    row["datapath"] for row in self.peers(switch) if self.datapath(row["datapath"])[1] == "switch"
                ],
            )
        ]

    def peers(self, datapath: str) -> list[Row]:
        """Return the ports of other datapaths to which the ports of this one are connected."""
        names = sorted(
            {row["options"].get("peer") for row in self.members(datapath) if row["type"] in ("patch", "l3gateway")}
            - {None}
        )
        self._load(names)
        return [row for name in names if (row := self._ports[name])]

    def _load(self, names: Iterable[str]) -> None:
        missing = [name for name in names if name not in self._ports]
        for name, rows in zip(
            missing,
            native_rows(self._client, *(where(PORTS, "logical_port", name) for name in missing)) if missing else (),
        ):
            self._ports[name] = rows[0] if rows else None
