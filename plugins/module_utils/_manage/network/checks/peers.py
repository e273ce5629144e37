# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about peers that have not consented yet, or whose side does not fit this one. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ...._base.address_ranges import PRIVATE, AddressRanges
from ...._base.addresses import SubnetRange, text_of, version_of_text
from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.names import RowNames
from ...._ovn.tables.known_bugs import CONFUSES_SWITCHES_OF_BALANCERS
from ...._ovn.tables.releases import Version
from ..allocation.peer_sides import PeerLink, PeerSide
from ..definition import values
from ..definition.model import DesiredNetwork, Peer
from ..generate.destinations import behind_peer
from ..generate.peer_snat import public_addresses
from ..generate.peers import offered_balancers


def peer_warnings(
    network: DesiredNetwork, links: Mapping[str, PeerLink], expected: Collection[str]
) -> Iterator[Diagnostic]:
    """Warn about each link that carries less than its options say.

    :param expected: the peers that are about to consent.
    """
    for name, peer in network.peers.items():
        side = links[name].other_side
        if side is None and name in expected:
            continue
        yield from _lost_dns_servers(network, peer, side.carried_cidrs if side else [])
        if side is None:
            yield _waiting(network, peer)
        else:
            yield from _addresses_that_do_not_fit(network, peer, side)
            yield from _missing_balancers(network, peer, side)
            yield from _missing_groups(network, peer, side)
            yield from _missing_snat(network, peer, side)


def confusion_warnings(
    network: DesiredNetwork, links: Mapping[str, PeerLink], release: Version
) -> Iterator[Diagnostic]:
    """Warn about changes that trigger a load balancer bug in some OVN releases."""
    for name, link in links.items():
        if link.other_side and CONFUSES_SWITCHES_OF_BALANCERS.affects(release):
            yield from _confused_balancers(network, network.peers[name], link.other_side, link.used_balancers)


def _waiting(network: DesiredNetwork, peer: Peer) -> Diagnostic:
    name = peer.name
    message = f"waits for {name}; the link carries nothing until peers of {name} has {network.name}"
    public = behind_peer(network, peer) - PRIVATE
    if network.uplink and public:
        message += f". Until then, {few(public.cidrs())} cannot reach this network through the uplink either"
    return Diagnostic("peer_not_consented", peer.key, message)


def _addresses_that_do_not_fit(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[Diagnostic]:
    theirs = side.carried_cidrs
    own: list[SubnetRange] = []
    for subnet in peer.subnets:
        own += subnet.cidrs.values()
    if shared := AddressRanges.of_texts(theirs) & AddressRanges.of_cidrs(own):
        yield Diagnostic(
            "peer_link_carries_nothing",
            peer.key,
            f"both networks have {few(shared.cidrs())}, which the link cannot carry",
            "renumber one of them, or leave it out of subnets",
        )
    elif not AddressRanges.of_texts(theirs) & behind_peer(network, peer):
        yield Diagnostic(
            "peer_link_carries_nothing",
            f"{peer.key}.cidr",
            f"has no subnet that {peer.name} lets the link carry, so no packet passes; these are {few(theirs)}",
        )
    elif not AddressRanges.of_cidrs(own) & AddressRanges.of_texts(side.consent.cidrs):
        yield Diagnostic(
            "peer_link_carries_nothing",
            peer.key,
            f"{peer.name} accepts only {few(side.consent.cidrs)} from this network, so no packet passes",
            f"correct subnets here, or peers.{network.name}.cidr of {peer.name}",
        )


def _lost_dns_servers(network: DesiredNetwork, peer: Peer, carried: list[str]) -> Iterator[Diagnostic]:
    """Warn if a wide `cidr` leads the queries for a DNS server into a link that does not carry them."""
    servers: list[str] = []
    for subnet in network.subnets.values():
        if subnet.at_router:
            servers += map(text_of, subnet.dns)
    not_carried = behind_peer(network, peer) - AddressRanges.of_texts(carried)
    if lost := (AddressRanges.of_texts(servers) & not_carried).texts():
        yield Diagnostic(
            "peer_cidr_too_wide",
            f"{peer.key}.cidr",
            f"has the DNS server {few(lost)}, so its queries go to {peer.name}, which does not list this address",
            "narrow cidr",
        )


def _missing_balancers(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[Diagnostic]:
    condition = "its address and all its backends must be in subnets that the link carries"
    for name in peer.balancers:
        if name not in side.offered:
            offer = f"it offers {few(side.offered)}" if side.offered else condition
            yield Diagnostic(
                "peer_load_balancer_missing",
                f"{peer.key}.load_balancers",
                f"{peer.name} offers no load balancer {name}; {offer}",
            )
    offered = {balancer.name for balancer in offered_balancers(network, peer)}
    existing = {balancer.name for balancer in network.balancers}
    for name in side.consent.wanted:
        if name not in existing:
            yield Diagnostic(
                "peer_load_balancer_missing",
                peer.key,
                f"{peer.name} wants the load balancer {name}, which this network does not have",
                f"add it, or let {peer.name} correct peers.{network.name}.load_balancers",
            )
        elif name not in offered:
            yield Diagnostic(
                "peer_load_balancer_missing",
                peer.key,
                f"{peer.name} wants the load balancer {name}, but cannot use it",
                condition,
            )


def _missing_groups(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[Diagnostic]:
    for rule in network.all_rules():
        for group in rule.peer_groups:
            if group.peer == peer.name and group.group not in side.network.groups:
                yield Diagnostic(
                    "peer_group_missing",
                    rule.key,
                    f"{peer.name} has no security group {group.group}, so the rule allows nothing for it",
                    values.unknown(group.group, sorted(side.network.groups)),
                )


def _missing_snat(network: DesiredNetwork, peer: Peer, side: PeerSide) -> Iterator[Diagnostic]:
    """Warn if a routed subnet of the peer lacks the address set in which this network lists its public addresses."""
    other = side.network
    for cidr in other.routed_cidrs:
        is_needed = network.uplink and AddressRanges.of_texts([cidr]) & AddressRanges.of_cidrs(peer.cidrs)
        has_snat = version_of_text(cidr) in map(version_of_text, public_addresses(other))
        if is_needed and has_snat and not other.rows.named("Address_Set", other.names.translated_destinations(cidr)):
            yield Diagnostic(
                "peer_needs_apply",
                peer.key,
                f"{cidr} of {peer.name} does not reach this network's public addresses yet",
                f"apply {peer.name} again",
            )


def _confused_balancers(
    network: DesiredNetwork, peer: Peer, side: PeerSide, used_before: set[str]
) -> Iterator[Diagnostic]:
    """Warn if one side starts or stops using some load balancers of the other, but not all."""
    used = {RowNames(peer.name).balancer(name) for name in peer.balancers if name in side.offered}
    for balancer in offered_balancers(network, peer):
        if balancer.name in side.consent.wanted:
            used.add(network.names.balancer(balancer.name))
    own = {network.names.balancer(balancer.name) for balancer in network.balancers}
    theirs = {row.name for row in side.network.rows.own("Load_Balancer")}
    for owner, balancers in ((network.name, own), (peer.name, theirs)):
        changed = (used ^ used_before) & balancers
        if changed and changed != balancers:
            yield Diagnostic(
                "peer_load_balancers_confused",
                peer.key,
                f"this release of OVN can confuse the load balancers of {owner} when a peer starts or stops "
                f"using only some, here {few(sorted(changed))}",
                f"test them from the peer, also those in the uplink. To repair them, apply {owner} once without "
                "load_balancers, and then with their old addresses",
            )
