# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the option `peers`, and check all addresses that lie behind the router against each other. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any, NamedTuple, Optional

from ...._base.addresses import SubnetRange, version_of
from ...._ovn.mistakes import AlreadyReported
from ...._ovn.values import InvalidPolicy, expect
from . import values
from .keys import PeerKeys
from .model import Link, Peer, Subnet, Workload
from .reader import OptionMistakes, OptionReader, readable


def read_peer(
    name: str, options: Any, network: str, subnets: Mapping[str, Optional[Subnet]], mistakes: OptionMistakes
) -> Peer:
    """Return a peer.

    :param subnets: those of the network; `None` for one with a mistake.
    """
    place = f"peers.{name}"
    expect(name != network, place, "is the name of this network", "name the other one")
    entry = OptionReader({} if options is None else options, PeerKeys, place, mistakes)
    cidrs = entry.read(PeerKeys.cidr, _cidrs)
    own = entry.read(PeerKeys.subnets, partial(_carried_subnets, subnets))
    balancers = entry.get(PeerKeys.load_balancers)
    if entry.has_mistakes or cidrs is None:
        raise AlreadyReported
    if own is None:
        own = [subnet for subnet in map(readable, subnets.values()) if subnet.at_router]
    expect(bool(own), place, "needs a subnet that is neither isolated nor physical", "add one")
    for cidr in cidrs:
        version = version_of(cidr.first)
        is_carried = any(version in subnet.cidrs for subnet in own)
        expect(is_carried, f"{place}.cidr", f"{cidr.text} needs IPv{version} in a subnet that the link carries")
    return Peer(name, place, cidrs, own, balancers or [])


def _cidrs(given: Any, place: str) -> list[SubnetRange]:
    return values.cidrs(given, place, "list the peer's own subnets, since it gives no transit")


def _carried_subnets(subnets: Mapping[str, Optional[Subnet]], given: Any, place: str) -> list[Subnet]:
    expect(given != [], place, "must not be empty", "list the own subnets, or remove the peer")
    carried = []
    for name in values.references(given, subnets, place, "subnets of this network"):
        subnet = readable(subnets[name])
        kind = "isolated" if subnet.isolated else "physical"
        expect(subnet.at_router, place, f"{subnet.key} is {kind}, so the router does not reach it", "remove it here")
        carried.append(subnet)
    return carried


class _Destination(NamedTuple):
    """Addresses to which the router has a route.

    :param key: where the user has written them.
    """

    cidr: SubnetRange
    key: str
    is_peer: bool = False
    is_connected: bool = False


def check_destinations(links: Iterable[Link], workloads: Iterable[Workload], peers: Iterable[Peer]) -> None:
    """Refuse routes and peers that would take addresses from each other, from a subnet or from the uplink.

    Only the `cidr` of a peer may have narrower subnets in it, which are then not the peer's.

    :param links: the uplink, and the subnets that are not isolated.
    """
    destinations = []
    for link in links:
        destinations += [_Destination(cidr, link.key, is_connected=True) for cidr in link.cidrs.values()]
    for workload in workloads:
        destinations += [_Destination(cidr, f"{workload.key}.routes") for cidr in workload.routes]
    for peer in peers:
        destinations += [_Destination(cidr, f"{peer.key}.cidr", is_peer=True) for cidr in peer.cidrs]
    enclosing: list[_Destination] = []
    for inner in sorted(destinations, key=lambda destination: (destination.cidr.first, -destination.cidr.last)):
        enclosing = [outer for outer in enclosing if outer.cidr.overlaps(inner.cidr)]
        for outer in enclosing:
            _check_nesting(outer, inner)
        enclosing.append(inner)


def _check_nesting(outer: _Destination, inner: _Destination) -> None:
    if outer.key == inner.key or (outer.is_connected and inner.is_connected):  # `check_overlaps` has seen the latter
        return
    if outer.is_peer and outer.cidr != inner.cidr:
        return
    wrong, other = (outer, inner) if inner.is_connected else (inner, outer)
    remedy = "a router can lead each address to only one place, so remove or renumber one of them"
    raise InvalidPolicy(f"{wrong.cidr.text} overlaps {other.cidr.text} of {other.key}", option=wrong.key, remedy=remedy)
