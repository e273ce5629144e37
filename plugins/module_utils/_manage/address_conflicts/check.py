# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find addresses that contradict each other: those of a task before it writes, or those of a whole site."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Optional

from ..._base.errors import few
from ..._base.ovsdb.client import Client
from .model import AddressConflict, AddressModel, RouterAddresses, RouterPort, Use, balancers_of, targets, vips
from .port_rules import judge_dhcp, judge_ports
from .router_rules import judge_claims, judge_physical_network, judge_router, judge_targets
from .rows import BALANCER, DHCP, PORT, ROUTER, SWITCH, AddressRows, Operation, Table, uuid_of
from .scope import ConflictScope, Uuids, concerns_addresses, scope_of, whole_site

SEPARATE = 3  # the most findings of one kind that get a warning each


def contradictions(
    client: Client,
    operations: Iterable[Operation],
    listed: Optional[Uuids] = None,
    known: Optional[Mapping[str, Table]] = None,
) -> list[str]:
    """Return warnings about the contradictions that the rows of a task have after its operations, and about those that
    it causes in other rows.

    :param listed: the existing rows of a document; `None` for a task with one row.
    :param known: rows that were read before, to save time.
    """
    writes = [operation for operation in operations if concerns_addresses(operation)]
    if client.database != "OVN_Northbound" or not (writes or listed):
        return []

    def site_after(some: Collection[Operation]) -> AddressModel:
        rows = AddressRows(client)
        for table, values in (known or {}).items():
            rows.take(table, values)
        rows.apply(some)
        return AddressModel(rows)

    site = site_after(writes)
    scope = scope_of(
        site,
        writes,
        {table: uuids for table, uuids in (listed or {}).items() if table != PORT},
        follow=listed is not None,
    )
    found = list(_judge(site, scope))
    if not found:
        return []
    own = {uuid_of(operation) for operation in writes if operation["table"] != SWITCH}.union(*(listed or {}).values())
    others = {finding for finding in found if own.isdisjoint(finding.rows)}
    if others and writes:
        others.intersection_update(_judge(site_after([]), scope))
    return summary(finding for finding in found if finding not in others)


def all_contradictions(client: Client) -> list[AddressConflict]:
    """Return the contradictions between all rows of a Northbound."""
    rows = AddressRows(client)
    return sorted(set(_judge(AddressModel(rows), whole_site(rows))))


def summary(findings: Iterable[AddressConflict]) -> list[str]:
    """Return a warning for each finding; one for all of a kind if there are many."""
    kinds: dict[str, dict[str, str]] = {}
    for finding in sorted(findings):
        kinds.setdefault(finding.kind, {})[finding.text] = finding.label
    warnings: list[str] = []
    for kind, labels in kinds.items():
        first, *more = labels
        warnings += (
            labels
            if len(labels) <= SEPARATE
            else [f"{first}. There are {len(more)} more {kind}: {few([labels[text] for text in more])}"]
        )
    return warnings


def _judge(site: AddressModel, scope: ConflictScope) -> Iterator[AddressConflict]:
    """Apply all rules. Those for routers go first and note what to look for in each switch."""
    rows = site.rows
    for uuid, row in rows.get(DHCP, scope.dhcp).items():
        yield from judge_dhcp(uuid, row)
    routers = site.routers(rows.get(ROUTER, scope.routers))
    claimed: set[str] = set()
    for router in routers:
        yield from judge_router(site, router)
        claimed.update(link.name for link in _claiming(site, router, scope))
    wanted = _targets(site, routers, scope)
    for switch in site.switches({**rows.get(SWITCH, scope.switches), **site.switches_at({*claimed, *wanted})}):
        links = [link.name for link in switch.links.values()]
        if switch.uuid in scope.switches:
            yield from judge_ports(site, switch)
        if not claimed.isdisjoint(links):
            yield from judge_claims(site, switch)
            yield from judge_physical_network(site, switch)
        yield from judge_targets(
            site, switch, [pair for name in links for pair in wanted.get(name, ())], switch.uuid in scope.emptied
        )


def _claiming(site: AddressModel, router: RouterAddresses, scope: ConflictScope) -> Iterator[RouterPort]:
    """Return the ports of a router at which external addresses and VIPs are judged."""
    yield from (link for uuid, link in router.links.items() if uuid in scope.links)
    balancers = site.rows.get(BALANCER, scope.services.intersection(balancers_of(site.rows, router.row)))
    for use in (*router.external_ips, *vips(balancers)):
        link = router.place_of(use) if use.uuid in scope.services else None
        if link:
            yield link
    for hop in router.next_hops:
        link = router.link_to(hop.address) if hop.uuid in scope.services else None
        if link:
            yield link


def _targets(
    site: AddressModel, routers: list[RouterAddresses], scope: ConflictScope
) -> dict[str, list[tuple[RouterAddresses, Use]]]:
    """Return the backends and the targets of floating IPs to look for, by the name of the router port with their
    subnet.
    """
    rows = site.rows
    balancers = {router: set(balancers_of(rows, router.row)) for router in routers}
    for switch in site.switches(rows.get(SWITCH, scope.balancing)):
        own = balancers_of(rows, switch.row)
        for router, _link in site.attached(switch) if own else ():
            balancers.setdefault(router, set()).update(own)
    found: dict[str, list[tuple[RouterAddresses, Use]]] = {}
    for router, uuids in balancers.items():
        for use in targets(
            router.nat, rows.get(BALANCER, uuids & scope.services if scope.links.isdisjoint(router.links) else uuids)
        ):
            link = router.link_to(use.address)
            if link and (use.uuid in scope.services or link.uuid in scope.links):
                found.setdefault(link.name, []).append((router, use))
    return found
