# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize renamed subnets and security groups, for the allocation and the summary. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from ...._base.address_ranges import AddressRanges
from ...._ovn.network.stored import StoredNetwork


def subnet_successors(before: StoredNetwork, after: Mapping[str, AddressRanges]) -> dict[str, str]:
    """Return the new name of each subnet that remains. A new subnet with some of its addresses is the same subnet.

    :param after: the addresses of each subnet after the change.
    """
    successors = {name: name for name in before.subnets if name in after}
    removed = sorted(before.subnets.keys() - after.keys())
    for name in sorted(after.keys() - before.subnets.keys()):
        overlapping = [old for old in removed if after[name] & AddressRanges.of_texts(before.subnets[old].cidr)]
        if overlapping:
            successors[overlapping[0]] = name
            removed.remove(overlapping[0])
    return successors


def group_successors(before: StoredNetwork, after: Mapping[str, frozenset[str]]) -> dict[str, str]:
    """Return the new name of each security group that remains. A new group with the same ports is the same group.

    :param after: the ports of each group after the change.
    """
    successors = {name: name for name in before.groups if name in after}
    added = {after[name]: name for name in sorted(after.keys() - before.groups.keys())}
    for old, ports in group_ports(before).items():
        if old not in after and ports in added:
            successors[old] = added[ports]
    return successors


def group_ports(network: StoredNetwork) -> dict[str, frozenset[str]]:
    """Return the ports of each security group."""
    ports: dict[str, set[str]] = {name: set() for name in network.groups}
    for workload in network.workloads.values():
        for name in ports.keys() & workload.groups:
            ports[name].add(workload.port)
    return {name: frozenset(members) for name, members in ports.items()}
