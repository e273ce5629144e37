# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find limits of connection tracking that are reached: that of the chassis, and those of its zones."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..._base.program.run import PATIENCE, Run
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.conntrack import fill
from ..ovs.controller_status import Status, integration_bridge
from ..ovs.finding import Results

_ZONE = re.compile(r"^zone=(\d+),limit=(\d+),count=(\d+)", re.MULTILINE)
_NAME = re.compile(r"^ct-zone-(.*)=(\d+)$", re.MULTILINE)
_FULL = 0.99


def check(run: Run, status: Status) -> Results:
    """Yield the limits that are reached, or that none is."""
    is_userspace = status["datapath"] == "netdev"
    table = fill(run, is_userspace)
    found = [
        *_zones(
            run,
            "netdev@ovs-netdev" if is_userspace else "system@ovs-system",
            integration_bridge(status["external_ids"]),
        )
    ]
    if table and table["count"] >= _FULL * table["limit"] > 0:
        text = (
            "The connection tracking table is full, so new connections through stateful ACLs, "
            "NAT and load balancers can fail."
        )
        larger = "ovs-appctl dpctl/ct-set-maxconns" if is_userspace else "sysctl net.netfilter.nf_conntrack_max"
        remedy = (
            f"Raise the limit with {larger}, or find the workload with the most connections: "
            "northbound.ovn.conntrack_info."
        )
        found.insert(
            0,
            Fault(
                Code.CONNTRACK_FULL,
                text,
                f"It has {table['count']} of {table['limit']} entries.",
                remedy,
                stops=Stops.SOME,
            ),
        )
    yield from found
    if table and table["limit"] and not found:
        yield "connection tracking"


def _zones(run: Run, datapath: str, bridge: str) -> Iterator[Fault]:
    """Yield the ports, switches and routers whose zones are full."""
    command = ["ovs-appctl", PATIENCE, "dpctl/ct-get-limits", datapath]
    limits = run(command)[1]
    if not re.search(r"limit=[1-9]", limits):
        return
    names = {
        number: name
        for name, number in _NAME.findall(run(["ovs-vsctl", PATIENCE, "--", "br-get-external-id", bridge])[1])
    }
    # now also those with the default limit
    for number, most, used in _ZONE.findall(run([*command, f"zone={','.join(names)}"])[1]) if names else ():
        if int(used) >= _FULL * int(most) > 0:
            name = names[number]
            text = f"The connection tracking zone of {name} is full, so its new connections fail."
            remedy = (
                "Raise ct-zone-limit of the port, switch or router. If it has none, run: "
                f"ovs-appctl dpctl/ct-set-limits zone={number},limit=NUMBER"
            )
            port = None if name.endswith(("_dnat", "_snat")) else name
            yield Fault(
                Code.CONNTRACK_FULL,
                text,
                f"Zone {number} has {used} of {most} entries.",
                remedy,
                stops=Stops.SOME,
                port=port,
            )
