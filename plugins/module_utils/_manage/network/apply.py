# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a network definition, in one guarded transaction.

Each attempt reads what the network has, chooses what it lacks, and compiles a document, which `topology` writes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few_lines
from ..._ovn.crowded_uplinks import crowded_by_new_router
from ..._ovn.match.task import Matches
from ..._ovn.network.read import read_stored_network
from ..._ovn.network.rows import PORTS, SWITCHES
from ..._ovn.network.stored import StoredNetwork
from ..._ovn.routes import RouterRows
from ..._ovn.tables.releases import parse_version, release
from ..topology.apply import DocumentSource, TopologyOutcome, apply_source
from ..topology.checks.ignored_values import match_warnings
from ..topology.document.nodes import Node, Problems, nodes
from ..topology.history.record import Record
from ..topology.ownership.journal import Journal
from ..topology.ownership.options import Ownership, ownership_of
from .allocation.address_sets import with_set_versions
from .allocation.allocate import AddressSpace, AssignedAddresses, choose, choose_gateways
from .allocation.assigned import assigned_addresses
from .allocation.chassis import ChassisNetworks, gateways_for, tunnel_mtu
from .allocation.foreign_rows import ForeignRows, PhysicalSwitch
from .allocation.peer_links import Peering, read_peering
from .allocation.router_macs import with_mac_seeds
from .allocation.subnet_identity import keep_health_check_sources, renamed_switches, with_earlier_gateways
from .checks.addresses import hidden_routed_addresses, taken_shared_addresses
from .checks.ambiguous_rules import refuse_ambiguous_rules
from .checks.external_dhcp import unknown_address_warnings
from .checks.listeners import crowded_port_warnings, listener_warnings
from .checks.omitted_groups import omitted_groups
from .checks.prune_limit import prune_limit
from .checks.rules import rule_warnings
from .checks.shared_segments import shared_segments
from .checks.site import (
    chassis_warnings,
    dns_name_warnings,
    host_route_warnings,
    large_reply_warnings,
    mtu_warnings,
    open_route_warnings,
    resolver_warnings,
)
from .definition.model import DesiredNetwork
from .generate.compile import CompiledNetwork, SiteFacts, compile_network
from .generate.document import SourcedDocument
from .generate.peer_snat import changed_sets_of_peers, new_public_addresses, public_addresses
from .generate.port_security import keep_port_security
from .generate.row_names import new_names, repairs
from .generate.stored_acls import StoredAcls
from .results import network_results
from .wording import NetworkWording

INVENTED = ("gateway-1", "gateway-2")  # the gateways of a network that is tested without a site
_MOST_LOSSES = 20  # lines in a warning


class Guards(NamedTuple):
    """The options of a task that say what it may change, and of what it warns.

    :param limit: `prune_limit`.
    :param elsewhere: `managed_elsewhere`.
    :param is_absent: `state` is `absent`.
    :param reserved: the addresses that other networks of the same run pin.
    """

    limit: Optional[str] = None
    elsewhere: Collection[str] = ()
    only_own: bool = False
    is_absent: bool = False
    expected_peers: Collection[str] = ()
    reserved: Mapping[AddressSpace, set[int]] = {}


class Applied(NamedTuple):
    """A network after the task, with the results for its user.

    :param peer_warnings: the `warnings` that a change of a peer can make obsolete.
    :param losses: the warning about what it has lost; empty if there is nothing.
    """

    outcome: TopologyOutcome
    results: dict[str, Any]
    warnings: list[Diagnostic]
    peer_warnings: list[Diagnostic]
    losses: list[Diagnostic]


def apply_network(
    client: Client,
    network: DesiredNetwork,
    chassis: Optional[Sequence[ChassisNetworks]],
    guards: Guards,
    record: Optional[Record] = None,
    **options: Any,
) -> Applied:
    """Make the rows of the owner `network.name` exactly those of a network.

    :param chassis: those of the site; `None` if there is no site.
    :param options: with `record`, those of `apply_source`.
    """
    record = record or Record()
    attempt = _Attempt(client, network, chassis, guards)
    try:
        outcome = apply_source(client, attempt.source, record=record, what=f"network {network.name}", **options)
    except TaskError as e:
        if record.is_written:
            e.warnings += _loss_warnings(network, record)
        raise
    expected = options.get("expected")
    warnings = list(expected.warnings) if expected else []
    warnings += outcome.warnings
    if outcome.changes:
        warnings += attempt.warnings_about_changes({change.entity.table for change in outcome.changes})
    losses = _loss_warnings(network, record)
    return Applied(outcome, attempt.results, warnings, attempt.peer_warnings, losses)


