# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a network in short form, in one guarded transaction.

Each attempt reads what the network has, chooses what it lacks, and compiles a document, which `topology` writes.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, Optional

from ..._base.errors import OvsdbError
from ..._base.ovsdb.client import Client
from ..._ovn.match.task import Matches
from ..._ovn.tables.releases import parse_version, release
from ..topology.advice import document_advice, match_warnings
from ..topology.apply import DocumentSource, TopologyOutcome, apply_source
from ..topology.document import Node, Problems, nodes
from ..topology.elsewhere import ColumnKey, places
from ..topology.journal import Journal
from ..topology.options import Ownership, ownership_of
from ..topology.record import Record
from .advice import chassis_warnings, dns_name_warnings, open_route_warnings, renumbering_warnings, resolver_warnings
from .chassis import ChassisNetworks, gateways_for, tunnel_mtu
from .choices import choose, choose_gateways
from .compile import Physical, SiteFacts, compile_network
from .exposure import read_exposure
from .guard import prune_limit
from .losses import Loss, NetworkComparison, loss_warning
from .model import DesiredNetwork
from .neighbors import routed_twice, shared_segments
from .others import Others
from .own import PORTS, Own, new_names, read_own, repairs
from .peer_advice import peer_warnings
from .peering import Peering, read_peering
from .raw import SourcedDocument
from .results import network_results
from .routes import RouterRows
from .rule_advice import rule_warnings
from .wording import NetworkWording

INVENTED = ("gateway-1", "gateway-2")  # the gateways of a network that is tested without a site
_CHASSIS_OF_PORTS = (ColumnKey(PORTS, "options"), ColumnKey(PORTS, "options", "requested-chassis"))


class Guards(NamedTuple):
    """The options of a task that say what it may change, and of what it warns.

    :param limit: `prune_limit`.
    :param elsewhere: `managed_elsewhere`.
    :param is_absent: `state` is `absent`.
    """

    limit: Optional[str] = None
    elsewhere: Collection[str] = ()
    only_own: bool = False
    is_absent: bool = False
    expected_peers: Collection[str] = ()


class Applied(NamedTuple):
    """A network after the task, with the results for its user."""

    outcome: TopologyOutcome
    results: dict[str, Any]
    warnings: list[str]
    losses: dict[Loss, list[str]]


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
        outcome = apply_source(client, attempt.source, record=record, **options)
    except OvsdbError as e:
        if record.is_written and attempt.losses:
            e.warnings.append(loss_warning(network.name, attempt.losses))
        raise
    expected = options.get("expected")
    warnings = list(expected.warnings) if expected else []
    warnings += [*attempt.warnings, *outcome.warnings, *document_advice(attempt.nodes, client.schema)]
    if network.workloads and any(change.entity.table == "DNS" for change in outcome.changes):
        warnings += resolver_warnings(client)
    return Applied(outcome, attempt.results, warnings, attempt.losses)


def _groups_of_peers(network: DesiredNetwork) -> set[tuple[str, str]]:
    """Return table and name of the port groups that rules name, and that may be missing until a peer has them."""
    groups: set[tuple[str, str]] = set()
    for rule in network.all_rules():
        groups.update(("Port_Group", group.port_group) for group in rule.peer_groups)
    return groups


@dataclass
class _Attempt:
    """Makes the document again for each attempt to write it, since another run can have taken an address.

    It keeps what the last one has found.
    """

    client: Client
    network: DesiredNetwork
    chassis: Optional[Sequence[ChassisNetworks]]
    guards: Guards
    nodes: list[Node] = field(default_factory=list)
    results: dict[str, Any] = field(default_factory=dict)
    warnings: list[str] = field(default_factory=list)
    losses: dict[Loss, list[str]] = field(default_factory=dict)

    def source(self) -> DocumentSource:
        """Read the database, and return the document."""
        client = self.client
        network = self.network
        journal = Journal(client)
        own = read_own(client, network.name)
        limit = prune_limit(network, own, self.guards.limit, self.guards.is_absent)
        others = Others(client, network, own)
        physical = others.physical(network.uplink.segment) if network.uplink and network.uplink.segment else None
        is_same_uplink = physical is None or own.holdings.switch in (None, physical.switch)
        choices = choose(network, own.holdings, others.taken, is_same_uplink)
        peering = read_peering(client, network, own)
        site = self._site_facts(physical, own, others, peering)

        rows = compile_network(network, choices, site)
        matches = Matches()
        problems = Problems(matches, NetworkWording(network, rows))
        self.nodes = nodes(rows.document, problems)
        problems.raise_if_any()

        exposure = read_exposure(client, network.name)
        keeps_chassis = not places(self.guards.elsewhere).isdisjoint(_CHASSIS_OF_PORTS)
        self.losses = NetworkComparison(own, exposure, network, choices, site, rows, keeps_chassis).losses()
        self.warnings = list(network.warnings)
        if self.chassis is not None:
            self.warnings += chassis_warnings(network, site, self.chassis)
        self.warnings += [
            *renumbering_warnings(network, own, choices),
            *dns_name_warnings(network),
            *rule_warnings(network, choices),
            *peer_warnings(network, peering.links, site.release, self.guards.expected_peers),
            *open_route_warnings(network, exposure.routes),
            *shared_segments(network, exposure, others),
            *routed_twice(client, network, physical, own, exposure),
            *match_warnings(client, self.nodes, matches, _groups_of_peers(network)),
        ]
        has_userspace = any(chassis.is_userspace for chassis in self.chassis or ())
        self.results = network_results(network, choices, site, rows.document, has_userspace)
        ownership = self._ownership(rows, own, limit, problems)
        ownership = replace(ownership, joint_references=peering.references, open_switches=peering.switches)
        return DocumentSource(self.nodes, ownership, [*others.guards, *peering.guards], journal)

    def _site_facts(self, physical: Optional[Physical], own: Own, others: Others, peering: Peering) -> SiteFacts:
        schema = self.client.schema
        foreign = others.in_router() if self.network.uplink else RouterRows()
        return SiteFacts(
            physical=physical,
            gateways=self._gateways(physical, own, others),
            mtu=tunnel_mtu(self.chassis or ()),
            release=parse_version(release(schema.name, schema.version)),
            foreign=foreign,
            links=peering.links,
        )

    def _gateways(self, physical: Optional[Physical], own: Own, others: Others) -> list[str]:
        if not physical or not self.network.uplink:
            return []
        if self.network.uplink.chassis:
            return self.network.uplink.chassis
        held = own.holdings.chassis
        if self.chassis is None:
            candidates = held or list(INVENTED)
        else:
            candidates = gateways_for(physical.segment.network, self.chassis)
        return choose_gateways(self.network.name, held, candidates, others.drained())

    def _ownership(self, rows: SourcedDocument, own: Own, limit: Optional[str], problems: Problems) -> Ownership:
        options_of_topology = {
            "owner": self.network.name,
            "exact": True,
            "prune": True,
            "managed_elsewhere": self.guards.elsewhere,
            "only_own": self.guards.only_own,
            "prune_limit": limit,
        }
        ownership = ownership_of(options_of_topology, rows.document, problems, derived=True)
        return replace(ownership, new_names=new_names(rows, own), repairs=repairs(rows))
