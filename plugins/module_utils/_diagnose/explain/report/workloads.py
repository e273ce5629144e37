# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the addresses that the hosts on the path of a packet should have."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...._base.ovsdb.client import Select
from ...._ovn.graph.ports import Address, Network, Row
from ...._ovn.southbound.read import native_rows, where
from ..ends.internet import version_of
from ..path.connection import ConnectionPath

_DHCP = Select("Logical_Switch_Port", (), ("dhcpv4_options", "dhcpv6_options"))
_ADVERTISEMENTS = Select("Logical_Router_Port", (), ("ipv6_ra_configs",))


class _Gateway(NamedTuple):
    """A router port, and its address in the subnet of a host."""

    port: str
    address: Address


def host_results(path: ConnectionPath) -> dict[str, Row]:
    """Return the result `hosts`: the next hops, the receivers and the sender, by port."""
    hosts = {}
    for workload in path.targets.workloads:
        if workload.port:
            hosts[workload.port] = _host(path.network, workload.port, workload.address, workload.mac)

    packet = path.trace.packet
    for name in (path.sender.name, path.sender.virtual_parent):
        if name:
            hosts[name] = _host(path.network, name, packet.source, packet.source_mac, packet.destination_mac)
    return hosts


def _host(network: Network, name: str, ip: str, mac: Optional[str], router_mac: Optional[str] = None) -> Row:
    """Return a host.

    :param router_mac: that of the router port which it uses, if its switch has several.
    """
    port = network.port(name, "to")
    gateway = _gateway(network, port["datapath"], ip, router_mac)
    return {
        "mac": mac,
        "address": ip,
        "network": str(gateway.address.network.cidr) if gateway else None,
        "gateway": gateway.address.ip if gateway else None,
        "gateway_mac": gateway.address.mac if gateway else None,
        "dhcp": _is_configured(network, name, gateway, version_of(ip)),
        "parent": port["parent_port"],
        "vlan": port["tag"] if port["parent_port"] else None,
    }


def _gateway(network: Network, switch: str, ip: str, router_mac: Optional[str]) -> Optional[_Gateway]:
    """Return a router port in the subnet of an address, if possible the one with a MAC address."""
    gateways = []
    for router_port, addresses in network.routers(switch):
        gateways += [_Gateway(router_port["logical_port"], address) for address in addresses if address.is_neighbor(ip)]
    return min(gateways, key=lambda gateway: gateway.address.mac != router_mac, default=None)


def _is_configured(network: Network, port: str, gateway: Optional[_Gateway], version: int) -> Optional[bool]:
    """Return whether OVN tells a host its addresses or routes; `None` without the Northbound."""
    if network.northbound is None:
        return None
    (ports,) = native_rows(network.northbound, where(_DHCP, "name", port))
    if any(row[f"dhcpv{version}_options"] for row in ports):
        return True
    if gateway is None or version != 6:
        return False
    (router_ports,) = native_rows(network.northbound, where(_ADVERTISEMENTS, "name", gateway.port))
    return any("address_mode" in row["ipv6_ra_configs"] for row in router_ports)
