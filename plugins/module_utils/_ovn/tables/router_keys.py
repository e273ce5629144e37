# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of the maps of routers, their ports, routes, policies and NAT rules, as ovn-nb(5) describes them."""

from __future__ import annotations

import re

from . import syntax
from .forms import ListOf, Number, Words
from .keys import BOOLEAN, COUNT, DATAPATH_KEY, PORT_KEY, PREFIXES, SECONDS, Addition, Key, device, two_addresses

MARK = Number(0, 2**32 - 1)
REDISTRIBUTE = Key(
    ListOf(Words("connected", "connected-as-host", "static", "nat", "lb", "hub-spoke")),
    "25.03",
    additions=(Addition("hub-spoke", "hub-spoke", "26.09"),),
)


def force_snat_ip(text: str) -> str:
    return text if text == "router_ip" else two_addresses(text)


def age(text: str) -> str:
    prefix, colon, seconds = text.strip().rpartition(":")
    return f"{syntax.cidr(prefix)}{colon}{SECONDS(seconds)}" if colon else SECONDS(seconds)


def route_info(text: str) -> str:
    route = re.fullmatch(r"(HIGH|MEDIUM|LOW)-(\S+:\S*/\d+)", text)
    if not route:
        raise ValueError(f'"{text}" must be a preference and an IPv6 network, such as HIGH-2001:db8::/48')
    return f"{route[1]}-{syntax.cidr(route[2])}"


ROUTER = {
    "chassis": Key(),
    "dnat_force_snat_ip": Key(two_addresses),
    "lb_force_snat_ip": Key(force_snat_ip),
    "mcast_relay": Key(BOOLEAN),
    "dynamic_neigh_routers": Key(BOOLEAN),
    "always_learn_from_arp_request": Key(BOOLEAN),
    "requested-tnl-key": Key(DATAPATH_KEY),
    "snat-ct-zone": Key(Number(0, 65535)),
    "mac_binding_age_threshold": Key(ListOf(age, ";"), "22.09", additions=(Addition("[:;]", "a network", "24.03"),)),
    "disable_garp_rarp": Key(BOOLEAN, "24.03"),
    "ct-zone-limit": Key(COUNT, "24.09"),
    "ct-commit-all": Key(BOOLEAN, "25.03"),
    "dynamic-routing": Key(BOOLEAN, "25.03"),
    "dynamic-routing-redistribute": REDISTRIBUTE,
    "dynamic-routing-redistribute-local-only": Key(BOOLEAN, "25.03"),
    "dynamic-routing-vrf-name": Key(device, "25.03"),
    "dynamic-routing-vrf-id": Key(
        Number(1, 2**32 - 1), "25.03", additions=(Addition("^25[34]$", "the default or main routing table", "26.09"),)
    ),
    "dynamic-routing-no-learning": Key(BOOLEAN, "26.03"),
    "dynamic-routing-v4-prefix-nexthop": Key(syntax.ip, "26.03"),
    "dynamic-routing-v6-prefix-nexthop": Key(syntax.ipv6, "26.03"),
    "ic-route-filter-adv": Key(PREFIXES, "25.09"),
    "ic-route-filter-learn": Key(PREFIXES, "25.09"),
    "ic-route-deny-adv": Key(PREFIXES, "26.03"),
    "ic-route-deny-learn": Key(PREFIXES, "26.03"),
    "ic-route-ipv4-next-hop-ipv6": Key(BOOLEAN, "26.09"),
}

ROUTER_PORT = {
    "reside-on-redirect-chassis": Key(BOOLEAN),
    "redirect-type": Key(Words("overlay", "bridged", any_case=True)),
    "mcast_flood": Key(BOOLEAN),
    "requested-tnl-key": Key(PORT_KEY),
    "prefix_delegation": Key(BOOLEAN),
    "prefix": Key(BOOLEAN),
    "route_table": Key(),
    "gateway_mtu": Key(Number(68, 65535, "a number of bytes")),
    "gateway_mtu_bypass": Key(syntax.expression, match=True),
    "centralize_routing": Key(BOOLEAN, "24.03", "24.09"),
    "routing-protocol-redirect": Key(since="24.09"),
    "routing-protocols": Key(ListOf(Words("BGP", "BFD")), "24.09"),
    "requested-chassis": Key(since="25.03"),
    "dynamic-routing-redistribute": REDISTRIBUTE,
    "dynamic-routing-redistribute-local-only": Key(BOOLEAN, "25.03"),
    "dynamic-routing-maintain-vrf": Key(BOOLEAN, "25.03"),
    "dynamic-routing-port-name": Key(since="25.03"),
    "dynamic-routing-no-learning": Key(BOOLEAN, "26.03"),
    "ic-route-tag": Key(since="25.03"),
    "ic-route-filter-tag": Key(since="25.03"),
    "ic-route-learn-tag-rules": Key(since="26.09"),
    "ic-route-filter-adv": Key(PREFIXES, "25.09"),
    "ic-route-filter-learn": Key(PREFIXES, "25.09"),
    "ic-route-deny-adv": Key(PREFIXES, "26.03"),
    "ic-route-deny-learn": Key(PREFIXES, "26.03"),
    "ic-route-ipv4-next-hop-ipv6": Key(BOOLEAN, "26.09"),
    "dhcpv4_primary_ip": Key(syntax.ipv4, "26.09"),
    "requested-encap-ip": Key(syntax.ip, "26.09"),
    "dynamic-routing-advertise": Key(BOOLEAN, "26.09"),
}

ROUTER_ADVERTISEMENT = {
    "address_mode": Key(Words("slaac", "dhcpv6_stateful", "dhcpv6_stateless")),
    "router_preference": Key(Words("HIGH", "MEDIUM", "LOW")),
    "route_info": Key(ListOf(route_info)),
    "mtu": Key(Number(1280, 2**31 - 1, "a number of bytes")),
    "send_periodic": Key(BOOLEAN),
    "max_interval": Key(Number(4, 1800, "a number of seconds")),
    "min_interval": Key(Number(3, 1350, "a number of seconds")),
    "rdnss": Key(syntax.ipv6),
    "dnssl": Key(ListOf(syntax.quoted)),
}

STATIC_ROUTE = {
    "ecmp_symmetric_reply": Key(BOOLEAN),
    "dynamic-routing-advertise": Key(BOOLEAN, "26.09"),
    "override-connected": Key(BOOLEAN, "26.09"),
}

POLICY = {"pkt_mark": Key(MARK)}

NAT_RULE = {
    "stateless": Key(BOOLEAN),
    "add_route": Key(BOOLEAN),
    "stateless_icmp_helper": Key(BOOLEAN, "26.09"),
    "dynamic-routing-advertise": Key(BOOLEAN, "26.09"),
}
