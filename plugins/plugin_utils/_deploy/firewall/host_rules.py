# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the firewall rules of one host. This file is loaded for each host, so it imports no subsystem."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

GROUPS = {
    "central": "ovn_central",
    "relay": "ovn_sb_relay",
    "chassis": "ovn_chassis",
    "interconnect": "ovn_interconnect",
    "vtep": "ovn_vtep",
    "clients": "ovn_clients",
}
_BGP = {"port": 179}
_BFD = {"port": 3784, "protocol": "udp"}
_VXLAN = {"port": 4789, "protocol": "udp"}


def host_rules(
    by_group: Mapping[str, Any],
    group_names: Collection[str],
    neighbors: Sequence[str] = (),
    evpn: Mapping[str, Any] | None = None,
) -> list[dict[str, Any]]:
    """Return the rules for the groups of a host, and for its BGP neighbors.

    :param by_group: the result of `firewall_rules` or `guarded_ports`.
    """
    rules = []
    for name, group in GROUPS.items():
        if group in group_names:
            rules += by_group.get(name, [])
    if neighbors:
        rules.append({**_BGP, "sources": neighbors})
        rules.append({**_BFD, "sources": neighbors})
        if evpn:
            rules.append({**_VXLAN, "sources": neighbors})
    return rules
