# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let routed subnets reach the public addresses of peers. Pure.

These packets take the uplink, where the peer's anti-spoofing filter drops the addresses that belong on the link. So
each routed subnet uses SNAT for the destinations in an address set. Both networks keep the peer's public addresses in
this set, so it does not matter which of them changes last.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Optional

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import ips_of, version_of_text
from ...._ovn.network.stored import StoredNetwork, listeners_of
from ...._ovn.values import listed
from ...security_groups.text import Row
from ..allocation.allocate import UPLINK, Allocation
from ..allocation.peer_sides import PeerSide
from ..definition.model import DesiredNetwork
from .document import SourcedDocument


def public_addresses(stored: StoredNetwork) -> set[str]:
    """Return the addresses at which a stored network is reachable through its uplink, except for routed subnets."""
    if stored.uplink is None:
        return set()
    inside: list[str] = []
    for subnet in stored.subnets.values():
        if not subnet.physical:
            inside += subnet.cidr
    listeners = [listener.address for listener in stored.listeners]
    return outside_of(inside, [*stored.uplink.address, *stored.floating_ips, *listeners])


def outside_of(cidrs: list[str], addresses: list[str]) -> set[str]:
    inside = AddressRanges.of_texts(cidrs)
    return {address for address in ips_of(addresses) if not inside.has(address)}


def addresses_of_peers(cidr: str, sides: Iterable[Optional[PeerSide]]) -> set[str]:
    """Return the peers' public addresses that one of this network's routed subnets only reaches with SNAT."""
    addresses: set[str] = set()
    for side in filter(None, sides):
        addresses |= _needing_snat(cidr, side.consent.cidrs, public_addresses(side.network))
    return addresses


def sets_of_peer(other: StoredNetwork, link_cidrs: Sequence[str], old: set[str], new: set[str]) -> Iterator[Row]:
    """Return the address sets of a present or former peer that must change.

    :param link_cidrs: the addresses that this network accepts from the peer; none without the consent of both.
    :param old: this network's public addresses before the task; `new` has those after it.
    """
    for cidr in other.routed_cidrs:
        row = other.rows.named("Address_Set", other.names.translated_destinations(cidr))
        if row is None:
            continue
        before = set(row.values["addresses"])
        after = (before - old) | _needing_snat(cidr, link_cidrs, new)
        if after != before:
            yield {"name": row.name, "addresses": sorted(after)}


def _needing_snat(source: str, link_cidrs: Iterable[str], destinations: Iterable[str]) -> set[str]:
    if not AddressRanges.of_texts([source]) & AddressRanges.of_texts(link_cidrs):
        return set()
    return {address for address in destinations if version_of_text(address) == version_of_text(source)}


def changed_sets_of_peers(
    network: DesiredNetwork, peers: Iterable[StoredNetwork], old: set[str], new: set[str]
) -> list[Row]:
    """Return the peers' address sets that must follow this network's public addresses from `old` to `new`."""
    rows: list[Row] = []
    for other in peers:
        link_cidrs = []
        if other.name in network.peers and network.name in other.consents:
            link_cidrs = [cidr.text for cidr in network.peers[other.name].cidrs]
        rows += sets_of_peer(other, link_cidrs, old, new)
    return rows


def new_public_addresses(network: DesiredNetwork, allocation: Allocation, rows: SourcedDocument) -> set[str]:
    """Return what `public_addresses` will return after the task. The rows must be valid."""
    if network.uplink is None:
        return set()
    addresses = list(allocation.addresses[UPLINK])
    for router in rows.document["logical_routers"]:
        rules = [rule for rule in listed(router.get("nat")) if rule.get("type") == "dnat_and_snat"]
        addresses += [str(rule.get("external_ip")) for rule in rules]
    for balancer in listed(rows.document.get("load_balancers")):
        addresses += [listener.address for listener in listeners_of(balancer)]
    inside = []
    for subnet in network.subnets.values():
        if not subnet.segment:
            inside += [cidr.text for cidr in subnet.cidrs.values()]
    return outside_of(inside, addresses)
