# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a network in short form: read what it has, choose what it lacks, and write its document, in one guarded
transaction.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, Optional

from ..._base.addresses import text_of
from ..._base.errors import OvsdbError, few
from ..._base.ovsdb.client import Client, Select
from ..._ovn.match.task import Matches
from ..._ovn.southbound.read import native_rows
from ..._ovn.tables.known_bugs import NO_ANSWER_WITH_EDNS
from ..._ovn.tables.releases import northd_version, older, parse_version, release
from ..topology.advice import document_advice, match_warnings
from ..topology.apply import DocumentSource, TopologyOutcome, apply_source
from ..topology.document import Node, Problems, nodes
from ..topology.elsewhere import places
from ..topology.journal import Journal
from ..topology.options import ownership_of
from .chassis import ChassisNetworks, gateways_for, tunnel_mtu
from .choices import UPLINK, Choices, choose, choose_gateways
from .compile import Physical, SiteFacts, compile_network, mtu_of
from .exposure import read_exposure
from .guard import prune_limit
from .libvirt import interface
from .losses import Loss, NetworkComparison, loss_warning
from .model import DesiredNetwork
from .neighbors import routed_twice, shared_segments
from .others import Others
from .own import PORTS, Own, new_names, read_own, repairs
from .raw import SourcedDocument
from .routes import RouterRows

INVENTED = ("gateway-1", "gateway-2")  # the gateways of a network that is tested without a site
# What messages of `topology` say in the words of its own options.
_WORDS = (
    (r"^1 error in the document: |(?<=errors) in the document", ""),
    (r"^prune removes ports", "workloads: the task removes ports"),
    (r"^exact keeps rows", "the task keeps rows"),
    (r"add them to the document with adopt: true, ", ""),
)


class Guards(NamedTuple):
    """The options of a task that say what it may change: `prune_limit`, `managed_elsewhere`, `only_own`, and whether
    `state` is `absent`.
    """

    limit: Optional[str] = None
    elsewhere: Collection[str] = ()
    only_own: bool = False
    is_absent: bool = False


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
    **options: Any,
) -> Applied:
    """Make the rows of the owner `network.name` exactly those of a network.

    :param chassis: those of the site; `None` if there is no site.
    :param options: those of `apply_source`.
    """
    attempt = _Attempt(client, network, chassis, guards)
    try:
        outcome = apply_source(client, attempt.source, **options)
    except OvsdbError as e:
        e.problem, e.details = attempt.reworded(e.message), e.details and attempt.reworded(e.details)
        e.contexts, e.option, e.remedy, e.notes = [], None, None, []
        e.warnings = [*map(attempt.reworded, e.warnings)]
        if e.written and attempt.losses:
            e.warnings.append(loss_warning(network.name, attempt.losses))
        raise
    expected = options.get("expected")
    found = [
        *(expected.warnings if expected else ()),
        *attempt.warnings,
        *outcome.warnings,
        *document_advice(attempt.nodes, client.schema),
    ]
    if network.workloads and any(change.entity.table == "DNS" for change in outcome.changes):
        found += _resolver_warnings(client)
    return Applied(outcome, attempt.results, [*map(attempt.reworded, found)], attempt.losses)


