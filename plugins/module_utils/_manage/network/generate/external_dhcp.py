# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACLs of subnets whose guests get their addresses from a DHCP server of the physical network. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from ...security_groups.text import Row, one_of
from .acls import ABOVE_DENY_RULES, acl, after_balancers


def external_dhcp_acls(servers: Sequence[str], has_ipv6: bool) -> list[Row]:
    """Return the switch's ACLs for replies and renewals. Every workload may already send the other requests."""
    replies = (one_of("ip4.src", list(servers)), "udp.src == 67 && udp.dst == 68")
    renewals = (one_of("ip4.dst", list(servers)), "udp.src == 68 && udp.dst == 67")
    acls = [
        acl("to-lport", ABOVE_DENY_RULES, "allow", *replies),
        after_balancers(acl("from-lport", ABOVE_DENY_RULES, "allow", *renewals)),
    ]
    if has_ipv6:
        acls.append(
            acl("to-lport", ABOVE_DENY_RULES, "allow", "ip6.src == fe80::/10 && udp.src == 547 && udp.dst == 546")
        )
    return acls