def _loss_warnings(network: DesiredNetwork, record: Record) -> list[Diagnostic]:
    """Return one warning with the lines of the summary that take something away, if there are any."""
    losses = record.reviewed.summary.losses
    if not losses:
        return []
    lines = ["the task removes or replaces the following:", *few_lines(losses, _MOST_LOSSES)]
    return [Diagnostic("network_loss", f"network {network.name}", "\n  ".join(lines))]


def _groups_of_peers(network: DesiredNetwork) -> set[tuple[str, str]]:
    """Return table and name of the port groups that rules name, and that may be missing until a peer has them."""
    groups: set[tuple[str, str]] = set()
    for rule in network.all_rules():
        groups.update(("Port_Group", group.port_group) for group in rule.peer_groups)
    return groups


@dataclass
class _Attempt:
    """Makes the document again for each attempt to write it, since another run can have taken an address.

    It keeps the findings of the last attempt, and imports the checks that few tasks need when it runs them.
    """

    client: Client
    network: DesiredNetwork
    chassis: Optional[Sequence[ChassisNetworks]]
    guards: Guards
    nodes: list[Node] = field(default_factory=list)
    results: dict[str, Any] = field(default_factory=dict)
    peer_warnings: list[Diagnostic] = field(default_factory=list)
    compiled: CompiledNetwork = field(init=False)

    def source(self) -> DocumentSource:
        """Read the database, and return the document."""
        client = self.client
        journal = Journal(client)
        stored = read_stored_network(client, self.network.name)
        network = self.network = with_earlier_gateways(self.network, stored)
        network = self.network = with_set_versions(network, client)
        assigned = assigned_addresses(stored)
        keep_health_check_sources(network, stored, assigned)
        limit = prune_limit(network, stored, assigned, self.guards.limit, self.guards.is_absent)
        others = ForeignRows(client, network, stored)
        physical = others.physical(network.uplink.segment) if network.uplink and network.uplink.segment else None
        is_same_uplink = physical is None or assigned.switch in (None, physical.switch)
        allocation = choose(
            network,
            assigned,
            others.taken,
            is_same_uplink,
            others.used_in_network,
            self.guards.reserved,
            others.relied_on,
        )
        refuse_ambiguous_rules(network, allocation)
        allocation = with_mac_seeds(allocation, network, stored)
        peering = read_peering(client, network, stored)
        site = self._site_facts(physical, assigned, others, peering)
        site = site._replace(acls=StoredAcls(acl.values for acl in stored.rows.own("ACL")))

        rows = compile_network(network, allocation, site)
        self._keep_switches(rows, renamed_switches(network, stored))
        if any(workload.permitted for workload in network.workloads.values()):
            keep_port_security(rows, stored)
        matches = Matches()
        problems = Problems(matches, NetworkWording(network, rows), rows.is_canonical)
        self.nodes = nodes(rows.document, problems)
        problems.raise_if_any()
        public = new_public_addresses(network, allocation, rows)
        sets_of_peers = changed_sets_of_peers(network, peering.networks, public_addresses(stored), public)
        self.nodes += nodes({"address_sets": sets_of_peers}, problems)

        self.compiled = CompiledNetwork(stored, assigned, network, allocation, site, rows)
        self.peer_warnings = list(self._peer_warnings())
        warnings = list(self._warnings(others))
        for warning in match_warnings(client, self.nodes, matches, _groups_of_peers(network)):
            warnings.append(warning._replace(existing=True))  # `harmful_rules` judges the matches that are written
        has_userspace = any(chassis.is_userspace for chassis in self.chassis or ())
        self.results = network_results(network, allocation, site, rows.document, has_userspace)
        ownership = self._ownership(rows, stored, limit, problems)
        ownership = replace(
            ownership,
            joint_references=peering.references,
            open_switches=peering.switches,
            open_sets=frozenset(row["name"] for row in sets_of_peers),
        )
        known = {PORTS: {port.uuid: port.values for port in stored.rows.own(PORTS)}}
        return DocumentSource(self.nodes, ownership, [*others.guards, *peering.guards], journal, known, warnings)

    def _keep_switches(self, rows: SourcedDocument, uuids: Mapping[str, str]) -> None:
        """Rename switches in place. If another switch has the new name, the planner reports that instead."""
        for switch in rows.generated(rows.document.get("logical_switches")):
            namesakes = Select(SWITCHES, (("name", "==", switch["name"]),), ("_uuid",))
            if switch["name"] in uuids and not any(self.client.select(namesakes)):
                switch["uuid"] = uuids[switch["name"]]

    def _warnings(self, others: ForeignRows) -> Iterator[Diagnostic]:
        network = self.network
        stored = self.compiled.stored
        allocation = self.compiled.allocation
        site = self.compiled.site
        yield from network.warnings
        yield from omitted_groups(network, stored)
        if self.chassis is not None:
            yield from chassis_warnings(network, site, self.chassis)
            yield from mtu_warnings(network, stored, self.chassis)
            yield from host_route_warnings(network, allocation, site, self.chassis)
        yield from unknown_address_warnings(network, allocation, stored)
        yield from taken_shared_addresses(network, allocation)
        yield from hidden_routed_addresses(network, allocation)
        yield from dns_name_warnings(network, stored)
        yield from large_reply_warnings(network, stored, allocation, site)
        yield from rule_warnings(network, allocation)
        yield from crowded_port_warnings(network, site.release)
        yield from self.peer_warnings
        if network.peers:
            from .checks.peers import confusion_warnings

            yield from confusion_warnings(network, site.links, site.release)
        yield from open_route_warnings(network, stored)
        yield from shared_segments(network, stored, others)
        if site.physical and site.physical.switch != self.compiled.assigned.switch:
            yield from crowded_by_new_router(self.client, site.physical.switch)

    def _peer_warnings(self) -> Iterator[Diagnostic]:
        links = self.compiled.site.links
        yield from listener_warnings(self.network, self.compiled.allocation, links)
        if self.network.peers:
            from .checks.peer_reachability import PeerReach
            from .checks.peers import peer_warnings

            yield from peer_warnings(self.network, links, self.guards.expected_peers)
            yield from PeerReach(self.compiled).mistakes()

    def warnings_about_changes(self, tables: set[str]) -> Iterator[Diagnostic]:
        """Return the warnings that a task only gives if it changes rows in certain tables."""
        from .checks.aliases import alias_warnings
        from .checks.peer_reachability import PeerReach

        yield from alias_warnings(self.network, self.compiled.allocation, self.compiled.stored)
        if "DNS" in tables and self.network.workloads:
            yield from resolver_warnings(self.client)
        if tables & {"ACL", "NAT", "Logical_Router_Port"}:
            yield from PeerReach(self.compiled).restrictions()

    def _site_facts(
        self, physical: Optional[PhysicalSwitch], assigned: AssignedAddresses, others: ForeignRows, peering: Peering
    ) -> SiteFacts:
        schema = self.client.schema
        foreign = others.in_router() if self.network.uplink else RouterRows()
        return SiteFacts(
            physical=physical,
            gateways=self._gateways(physical, assigned, others),
            mtu=tunnel_mtu(self.chassis or ()),
            release=parse_version(release(schema.name, schema.version)),
            foreign=foreign,
            links=peering.links,
        )

    def _gateways(
        self, physical: Optional[PhysicalSwitch], assigned: AssignedAddresses, others: ForeignRows
    ) -> list[str]:
        if not physical or not self.network.uplink:
            return []
        if self.network.uplink.chassis:
            return self.network.uplink.chassis
        held = assigned.chassis
        if self.chassis is None:
            candidates = held or list(INVENTED)
        else:
            candidates = gateways_for(physical.segment.network, self.chassis)
        site = [chassis.name for chassis in self.chassis or ()]
        return choose_gateways(self.network.name, held, candidates, others.drained(), site)

    def _ownership(
        self, rows: SourcedDocument, stored: StoredNetwork, limit: Optional[str], problems: Problems
    ) -> Ownership:
        options_of_topology = {
            "owner": self.network.name,
            "exact": True,
            "prune": True,
            "managed_elsewhere": self.guards.elsewhere,
            "only_own": self.guards.only_own,
            "prune_limit": limit,
        }
        ownership = ownership_of(options_of_topology, rows.document, problems, derived=True)
        return replace(
            ownership,
            removes_all=self.guards.is_absent,
            new_names=new_names(rows, stored),
            repairs=repairs(rows),
            users_part=rows.raw_part,
        )