@dataclass
class _Attempt:
    """Makes the document again for each attempt to write it, since another run can have taken an address.

    It keeps what the last one has found.
    """

    client: Client
    network: DesiredNetwork
    chassis: Optional[Sequence[ChassisNetworks]]
    guards: Guards
    rows: SourcedDocument = field(default_factory=SourcedDocument)
    nodes: list[Node] = field(default_factory=list)
    results: dict[str, Any] = field(default_factory=dict)
    warnings: list[str] = field(default_factory=list)
    losses: dict[Loss, list[str]] = field(default_factory=dict)

    def source(self) -> DocumentSource:
        client, network = self.client, self.network
        journal, own = Journal(client), read_own(client, network.name)
        limit = prune_limit(network, own, self.guards.limit, self.guards.is_absent)
        others = Others(client, network, own)
        physical = others.physical(network.uplink.segment) if network.uplink and network.uplink.segment else None
        choices = choose(
            network, own.holdings, others.taken, physical is None or own.holdings.switch in (None, physical.switch)
        )
        number = parse_version(release(client.schema.name, client.schema.version))
        foreign = others.in_router() if network.uplink else RouterRows()
        site = SiteFacts(
            physical, self._gateways(physical, own, others), tunnel_mtu(self.chassis or ()), number, foreign
        )
        self.rows = compile_network(network, choices, site)
        matches = Matches()
        problems = Problems(matches)
        self.nodes = nodes(self.rows.document, problems)
        problems.raise_if_any()
        exposure = read_exposure(client, network.name)
        keeps_chassis = not places(self.guards.elsewhere).isdisjoint(
            [(PORTS, "options", ""), (PORTS, "options", "requested-chassis")]
        )
        self.losses = NetworkComparison(own, exposure, network, choices, site, self.rows, keeps_chassis).losses()
        self.warnings = [
            *network.warnings,
            *self._chassis_warnings(site),
            *self._failover_warnings(site),
            *_renumbering_warnings(network, own, choices),
            *_name_warnings(network),
            *shared_segments(network, exposure, others),
            *routed_twice(client, network, physical, own, exposure),
            *match_warnings(client, self.nodes, matches),
        ]
        self.results = _results(network, choices, site, self.rows, any(one.is_userspace for one in self.chassis or ()))
        options = {
            "owner": network.name,
            "exact": True,
            "prune": True,
            "managed_elsewhere": self.guards.elsewhere,
            "only_own": self.guards.only_own,
            "prune_limit": limit,
        }
        ownership = ownership_of(options, self.rows.document, problems, derived=True)
        return DocumentSource(
            self.nodes,
            replace(ownership, new_names=new_names(self.rows, own), repairs=repairs(self.rows)),
            others.guards,
            journal,
        )

    def reworded(self, text: str) -> str:
        """Return a message of `topology` with the keys of the network."""
        for pattern, words in (*_WORDS, (rf"prune: Logical_Switch {re.escape(self.network.row(''))}", "subnets.")):
            text = re.sub(pattern, words, text)
        return self.rows.in_keys(text)

    def _gateways(self, physical: Optional[Physical], own: Own, others: Others) -> list[str]:
        if not physical or not self.network.uplink:
            return []
        held = own.holdings.chassis
        candidates = (
            (held or INVENTED) if self.chassis is None else gateways_for(physical.segment.network, self.chassis)
        )
        return self.network.uplink.chassis or choose_gateways(self.network.name, held, candidates, others.drained())

    def _chassis_warnings(self, site: SiteFacts) -> Iterator[str]:
        """Warn about physical networks that chassis lack."""
        if self.chassis is None:
            return
        networks = {one.name: one.networks for one in self.chassis}
        segments = {
            subnet.key + ".physical": subnet.segment for subnet in self.network.subnets.values() if subnet.segment
        }
        if site.physical and self.network.uplink and self.network.uplink.chassis:
            for name in site.gateways:
                if name in networks and site.physical.segment.network not in networks[name]:
                    yield (
                        f"uplink.chassis: {name} does not have the physical network "
                        f'"{site.physical.segment.network}"; add it to its bridge mappings'
                    )
                elif networks and name not in networks:
                    yield (
                        f'uplink.chassis: the Southbound has no chassis "{name}"; check the spelling, '
                        "or start its ovn-controller"
                    )
        elif site.physical:
            segments["uplink.network"] = site.physical.segment
        for key, segment in segments.items():
            if not any(segment.network in some for some in networks.values()):
                remedy = "add it to ovn_controller_bridge_mappings, deploy, and run this task again"
                yield (
                    f'{key}: no chassis has the physical network "{segment.network}", so no packet gets there; {remedy}'
                )

    def _failover_warnings(self, site: SiteFacts) -> Iterator[str]:
        """Warn if the two chosen gateways are the whole site.

        A gateway that reaches no other chassis assumes that it is cut off, and stops.
        """
        if self.chassis is None or not self.network.uplink or self.network.uplink.chassis:
            return
        if len(site.gateways) == 2 and {one.name for one in self.chassis} == set(site.gateways):
            active, standby = site.gateways
            yield (
                f"uplink: the gateways {active} and {standby} are the only chassis, so the uplink stops if either of "
                f"them fails; add a third chassis, or set uplink.chassis to [{active}], or to both if you accept that"
            )


