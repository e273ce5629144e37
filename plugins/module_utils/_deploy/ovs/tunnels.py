# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether packets cross the tunnels between chassis.

Every chassis sends a packet through each of its tunnels. The other chassis drops it, because it belongs to no logical
network, but its integration bridge has a flow for each tunnel, which shows when the last packet arrived. So a check
needs no answers and no state, and each chassis only reads its own flows.
"""

from __future__ import annotations

import re
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._base.program.run import PATIENCE, Run

_FRAME = "ffffffffffff02000000000188b5".ljust(120, "0")  # the EtherType is one for local experiments
_PAUSE = 0.5  # seconds in which another host answers an ARP request
_AT_ONCE = 200  # tunnels for one command: the kernel limits the size of a list of actions


def peer(port_ids: Mapping[str, str]) -> str:
    """Return the chassis at the other end of the tunnel with these `external_ids` of its port; empty for other
    ports.
    """
    chassis, at, dummy = port_ids.get("ovn-chassis-id", "").partition("@")
    return chassis if at else ""


def encrypted(interfaces: Iterable[Mapping[str, Any]]) -> bool:
    """Return whether ovn-controller tells the IPsec daemon to encrypt the tunnels."""
    return any("remote_name" in one["options"] for one in interfaces if peer(one["port"]))


def probe(run: Run, bridge: str, ports: Sequence[str]) -> bool:
    """Send two packets through each of these tunnels, and return whether Open vSwitch accepted all.

    The userspace datapath drops the first packet to a host whose MAC address it does not know, and sends an ARP request
    instead.
    """
    commands = []
    for start in range(0, len(ports), _AT_ONCE):
        outputs = ",".join(f"output:{port}" for port in ports[start : start + _AT_ONCE])
        commands.append(
            ["ovs-ofctl", PATIENCE, "packet-out", bridge, f"in_port=LOCAL,packet={_FRAME},actions={outputs}"]
        )
    first = [run(command)[0] for command in commands]
    if commands:
        time.sleep(_PAUSE)  # the answers reach Open vSwitch only, so there is nothing to wait for
    return not any([*first, *(run(command)[0] for command in commands)])


def silent(flows: str, interfaces: Iterable[Mapping[str, Any]], seconds: float) -> list[str]:
    """Return the chassis from which no packet arrived in the last seconds, through any tunnel.

    A tunnel whose flow is newer does not count: after a boot, the packet can arrive before ovn-controller has installed
    the flow.

    :param flows: the output of `ovs-ofctl --no-names dump-flows BRIDGE table=0`.
    """
    found = (
        re.search(r"duration=([\d.]+)s,.* n_packets=(\d+),.* idle_age=(\d+),.*\bin_port=(\d+)", line)
        for line in flows.splitlines()
    )
    known = [flow for flow in found if flow and float(flow[1]) > seconds]
    counted = {int(flow[4]) for flow in known}
    heard = {int(flow[4]) for flow in known if int(flow[2]) and int(flow[3]) <= seconds}
    tunnels = [(peer(one["port"]), one["ofport"]) for one in interfaces if one["ofport"] in counted]
    return sorted({name for name, _port in tunnels if name} - {name for name, port in tunnels if port in heard})
