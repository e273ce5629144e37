# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What configures the guests of a subnet: DHCP, DHCPv6 and router advertisements. Pure."""

from __future__ import annotations

from ...._base.addresses import text_of, version_of
from ...._ovn.tables.releases import Version
from ...._ovn.tables.safe_defaults import only_safe
from ..definition.model import Dhcp, Subnet


def dhcpv4_options(subnet: Subnet, dhcp: Dhcp, server_mac: str, mtu: int) -> dict[str, str]:
    """Return the options of the DHCP server."""
    options = {
        "server_id": text_of(subnet.gateways[4]),
        "server_mac": server_mac,
        "lease_time": str(dhcp.lease_time),
        "mtu": str(mtu),
        "domain_name": f'"{subnet.domain}"',
    }
    if 4 in subnet.next_hops:
        options["router"] = text_of(subnet.next_hops[4])
    return {**options, **_dns_option(subnet, 4), **dict(dhcp.boot)}


def dhcpv6_options(subnet: Subnet, server_mac: str) -> dict[str, str]:
    """Return the options of the DHCPv6 server."""
    options = {"server_id": server_mac}
    if "." not in subnet.domain:  # OVN sends any domain as one label here. Router advertisements have the right one.
        options["domain_search"] = f'"{subnet.domain}"'
    return {**options, **_dns_option(subnet, 6)}


def router_advertisements(subnet: Subnet, dhcp: Dhcp, mtu: int, release: Version) -> dict[str, str]:
    """Return `ipv6_ra_configs` of the router's port."""
    settings = {"address_mode": "dhcpv6_stateful", "send_periodic": "true", "mtu": str(mtu), "dnssl": subnet.domain}
    if servers := _dns_servers(subnet, 6):
        settings["rdnss"] = servers[0]  # without a server, dhcpcd ignores the domain
    if subnet.isolated or not dhcp.has_default_route:  # OVN cannot advertise a prefix without a default route
        settings["router_preference"] = "LOW"
    return only_safe(settings, release)


def _dns_servers(subnet: Subnet, version: int) -> list[str]:
    return [text_of(server) for server in subnet.dns if version_of(server) == version]


def _dns_option(subnet: Subnet, version: int) -> dict[str, str]:
    servers = _dns_servers(subnet, version)
    if not servers:
        return {}
    if len(servers) == 1:
        return {"dns_server": servers[0]}
    return {"dns_server": "{" + ", ".join(servers) + "}"}