def _renumbering_warnings(network: DesiredNetwork, own: Own, choices: Choices) -> Iterator[str]:
    """Warn about running workloads that lose an address.

    OVN does not refuse the renewal of the old lease, but ignores it.
    """
    renumbered = []
    for name, workload in network.workloads.items():
        if workload.port not in own.running or workload.port not in own.holdings.ports:
            continue
        held = own.holdings.held["workloads", own.holdings.ports[workload.port]]
        if not set(map(text_of, held.addresses)) <= set(choices.addresses["workloads", name]):
            renumbered.append(name)
    if renumbered:
        yield (
            "workloads: running workloads get a new address, and are cut off while they use the old one: "
            f"{few(renumbered)}; restart them, or their DHCP clients"
        )


def _name_warnings(network: DesiredNetwork) -> Iterator[str]:
    names = {name.lower() for name in network.workloads} if network.balancers else set()
    for balancer in network.balancers:
        if not balancer.is_forward and balancer.name.lower() in names:
            yield f"{balancer.key}: gets no DNS name, because a workload has this name; rename one of them"


def _resolver_warnings(client: Client) -> Iterator[str]:
    """Warn if the site's OVN does not answer all resolvers.

    The version of ovn-northd stands for that of the chassis, which no database has.
    """
    if not older(client.schema.name, "24.03", client.schema.version):
        return  # no update of these releases has the bug
    (settings,) = native_rows(client, Select("NB_Global", (), ("options",)))
    for row in settings:
        version = northd_version(row["options"])
        if NO_ANSWER_WITH_EDNS.affects(parse_version(version)):
            yield (
                f"workloads: OVN {version} does not answer DNS queries with EDNS, so systemd-resolved, "
                "dig and Go programs may not resolve the names of the network; let such guests use the DNS server "
                "directly and without the option edns0, or upgrade to OVN 24.03 or newer"
            )


def _results(
    network: DesiredNetwork, choices: Choices, site: SiteFacts, rows: SourcedDocument, userspace: bool
) -> dict[str, Any]:
    workloads = {}
    for name, workload in network.workloads.items():
        floating = choices.addresses.get(("floating_ips", name), [])
        own = {"port": workload.port, "mac": choices.macs[name], "addresses": choices.addresses["workloads", name]}
        libvirt = interface(workload.port, choices.macs[name], mtu_of(workload.subnet, site), userspace)
        workloads[name] = {
            **own,
            "floating_ip": next(iter(floating), None),
            "floating_ips": floating,
            "libvirt": libvirt,
        }
    balancers = {one.name: _first_and_all(choices.of_balancer(one)) for one in network.balancers if not one.is_forward}
    uplink = (
        {"uplink": {**_first_and_all(choices.addresses[UPLINK]), "chassis": site.gateways}} if network.uplink else {}
    )
    return {
        "workloads": workloads,
        "load_balancers": balancers,
        **uplink,
        "addresses": choices.saved(),
        "document": rows.document,
    }


def _first_and_all(addresses: list[str]) -> dict[str, Any]:
    return {"address": addresses[0], "addresses": addresses}
