# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find a gateway chassis whose Open vSwitch and ovn-controller would wait for each other after a reboot."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from typing import Optional

from ..._base.addresses import split_remote, version_of_text
from ..._base.errors import NameNotResolved
from ..._base.ovsdb.remotes import servers_of
from ..._base.program.run import Run
from ..._base.text import few
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.controller_status import RESTORE_WAIT, RESTORE_WAIT_MARK, LocalStatus, southbound_remotes

_LOOKUP = 2  # seconds for each host name


def check(run: Run, local: LocalStatus) -> Iterator[Fault]:
    """Yield a fault if ovn-controller keeps flow-restore-wait set, and needs Open vSwitch to reach the Southbound."""
    if not local.restore_wait or RESTORE_WAIT_MARK not in local.external_ids:
        return
    bridges = _bridges_to_southbound(run, local)
    if not bridges:
        return
    yield Fault(
        Code.BOOT_DEADLOCK,
        "This gateway chassis can lose its network at the next reboot or restart of Open vSwitch.",
        f"Its ovn-controller sets other_config:{RESTORE_WAIT}, so Open vSwitch forwards nothing until ovn-controller "
        f"has reached the Southbound. The route to the Southbound uses the Open vSwitch bridge {few(bridges)}.",
        "Upgrade to OVN 24.03.9, 25.09.4, 26.03.2 or later, or reach the Southbound through an interface outside "
        "Open vSwitch. If the host is cut off, run on its console: "
        f"ovs-vsctl remove Open_vSwitch . other_config {RESTORE_WAIT}",
        stops=Stops.SOME,
    )


def _bridges_to_southbound(run: Run, local: LocalStatus) -> list[str]:
    """Return the bridges on the routes to the Southbound servers; none if one server is reachable without a bridge.

    A server on this host does not count, because a cluster member needs the other members.
    """
    bridges = set()
    for remote in southbound_remotes(local.external_ids):
        device = _outgoing_device(run, remote)
        if device is None:
            continue
        bridge = _bridge_of(run, device, local)
        if bridge is None:
            return []
        bridges.add(bridge)
    return sorted(bridges)


def _outgoing_device(run: Run, remote: str) -> Optional[str]:
    """Return the device of the route to a server; `None` if the server is on this host, or has no route."""
    if not remote.startswith(("tcp:", "ssl:")):
        return None
    try:
        servers = servers_of(remote, time.monotonic() + _LOOKUP)
    except NameNotResolved:
        return None
    addresses = [split_remote(server.numeric)[0] for server in servers]
    address = min(addresses, key=version_of_text)  # ovn-controller uses IPv6 only if a name has no IPv4 address
    code, output, _error = run(["ip", "-json", "route", "get", address])
    if code:
        return None
    route = json.loads(output)[0]
    if route.get("type") == "local":
        return None
    return str(route["dev"])


def _bridge_of(run: Run, device: str, local: LocalStatus) -> Optional[str]:
    """Return the bridge that has a device as an internal port. A VLAN device has the bridge of its parent."""
    code, output, _error = run(["ip", "-json", "link", "show", "dev", device])
    if code:
        return None
    parent = json.loads(output)[0].get("link")
    for interface in local.interfaces:
        if interface["type"] == "internal" and interface["name"] in (device, parent):
            return str(interface["bridge"])
    return None
