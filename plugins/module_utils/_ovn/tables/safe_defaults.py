# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of OVN that the collection turns on by itself, and from which release on each one is safe.

Distributions keep early updates, such as 23.03.1 and 25.03.0. So a release counts only if the update that they ship is
safe, and a new entry needs a look at the later fixes of each branch in OVN's history. The hashes are those of its
branch main.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .releases import Version

ALL: Version = ()


class Safe(NamedTuple):
    """The first release in which a setting does no harm, and the reason."""

    since: Version
    reason: str


OF_NETWORKS = {
    "mac_binding_age_threshold": Safe(
        (26, 3),
        (
            "Earlier releases lose packets: see AGING_LOSES_PACKETS. "
            "The databases do not tell which update of them a chassis runs."
        ),
    ),
    "always_learn_from_arp_request": Safe(
        ALL, "In 23.03.1, an IPv6 next hop cannot announce a new MAC address from its link-local address (e3b798bec)."
    ),
    "dynamic_neigh_routers": Safe(ALL, "No branch has a later fix."),
    "gateway_mtu": Safe(
        ALL,
        (
            "Its bugs spoil the ICMP error, which would be missing without it (0e49f49c7, 43f741c2f), "
            "or hardware offload (35a3092a5). All routers build ICMP errors, which can leak memory (2c063b508)."
        ),
    ),
    "nat-addresses": Safe(ALL, "Its bugs only omit announcements, which would all be missing without it (289ec19b0)."),
    "address_mode": Safe(
        ALL,
        "23.03.1 ignores a solicitation without a source address, and the guest asks again (430c0fd32). "
        "A malformed DHCPv6 request can crash ovn-controller (0e3d1d908).",
    ),
    "send_periodic": Safe(
        ALL, "Only on inner ports. On a gateway port, standby gateways send the router's MAC address (5577e1c50)."
    ),
    "mtu": Safe(ALL, "No branch has a later fix."),
    "router_preference": Safe(ALL, "No branch has a later fix."),
    "dnssl": Safe(ALL, "Solicited advertisements have it since 22.03.0 (bb1587796)."),
    "rdnss": Safe(ALL, "The same as dnssl. It takes only one server."),
    "neighbor_responder": Safe((22, 6), "Earlier releases lack it. Only for addresses outside the uplink's subnet."),
    "ct_flush": Safe((23, 3), "Earlier releases lack it. Only for UDP, whose flows never end by themselves."),
    "external_port_range": Safe((24, 3), "Only the updates of these releases need it (342eb7fec)."),
    "ovn-owned": Safe((24, 3), "Earlier releases lack it, and no branch has a later fix."),
    "health checks for IPv4": Safe(
        ALL,
        "Up to 24.03.2, ovn-controller can rarely crash when it reconnects (a0a5dd8ce). Unchecked backends cost more.",
    ),
    "health checks for IPv6": Safe((23, 3), "Earlier releases drop the packets for a checked IPv6 address."),
    "apply-after-lb": Safe(
        ALL, "It breaks hairpins before 22.03.3 (af4dfa722), and drops related ICMP errors in 22.03 (6d0104e33)."
    ),
    "a reject meter beside drop rules": Safe(
        (25, 3), "ovn-controller 23.03.1 aborts if it merges the flows of an ACL with a meter and of one without."
    ),
    "DNS records without a guard": Safe(
        (25, 3), "Earlier releases let UDP packets from port 53 pass ingress rules (CVE-2025-0650, 474bdfcad)."
    ),
}
# The roles need no decision by release, as long as all entries are safe in all of them.
OF_ROLES = {
    "rbac": Safe(
        ALL,
        (
            "The bugs of RBAC concern BFD routes and learned routes, which users turn on themselves (a55eb4a15, "
            "cfa3f06b3)."
        ),
    ),
    "inactivity_probe": Safe(ALL, "No branch has a later fix."),
    "ovn-remote-probe-interval": Safe(ALL, "No branch has a later fix."),
    "ovn-ofctrl-wait-before-clear": Safe(
        ALL, "Before 24.03.2, it also delays the flows after a restart of ovs-vswitchd, by its own value (bbf2f9419)."
    ),
}


def is_safe(setting: str, release: Version) -> bool:
    """Whether a network may get a setting of `OF_NETWORKS` in a release."""
    return release >= OF_NETWORKS[setting].since


def only_safe(settings: Mapping[str, str], release: Version) -> dict[str, str]:
    """Return those of some keys and values that are safe in a release."""
    return {key: value for key, value in settings.items() if is_safe(key, release)}
