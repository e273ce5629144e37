# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of protocols in security group rules. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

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


def has_icmp_fields(rule: Mapping[str, Any]) -> bool:
    """Whether a rule names an ICMP type or code."""
    return "type" in rule or "code" in rule


def protocol_name(rule: Mapping[str, Any]) -> str:
    """Return the protocol: a name of OVN, any, or a number."""
    name = str(rule.get("protocol", "any")).lower()
    name = _ALIASES.get(name, str(PROTOCOL_NUMBERS.get(name, name)))
    if name == "icmp" and rule.get("family") == "ipv6" and has_icmp_fields(rule):
        return "icmp6"  # ICMP for IPv6 is a protocol of its own, with other types
    return name
