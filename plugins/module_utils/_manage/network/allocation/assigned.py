# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses and gateway chassis that earlier runs have chosen for a network. Pure."""

from __future__ import annotations

from ...._base.addresses import parse_numbers
from ...._ovn.network.row_marks import balancer_marks, subnet_marks, uplink_marks, workload_marks
from ...._ovn.network.rows import PORTS, ROUTERS, SWITCHES, NetworkRow
from ...._ovn.network.stored import StoredNetwork
from .allocate import UPLINK, Held, Holdings


def holdings_of(stored: StoredNetwork) -> Holdings:
    """Return the choices in the marks. Unlike the other columns, these survive manual changes."""
    holdings = Holdings()
    for port in stored.rows.own(PORTS):
        _add_port(holdings, port)
    for switch in stored.rows.own(SWITCHES):
        subnet = subnet_marks(switch.ids)
        if subnet and subnet.health_check_sources:
            holdings.held["subnets", subnet.name] = _held(subnet.name, subnet.health_check_sources)
    for router in stored.rows.own(ROUTERS):
        if uplink := uplink_marks(router.ids):
            holdings.held[UPLINK] = _held("uplink", uplink.addresses)
            holdings.switch = uplink.switch
            holdings.chassis = uplink.chassis
    for row in stored.rows.own("Load_Balancer"):
        balancer = balancer_marks(row.ids)
        if balancer and balancer.addresses:
            holdings.held["load_balancers", balancer.name] = _held(balancer.subnet or "uplink", balancer.addresses)
    return holdings


def _add_port(holdings: Holdings, port: NetworkRow) -> None:
    workload = workload_marks(port.ids)
    if workload and workload.addresses:
        holdings.ports[port.name] = workload.name
        holdings.held["workloads", workload.name] = _held(workload.subnet, workload.addresses)
        if workload.floating_ips:
            holdings.held["floating_ips", workload.name] = _held("uplink", workload.floating_ips)
    elif not workload and not port.values["type"]:  # a port that `topology` has created keeps its addresses too
        holdings.ports[port.name] = port.name
        holdings.held["workloads", port.name] = _held("", port.values["addresses"][:1])


def _held(where: str, addresses: list[str]) -> Held:
    return Held(where, *parse_numbers(" ".join(addresses)))
