# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep outgoing connections away from the ports at which the router's address listens. Pure.

OVN treats a packet to such a port as a request, even if it is the reply to a connection that SNAT has given this port.
"""

from __future__ import annotations

from typing import Optional

from ...._ovn.tables.releases import Version
from ...._ovn.tables.safe_defaults import is_safe
from ..definition.model import Balancer, DesiredNetwork

FEWEST_PORTS = 4096  # a narrower range would limit the connections to one server too much
_FIRST_UNPRIVILEGED = 1024
_END = 65536


def listeners_at_risk(network: DesiredNetwork, version: int, release: Version) -> list[Balancer]:
    """Return the listeners at the router's address, unless no client would choose one of their ports."""
    if not is_safe("external_port_range", release):
        return []
    listeners = network.balancers_at_router(version)
    for balancer in listeners:
        if balancer.protocol != "tcp" or max(balancer.ports) >= _FIRST_UNPRIVILEGED:
            return listeners
    return []


def free_ports(listeners: list[Balancer]) -> Optional[str]:
    """Return the widest port range that the listeners leave free; `None` without listeners, or if it is too narrow.

    OVN picks each source port at random from the range. Servers trust or filter privileged ports, so it has none.
    """
    if not listeners:
        return None
    limits = {_FIRST_UNPRIVILEGED - 1, _END}
    for balancer in listeners:
        limits.update(port for port in balancer.ports if port >= _FIRST_UNPRIVILEGED)
    taken = sorted(limits)
    widest = max((range(below + 1, above) for below, above in zip(taken, taken[1:])), key=len)
    return f"{widest[0]}-{widest[-1]}" if len(widest) >= FEWEST_PORTS else None
