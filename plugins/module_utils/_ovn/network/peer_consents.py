# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the networks have written in `peers`, read from the marks of their router ports. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.addresses import number_of, subnet_of
from .. import marks
from ..tables.columns import OWNER_KEY
from .names import RowNames


class PeerConsent(NamedTuple):
    """One side of a link: the entry `peer` in `peers` of `network`.

    :param cidrs: the addresses that the peer may use.
    :param subnets: the network's own ones that the link carries.
    :param wanted: the load balancers of the peer that the network lists.
    :param offered: its own that the peer can use.
    """

    network: str
    peer: str
    cidrs: list[str]
    subnets: list[str]
    wanted: list[str]
    offered: list[str]

    @property
    def port(self) -> str:
        """The name of its router port."""
        return RowNames(self.network).peer_link(self.peer)

    def leads_to(self, address: str) -> bool:
        """Return whether an address is in the `cidr` of the peer."""
        number = number_of(address)
        return number is not None and any(cidr.has(number) for cidr in filter(None, map(subnet_of, self.cidrs)))

    def place(self, key: str) -> str:
        """Return where the user writes one of its keys."""
        return f"peers.{self.peer}.{key} in the {self.network} network"


Consents = Mapping[tuple[str, str], PeerConsent]  # by network and peer


def consent_of(router_port: Mapping[str, Any]) -> Optional[PeerConsent]:
    """Return the consent that a router port stands for; `None` for any other port."""
    ids = router_port["external_ids"]
    network = ids.get(OWNER_KEY)
    peer = ids.get(marks.PEER)
    if not network or not peer or router_port["name"] != RowNames(network).peer_link(peer):
        return None
    return PeerConsent(
        network=network,
        peer=peer,
        cidrs=ids.get(marks.CIDR, "").split(),
        subnets=ids.get(marks.SUBNETS, "").split(),
        wanted=ids.get(marks.LOAD_BALANCERS, "").split(),
        offered=ids.get(marks.OFFERED, "").split(),
    )


def consents_of(router_ports: Iterable[Mapping[str, Any]]) -> Consents:
    """Return the consents among some router ports."""
    return {(consent.network, consent.peer): consent for consent in filter(None, map(consent_of, router_ports))}
