# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACLs of subnets whose guests get their addresses from a DHCP server of the physical network. Pure."""

from __future__ import annotations

import json
from collections.abc import Sequence

from ...._base.addresses import link_local_number, text_of, version_of
from ...security_groups.text import ALLOW, Row, one_of
from ..definition.model import Subnet, Workload
from .acls import ABOVE_DENY_RULES, acl, after_balancers

_REQUESTS = "udp.src == 68 && udp.dst == 67"
_REPLIES = "udp.src == 67 && udp.dst == 68"
_DHCPV6_REPLIES = "ip6.src == fe80::/10 && udp.src == 547 && udp.dst == 546"
_INTERFACE_IDS = 2**64


def external_dhcp_acls(subnet: Subnet, workloads: Sequence[Workload]) -> list[Row]:
    """Return the switch's ACLs for replies and renewals. Every workload may already send the other requests."""
    acls = [
        acl("to-lport", ABOVE_DENY_RULES, "allow", one_of("ip4.src", subnet.dhcp_servers), _REPLIES),
        after_balancers(
            acl("from-lport", ABOVE_DENY_RULES, "allow", one_of("ip4.dst", subnet.dhcp_servers), _REQUESTS)
        ),
    ]
    filtered = [workload for workload in workloads if workload.groups]
    if clients := _ports(list(filter(_needs_dhcpv6, filtered))):
        acls.append(acl("to-lport", ABOVE_DENY_RULES, "allow", one_of("outport", clients), _DHCPV6_REPLIES))
    if servers := _ports(list(filter(_is_server, filtered))):
        acls += _server_acls(servers, subnet.cidrs[4].text)
    return acls


def _server_acls(ports: list[str], cidr: str) -> list[Row]:
    """Let the workloads that are DHCP servers serve their subnet. Their deny rules still apply."""
    from_clients = one_of("ip4.src", ["0.0.0.0", cidr])
    to_clients = one_of("ip4.dst", ["255.255.255.255", cidr])
    return [
        acl("to-lport", ALLOW, "allow", one_of("outport", ports), from_clients, _REQUESTS),
        after_balancers(acl("from-lport", ALLOW, "allow", one_of("inport", ports), to_clients, _REPLIES)),
    ]


def _ports(workloads: list[Workload]) -> list[str]:
    return sorted(json.dumps(workload.port) for workload in workloads)


def _is_server(workload: Workload) -> bool:
    return any(text_of(address) in workload.subnet.dhcp_servers for address in workload.pinned)


def _needs_dhcpv6(workload: Workload) -> bool:
    """Whether a workload has another IPv6 address than the one that SLAAC derives from its MAC address."""
    derived = link_local_number(int(str(workload.mac).replace(":", ""), 16)) % _INTERFACE_IDS
    return any(version_of(address) == 6 and address % _INTERFACE_IDS != derived for address in workload.pinned)
