# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find addresses that contradict each other: those of a task before it writes, or those of a whole site."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client
from .model import (
    AddressConflict,
    AddressModel,
    RouterAddresses,
    RouterPort,
    RouterUse,
    balancers_of,
    targets,
    vips,
)
from .port_rules import judge_dhcp, judge_ports
from .router_rules import judge_router
from .rows import BALANCER, DHCP, ROUTER, SWITCH, AddressRows, Table
from .scope import ConflictScope, Uuids, scope_of, whole_site


class AddressWarnings(NamedTuple):
    """The warnings of a task about addresses.

    :param next_hops: those that the warnings name as unusable.
    """

    warnings: list[Diagnostic]
    next_hops: set[str]


def contradictions(
    client: Client,
    operations: Iterable[Operation],
    listed: Optional[Uuids] = None,
    known: Optional[Mapping[str, Table]] = None,
) -> AddressWarnings:
    """Warn about the contradictions that the rows of a task have after it, and about those that it causes in others.

    :param listed: the existing rows of a document; `None` for a task with one row.
    :param known: rows that were read before, to save time.
    """
    if client.database != "OVN_Northbound":
        return AddressWarnings([], set())
    rows = AddressRows(client, operations)
    if not rows.changes.tables and not listed:
        return AddressWarnings([], set())
    site = _model_of(rows, known)
    scope = scope_of(site, listed or {}, follow=listed is not None)
    conflicts = set(_judge(site, scope))
    existing = conflicts
    if conflicts and rows.changes.tables:
        existing = _existing(conflicts, _judge(_model_of(AddressRows(client), known), scope))
    caused = conflicts - existing
    return _as_warnings(caused, _concerning(rows, listed or {}, existing))


def _existing(conflicts: Iterable[AddressConflict], before: Iterable[AddressConflict]) -> set[AddressConflict]:
    """Return the conflicts that their rows had before, also under other names, or together with further rows."""
    earlier: dict[tuple[str, str], list[set[str]]] = {}
    for conflict in before:
        earlier.setdefault(_subject(conflict), []).append(set(conflict.rows))
    existing = set()
    for conflict in conflicts:
        if any(uuids.issuperset(conflict.rows) for uuids in earlier.get(_subject(conflict), ())):
            existing.add(conflict)
    return existing


def _subject(conflict: AddressConflict) -> tuple[str, str]:
    return conflict.kind, conflict.address or conflict.next_hop or conflict.diagnostic.message


def contradictions_of_each(client: Client, documents: Sequence[Uuids]) -> list[list[Diagnostic]]:
    """Warn about the contradictions that the rows of each document have. All are judged together."""
    site = AddressModel(AddressRows(client))
    scope = ConflictScope()
    for listed in documents:
        scope.extend(scope_of(site, listed, follow=True))
    conflicts = set(_judge(site, scope))
    return [_as_warnings([], _concerning(site.rows, listed, conflicts)).warnings for listed in documents]


def _model_of(rows: AddressRows, known: Optional[Mapping[str, Table]]) -> AddressModel:
    for table, stored in (known or {}).items():
        rows.take(table, stored)
    return AddressModel(rows)


def _concerning(rows: AddressRows, listed: Uuids, conflicts: set[AddressConflict]) -> list[AddressConflict]:
    """Return the conflicts of the rows that a task lists or writes. A switch is also written with each of its ports."""
    if not conflicts:
        return []
    uuids: set[str] = set()
    uuids.update(*listed.values())
    for table in rows.changes.tables - {SWITCH}:
        uuids.update(rows.changes.written(table), rows.changes.deleted(table))
    return [conflict for conflict in conflicts if not uuids.isdisjoint(conflict.rows)]


def all_contradictions(client: Client) -> list[AddressConflict]:
    """Return the contradictions between all rows of a Northbound."""
    rows = AddressRows(client)
    return sorted(set(_judge(AddressModel(rows), whole_site(rows))))


def _as_warnings(caused: Collection[AddressConflict], existing: Collection[AddressConflict]) -> AddressWarnings:
    ordered = sorted([*caused, *existing])
    warnings = [conflict.diagnostic._replace(existing=conflict not in caused) for conflict in ordered]
    return AddressWarnings(warnings, {conflict.next_hop for conflict in ordered if conflict.next_hop})


def _judge(site: AddressModel, scope: ConflictScope) -> Iterator[AddressConflict]:
    """Apply all rules. Those for routers go first and note what to look for in each switch."""
    rows = site.rows
    for uuid, row in rows.get(DHCP, scope.dhcp).items():
        yield from judge_dhcp(uuid, row)
    routers = site.routers(rows.get(ROUTER, scope.routers))
    for router in routers:
        yield from judge_router(site, router)
        scope.claiming.update(link.name for link in _claiming(site, router, scope))
    targets_at = _targets(site, routers, scope)
    switches = {**rows.get(SWITCH, scope.switches), **site.switches_at({*scope.claiming, *targets_at})}
    for switch in site.switches(switches):
        link_names = [link.name for link in switch.links.values()]
        if switch.uuid in scope.switches:
            yield from judge_ports(site, switch)
        if not scope.claiming.isdisjoint(link_names):
            from .service_rules import judge_claims, judge_physical_network

            yield from judge_claims(site, switch)
            yield from judge_physical_network(site, switch)
        expected: list[RouterUse] = []
        for name in link_names:
            expected += targets_at.get(name, ())
        if expected:
            from .service_rules import judge_targets

            yield from judge_targets(site, switch, expected, switch.uuid in scope.emptied)


def _claiming(site: AddressModel, router: RouterAddresses, scope: ConflictScope) -> list[RouterPort]:
    """Return the ports of a router at which external addresses and VIPs are judged."""
    links: list[Optional[RouterPort]] = [link for uuid, link in router.links.items() if uuid in scope.links]
    balancers = site.rows.get(BALANCER, scope.services.intersection(balancers_of(site.rows, router.row)))
    links += [router.place_of(use) for use in (*router.external_ips, *vips(balancers)) if use.uuid in scope.services]
    links += [router.link_to(hop.address) for hop in router.next_hops if hop.uuid in scope.services]
    return [link for link in links if link]


def _targets(site: AddressModel, routers: list[RouterAddresses], scope: ConflictScope) -> dict[str, list[RouterUse]]:
    """Return the backends and floating IPs' targets to look for, by the name of the router port with their subnet."""
    targets_at: dict[str, list[RouterUse]] = {}
    for router, uuids in _balancers_by_router(site, routers, scope).items():
        if scope.links.isdisjoint(router.links):
            uuids &= scope.services
        for use in targets(router.nat, site.rows.get(BALANCER, uuids)):
            link = router.link_to(use.address)
            if link and (use.uuid in scope.services or link.uuid in scope.links):
                targets_at.setdefault(link.name, []).append(RouterUse(router, use))
    return targets_at


def _balancers_by_router(
    site: AddressModel, routers: list[RouterAddresses], scope: ConflictScope
) -> dict[RouterAddresses, set[str]]:
    """Return the load balancers whose backends a router reaches: its own, and those of its switches in the scope."""
    rows = site.rows
    balancers = {router: set(balancers_of(rows, router.row)) for router in routers}
    for switch in site.switches(rows.get(SWITCH, scope.balancing)):
        of_switch = balancers_of(rows, switch.row)
        if of_switch:
            for router, _link in site.attached(switch):
                balancers.setdefault(router, set()).update(of_switch)
    return balancers
