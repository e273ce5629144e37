# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn if a peering takes away connections that any host on the internet can open. Pure.

A router sends all addresses in a peer's `cidr` into the link, and accepts none of them from the uplink. Lifting that
for single subnets would let outside hosts pose as the peer, so the definitions must change instead.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple

from ...._base.address_ranges import PRIVATE, AddressRanges
from ...._base.addresses import version_of_text
from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.rule_records import EndKind, RuleRecord
from ...._ovn.network.rule_text import rule_title
from ..allocation.allocate import Allocation
from ..allocation.peer_sides import PeerSide
from ..definition.model import DesiredNetwork, Peer
from ..generate.compile import CompiledNetwork
from ..generate.destinations import inside_subnets
from ..generate.peer_snat import new_public_addresses, public_addresses


class _End(NamedTuple):
    """One of two linked networks.

    :param into_link: the addresses that its router sends to the other network.
    :param carried: its own subnets that the link carries.
    :param senders: the CIDRs that reach the uplink, each with its subnet; likewise `routed` and `physical`.
    :param public: its addresses in the uplink.
    :param balancers: the name of each load balancer, by address.
    :param wanted: the other network's load balancers that it uses.
    """

    name: str
    into_link: AddressRanges
    carried: Collection[str]
    senders: dict[str, str]
    routed: dict[str, str]
    physical: dict[str, str]
    public: set[str]
    balancers: dict[str, str]
    wanted: Collection[str]
    rules: list[RuleRecord]


class PeerReach:
    """Checks both directions of each link, since either network can be the one that completes it."""

    def __init__(self, compiled: CompiledNetwork) -> None:
        network = compiled.network
        public = new_public_addresses(network, compiled.allocation, compiled.rows)
        self._pairs: list[tuple[str, _End, _End]] = []
        for name, link in compiled.site.links.items():
            if link.other_side:
                peer = network.peers[name]
                own = _own_end(network, compiled.allocation, peer, public)
                other = _other_end(link.other_side)
                self._pairs += [(peer.key, own, other), (peer.key, other, own)]

    def mistakes(self) -> Iterator[Diagnostic]:
        """Warn about a `cidr` that is too wide."""
        for key, client, server in self._pairs:
            yield from (warning.within(key) for warning in _too_wide(client, server))

    def restrictions(self) -> Iterator[Diagnostic]:
        """Warn about restrictions that may be intended, but that only hold for the peer."""
        for key, client, server in self._pairs:
            yield from (warning.within(key) for warning in _restrictions(client, server))


def _too_wide(client: _End, server: _End) -> Iterator[Diagnostic]:
    if not client.public:
        return
    uncarried = [cidr for cidr, subnet in server.routed.items() if subnet not in server.carried]
    lost = client.into_link & AddressRanges.of_texts([*uncarried, *server.physical, *server.public])
    if lost:
        yield Diagnostic(
            "peer_cidr_too_wide",
            "",
            f"{client.name} is cut off from {few(lost.texts())} of {server.name}, which it would reach through "
            "the uplink without the link",
            f"in {client.name}, narrow peers.{server.name}.cidr to the subnets that the link carries "
            f"({few(sorted(server.carried))})",
        )


