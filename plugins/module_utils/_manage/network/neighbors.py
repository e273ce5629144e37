# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn when a network begins to share something with another one, where OVN cannot keep them apart."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from ..._base.addresses import SubnetRange, subnet_of
from ..._base.errors import few
from ..._base.ovsdb.client import Client, Select
from ..._ovn import marks
from ..._ovn.southbound.read import native_rows, with_external_id
from ..._ovn.tables.columns import OWNER_KEY
from .compile import Physical
from .exposure import Exposure, Reach, read_exposure
from .model import DesiredNetwork
from .others import Others
from .own import ROUTERS, SWITCHES, Own


def shared_segments(network: DesiredNetwork, exposure: Exposure, others: Others) -> Iterator[str]:
    """Warn about a subnet that joins a physical network in which other networks have workloads."""
    for name, subnet in network.subnets.items():
        if subnet.segment and exposure.segments.get(network.localnet(name)) != subnet.segment:
            neighbors = others.physical_subnets(subnet.segment)
            if neighbors:
                yield (
                    f"{subnet.key}: shares its physical network with {few(neighbors)}, and security groups do not "
                    "stop IPv6 router advertisements between them; "
                    "give each network its own vlan unless they trust each other"
                )


def routed_twice(
    client: Client, network: DesiredNetwork, physical: Optional[Physical], own: Own, exposure: Exposure
) -> Iterator[str]:
    """Warn about a subnet that becomes routed, if another network has routed addresses of it at the same switch."""
    if physical is None:
        return
    for name, subnet in network.subnets.items():
        for version, cidr in subnet.cidrs.items():
            if subnet.outside[version] != "routed":
                continue
            exists = own.holdings.switch == physical.switch and cidr.text in own.subnets.get(name, ())
            if exists and exposure.reach(name, cidr.text) is Reach.ROUTED:
                continue
            for other, text in _routed_beside(client, network.name, physical.switch, cidr):
                yield (
                    f"{subnet.key}: {cidr.text} overlaps the routed subnet {text} of {other}, "
                    "and the physical router can only reach one; use another cidr"
                )


def _routed_beside(client: Client, network: str, switch: str, cidr: SubnetRange) -> Iterator[tuple[str, str]]:
    """Return the other networks at a switch with a routed subnet that overlaps `cidr`, each with this subnet."""
    at_switch = with_external_id(Select(ROUTERS, (), ("name",)), marks.UPLINK, switch)
    routers, switches = native_rows(client, at_switch, Select(SWITCHES, (), ("name", "external_ids")))
    neighbors = {router["name"] for router in routers} - {network}
    for row in switches:
        ids = row["external_ids"]
        if ids.get(OWNER_KEY) not in neighbors or marks.SUBNET not in ids:
            continue
        for other in filter(None, map(subnet_of, ids.get(marks.CIDR, "").split())):
            if other.overlaps(cidr):
                exposure = read_exposure(client, ids[OWNER_KEY])
                is_physical = f"{row['name']}-localnet" in exposure.segments
                if not is_physical and exposure.reach(ids[marks.SUBNET], other.text) is Reach.ROUTED:
                    yield ids[OWNER_KEY], other.text
