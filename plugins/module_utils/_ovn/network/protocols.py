# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of protocols in security group rules. Pure."""

from __future__ import annotations

from typing import Any

from ..values import excerpt, expect

PORT_PROTOCOLS = ("tcp", "udp", "sctp")
ICMP_PROTOCOLS = ("icmp", "icmp6")
# The protocols without ports, by the names that OpenStack uses.
PROTOCOL_NUMBERS = {
    "ah": 51,
    "dccp": 33,
    "egp": 8,
    "esp": 50,
    "gre": 47,
    "igmp": 2,
    "ipip": 4,
    "ipv6-encap": 41,
    "ipv6-nonxt": 59,
    "ospf": 89,
    "pgm": 113,
    "rsvp": 46,
    "udplite": 136,
    "vrrp": 112,
}
_ALIASES = {"icmpv6": "icmp6", "ipv6-icmp": "icmp6", "1": "icmp", "6": "tcp", "17": "udp", "58": "icmp6", "132": "sctp"}
_HEADERS = (0, 43, 44, 60)  # of IPv6: Open vSwitch looks for the protocol behind them


def read_protocol(given: Any, place: str) -> str:
    """Return a protocol as a name of OVN or a number; it is empty for all protocols."""
    name = str(given).lower()
    name = str(PROTOCOL_NUMBERS.get(name, name))
    is_number = name.isascii() and name.isdigit() and len(name) <= 3 and int(name) < 256 and int(name) not in _HEADERS
    if is_number:
        name = str(int(name))
    name = _ALIASES.get(name, name)
    names = ("any", *PORT_PROTOCOLS, *ICMP_PROTOCOLS)
    problem = f"{excerpt(given)} must be one of {', '.join((*names, *PROTOCOL_NUMBERS))}, or a number"
    expect(is_number or name in names, place, problem)
    return "" if name == "any" else name