def _restrictions(client: _End, server: _End) -> Iterator[Diagnostic]:
    carried = [cidr for cidr, subnet in server.routed.items() if subnet in server.carried]
    targets = client.into_link & AddressRanges.of_texts(carried)
    senders = {cidr: subnet for cidr, subnet in client.senders.items() if targets.of_version(version_of_text(cidr))}
    if not senders:
        return
    routed = f"the routed addresses {few(targets.texts())} of {server.name}"

    if unlisted := set(senders.values()).difference(client.carried):
        yield Diagnostic(
            "peer_reaches_less_than_internet",
            "",
            f"the subnets {few(sorted(unlisted))} of {client.name} do not reach {routed}, unlike the internet",
            f"if they should, add them to peers.{server.name}.subnets in {client.name}",
        )
    if unaccepted := AddressRanges.of_texts(senders) - server.into_link:
        yield Diagnostic(
            "peer_reaches_less_than_internet",
            "",
            f"{few(unaccepted.texts())} of {client.name} does not reach {routed}, unlike the internet",
            f"if it should, add it to peers.{client.name}.cidr in {server.name}",
        )
    balancers = {name for address, name in server.balancers.items() if targets.has(address)}
    if unused := balancers.difference(client.wanted):
        yield Diagnostic(
            "peer_reaches_less_than_internet",
            "",
            f"{client.name} does not reach the load balancers {few(sorted(unused))} of {server.name}, unlike the "
            "internet",
            f"if it should, add them to peers.{server.name}.load_balancers in {client.name}",
        )
    yield from _rules_for_the_internet(server, True, AddressRanges.of_texts(senders), client.name)
    yield from _rules_for_the_internet(client, False, targets - PRIVATE, server.name)


def _rules_for_the_internet(end: _End, is_ingress: bool, on_link: AddressRanges, peer: str) -> Iterator[Diagnostic]:
    for rule in end.rules:
        if rule.denies or rule.is_ingress != is_ingress or not rule.names_internet:
            continue
        listed = [entry.name for entry in rule.ends | rule.excepted if entry.kind is EndKind.ADDRESS]
        if missing := on_link - AddressRanges.of_texts(listed):
            yield Diagnostic(
                "peer_reaches_less_than_internet",
                "",
                f"connections to routed subnets take the link, where the {rule_title(rule, {}, end.name)} does "
                f"not cover {peer}",
                f"if it should, add {', '.join(missing.texts())} to that rule",
            )


def _own_end(network: DesiredNetwork, allocation: Allocation, peer: Peer, public: set[str]) -> _End:
    end = _End(
        name=network.name,
        into_link=AddressRanges.of_cidrs(peer.cidrs) - inside_subnets(network),
        carried=[subnet.name for subnet in peer.subnets],
        senders={},
        routed={},
        physical={},
        public=public,
        balancers={},
        wanted=peer.balancers,
        rules=[rule.record for rule in network.all_rules() if not rule.is_plain],
    )
    for name, subnet in network.subnets.items():
        for version, cidr in subnet.cidrs.items():
            _add_cidr(end, cidr.text, name, bool(subnet.segment), subnet.outside[version])
    for balancer in network.balancers:
        end.balancers.update(dict.fromkeys(allocation.of_balancer(balancer), balancer.name))
    uplink = network.uplink.cidrs.values() if network.uplink else ()
    return end._replace(into_link=end.into_link - AddressRanges.of_cidrs(uplink))


def _other_end(side: PeerSide) -> _End:
    stored = side.network
    end = _End(
        name=stored.name,
        into_link=AddressRanges.of_texts(side.consent.cidrs),
        carried=side.subnets,
        senders={},
        routed={},
        physical={},
        public=public_addresses(stored),
        balancers={listener.address: listener.name for listener in stored.listeners},
        wanted=side.consent.wanted,
        rules=sorted(set(stored.rule_of_acl.values()), key=lambda rule: rule_title(rule, {})),
    )
    connected = list(stored.uplink.address) if stored.uplink else []
    for name, subnet in stored.subnets.items():
        for cidr in subnet.cidr:
            _add_cidr(end, cidr, name, bool(subnet.physical), stored.outside(cidr) if subnet.at_router else "none")
        if subnet.at_router:
            connected += subnet.cidr
    return end._replace(into_link=end.into_link - AddressRanges.of_texts(connected))


def _add_cidr(end: _End, cidr: str, subnet: str, is_physical: bool, outside: str) -> None:
    if is_physical:
        end.physical[cidr] = subnet
    if version_of_text(cidr) not in map(version_of_text, end.public):
        return
    if outside != "none":
        end.senders[cidr] = subnet
    if outside == "routed":
        end.routed[cidr] = subnet
