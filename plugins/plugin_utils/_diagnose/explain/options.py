# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each chassis on the path of a packet is asked: the options of its modules."""

from __future__ import annotations

from typing import Any, NamedTuple, Optional

from .path import ChassisOnPath, PathInfo


class ChassisNeeds(NamedTuple):
    """What the packet needs on a chassis. The fields are options of controller_info.

    :param peers: the chassis to which it needs tunnels.
    """

    ports: list[str]
    networks: list[str]
    peers: list[str]


def needs(path: PathInfo, chassis: ChassisOnPath) -> ChassisNeeds:
    """Return what the packet needs on a chassis."""
    peers = [other.name for other in path.chassis if _needs_tunnel(path, chassis.name, other.name)]
    return ChassisNeeds(chassis.interfaces, list(chassis.networks), peers)


def _needs_tunnel(path: PathInfo, chassis: str, other: str) -> bool:
    if other == chassis:
        return False
    if any(other in (crossing.start, crossing.end) for crossing in path.crossings_of(chassis)):
        return False
    if not path.balancer or path.sending_chassis in (chassis, other):
        return True
    with_backends = {receiver.chassis for receiver in path.receivers}
    return not {chassis, other} <= with_backends  # backends need no tunnels to each other


def packet_options(path: PathInfo, chassis: ChassisOnPath, asked_from: str) -> dict[str, Any]:
    """Return the options of internal_packet_test on a chassis.

    :param asked_from: the sender as the question names it. If that is an address, the sender must use it.
    """
    options = {
        "from": path.interface_port(path.sender.logical_port),
        "packet": {**path.result["trace"]["packet"], "vlan": _vlan_of_sender(path)},
        "ports": chassis.interfaces,
        "hosts": path.result["hosts"],
        "networks": _addresses_to_resolve(path, chassis),
        "vlans": {link.bridge: link.vlan for link in path.links_on(chassis.name) if link.bridge},
        "look_inside": True,
        "always_resolve": any(link.equal_next_hops for link in path.links_on(chassis.name)),
        "bind": asked_from == path.packet.source,
    }
    if path.entrance and path.entrance.chassis == chassis.name:
        options["entrance"] = path.entrance.bridge
        options["call_back"] = not path.packet.is_from_internet
    return options


def _vlan_of_sender(path: PathInfo) -> Optional[int]:
    if path.entrance:
        return path.entrance.vlan
    if path.sender.parent_port:
        return path.sender.tag
    return path.packet.vlan


def _addresses_to_resolve(path: PathInfo, chassis: ChassisOnPath) -> dict[str, list[str]]:
    """Return the addresses that the chassis resolves in its physical networks, by bridge."""
    by_bridge: dict[str, list[str]] = {bridge: [] for bridge in chassis.networks.values()}
    for link in path.links_on(chassis.name):
        if not link.bridge:
            continue
        addresses = by_bridge.setdefault(link.bridge, [])
        if link.next_hop:
            addresses.append(link.next_hop)
        addresses += [hop.address for hop in link.equal_next_hops if hop.address != link.next_hop]
        if link.source and link.source != path.packet.source:  # no other host may have an address that OVN uses there
            addresses.append(link.source)
    return by_bridge
