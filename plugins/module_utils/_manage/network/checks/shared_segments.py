# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn when a network begins to share something with another one, where OVN cannot keep them apart."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from ...._base.addresses import SubnetRange, subnet_of
from ...._base.diagnostic import Diagnostic
from ...._base.errors import few
from ...._base.ovsdb.client import Client, Select
from ...._ovn.network.read import read_stored_network
from ...._ovn.network.row_marks import SubnetMarks, subnet_marks
from ...._ovn.network.rows import SWITCHES
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.southbound.read import native_rows
from ..allocation.foreign_rows import ForeignRows, PhysicalSwitch
from ..definition.model import DesiredNetwork, segment_of


def shared_segments(network: DesiredNetwork, stored: StoredNetwork, others: ForeignRows) -> Iterator[Diagnostic]:
    """Warn about a subnet that joins a physical network in which other networks have workloads."""
    for name, subnet in network.subnets.items():
        if subnet.segment and segment_of(stored.subnets.get(name)) != subnet.segment:
            neighbors = others.physical_subnets(subnet.segment)
            if neighbors:
                yield Diagnostic(
                    "physical_network_shared",
                    subnet.key,
                    f"shares its physical network with {few(neighbors)}, and security groups do not stop IPv6 "
                    "router advertisements between them",
                    "give each network its own vlan unless they trust each other",
                )


def routed_twice(
    client: Client, network: DesiredNetwork, physical: Optional[PhysicalSwitch], stored: StoredNetwork
) -> Iterator[Diagnostic]:
    """Warn about a subnet that becomes routed, if another network has routed addresses of it at the same switch."""
    if physical is None:
        return
    keeps_switch = stored.uplink is not None and stored.uplink.switch == physical.switch
    for name, subnet in network.subnets.items():
        for version, cidr in subnet.cidrs.items():
            if subnet.outside[version] != "routed":
                continue
            if keeps_switch and stored.routed_cidrs.get(cidr.text) == name:
                continue
            for other, text in _routed_beside(client, network.name, physical.switch, cidr):
                yield Diagnostic(
                    "routed_subnets_overlap",
                    subnet.key,
                    f"{cidr.text} overlaps the routed subnet {text} of {other}, and the physical router can only "
                    "reach one",
                    "use another cidr",
                )


def _routed_beside(client: Client, network: str, switch: str, cidr: SubnetRange) -> Iterator[tuple[str, str]]:
    """Return the other networks at a switch with a routed subnet that overlaps `cidr`, each with this subnet."""
    (switches,) = native_rows(client, Select(SWITCHES, (), ("external_ids",)))
    for row in switches:
        subnet = subnet_marks(row["external_ids"])
        if subnet is None or subnet.network == network:
            continue
        for other in filter(None, map(subnet_of, subnet.cidrs)):
            if other.overlaps(cidr) and _is_routed_at(client, switch, subnet, other.text):
                yield subnet.network, other.text


def _is_routed_at(client: Client, switch: str, subnet: SubnetMarks, cidr: str) -> bool:
    neighbor = read_stored_network(client, subnet.network, with_workloads=False)
    if neighbor.uplink is None or neighbor.uplink.switch != switch:
        return False
    return neighbor.routed_cidrs.get(cidr) == subnet.name
