# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about peers that have not consented yet, or whose side does not fit this one. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ..._base.addresses import SubnetRange, text_of
from ..._base.errors import few
from ..._ovn.tables.known_bugs import CONFUSES_SWITCHES_OF_BALANCERS
from ..._ovn.tables.releases import Version
from . import values
from .address_ranges import AddressRanges
from .destinations import behind_peer
from .model import DesiredNetwork, Peer
from .peer_rows import PeerLink, PeerSide, offered_balancers


def peer_warnings(
    network: DesiredNetwork, links: Mapping[str, PeerLink], release: Version, expected: Collection[str]
) -> Iterator[str]:
    """Warn about each link that carries less than its options say.

    :param expected: the peers that are about to consent.
    """
    for name, peer in network.peers.items():
        side = links[name].other_side
        if side is None and name in expected:
            continue
        if side is None:
            yield f"{peer.key}: waits for {name}; the link carries nothing until peers of {name} has {network.name}"
        else:
            yield from _addresses_that_do_not_fit(network, peer, side)
            yield from _lost_dns_servers(network, peer, side)
            yield from _missing_balancers(network, peer, side)
            yield from _missing_groups(network, peer, side)
            if CONFUSES_SWITCHES_OF_BALANCERS.affects(release):
                yield from _confused_balancers(network, peer, side, links[name].used_balancers)


def _addresses_that_do_not_fit(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[str]:
    theirs = side.carried_cidrs()
    own: list[SubnetRange] = []
    for subnet in peer.subnets:
        own += subnet.cidrs.values()
    if shared := AddressRanges.of_cidrs(theirs) & AddressRanges.of_cidrs(own):
        yield (
            f"{peer.key}: both networks have {few(shared.cidrs())}, which the link cannot carry; "
            "renumber one of them, or leave it out of subnets"
        )
    elif not AddressRanges.of_cidrs(theirs) & behind_peer(network, peer):
        yield (
            f"{peer.key}.cidr: has no subnet that {peer.name} lets the link carry, so no packet passes; "
            f"these are {few(cidr.text for cidr in theirs)}"
        )
    elif not AddressRanges.of_cidrs(own) & AddressRanges.of_cidrs(side.cidrs):
        yield (
            f"{peer.key}: {peer.name} accepts only {few(cidr.text for cidr in side.cidrs)} from this network, so no "
            f"packet passes; correct subnets here, or peers.{network.name}.cidr of {peer.name}"
        )


def _lost_dns_servers(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[str]:
    """Warn if a wide `cidr` leads the queries for a DNS server into a link that does not carry them."""
    servers: list[str] = []
    for subnet in network.subnets.values():
        if subnet.at_router:
            servers += map(text_of, subnet.dns)
    not_carried = behind_peer(network, peer) - AddressRanges.of_cidrs(side.carried_cidrs())
    if lost := (AddressRanges.of_texts(servers) & not_carried).texts():
        yield (
            f"{peer.key}.cidr: has the DNS server {few(lost)}, so its queries go to {peer.name}, which does not list "
            "this address; narrow cidr"
        )


def _missing_balancers(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[str]:
    condition = "its address and all its backends must be in subnets that the link carries"
    for name in peer.balancers:
        if name not in side.offered:
            offer = f"it offers {few(side.offered)}" if side.offered else condition
            yield f"{peer.key}.load_balancers: {peer.name} offers no load balancer {name}; {offer}"
    offered = {balancer.name for balancer in offered_balancers(network, peer)}
    existing = {balancer.name for balancer in network.balancers}
    for name in side.wanted:
        if name not in existing:
            yield (
                f"{peer.key}: {peer.name} wants the load balancer {name}, which this network does not have; "
                f"add it, or let {peer.name} correct peers.{network.name}.load_balancers"
            )
        elif name not in offered:
            yield f"{peer.key}: {peer.name} wants the load balancer {name}, but cannot use it; {condition}"


def _missing_groups(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[str]:
    for rule in network.all_rules():
        for group in rule.peer_groups:
            if group.peer == peer.name and group.group not in side.groups:
                yield (
                    f"{rule.key}: {peer.name} has no security group {group.group}, so the rule allows nothing for it; "
                    f"{values.unknown(group.group, sorted(side.groups))}"
                )


def _confused_balancers(network: DesiredNetwork, peer: Peer, side: PeerSide, used_before: set[str]) -> Iterator[str]:
    """Warn if one side starts or stops using some load balancers of the other, but not all."""
    used = {f"{peer.name}-{name}" for name in peer.balancers if name in side.offered}
    for balancer in offered_balancers(network, peer):
        if balancer.name in side.wanted:
            used.add(network.row(balancer.name))
    own = {network.row(balancer.name) for balancer in network.balancers}
    for owner, balancers in ((network.name, own), (peer.name, side.balancers)):
        changed = (used ^ used_before) & balancers
        if changed and changed != balancers:
            yield (
                f"{peer.key}: this release of OVN can confuse the load balancers of {owner} when a peer starts or "
                f"stops using only some, here {few(sorted(changed))}; test them from the peer, "
                "also those in the uplink. "
                f"To repair them, apply {owner} once without load_balancers, and then with their old addresses"
            )
