# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the uplinks that a plan leads to another next hop, VLAN or physical network."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress
from itertools import product
from typing import Any, NamedTuple

from ..._base.addresses import ips_of, version_of_text
from ..._base.errors import OvsdbError
from ..._base.ovsdb.client import Client, Select
from ..._diagnose.health.records import HopQuery
from ..._manage.network.allocation.chassis import read_chassis
from ..._manage.repository.plan import RepositoryPlan
from ..._ovn.network.read import read_stored_network
from ..._ovn.network.records import Texts
from ..._ovn.network.rows import PORTS, ROUTER_PORTS, SWITCHES
from ..._ovn.southbound.read import native_rows
from ..module import southbound
from .task import RepositoryTask

_ROUTES = "Logical_Router_Static_Route"
_LOCALNETS = Select(PORTS, (("type", "==", "localnet"),), ("_uuid", "options", "tag_request"))


class _Uplink(NamedTuple):
    hops: list[HopQuery]
    chassis: Texts


def changed_uplinks(task: RepositoryTask, plan: RepositoryPlan) -> Iterator[dict[str, Any]]:
    """Return the old and the new next hop of each such uplink and IP version, with the gateway chassis to ask."""
    for owner in plan.changing:
        task.restart_timeout(task.client)
        task.restart_timeout(plan.staged)
        before = _read_uplink(task.client, owner)
        after = _read_uplink(plan.staged, owner) if before.hops else before
        for old, new in product(before.hops, after.hops):
            if old.key != new.key and version_of_text(old.address) == version_of_text(new.address):
                yield {
                    "owner": owner,
                    "old": HopQuery(old.network, old.vlan, old.address)._asdict(),
                    "new": new._asdict(),
                    "chassis": sorted({*before.chassis, *after.chassis}),
                    "is_unmapped": _is_unmapped(task, new.network, after.chassis),
                }


def unprobed_changes(task: RepositoryTask, plan: RepositoryPlan) -> Iterator[str]:
    """Name the other changes whose success depends on the physical network."""
    for owner in plan.changing:
        outcome = plan.changes[owner].outcome
        if not outcome.plans[-1].ownership.is_network:
            if any(change.before and change.entity.table == _ROUTES for change in outcome.changes):
                yield f"the routes of {owner}"
            continue

        task.restart_timeout(plan.staged)
        after, before = (
            read_stored_network(client, owner, with_workloads=False) for client in (plan.staged, task.client)
        )
        for name, new in after.subnets.items():
            old = before.subnets.get(name, new)
            if new.physical and (old.physical, old.vlan, old.gateway) != (new.physical, new.vlan, new.gateway):
                yield f"the subnet {name} of {owner}"


def _read_uplink(client: Client, owner: str) -> _Uplink:
    network = read_stored_network(client, owner, with_workloads=False)
    if network.uplink is None:
        return _Uplink([], ())

    name = network.names.uplink_router_port
    switches, ports, localnets = native_rows(
        client,
        Select(SWITCHES, (("name", "==", network.uplink.switch),), ("ports",)),
        Select(ROUTER_PORTS, (("name", "==", name),), ("mac",)),
        _LOCALNETS,
    )
    sources = {version_of_text(address): address for address in ips_of(network.uplink.address)}
    hops = []
    for switch, port, localnet, hop in product(switches, ports, localnets, ips_of(network.uplink.gateway)):
        if localnet["_uuid"] in switch["ports"]:
            segment = (localnet["options"].get("network_name", ""), localnet["tag_request"] or 0)
            hops.append(HopQuery(*segment, hop, f"cr-{name}", port["mac"], sources.get(version_of_text(hop), "")))
    return _Uplink(hops, network.uplink.chassis)


def _is_unmapped(task: RepositoryTask, physical: str, gateways: Texts) -> bool:
    """Whether the Southbound shows that none of the gateway chassis has a physical network."""
    with suppress(OvsdbError), closing(southbound(task.params)) as client:
        chassis = read_chassis(client)
        return chassis is not None and not any(host.name in gateways and physical in host.networks for host in chassis)
    return False
