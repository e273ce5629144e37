# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update the links in a network's backup to the peers' current consent.

A backup has the references and addresses that both sides maintained at its time. The peers may have changed since.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from copy import deepcopy
from dataclasses import replace
from typing import Any, Optional

from ..._base.addresses import version_of_text
from ..._base.ovsdb.client import Client, guard
from ..._base.ovsdb.staged import StagedClient
from ..._ovn.network.names import RowNames
from ..._ovn.network.peer_consents import PeerConsent, consent_of
from ..._ovn.network.read import read_stored_network
from ..._ovn.network.rows import SWITCHES
from ..._ovn.network.stored import StoredNetwork
from ..._ovn.tables.columns import OWNER_KEY
from ..security_groups.text import Row
from ..topology.apply import DocumentSource
from ..topology.document.nodes import BACKUP
from ..topology.ownership.claims import Claim
from ..topology.planning import plan_topology
from .allocation.peer_sides import PeerSide, joint_references, peer_selects
from .generate.peer_snat import addresses_of_peers, public_addresses, sets_of_peer

Document = dict[str, Any]


def with_current_links(
    client: Client, owner: str, backup: Document, parse: Callable[[Document], DocumentSource]
) -> Optional[DocumentSource]:
    """Return the document that restores a valid backup; `None` if the owner has no peers before or afterwards."""
    stored = read_stored_network(client, owner, with_workloads=False)
    consents = list(_consents_in(backup, owner))
    names = sorted({*stored.consents, *(consent.peer for consent in consents)})
    if not names:
        return None

    selects = peer_selects(owner, names)
    guards = list(map(guard, selects, client.select(*selects)))
    peers = [read_stored_network(client, name, with_workloads=False) for name in names]

    links = _BackupLinks(owner, deepcopy(backup))
    links.remove(consents, names)
    restored = _network_after(client, owner, parse(links.document))
    links.derive(stored, restored, peers)

    references: set[Claim] = set()
    for peer in peers:
        references |= joint_references(stored, peer)
    source = parse(links.document)
    ownership = replace(
        source.ownership,
        joint_references=frozenset(references),
        open_switches=frozenset(links.switches_of_peers),
        open_sets=frozenset(links.sets_of_peers),
    )
    return DocumentSource(source.nodes, ownership, guards)


def _consents_in(backup: Document, owner: str) -> Iterator[PeerConsent]:
    for router in backup.get("logical_routers", ()):
        for port in router.get("ports", ()):
            ids = {**port.get("external_ids", {}), OWNER_KEY: owner}
            if consent := consent_of({"name": port.get("name"), "external_ids": ids}):
                yield consent


def _network_after(client: Client, owner: str, source: DocumentSource) -> StoredNetwork:
    staged = StagedClient(client)
    plan = plan_topology(staged, source.nodes, replace(source.ownership, checks_borders=False), None, {})
    staged.transact(plan.operations)
    return read_stored_network(staged, owner, with_workloads=False)


class _BackupLinks:
    """Edits the parts of a backup that depend on peers."""

    def __init__(self, owner: str, document: Document) -> None:
        self.document = document
        self.switches_of_peers: set[str] = set()
        self.sets_of_peers: set[str] = set()
        self._names = RowNames(owner)

    def _row(self, table: str, name: str) -> Row:
        """Return a row of the backup, or a throwaway dictionary if the backup lacks it."""
        return next((row for row in self.document.get(table, ()) if row.get("name") == name), {})

    def remove(self, consents: list[PeerConsent], peers: list[str]) -> None:
        """Remove the references between the networks, and the peers' address sets."""
        for consent in consents:
            of_peer = RowNames(consent.peer)
            switches = self._row("dns", self._names.peer_dns(consent.peer)).pop("switches", ())
            for balancer in self.document.get("load_balancers", ()):
                _discard(balancer, "switches", switches)
            for switch in self.document.get("logical_switches", ()):
                _discard(switch, "dns_records", [of_peer.peer_dns(consent.network)])
                _discard(switch, "load_balancer", [of_peer.balancer(name) for name in consent.wanted])

        prefixes = tuple(RowNames(peer).translated_destinations("") for peer in peers)
        sets = self.document.get("address_sets", ())
        self.document["address_sets"] = [row for row in sets if not row.get("name", "").startswith(prefixes)]

    def derive(self, stored: StoredNetwork, restored: StoredNetwork, peers: list[StoredNetwork]) -> None:
        """Add what the `network` module would write for the restored network."""
        sides = []
        for peer in peers:
            link_cidrs = []
            if peer.name in restored.consents and restored.name in peer.consents:
                own = PeerSide(restored, restored.consents[peer.name])
                other = PeerSide(peer, peer.consents[restored.name])
                self._offer(own, other)
                self._use(own, other)
                sides.append(other)
                link_cidrs = own.consent.cidrs
            for row in sets_of_peer(peer, link_cidrs, public_addresses(stored), public_addresses(restored)):
                self.document["address_sets"].append(row)
                self.sets_of_peers.add(row["name"])

        for cidr in restored.routed_cidrs:
            floating = [ip for ip in restored.floating_ips if version_of_text(ip) == version_of_text(cidr)]
            row = self._row("address_sets", self._names.translated_destinations(cidr))
            row["addresses"] = sorted({*floating, *addresses_of_peers(cidr, sides)})

        for network in (stored, *peers):
            self._expect_changes_in(network)

    def _offer(self, own: PeerSide, other: PeerSide) -> None:
        rows = [self._row("dns", self._names.peer_dns(other.network.name))]
        for name in set(own.offered).intersection(other.consent.wanted):
            rows.append(self._row("load_balancers", self._names.balancer(name)))
        for row in rows:
            row.setdefault("switches", []).extend(other.switches)
        self.switches_of_peers.update(other.switches)

    def _use(self, own: PeerSide, other: PeerSide) -> None:
        dns_row = other.network.names.peer_dns(own.network.name)
        balancers = [other.network.names.balancer(name) for name in own.consent.wanted if name in other.offered]
        for name in own.switches:
            switch = self._row("logical_switches", name)
            switch.setdefault("load_balancer", []).extend(balancers)
            if other.network.rows.named("DNS", dns_row):
                switch.setdefault("dns_records", []).append(dns_row)

    def _expect_changes_in(self, network: StoredNetwork) -> None:
        """Keep the rollback from mistaking the joint values of a network for someone's later change."""
        about = self.document[BACKUP]
        changed = about.get("footprint", {}).get("changed", {})
        for switch in network.rows.own(SWITCHES):
            changed.setdefault(switch.uuid, []).extend(["dns_records", "load_balancer"])
        for row in network.rows.own("Address_Set"):
            if row.name.startswith(network.names.translated_destinations("")):
                changed.setdefault(row.uuid, []).append("addresses")
            if row.name in self.sets_of_peers:
                about["borrowed"].append(row.uuid)


def _discard(row: Row, key: str, names: Collection[str]) -> None:
    if key in row:
        row[key] = [name for name in row[key] if name not in names]
