# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses and gateway chassis that earlier runs have chosen for a network. Pure."""

from __future__ import annotations

from ...._base.addresses import parse_numbers
from ...._ovn.network.row_marks import balancer_marks, subnet_marks, uplink_marks, workload_marks
from ...._ovn.network.rows import PORTS, ROUTERS, SWITCHES, NetworkRow
from ...._ovn.network.stored import StoredNetwork
from .allocate import UPLINK, AssignedAddresses, Assignment


def assigned_addresses(stored: StoredNetwork) -> AssignedAddresses:
    """Return the addresses in the marks. Unlike the other columns, these survive manual changes."""
    assigned = AssignedAddresses()
    for port in stored.rows.own(PORTS):
        _add_port(assigned, port)
    for switch in stored.rows.own(SWITCHES):
        subnet = subnet_marks(switch.ids)
        if subnet and subnet.health_check_sources:
            assigned.held["subnets", subnet.name] = _held(subnet.name, subnet.health_check_sources)
    for router in stored.rows.own(ROUTERS):
        if uplink := uplink_marks(router.ids):
            assigned.held[UPLINK] = _held("uplink", uplink.addresses)
            assigned.switch = uplink.switch
            assigned.chassis = uplink.chassis
    for row in stored.rows.own("Load_Balancer"):
        balancer = balancer_marks(row.ids)
        if balancer and balancer.addresses:
            assigned.held["load_balancers", balancer.name] = _held(balancer.subnet or "uplink", balancer.addresses)
    return assigned


def _add_port(assigned: AssignedAddresses, port: NetworkRow) -> None:
    workload = workload_marks(port.ids)
    if workload and workload.addresses:
        assigned.ports[port.name] = workload.name
        assigned.held["workloads", workload.name] = _held(workload.subnet, workload.addresses)
        if workload.floating_ips:
            assigned.held["floating_ips", workload.name] = _held("uplink", workload.floating_ips)
    elif not workload and not port.values["type"]:  # a port that `topology` has created keeps its addresses too
        assigned.ports[port.name] = port.name
        assigned.held["workloads", port.name] = _held("", port.values["addresses"][:1])


def _held(where: str, addresses: list[str]) -> Assignment:
    return Assignment(where, *parse_numbers(" ".join(addresses)))
