# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about the addresses of workloads that do not lead to them. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.addresses import version_of_text
from ...._base.diagnostic import Diagnostic
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork, Subnet


def taken_shared_addresses(network: DesiredNetwork, allocation: Allocation) -> Iterator[Diagnostic]:
    """Warn about an address in `port_security` for which OVN already sends the packets elsewhere."""
    sharing = [workload for workload in network.workloads.values() if workload.shared_addresses]
    if not sharing:
        return
    holders: dict[tuple[str, str], str] = {}  # by subnet and address
    for balancer in network.balancers:
        if isinstance(balancer.link, Subnet):
            holders.update(
                {(balancer.link.name, address): balancer.key for address in allocation.of_balancer(balancer)}
            )
    for name, workload in network.workloads.items():
        for address in allocation.addresses["workloads", name]:
            holders[workload.subnet.name, address] = f"workloads.{name}"

    for workload in sharing:
        for address in workload.shared_addresses:
            holder = holders.get((workload.subnet.name, address))
            if holder and holder != f"workloads.{workload.name}":
                yield Diagnostic(
                    "option_without_effect",
                    f"{workload.key}.port_security",
                    f"{address} is the address of {holder}, which gets all packets for it",
                    "share an address that nothing else has",
                )


def hidden_routed_addresses(network: DesiredNetwork, allocation: Allocation) -> Iterator[Diagnostic]:
    """Warn that a floating IP hides a routed address. Older OVN releases translate replies too."""
    for name, workload in network.workloads.items():
        if not workload.floating:
            continue
        for address in allocation.addresses["workloads", name]:
            version = version_of_text(address)
            if version in workload.floating and workload.subnet.outside[version] == "routed":
                yield Diagnostic(
                    "floating_ip_hides_routed_address",
                    f"workloads.{name}.floating_ip",
                    f"before OVN 26.03, external clients may be unable to connect to the routed address {address}, "
                    "because the replies come from the floating IP",
                    "let them use the floating IP, or remove it",
                )
