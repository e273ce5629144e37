# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a workload that hosts outside its network can reach without being published, unless it has `groups`. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Optional

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import text_of, version_of
from ...._base.text import few
from ...._ovn.values import InvalidPolicy
from .model import DesiredNetwork, Peer, Subnet, Uplink, Workload
from .raw_rows import raw_dnat_targets

_SHOWN = 5  # entries in the message


class Exposure:
    """The ways in which hosts outside a network reach its workloads, besides forwards and public load balancers."""

    def __init__(self, network: DesiredNetwork) -> None:
        self._dnat_targets = AddressRanges.of_texts(raw_dnat_targets(network.document, network.name))
        self.subnets: dict[str, str] = {}  # the reason why each of these subnets is exposed
        for name, subnet in network.subnets.items():
            if reason := _of_subnet(subnet, network.uplink, network.peers.values()):
                self.subnets[name] = reason
        self._backends: dict[str, str] = {}  # the same for the backends of load balancers that look internal
        for balancer in network.balancers:
            link = balancer.link
            if isinstance(link, Subnet) and _is_routed(link, network.uplink):
                reason = f"load balancer {balancer.name} in routed subnet {link.name}"
                self._backends.update((backend.name, reason) for backend in balancer.backends)

    def of_workload(self, workload: Workload) -> Optional[str]:
        """Return why a workload is exposed; `None` if it is not."""
        if workload.floating:
            return "floating IP"
        if workload.subnet.name in self.subnets:
            return self.subnets[workload.subnet.name]
        if self._dnat_targets and self._dnat_targets & _named_addresses(workload):
            return "NAT rule in document"
        return self._backends.get(workload.name)


def _is_routed(subnet: Subnet, uplink: Optional[Uplink]) -> bool:
    return uplink is not None and "routed" in subnet.outside.values()


def _of_subnet(subnet: Subnet, uplink: Optional[Uplink], peers: Iterable[Peer]) -> Optional[str]:
    if subnet.segment:
        return f"physical subnet {subnet.name}"
    if _is_routed(subnet, uplink):
        return f"routed subnet {subnet.name}"
    for peer in peers:
        if _is_shared(subnet, peer):
            return f"subnet {subnet.name}, shared with the peer {peer.name}"
    return None


def _is_shared(subnet: Subnet, peer: Peer) -> bool:
    """Whether the link carries packets to a subnet. It drops the IP versions that the peer's `cidr` lacks."""
    if not any(carried is subnet for carried in peer.subnets):
        return False
    return any(version_of(cidr.first) in subnet.cidrs for cidr in peer.cidrs)


def _named_addresses(workload: Workload) -> AddressRanges:
    """Return the addresses that the definition gives to a workload."""
    return AddressRanges.of_texts([*map(text_of, workload.pinned), *(workload.permitted or ())])


def check_exposure(network: DesiredNetwork) -> None:
    """Raise one error for all exposed workloads for which neither they nor their subnets have `groups`."""
    exposure = Exposure(network)
    reasons: dict[str, str] = {}  # by entry, so that a range counts once
    for workload in network.workloads.values():
        if workload.has_groups_key or workload.subnet.has_groups_key:
            continue
        if reason := exposure.of_workload(workload):
            reasons[workload.key] = reason
    if reasons:
        raise _groups_required(reasons)


def _groups_required(reasons: Mapping[str, str]) -> InvalidPolicy:
    entries = [f"{key.removeprefix('workloads.')} ({reason})" for key, reason in reasons.items()]
    return InvalidPolicy(
        f"is required, because hosts outside the network can reach {few(entries, _SHOWN)}",
        option=f"{next(iter(reasons))}.groups",
        remedy="on each workload or on its subnet, write groups: [NAME] to filter the traffic with a security group, "
        "or groups: [] to leave all ports open",
    )
