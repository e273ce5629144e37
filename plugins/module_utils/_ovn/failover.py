# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The condition for gateway failover. Pure.

A gateway chassis that has no BFD session left assumes that it is cut off, and stops. OVN runs BFD only between the
gateway chassis of a router, and to the chassis with workloads behind it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

ADD_THIRD_CHASSIS = "add a third chassis that is a gateway of the router, or that runs one of its workloads"


def fatal_losses(sessions: Mapping[str, Collection[str]]) -> list[str]:
    """Return the gateway chassis of a router port whose loss leaves it without an active gateway.

    :param sessions: for each gateway chassis, the chassis to which it has a working BFD session.
    """
    fatal = []
    for lost in sorted(sessions):
        survivors = [gateway for gateway in sessions if gateway != lost]
        if not any(set(sessions[gateway]) - {gateway, lost} for gateway in survivors):
            fatal.append(lost)
    return fatal


def stop_together(gateways: Collection[str], bfd_peers: Collection[str]) -> bool:
    """Whether the loss of one of two gateway chassis stops the other.

    :param bfd_peers: the chassis to which any of them has a BFD session.
    """
    return len(gateways) == 2 and bool(bfd_peers) and bool(fatal_losses(dict.fromkeys(gateways, bfd_peers)))
