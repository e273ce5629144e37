# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count the packets of this host that rules of the Northbound have matched.

The cookie of an OpenFlow flow is the beginning of the uuid of its logical flow, which has the beginning of the uuid of
its Northbound row.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import closing
from typing import Any, NamedTuple

from .._base.errors import NotFound
from .._base.ovsdb.client import Client, Select
from .._base.ovsdb.connection import Tls
from .._base.program.run import Run
from .._deploy.ovs.controller_status import southbound_remotes
from .._deploy.ovs.host import open_vswitch
from .._ovn.southbound.read import all_rows, native_rows, with_external_id

# The logical flow tables in which each packet of a connection matches one flow of its rule, or the first packet one of
# its load balancer.
_STAGES = (
    "ls_in_acl",
    "ls_in_acl_eval",
    "ls_out_acl",
    "ls_out_acl_eval",
    "ls_in_acl_after_lb",
    "ls_in_acl_after_lb_eval",
    "ls_in_lb",
    "lr_in_dnat",
    "lr_out_snat",
    "lr_in_ip_routing",
    "lr_in_policy",
)
_LOGICAL_FLOWS = Select("Logical_Flow", (), ("_uuid", "external_ids"))
_FLOW = re.compile(
    r"cookie=0x([0-9a-f]+), duration=([\d.]+)s, table=\d+, n_packets=(\d+), n_bytes=(\d+), (?:\w+_timeout=\d+, "
    r")*idle_age=(\d+)"
)


class Count(NamedTuple):
    """The packets of some flows.

    :param oldest: the age of the oldest flow in seconds, and `newest` that of the newest.
    :param idle: seconds since the last packet.
    """

    packets: int
    size: int
    oldest: float
    newest: float
    idle: int


def usage(run: Run, params: Mapping[str, Any], tls: Tls | None) -> dict[str, Count]:
    """Return the packets of each rule, by the first 8 digits of its uuid."""
    with open_vswitch(params) as client:
        [rows] = native_rows(client, Select("Open_vSwitch", (), ("external_ids",)))
    keys = rows[0]["external_ids"] if rows else {}
    remotes = southbound_remotes(keys)
    if not remotes:
        raise NotFound("this host has no ovn-remote", remedy="run the module on a chassis", table="Open_vSwitch")
    selects = [with_external_id(_LOGICAL_FLOWS, "stage-name", stage) for stage in _STAGES]
    with closing(Client("OVN_Southbound", remotes, tls, params["timeout"], leader_only=False)) as southbound:
        rows = all_rows(southbound, *selects)
    rules = {row["_uuid"][:8]: row["external_ids"]["stage-hint"] for row in rows if "stage-hint" in row["external_ids"]}
    code, flows, error = run(["ovs-ofctl", "--timeout=60", "dump-flows", keys.get("ovn-bridge", "br-int")])
    if code:
        raise NotFound(f"ovs-ofctl cannot read the flows: {error.strip()}")
    return counted(flows, rules)


def counted(flows: str, rules: Mapping[str, str]) -> dict[str, Count]:
    """Return the packets of each rule.

    :param flows: the output of `ovs-ofctl dump-flows`.
    :param rules: the rules by the cookies of their flows.
    """
    totals: dict[str, Count] = {}
    for rule, count in _counts(flows, rules):
        totals[rule] = _sum(totals[rule], count) if rule in totals else count
    return totals


def _sum(total: Count, count: Count) -> Count:
    return Count(
        packets=total.packets + count.packets,
        size=total.size + count.size,
        oldest=max(total.oldest, count.oldest),
        newest=min(total.newest, count.newest),
        idle=min(total.idle, count.idle),
    )


def _counts(flows: str, rules: Mapping[str, str]) -> Iterator[tuple[str, Count]]:
    for cookie, age, packets, size, idle in _FLOW.findall(flows):
        rule = rules.get(cookie.rjust(8, "0"))
        if rule:
            yield rule, Count(int(packets), int(size), float(age), float(age), int(idle))
