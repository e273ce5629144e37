# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect a network namespace to a port in two calls, each with its own connections.

Keep these functions as they are: a Podman driver of an earlier release, which remains when its variable is false, also
calls them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from attachments import Inside, default_routes, disconnect, reserved
from chassis import Plan, connected
from devices import run
from port_settings import Row, Wanted

__all__ = ["connect", "default_routes", "disconnect", "plan", "run"]


def plan(port: str, wanted: Wanted, **_ignored: bool) -> Plan:
    """Read how the workload of a port is connected."""
    with connected() as host:
        return host.plan(port, wanted)


def connect(made: Plan, owner: Mapping[str, str], netns: str, name: str, routes: Sequence[Row]) -> str:
    """Create an interface in a network namespace, wait until it works, and return its MAC address."""
    with connected() as host, reserved(host, made.port, owner) as port:
        port.connect(made, {}, Inside(netns, name, routes))
    return made.mac
