# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize the filters that a network generates for its defaults, and that the user cannot edit. Pure."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from enum import Enum
from typing import Any, Optional

from ..match.acl_terms import DEFAULT_DENY_PRIORITY, STOPS
from ..tables.columns import OWNER_KEY
from .names import InternalGroup, RowNames

# Security groups always allow these packets, so the router must not forward them.
DHCP_REQUESTS = "(udp.src == 68 && udp.dst == 67) || (udp.src == 546 && udp.dst == 547)"
LINK_LOCAL_PACKETS = "ip6.src == fe80::/10 || ip6.dst == fe80::/10"
GUARD_PRIORITY = 1000
FLOATING_IP_REPLY_PRIORITY = GUARD_PRIORITY + 1
CLOSED_SUBNET_PRIORITY = 1
UNUSED_ADDRESS_PRIORITY = 1  # OVN's own flow that passes all packets has the priority 0

# With `unmatched.action: allow`, one ACL logs the first packet of each connection, and one below it allows the rest.
AUDITED_PACKETS = "ct.new && !eth.mcast"
AUDIT_PRIORITY = DEFAULT_DENY_PRIORITY - 1


class RouterFilter(Enum):
    """A purpose for which a network's router drops packets."""

    DHCP = "DHCP filter"
    LINK_LOCAL = "link-local filter"
    CLOSED_SUBNET = '"outside: none" filter'
    ANTI_SPOOFING = "anti-spoofing filter"
    UNUSED_ADDRESS = "unused address filter"
    PEERING = "peering filter"

    def title(self, network: str) -> str:
        """Return its name in messages, without an article."""
        return f"{self.value} of network {network}"


_AT_UPLINK = {GUARD_PRIORITY: RouterFilter.ANTI_SPOOFING, CLOSED_SUBNET_PRIORITY: RouterFilter.CLOSED_SUBNET}
_ONLY_SOURCES = re.compile(r'((in|out)port == "[^"]*" && )+ip[46]\.src [!=]= [^&|]+')


def is_default_deny(names: RowNames, acl: Mapping[str, Any]) -> bool:
    """Whether an ACL drops or rejects the packets that no security group allows."""
    if acl["priority"] != DEFAULT_DENY_PRIORITY or acl["action"] not in STOPS:
        return False
    return _is_about_all_packets(names, acl["match"])


def is_audit(names: RowNames, acl: Mapping[str, Any]) -> bool:
    """Whether an ACL allows the packets that no security group allows."""
    if acl["priority"] not in (DEFAULT_DENY_PRIORITY, AUDIT_PRIORITY) or acl["action"] != "allow-related":
        return False
    return _is_about_all_packets(names, acl["match"].removesuffix(f" && {AUDITED_PACKETS}"))


def auditing_networks(acls: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the networks that do not enforce their security groups, given ACLs with their `external_ids`."""
    networks = set()
    for acl in acls:
        owner = acl["external_ids"].get(OWNER_KEY)
        if owner and is_audit(RowNames(owner), acl):
            networks.add(owner)
    return sorted(networks)


def _is_about_all_packets(names: RowNames, match: str) -> bool:
    group = names.internal_group(InternalGroup.DEFAULT_DENY)
    return match in (f"inport == @{group} && ip", f"outport == @{group} && ip")


def router_filter_of(names: RowNames, policy: Mapping[str, Any]) -> Optional[RouterFilter]:
    """Return the filter to which a network's router policy belongs; `None` if it allows, or comes from `document`."""
    match = policy["match"]
    if policy["action"] != "drop":
        return None
    if match == DHCP_REQUESTS:
        return RouterFilter.DHCP
    if match == LINK_LOCAL_PACKETS:
        return RouterFilter.LINK_LOCAL
    uplink = json.dumps(names.uplink_router_port)
    if match.startswith(f"inport == {uplink} && outport == {uplink}") and policy["priority"] == UNUSED_ADDRESS_PRIORITY:
        return RouterFilter.UNUSED_ADDRESS
    if uplink in match and _ONLY_SOURCES.fullmatch(match):
        return _AT_UPLINK.get(policy["priority"])
    any_link = json.dumps(names.peer_link("")).removesuffix('"')
    if any_link in match and policy["priority"] == GUARD_PRIORITY:
        return RouterFilter.PEERING
    return None
