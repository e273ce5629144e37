# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find limits of connection tracking that are reached: that of the chassis, and those of its zones."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..._base.program.run import PATIENCE, Run
from ..._ovn.command import on_host
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.conntrack_table import fill, is_zone_of_port
from ..ovs.controller_status import LocalStatus, integration_bridge
from ..ovs.finding import Results

_ZONE = re.compile(r"^zone=(\d+),limit=(\d+),count=(\d+)", re.MULTILINE)
_NAME = re.compile(r"^ct-zone-(.*)=(\d+)$", re.MULTILINE)
_FULL = 0.99
_AMPLE = 65536  # entries


def check(run: Run, local: LocalStatus) -> Results:
    """Yield the limits that are reached, or that none is."""
    is_userspace = local.datapath == "netdev"
    datapath = "netdev@ovs-netdev" if is_userspace else "system@ovs-system"
    table = fill(run, is_userspace)
    faults = []
    if table and _is_full(table["count"], table["limit"]):
        faults.append(_full_table(table["count"], table["limit"], is_userspace, datapath))
    faults += _full_zones(run, datapath, integration_bridge(local.external_ids))
    yield from faults
    if table and table["limit"] and not faults:
        yield "connection tracking"


def _is_full(count: int, limit: int) -> bool:
    return limit > 0 and count >= _FULL * limit


def _full_table(count: int, limit: int, is_userspace: bool, datapath: str) -> Fault:
    text = (
        "The connection tracking table is full, so new connections through stateful ACLs, "
        "NAT and load balancers can fail."
    )
    if is_userspace:
        command = on_host("ovs-appctl", "dpctl/ct-set-maxconns", str(_raised(limit)))
    else:
        command = on_host("sysctl", "-w", f"net.netfilter.nf_conntrack_max={_raised(limit)}")
    remedy = (
        f"Find the address with the most connections in the output of ovs-appctl dpctl/dump-conntrack {datapath}, "
        "or raise the limit until the next restart."
    )
    seen = f"It has {count} of {limit} entries."
    return Fault(Code.CONNTRACK_FULL, text, seen, remedy, stops=Stops.SOME, commands=(command,))


def _raised(limit: int) -> int:
    return max(2 * limit, _AMPLE)


def _full_zones(run: Run, datapath: str, bridge: str) -> Iterator[Fault]:
    """Yield the ports, switches and routers whose zones are full."""
    get_limits = ["ovs-appctl", PATIENCE, "dpctl/ct-get-limits", datapath]
    if not re.search(r"limit=[1-9]", run(get_limits)[1]):
        return
    bridge_ids = run(["ovs-vsctl", PATIENCE, "--", "br-get-external-id", bridge])[1]
    names = {zone: name for name, zone in _NAME.findall(bridge_ids)}
    if not names:
        return
    limits = run([*get_limits, f"zone={','.join(names)}"])[1]  # now also of the zones with the default limit
    for zone, limit, count in _ZONE.findall(limits):
        if not _is_full(int(count), int(limit)):
            continue
        name = names[zone]
        text = f"The connection tracking zone of {name} is full, so its new connections fail."
        seen = f"Zone {zone} has {count} of {limit} entries."
        remedy = (
            "Raise ct-zone-limit of the port, switch or router. If it has none, run: "
            f"ovs-appctl dpctl/ct-set-limits zone={zone},limit={_raised(int(limit))}"
        )
        port = name if is_zone_of_port(name) else None
        yield Fault(Code.CONNTRACK_FULL, text, seen, remedy, stops=Stops.SOME, port=port)
