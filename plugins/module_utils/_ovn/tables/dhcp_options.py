# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DHCP_Options, and the format of DHCP options."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import dhcp_values as types
from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow
from .keys import BOOLEAN, Key
from .named import NAME

DHCPV6 = {
    "server_id": Key(types.server_id),
    "dns_server": Key(types.addresses),
    "bootfile_name": Key(types.string, "23.06"),
    "bootfile_name_alt": Key(types.string, "23.06"),
    "domain_search": Key(types.domains),
    "fqdn": Key(types.string, "23.09"),
    "dhcpv6_stateless": Key(BOOLEAN),
}
DHCPV4 = {
    "server_id": Key(types.server_id),
    "dns_server": Key(types.addresses),
    "bootfile_name": Key(types.string),
    "bootfile_name_alt": Key(types.string),
    "server_mac": Key(syntax.mac),
    "lease_time": Key(types.seconds),
    "T1": Key(types.seconds),
    "T2": Key(types.seconds),
    # the network of the client
    "netmask": Key(syntax.ipv4),
    "broadcast_address": Key(syntax.ipv4),
    "mtu": Key(types.mtu),
    "router": Key(types.ipv4_addresses),
    "router_discovery": Key(types.flag),
    "router_solicitation": Key(types.ipv4_addresses),
    "classless_static_route": Key(types.routes),
    "ms_classless_static_route": Key(types.routes),
    "policy_filter": Key(types.ipv4_addresses),
    "ip_forward_enable": Key(types.flag),
    "ethernet_encap": Key(types.flag),
    "default_ttl": Key(types.uint8),
    "tcp_ttl": Key(types.uint8),
    "tcp_keepalive_interval": Key(types.uint32),
    "arp_cache_timeout": Key(types.uint32),
    # names
    "hostname": Key(types.string),
    "domain_name": Key(types.string),
    "domain_search_list": Key(types.domains),
    # servers
    "log_server": Key(types.ipv4_addresses),
    "lpr_server": Key(types.ipv4_addresses),
    "swap_server": Key(types.ipv4_addresses),
    "nis_server": Key(types.ipv4_addresses),
    "ntp_server": Key(types.ipv4_addresses),
    "netbios_name_server": Key(types.ipv4_addresses),
    "netbios_node_type": Key(types.uint8),
    "next_server": Key(syntax.ipv4),
    "tftp_server": Key(types.host),
    "tftp_server_address": Key(types.ipv4_addresses),
    "path_prefix": Key(types.string),
    "wpad": Key(types.string),
}


def missing_options(cidr: str, options: Mapping[str, Any]) -> list[str]:
    """Return the missing options without which OVN does not answer requests."""
    needed = ("server_id",) if ":" in cidr else ("server_id", "server_mac", "lease_time")
    return [key for key in needed if not options.get(key)]


def _prepare_dhcp_options(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    options = desired.get("options")
    cidr = desired.get("cidr") or (current or {}).get("cidr")
    if (
        current and cidr and (":" in cidr) != (":" in current["cidr"])
    ):  # the existing options must suit the new IP version
        options = {**current["options"], **(options or {})}
    if not options or not cidr:
        return
    _refuse_other_family(cidr, options)
    _check_required(cidr, {**(current or {}).get("options", {}), **options})


def _refuse_other_family(cidr: str, options: Mapping[str, Any]) -> None:
    """Refuse options of DHCPv4 for an IPv6 network, and the reverse."""
    if ":" in cidr:
        version = "DHCPv6"
        foreign = DHCPV4.keys() - DHCPV6.keys()
    else:
        version = "DHCPv4"
        foreign = DHCPV6.keys() - DHCPV4.keys()
    wrong = [key for key, value in options.items() if value is not None and key in foreign]
    if wrong:
        raise InvalidRow(
            f"{', '.join(wrong)}: not an option of {version}, so OVN would not answer any request",
            option="options",
            remedy="remove it",
        )


def _check_required(cidr: str, merged: Mapping[str, Any]) -> None:
    """Check the options that the row has after the task."""
    missing = missing_options(cidr, merged)
    if missing:
        raise InvalidRow(
            f"{', '.join(missing)}: required for {cidr}, otherwise OVN does not answer DHCP requests", option="options"
        )
    if (":" in merged["server_id"]) != (":" in cidr):
        kind = "a MAC" if ":" in cidr else "an IPv4"
        raise InvalidRow(f"server_id: must be {kind} address for {cidr}, not {merged['server_id']}", option="options")
    servers = merged.get("dns_server")
    if servers and "^" not in servers and (":" in servers) != (":" in cidr):
        raise InvalidRow(f"dns_server: must have the address family of {cidr}, not {servers}", option="options")


def _newer_dhcp_options(desired: dict[str, Any], current: dict[str, Any]) -> tuple[str, str] | None:
    """Return an option of DHCPv6 that older releases cannot read. They would not answer any request."""
    options = {key: value for key, value in desired.get("options", {}).items() if value is not None}
    if ":" not in desired.get("cidr", current.get("cidr", "")):
        return None
    since, newest = max((DHCPV6[key].since, key) for key in {"server_id", *options} if key in DHCPV6)
    if since <= "23.03":
        return None
    return f"options: {newest} of DHCPv6", since


DHCP_OPTIONS = Entity(
    table="DHCP_Options",
    identity=("name",),
    columns=(
        NAME,
        Column("cidr", check=syntax.cidr, required=True),
        Column("options", "dict", keys={**DHCPV6, **DHCPV4}),
        EXTERNAL_IDS,
    ),
    prepare=_prepare_dhcp_options,
    newer=_newer_dhcp_options,
)
