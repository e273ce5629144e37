# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the addresses that the hosts on the path of a packet should have."""

from __future__ import annotations

from typing import Optional

from ..._base.ovsdb.client import Select
from ..._ovn.graph.ports import Network
from ..._ovn.southbound.read import native_rows, where
from .hops import BACKENDS, Row, Way

_DHCP = Select("Logical_Switch_Port", (), ("dhcpv4_options", "dhcpv6_options"))
_ADVERTISEMENTS = Select("Logical_Router_Port", (), ("ipv6_ra_configs",))


def hosts(way: Way) -> dict[str, Row]:
    """Return the hosts of the sender, the next hops and the receivers, by port."""
    packet = way.traced["packet"]
    found = {
        one.port: _host(way.network, one.port, one.address, one.mac)
        for one in (*way.meant.via, *way.meant.receivers[:BACKENDS])
        if one.port
    }
    senders = filter(None, [way.sender, way.ports[way.sender]["virtual_parent"]])
    return found | {
        name: _host(way.network, name, packet["source"], packet["source_mac"], packet["destination_mac"])
        for name in senders
    }


def _host(network: Network, name: str, address: str, mac: Optional[str], router_mac: Optional[str] = None) -> Row:
    """Return a host.

    :param router_mac: that of the router port which it uses, if its switch has several.
    """
    port = network.port(name, "to")
    near = [
        (row["logical_port"], own)
        for row, some in network.routers(port["datapath"])
        for own in some
        if own.is_neighbor(address)
    ]
    router, gateway = min(near, key=lambda one: one[1].mac != router_mac, default=(None, None))
    return {
        "mac": mac,
        "address": address,
        "network": str(gateway.network.cidr) if gateway else None,
        "gateway": gateway.ip if gateway else None,
        "gateway_mac": gateway.mac if gateway else None,
        "dhcp": _is_configured(network, name, router, 6 if ":" in address else 4),
        "parent": port["parent_port"],
        "vlan": port["tag"] if port["parent_port"] else None,
    }


def _is_configured(network: Network, port: str, router: Optional[str], version: int) -> Optional[bool]:
    """Return whether OVN tells a host its addresses or routes; `None` without the Northbound."""
    if network.northbound is None:
        return None
    routers = [where(_ADVERTISEMENTS, "name", router)] if router and version == 6 else []
    own, *others = native_rows(network.northbound, where(_DHCP, "name", port), *routers)
    return any(row[f"dhcpv{version}_options"] for row in own) or any(
        "address_mode" in row["ipv6_ra_configs"] for rows in others for row in rows
    )
