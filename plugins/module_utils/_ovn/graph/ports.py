# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of a network in the Southbound: their addresses, and the routers that their switches are connected to."""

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
from ..network.peer_consents import PeerConsent, consents_of
from ..southbound.ports import DATAPATHS, UNKNOWN_DATAPATH, DatapathInfo, datapath_of, datapath_uuid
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
        if self.ip is None:
            return None
        return 6 if ":" in self.ip else 4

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
    return _parse_addresses(port["mac"])


def _parse_addresses(entries: Iterable[str]) -> list[Address]:
    """Return the addresses in texts that consist of a MAC address and IP addresses."""
    parsed = []
    for entry in map(parse_entry, entries):
        if not entry.mac:
            continue
        if not entry.ips:
            parsed.append(Address(entry.mac, None))
        for ip in entry.ips:
            network = None if ip.length is None else netaddr.IPNetwork(ip.interface)
            parsed.append(Address(entry.mac, ip.address, network))
    return parsed


def _is_group_named(southbound_name: str, name: str) -> bool:
    """Whether a port group of the Southbound has a name, or belongs to the Northbound group with this name."""
    # ovn-northd creates one group for each datapath, and prefixes its name with the tunnel key of the datapath
    tunnel_key, _underscore, rest = southbound_name.partition("_")
    return southbound_name == name or (tunnel_key.isdigit() and rest == name)


