# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of `other_config` of switches and `options` of switch ports, as ovn-nb(5) describes them."""

from __future__ import annotations

import ipaddress
from contextlib import suppress

from . import dhcp_values, syntax
from .forms import ListOf, Number, Words
from .keys import BOOLEAN, COUNT, DATAPATH_KEY, NAMES, PORT_KEY, SECONDS, Addition, Key, device

RATE = Number(0, 2**64 - 1, "a number of bits per second")
QINQ = (Addition(r"(?i)802\.1ad", "802.11ad works in all releases; without a backport, 802.1ad", "24.03"),)


def subnet(text: str) -> str:
    network = syntax.cidr(text)
    if ":" in network or network.endswith("/32"):
        raise ValueError(f'"{text}" must be an IPv4 network, such as 10.1.0.0/24')
    return network


def excluded(text: str) -> str:
    bounds = [syntax.ipv4(bound) for bound in text.split("..")]
    if len(bounds) > 2:
        raise ValueError(f'"{text}" must be an address or a range, such as 10.1.0.2..10.1.0.9')
    return "..".join(bounds)


def outside_subnet(network_text: str, excluded_texts: str) -> str:
    """Return the first excluded address or range that does not overlap the subnet; empty if there is none."""
    with suppress(ValueError):  # others may have written anything
        network = ipaddress.IPv4Network(network_text, strict=False)
        for part in excluded_texts.split():
            first, _dots, last = part.partition("..")
            if ipaddress.IPv4Address(last or first) < network[0] or ipaddress.IPv4Address(first) > network[-1]:
                return part
    return ""


def ipv6_prefix(text: str) -> str:
    address, slash, length = text.partition("/")
    if ":" not in address or (slash and length != "64"):
        raise ValueError(f'"{text}" must be an IPv6 network of 64 bits, such as 2001:db8:1::')
    return syntax.ip(address)


def nat_addresses(text: str) -> str:
    return text if text in ("", "router") else syntax.port_security(text)


def arp_proxy(text: str) -> str:
    words = text.replace(",", " ").split()
    mac = [syntax.mac(word) for word in words[:1] if syntax.is_mac(word)]
    return " ".join([*mac, *(syntax.interface(word) if "/" in word else syntax.ip(word) for word in words[len(mac) :])])


SWITCH = {
    # addresses that ovn-northd assigns
    "subnet": Key(subnet),
    "exclude_ips": Key(ListOf(excluded, " ")),
    "ipv6_prefix": Key(ipv6_prefix),
    "mac_only": Key(BOOLEAN),
    # multicast
    "mcast_snoop": Key(BOOLEAN),
    "mcast_querier": Key(BOOLEAN),
    "mcast_flood_unregistered": Key(BOOLEAN),
    "mcast_table_size": Key(Number(1, 32766)),
    "mcast_idle_timeout": Key(Number(15, 3600, "a number of seconds")),
    "mcast_query_interval": Key(Number(1, 3600, "a number of seconds")),
    "mcast_query_max_response": Key(Number(1, 10, "a number of seconds")),
    "mcast_eth_src": Key(syntax.mac),
    "mcast_ip4_src": Key(syntax.ipv4),
    "mcast_ip6_src": Key(syntax.ipv6),
    # forwarding
    "vlan-passthru": Key(BOOLEAN),
    "broadcast-arps-to-all-routers": Key(BOOLEAN, "23.06"),
    "fdb_age_threshold": Key(SECONDS, "23.09"),
    "ct-zone-limit": Key(COUNT, "24.09"),
    "dhcp_relay_port": Key(since="24.09"),
    "enable-stateless-acl-with-lb": Key(BOOLEAN, "25.09"),
    "requested-tnl-key": Key(DATAPATH_KEY),
    # EVPN
    "dynamic-routing-vni": Key(Number(0, 2**24 - 1), "25.09"),
    "dynamic-routing-redistribute": Key(
        ListOf(Words("fdb", "ip", "nat")),
        "25.09",
        additions=(Addition("ip", "ip", "26.03"), Addition("nat", "nat", "26.09")),
    ),
    "dynamic-routing-fdb-prefer-local": Key(BOOLEAN, "25.09"),
    "dynamic-routing-arp-prefer-local": Key(BOOLEAN, "26.03", until="26.03"),
    "dynamic-routing-bridge-ifname": Key(device, "26.03"),
    "dynamic-routing-vxlan-ifname": Key(ListOf(device), "26.03"),
    "dynamic-routing-advertise-ifname": Key(device, "26.03"),
}

SWITCH_PORT = {
    # ports of the type router
    "router-port": Key(),
    "nat-addresses": Key(nat_addresses),
    "exclude-lb-vips-from-garp": Key(BOOLEAN),
    "exclude-router-ips-from-garp": Key(BOOLEAN, "25.09"),
    "arp_proxy": Key(arp_proxy, additions=(Addition("[:/]", "a MAC address, a network or IPv6", "23.06"),)),
    "enable_router_port_acl": Key(BOOLEAN, "24.03"),
    # ports of the types localnet, l2gateway and vtep
    "network_name": Key(),
    "ethtype": Key(Words("802.1q", "802.1ad", "802.11q", "802.11ad", any_case=True), additions=QINQ),
    "localnet_learn_fdb": Key(BOOLEAN, "22.09"),
    "l2gateway-chassis": Key(),
    "vtep-physical-switch": Key(),
    "vtep-logical-switch": Key(),
    # ports of the type virtual
    "virtual-ip": Key(syntax.ip),
    "virtual-parents": Key(NAMES),
    # ports of workloads
    "requested-chassis": Key(ListOf(str), additions=(Addition(",", "a list", "22.06"),)),
    "activation-strategy": Key(
        ListOf(Words("rarp", "garp", "na")), "22.06", additions=(Addition("garp|na", "garp or na", "25.09"),)
    ),
    "iface-id-ver": Key(),
    "qos_min_rate": Key(RATE),
    "qos_max_rate": Key(RATE),
    "qos_burst": Key(Number(0, 2**64 - 1, "a number of bits")),
    "hostname": Key(dhcp_values.string),
    "vif-plug-type": Key(),
    "vif-plug-mtu-request": Key(Number(0, 65535, "a number of bytes")),
    "vif-plug:*": Key(),
    "force_fdb_lookup": Key(BOOLEAN, "24.09"),
    "pkt_clone_type": Key(Words("mc_unknown", any_case=True), "24.09"),
    "disable_arp_nd_rsp": Key(BOOLEAN, "24.09"),
    "disable_garp_rarp": Key(BOOLEAN, "24.09"),
    "ct-zone-limit": Key(COUNT, "24.09"),
    "lsp_learn_mac": Key(BOOLEAN, "26.03", "26.03"),
    "lsp_learn_fdb": Key(BOOLEAN, "26.03"),
    "receive_multicast": Key(BOOLEAN, "26.03"),
    "is-nf": Key(BOOLEAN, "26.03"),
    "nf-linked-port": Key(since="26.03"),
    # all ports
    "mcast_flood": Key(BOOLEAN),
    "mcast_flood_reports": Key(BOOLEAN),
    "requested-tnl-key": Key(PORT_KEY),
    "requested-encap-ip": Key(syntax.ip, "26.09"),
    "dynamic-routing-advertise": Key(BOOLEAN, "26.09"),
}
