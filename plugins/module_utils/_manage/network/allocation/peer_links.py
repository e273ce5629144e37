# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the peers of a network have written for it, and choose the addresses of the links."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple, Optional

from ...._base.addresses import number_of, text_of
from ...._base.errors import Conflict
from ...._base.ovsdb.client import Client, Select, guard
from ...._ovn.network.names import RowNames
from ...._ovn.network.read import read_stored_network
from ...._ovn.network.row_marks import peer_name
from ...._ovn.network.rows import ROUTER_PORTS
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.southbound.read import Row, native_of
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.operations import Operation
from ...topology.ownership.claims import Claim, Claims
from ..definition.model import DesiredNetwork, Peer
from .address_pool import digest
from .peer_sides import LINK_SIZE, PeerLink, PeerSide, joint_references, peer_selects

_PORT = Select(ROUTER_PORTS, (), ("name", "networks", "external_ids"))
# Links have addresses from 169.254.1.0 to 169.254.168.255, which is below that of metadata services.
_FIRST_LINK = 0xA9FE0100
_LINKS = 168 * 256 // LINK_SIZE


class Peering(NamedTuple):
    """What a task needs to know about the present and former peers of its network.

    :param networks: the present and former peers.
    :param references: those between the switches of one side and the load balancers and DNS rows of the other.
    :param switches: the names of the peers' switches that may get such references.
    :param guards: fail if a peer changes its consent or its public addresses in the meantime.
    """

    links: dict[str, PeerLink]
    networks: list[StoredNetwork]
    references: Claims
    switches: frozenset[str]
    guards: list[Operation]


def read_peering(client: Client, network: DesiredNetwork, stored: StoredNetwork) -> Peering:
    """Return the peering of a network. One that has no peers, and had none, reads nothing."""
    names = sorted({*network.peers, *stored.peers})
    if not names:
        return Peering({}, [], frozenset(), frozenset(), [])
    with_peer = _PORT._replace(where=(("peer", "!=", ["set", []]),))
    guarded = peer_selects(network.name, names)
    linked, *results = client.select(with_peer, *guarded)
    guards = list(map(guard, guarded, results))
    ports = {port["name"]: port for port in native_of(client.schema, with_peer, linked)}

    addresses = _link_addresses(network, ports)
    links = {}
    references: set[Claim] = set()
    switches: set[str] = set()
    others = [read_stored_network(client, name, with_workloads=False) for name in names]
    for name, other in zip(names, others):
        joint = joint_references(stored, other)
        references |= joint
        if name not in network.peers:
            continue
        consent = other.consents.get(network.name)
        side = PeerSide(other, consent) if consent else None
        used_balancers = {claim.item for claim in joint if claim.column == "load_balancer"}
        links[name] = PeerLink(addresses[name], side, used_balancers)
        switches.update(side.switches if side else ())
    return Peering(links, others, frozenset(references), frozenset(switches), guards)


def _link_addresses(network: DesiredNetwork, ports: Mapping[str, Row]) -> dict[str, int]:
    """Return the first address of each link: the one that a side has already, or else a free one.

    :param ports: all router ports that have a peer, by name.
    """
    addresses: dict[str, int] = {}
    for name, peer in network.peers.items():
        existing = _link_address(ports.get(RowNames(name).peer_link(network.name)))
        existing = existing or _link_address(ports.get(network.names.peer_link(name)))
        if existing:
            _refuse_second_use(peer, existing, addresses)
            addresses[name] = existing
    for name, peer in network.peers.items():
        if name not in addresses:
            used = {*addresses.values(), *_addresses_around((network.name, name), ports)}
            addresses[name] = _free_link(network.name, peer, used)
    return addresses


def _link_address(port: Optional[Row]) -> Optional[int]:
    """Return the first address of a port's subnet, if it is that of a link."""
    if port is None:
        return None
    for text in port["networks"]:
        address = number_of(text)
        if address and _FIRST_LINK <= address < _FIRST_LINK + _LINKS * LINK_SIZE:
            return address - address % LINK_SIZE
    return None


def _addresses_around(networks: Collection[str], ports: Mapping[str, Row]) -> Iterator[int]:
    """Return the addresses of the links that some networks have, or that wait for them."""
    for port in ports.values():
        ids = port["external_ids"]
        address = _link_address(port)
        if address and (ids.get(OWNER_KEY) in networks or peer_name(ids) in networks):
            yield address


def _free_link(network: str, peer: Peer, used: Collection[int]) -> int:
    """Return a free address. Both sides start at the same one, so that they agree if they run at once."""
    start = int.from_bytes(digest(*sorted([network, peer.name]))[:4], "big")
    for step in range(_LINKS):
        address = _FIRST_LINK + (start + step) % _LINKS * LINK_SIZE
        if address not in used:
            return address
    raise Conflict(f"the two networks have {_LINKS:,} links already", option=peer.key, remedy="remove some peers")


def _refuse_second_use(peer: Peer, address: int, addresses: Mapping[str, int]) -> None:
    for other, its_address in addresses.items():
        if its_address == address:
            raise Conflict(
                f"its link has the addresses {text_of(address)}/30, like that to {other}",
                option=peer.key,
                remedy="remove this peering from both networks, and add it again",
            )