class Network:
    """Port bindings and datapaths. Each is read once, when it is first needed.

    :param northbound: has the addresses that OVN has chosen, and the rows without flows; `None` if they do not matter.
    """

    def __init__(self, client: Client, northbound: Optional[Client] = None) -> None:
        self.southbound = client
        self.northbound = northbound
        self._ports: dict[str, Optional[Row]] = {}
        self._complete = False  # whether all ports have been read
        self._datapaths: dict[str, Row] = {}
        self._members: dict[str, list[Row]] = {}
        self._macs: dict[str, dict[str, str]] = {}
        self._routers: dict[str, list[tuple[Row, list[Address]]]] = {}

    def find(self, name: str) -> Optional[Row]:
        """Return the port with this name, or `None`."""
        if name not in self._ports and not self._complete:
            (rows,) = native_rows(self.southbound, where(PORTS, "logical_port", name))
            self._ports[name] = rows[0] if rows else None
        return self._ports.get(name)

    def load(self) -> list[Row]:
        """Read and return all ports."""
        if not self._complete:
            (rows,) = native_rows(self.southbound, PORTS)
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
        if port["type"] == "virtual":
            return self._virtual_addresses(port)
        return _parse_addresses(self.entries(port))

    def entries(self, port: Row) -> list[str]:
        """Return the `mac` column of a port binding, with the assigned addresses in place of `dynamic`."""
        entries = []
        for entry in port["mac"]:
            if "dynamic" in entry.split():
                entries.append(self._dynamic.get(port["logical_port"], entry))
            else:
                entries.append(entry)
        return entries

    def _virtual_addresses(self, port: Row) -> list[Address]:
        parent = self.find(port["virtual_parent"] or "")
        of_parent = self.addresses(parent) if parent else []
        if not of_parent:
            return []
        return [Address(of_parent[0].mac, str(netaddr.IPAddress(port["options"]["virtual-ip"])))]

    @cached_property
    def _dynamic(self) -> dict[str, str]:
        """The addresses that OVN has chosen, by port. The Southbound only has the word `dynamic`."""
        if not self.northbound:
            return {}
        (rows,) = native_rows(self.northbound, DYNAMIC)
        return {row["name"]: row["dynamic_addresses"] for row in rows}

    @cached_property
    def port_security(self) -> dict[str, list[str]]:
        """The column `port_security` of each port that has a value."""
        if not self.northbound:
            return {}
        (rows,) = native_rows(self.northbound, SECURED)
        return {row["name"]: row["port_security"] for row in rows}

    @cached_property
    def routes(self) -> dict[str, Routes]:
        """The routes that DHCP gives to hosts, by port."""
        return dhcp_routes(self.northbound)

    @cached_property
    def peer_ports(self) -> dict[str, PeerConsent]:
        """The router ports of the links between peers, by name."""
        if self.northbound is None:
            return {}
        with_peer = Select("Logical_Router_Port", (("peer", "!=", ["set", []]),), ("name", "external_ids"))
        (rows,) = native_rows(self.northbound, with_peer)
        return {consent.port: consent for consent in consents_of(rows).values()}

    def datapath(self, uuid: str) -> DatapathInfo:
        """Return the name, the type (`switch` or `router`) and the Northbound uuid of a datapath."""
        if uuid not in self._datapaths:
            (rows,) = native_rows(self.southbound, DATAPATHS)
            self._datapaths = {row["_uuid"]: row for row in rows}
        row = self._datapaths.get(uuid)
        return datapath_of(row) if row else UNKNOWN_DATAPATH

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
            (rows,) = native_rows(self.southbound, where(PORTS, "datapath", ["uuid", datapath]))
            self._members[datapath] = rows
            self._ports.update((row["logical_port"], row) for row in rows)
        return self._members[datapath]

    def of_switch(self, name: str) -> list[Row]:
        """Return the ports of a switch.

        :raises NotFound: the switch does not exist.
        :raises Ambiguous: several switches have the name.
        """
        return self.members(datapath_uuid(self.southbound, "switch", name))

    def of_group(self, name: str) -> list[str]:
        """Return the names of the ports of a port group.

        :raises NotFound: the port group does not exist or is empty.
        """
        (rows,) = native_rows(self.southbound, GROUPS)
        groups = [row for row in rows if _is_group_named(row["name"], name)]
        if not groups:
            raise NotFound(
                f"the Southbound has no port group {name!r} that contains ports",
                option="port_groups",
                table="Port_Group",
                object=name,
            )
        ports = set()
        for group in groups:
            ports.update(group["ports"])
        return sorted(ports)

    def with_address(self, ip: str) -> list[Row]:
        """Return the ports of all switches that have the IP address, without router ports."""
        ports = []
        for port in self.load():
            if self._is_in(port, "switch") and any(address.ip == ip for address in self.addresses(port)):
                ports.append(port)
        return ports

    def _is_in(self, port: Row, kind: str) -> bool:
        """Whether a port belongs to a `switch` or `router`."""
        return self.datapath(port["datapath"]).kind == kind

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
        """Return the MAC address of the first port with an IP address, in a switch or those connected to it."""
        if datapath not in self._macs:
            macs: dict[str, str] = {}
            for switch in self._connected(datapath):
                for port in self.members(switch):
                    for address in self.addresses(port):
                        if address.ip:
                            macs.setdefault(address.ip, address.mac)
            self._macs[datapath] = macs
        return self._macs[datapath].get(ip)

    def routers(self, datapath: str) -> list[tuple[Row, list[Address]]]:
        """Return the router ports that a switch is connected to, with their addresses."""
        if datapath not in self._routers:
            peers = []
            for switch in self._connected(datapath):
                peers += self.peers(switch)
            self._routers[datapath] = [(peer, addresses(peer)) for peer in peers if self._is_in(peer, "router")]
        return self._routers[datapath]

    def disabled_routers(self, datapath: str) -> dict[str, list[Address]]:
        """Return the addresses that disabled routers have on a switch, by router.

        The Southbound lacks them, but hosts still use them.
        """
        if not self._disabled:
            return {}
        by_router = {}
        for port in self.members(datapath):
            if port["logical_port"] in self._disabled:
                router, router_addresses = self._disabled[port["logical_port"]]
                by_router[router] = router_addresses
        return by_router

    @cached_property
    def _disabled(self) -> dict[str, tuple[str, list[Address]]]:
        """The name and the addresses of the disabled router behind a switch port."""
        if not self.northbound:
            return {}
        (routers,) = native_rows(self.northbound, _DISABLED)
        if not routers:
            return {}
        router_names: dict[str, str] = {}  # by the uuid of a port
        for router in routers:
            router_names.update((uuid, router["name"]) for uuid in router["ports"])

        router_ports, switch_ports = native_rows(self.northbound, *_ROUTER_PORTS)
        by_router_port = {}
        for port in router_ports:
            if port["_uuid"] in router_names:
                entry = " ".join([port["mac"], *port["networks"]])
                by_router_port[port["name"]] = router_names[port["_uuid"]], _parse_addresses([entry])

        by_switch_port = {}
        for port in switch_ports:
            peer = port["options"].get("router-port")
            if peer in by_router_port:
                by_switch_port[port["name"]] = by_router_port[peer]
        return by_switch_port

    def _connected(self, datapath: str) -> list[str]:
        """Return the switch and those that are connected to it without a router."""

        def neighbors(switch: str) -> list[str]:
            return [peer["datapath"] for peer in self.peers(switch) if self._is_in(peer, "switch")]

        return list(walk([datapath], neighbors))

    def peers(self, datapath: str) -> list[Row]:
        """Return the ports of other datapaths to which the ports of this one are connected."""
        links = [port for port in self.members(datapath) if port["type"] in ("patch", "l3gateway")]
        names = sorted({port["options"]["peer"] for port in links if "peer" in port["options"]})
        self._load(names)
        return [row for name in names if (row := self._ports[name])]

    def _load(self, names: Iterable[str]) -> None:
        missing = [name for name in names if name not in self._ports]
        if not missing:
            return
        selects = [where(PORTS, "logical_port", name) for name in missing]
        for name, rows in zip(missing, native_rows(self.southbound, *selects)):
            self._ports[name] = rows[0] if rows else None
