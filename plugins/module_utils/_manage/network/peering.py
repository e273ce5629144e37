# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the peers of a network have written for it, and choose the addresses of the links."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import NamedTuple, Optional

from ..._base.addresses import SubnetRange, number_of, subnet_of, text_of
from ..._base.errors import Conflict
from ..._base.ovsdb.client import Client, Select, guard
from ..._ovn import marks
from ..._ovn.peer_consents import PeerConsent, consents_of, peer_link
from ..._ovn.southbound.read import Row, native_of, native_rows, with_external_id
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.named import NAME_KEY
from ..rows.operations import Operation
from ..topology.claims import Claim, Claims
from .model import DesiredNetwork, Peer, names_for_peer
from .own import ROUTER_PORTS, SWITCHES, Own, marked_by
from .peer_rows import LINK_SIZE, PeerLink, PeerSide
from .pool import digest

_PORT = Select(ROUTER_PORTS, (), ("name", "networks", "external_ids"))
# Links have addresses from 169.254.1.0 to 169.254.168.255, which is below that of metadata services.
_FIRST_LINK = 0xA9FE0100
_LINKS = 168 * 256 // LINK_SIZE


class Peering(NamedTuple):
    """What a task needs to know about the present and former peers of its network.

    :param references: those between the switches of one side and the load balancers and DNS rows of the other.
    :param switches: the names of the peers' switches that may get such references.
    :param guards: fail if a peer gives, changes or withdraws its consent in the meantime.
    """

    links: dict[str, PeerLink]
    references: Claims
    switches: frozenset[str]
    guards: list[Operation]


class _NetworkRows(NamedTuple):
    """The rows of one network that a peering concerns.

    :param balancers: their names by uuid, like `dns_rows`.
    """

    switches: list[Row]
    balancers: dict[str, str]
    dns_rows: dict[str, str]
    groups: set[str]


def read_peering(client: Client, network: DesiredNetwork, own: Own) -> Peering:
    """Return the peering of a network. One that has no peers, and had none, reads nothing."""
    names = sorted({*network.peers, *own.peers})
    if not names:
        return Peering({}, frozenset(), frozenset(), [])
    towards_network = with_external_id(_PORT, marks.PEER, network.name)
    with_peer = _PORT._replace(where=(("peer", "!=", ["set", []]),))
    consenting, linked = client.select(towards_network, with_peer)
    ports = {port["name"]: port for port in native_of(client.schema, with_peer, linked)}
    consents = consents_of(native_of(client.schema, towards_network, consenting))
    rows = _read_rows(client, [network.name, *names])

    addresses = _link_addresses(network, ports)
    own_rows = rows[network.name]
    links = {}
    references: set[Claim] = set()
    switches: set[str] = set()
    for name in names:
        joint = {*_references(own_rows, rows[name]), *_references(rows[name], own_rows)}
        references |= joint
        if name not in network.peers:
            continue
        consent = consents.get((name, network.name))
        side = _side(consent, rows[name]) if consent else None
        used_balancers = {claim.item for claim in joint if claim.column == "load_balancer"}
        links[name] = PeerLink(addresses[name], side, used_balancers)
        switches.update(side.subnets if side else ())
    return Peering(links, frozenset(references), frozenset(switches), [guard(towards_network, consenting)])


def _read_rows(client: Client, networks: list[str]) -> dict[str, _NetworkRows]:
    selects = []
    for name in networks:
        own = marked_by(name)
        selects += [
            Select(SWITCHES, own, ("name", "load_balancer", "dns_records", "external_ids")),
            Select("Load_Balancer", own, ("_uuid", "name")),
            Select("DNS", own, ("_uuid", "external_ids")),
            Select("Port_Group", own, ("external_ids",)),
        ]
    results = iter(native_rows(client, *selects))
    rows = {}
    for name in networks:
        switches, balancers, dns_rows, port_groups = (next(results) for _table in range(4))
        rows[name] = _NetworkRows(
            switches=switches,
            balancers={row["_uuid"]: row["name"] for row in balancers},
            dns_rows={row["_uuid"]: row["external_ids"].get(NAME_KEY, "") for row in dns_rows},
            groups={row["external_ids"].get(marks.SECURITY_GROUP, "") for row in port_groups} - {""},
        )
    return rows


def _side(consent: PeerConsent, rows: _NetworkRows) -> PeerSide:
    """Return what a peer has consented to, as far as it has these rows."""
    subnets = {}
    for switch in sorted(rows.switches, key=lambda row: str(row["name"])):
        ids = switch["external_ids"]
        if ids.get(marks.SUBNET) in consent.subnets:
            subnets[switch["name"]] = _cidrs(ids.get(marks.CIDR, "").split())
    balancers = set(rows.balancers.values())
    return PeerSide(
        cidrs=_cidrs(consent.cidrs),
        subnets=subnets,
        wanted=consent.wanted,
        offered=[name for name in consent.offered if f"{consent.network}-{name}" in balancers],
        groups=rows.groups,
        balancers=balancers,
        has_names=names_for_peer(consent.network, consent.peer) in rows.dns_rows.values(),
    )


def _cidrs(texts: Iterable[str]) -> list[SubnetRange]:
    return [*filter(None, map(subnet_of, texts))]


def _references(holder: _NetworkRows, target: _NetworkRows) -> Iterator[Claim]:
    """Return the references from the switches of one network to the rows of another."""
    for switch in holder.switches:
        for column, names in (("load_balancer", target.balancers), ("dns_records", target.dns_rows)):
            for uuid in switch[column]:
                if uuid in names:
                    yield Claim(SWITCHES, switch["name"], column, names[uuid])


def _link_addresses(network: DesiredNetwork, ports: Mapping[str, Row]) -> dict[str, int]:
    """Return the first address of each link: the one that a side has already, or else a free one.

    :param ports: all router ports that have a peer, by name.
    """
    addresses: dict[str, int] = {}
    for name, peer in network.peers.items():
        existing = _link_address(ports.get(peer_link(name, network.name)))
        existing = existing or _link_address(ports.get(peer_link(network.name, name)))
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
        if address and (ids.get(OWNER_KEY) in networks or ids.get(marks.PEER) in networks):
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
