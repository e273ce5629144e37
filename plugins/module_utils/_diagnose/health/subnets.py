# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read from the Northbound which MTU each subnet gives its workloads, and which of its links are disabled."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..._ovn import marks
from ..._ovn.graph.ports import Row
from ..._ovn.network.row_marks import subnet_marks
from ..._ovn.southbound.read import by_uuid, native_rows
from .records import DisabledLink, SubnetMtu

_SWITCHES = Select("Logical_Switch", (), ("name", "ports", "external_ids"))
_PORTS = Select(
    "Logical_Switch_Port", (), ("_uuid", "name", "type", "enabled", "options", "dhcpv4_options", "external_ids")
)
_ROUTERS = Select("Logical_Router", (), ("_uuid", "name", "ports", "enabled"))
_ROUTER_PORTS = Select("Logical_Router_Port", (), ("_uuid", "name", "enabled", "peer", "ipv6_ra_configs"))
_DHCP = Select("DHCP_Options", (), ("_uuid", "options"))
_TO_PHYSICAL_NETWORK = ("localnet", "l2gateway", "vtep")  # types of ports


class SiteSubnets:
    """The switches of a site, with their routers."""

    def __init__(self, northbound: Client) -> None:
        rows = native_rows(northbound, _SWITCHES, _PORTS, _ROUTERS, _ROUTER_PORTS, _DHCP)
        self._switches, ports, self._routers, router_ports, dhcp = rows
        self._ports = by_uuid(ports)
        self._dhcp = by_uuid(dhcp)
        self._router_ports = {port["name"]: port for port in router_ports}
        names = {port["_uuid"]: port["name"] for port in router_ports}
        self._router_of = {names[uuid]: router for router in self._routers for uuid in router["ports"]}

    def mtus(self) -> Iterator[SubnetMtu]:
        """Yield the switches that have workloads, tell them an MTU, and are not part of a physical network."""
        for switch in self._switches:
            ports = self._ports_of(switch)
            types = {port["type"] for port in ports}
            if "localnet" in types or "" not in types:
                continue
            sizes = [int(text) for port in ports for text in self._given_mtus(port) if text.isdecimal()]
            if sizes:
                yield SubnetMtu(self._title(switch), max(sizes), bool(subnet_marks(switch["external_ids"])))

    def _given_mtus(self, port: Row) -> Iterator[str]:
        yield port["external_ids"].get(marks.MTU, "")  # for drivers that use no DHCP
        if dhcp := self._dhcp.get(port["dhcpv4_options"]):
            yield dhcp["options"].get("mtu", "")
        router_port = self._router_ports.get(port["options"].get("router-port"))
        if router_port and "address_mode" in router_port["ipv6_ra_configs"]:
            yield router_port["ipv6_ra_configs"].get("mtu", "")

    def disabled_links(self) -> Iterator[DisabledLink]:
        """Yield what is disabled. A port without another end, such as one that waits for a peer, cuts nothing off."""
        for router in self._routers:
            if router["enabled"] is False and router["ports"]:
                effect = "its subnets reach neither each other nor the outside through it"
                yield DisabledLink(_ROUTERS.table, router["name"] or router["_uuid"], effect)
        for switch in self._switches:
            for port in self._ports_of(switch):
                yield from self._disabled_ends(switch, port)
        for name, port in self._router_ports.items():
            if port["enabled"] is False and port["peer"] in self._router_of:
                effect = f"{self._router_title(name)} is cut off from {self._router_title(port['peer'])}"
                yield DisabledLink(_ROUTER_PORTS.table, name, effect)

    def _disabled_ends(self, switch: Row, port: Row) -> Iterator[DisabledLink]:
        if port["type"] in _TO_PHYSICAL_NETWORK and port["enabled"] is False:
            effect = f"{_own_title(switch)} is cut off from its physical network"
            yield DisabledLink(_PORTS.table, port["name"], effect)
        router_port = self._router_ports.get(port["options"].get("router-port"))
        if port["type"] != "router" or router_port is None:
            return
        for table, end in ((_PORTS.table, port), (_ROUTER_PORTS.table, router_port)):
            if end["enabled"] is False:
                effect = f"{self._title(switch)} is cut off from {self._router_title(router_port['name'])}"
                yield DisabledLink(table, end["name"], effect)

    def _ports_of(self, switch: Row) -> list[Row]:
        return [self._ports[uuid] for uuid in switch["ports"]]

    def _router_title(self, port: str) -> str:
        return f"the router {self._router_of[port]['name']}"

    def _title(self, switch: Row) -> str:
        localnets = [port for port in self._ports_of(switch) if port["type"] == "localnet"]
        networks = sorted(port["options"].get("network_name", "") for port in localnets)
        return f"the physical network {few(networks)}" if networks else _own_title(switch)


def _own_title(switch: Row) -> str:
    subnet = subnet_marks(switch["external_ids"])
    if subnet and subnet.network:
        return f"the subnet {subnet.name} of {subnet.network}"
    return f"the switch {switch['name']}"
