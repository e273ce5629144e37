# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let each router port keep its MAC address, which guests and neighboring routers have learned. Pure.

The MAC addresses of a link's router port and DHCP server are hashes of a seed. The seed is the port's first IP address
at its creation. A mark stores it once the port has another address.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from ...._base.addresses import ips_of, text_of
from ...._ovn import marks
from ...._ovn.network.rows import ROUTER_PORTS
from ...._ovn.network.stored import StoredNetwork
from ..definition.model import DesiredNetwork
from .allocate import UPLINK, Allocation, mac_of
from .subnet_identity import earlier_names


def router_mac(network: str, seed: str) -> str:
    """Return the MAC address of a router port."""
    return mac_of(network, "router", seed)


def with_mac_seeds(allocation: Allocation, network: DesiredNetwork, stored: StoredNetwork) -> Allocation:
    """Return the allocation with the seed of each router port. A new port gets one that no other port has."""
    first_addresses = {}
    if network.uplink:
        first_addresses["uplink"] = allocation.addresses[UPLINK][0]
    for name, subnet in network.subnets.items():
        if not subnet.segment:
            first_addresses[name] = text_of(next(iter(subnet.gateways.values())))

    seeds: dict[str, str] = {}
    for name, old_name in {"uplink": "uplink", **_predecessors(network, stored)}.items():
        seed = _stored_seed(stored, old_name)
        if seed and name in first_addresses:
            seeds[name] = seed
    for name, address in sorted(first_addresses.items()):
        if name not in seeds:
            seeds[name] = _unused_seed(address, seeds)
    return allocation._replace(mac_seeds=seeds)


def _predecessors(network: DesiredNetwork, stored: StoredNetwork) -> dict[str, str]:
    """Return the stored name of each subnet that exists.

    Workloads that keep their default gateway must keep its MAC address, even if another subnet takes the old name.
    """
    old_names = earlier_names(network, stored)
    old_name_of_gateway: dict[str, str] = {}
    for stored_name, record in stored.subnets.items():
        old_name_of_gateway.update(dict.fromkeys(record.gateway or (), stored_name))
    for name, subnet in network.subnets.items():
        for gateway in map(text_of, subnet.gateways.values()):
            old_name = old_name_of_gateway.get(gateway)
            if old_name and old_name != old_names.get(name) and _has_all_workloads(network, name, stored, old_name):
                old_names = {other: old for other, old in old_names.items() if old != old_name}
                old_names[name] = old_name
    return old_names


def _has_all_workloads(network: DesiredNetwork, name: str, stored: StoredNetwork, old_name: str) -> bool:
    """Whether a stored subnet has workloads that remain, and all of them are now in one subnet."""
    subnets = set()
    for workload in stored.workloads.values():
        if workload.subnet == old_name and workload.name in network.workloads:
            subnets.add(network.workloads[workload.name].subnet.name)
    return subnets == {name}


def _stored_seed(stored: StoredNetwork, link: str) -> Optional[str]:
    """Return the seed of an existing port; `None` if there is no port, or if its MAC address was changed by hand."""
    port = stored.rows.named(ROUTER_PORTS, stored.names.router_port(link))
    if port is None:
        return None
    if marks.MAC_SEED in port.ids:
        return port.ids[marks.MAC_SEED]
    for address in ips_of(port.values["networks"]):
        if router_mac(stored.rows.network, address) == port.values["mac"]:
            return address
    return None


def _unused_seed(address: str, seeds: Mapping[str, str]) -> str:
    seed = address
    attempt = 0
    while seed in seeds.values():
        attempt += 1
        seed = f"{address}-{attempt}"
    return seed
