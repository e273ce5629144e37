# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A peer's side of a link, and the references that both sides maintain. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple, Optional

from ...._base.ovsdb.client import Select
from ...._ovn.network.peer_consents import PeerConsent
from ...._ovn.network.read import ports_towards
from ...._ovn.network.rows import SWITCHES, marked_by
from ...._ovn.network.stored import StoredNetwork
from ...topology.ownership.claims import Claim

LINK_SIZE = 4  # addresses
_PUBLIC_ADDRESSES = {"Address_Set": ("name", "addresses"), "NAT": ("external_ip",), "Load_Balancer": ("vips",)}


class PeerSide(NamedTuple):
    """A peer that has consented to the link. Its `network` was read without the workloads."""

    network: StoredNetwork
    consent: PeerConsent

    @property
    def subnets(self) -> list[str]:
        """The names of its subnets that the link carries."""
        return sorted(self.network.subnets.keys() & self.consent.subnets)

    @property
    def switches(self) -> list[str]:
        """The switches of these subnets."""
        return [self.network.names.switch(name) for name in self.subnets]

    @property
    def carried_cidrs(self) -> list[str]:
        """The addresses of these subnets."""
        cidrs: list[str] = []
        for name in self.subnets:
            cidrs += self.network.subnets[name].cidr
        return cidrs

    @property
    def offered(self) -> list[str]:
        """Its load balancers that this network may use."""
        return [name for name in self.consent.offered if name in self.network.balancers]


class PeerLink(NamedTuple):
    """The link to a peer.

    :param first_address: that of its IPv4 subnet.
    :param other_side: `None` while the peer does not name this network.
    :param used_balancers: the names of the rows of one side that the other's switches have before the task.
    """

    first_address: int
    other_side: Optional[PeerSide]
    used_balancers: set[str]


def joint_references(network: StoredNetwork, peer: StoredNetwork) -> set[Claim]:
    """Return the references between the switches of either network and the rows of the other."""
    return {*_references(network, peer), *_references(peer, network)}


def _references(holder: StoredNetwork, target: StoredNetwork) -> Iterator[Claim]:
    """Return the references from the switches of one network to the rows of another."""
    for switch in holder.rows.own(SWITCHES):
        for column in ("load_balancer", "dns_records"):
            for row in filter(None, map(target.rows.by_uuid.get, switch.values[column])):
                yield Claim(SWITCHES, switch.name, column, row.name)


def peer_selects(network: str, peers: Iterable[str]) -> list[Select]:
    """Return the selects whose results change if a peer changes its consent or its public addresses."""
    selects = [ports_towards(network)]
    for name in peers:
        selects += [Select(table, marked_by(name), columns) for table, columns in _PUBLIC_ADDRESSES.items()]
    return selects
