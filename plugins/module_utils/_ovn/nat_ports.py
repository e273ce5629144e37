# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the gateway port at which a NAT rule applies, as ovn-northd does."""

from __future__ import annotations

from collections.abc import Container
from contextlib import suppress
from ipaddress import ip_interface
from typing import Optional

from .._base.ovsdb.view import Row
from .relations import GATEWAY_COLUMNS, is_gateway_port

ROUTER_COLUMNS = {
    "Logical_Router": ("ports", "options", "enabled"),
    "Logical_Router_Port": ("name", "networks", *GATEWAY_COLUMNS),
}


def gateway_ports(router: Row, removed: Container[str] = ()) -> list[Row]:
    """Return the distributed gateway ports of a router. One that is bound to a chassis as a whole has none."""
    return [port for port in router.ports if port.uuid not in removed and is_gateway_port(port, router)]


def port_with_network_of(ports: list[Row], address: str) -> Optional[Row]:
    """Return the first router port with a network that contains an address."""
    for port in ports:
        for network in port.networks:
            with suppress(ValueError):  # OVN ignores it as well
                if ip_interface(address).ip in ip_interface(network).network:
                    return port
    return None


def are_at_different_ports(gateways: list[Row], external_ip: str, other_external_ip: str) -> bool:
    """Return whether the external addresses of two rules without `gateway_port` select different gateway ports."""
    port = port_with_network_of(gateways, external_ip)
    other_port = port_with_network_of(gateways, other_external_ip)
    return port is not None and other_port is not None and port is not other_port
