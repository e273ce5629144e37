# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the running workloads that a plan interrupts. Like the summary, this compares rows, so it covers rollbacks."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing, suppress

from ...._base.errors import TaskError
from ...._base.ovsdb.client import Client, Select
from ...._base.text import printable
from ...._ovn.network.records import Texts, Topic
from ...._ovn.network.row_marks import subnet_marks
from ...._ovn.network.rows import PORTS, SWITCHES, marked_by
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.southbound.read import native_rows
from ...topology.history.interruption import Interruption
from ...topology.planner.plan import TreePlan
from ..definition.phrases import natural_order
from .compare import compare_records
from .disruptions import Disruption, GuestStates, disruptions
from .rows import read_before_and_after

_BOUND = Select("Port_Binding", (("chassis", "!=", ["set", []]),), ("logical_port", "chassis"))
_CHASSIS = Select("Chassis", (), ("_uuid", "name", "hostname"))
_REMOVED = Disruption(
    "removed", "it is removed from the network", "stop it first, or use `was` and `port` for a rename"
)


def find_interruptions(client: Client, southbound: Callable[[], Client], plan: TreePlan) -> list[Interruption]:
    """Return the interruptions of a plan that has not been written yet."""
    network = str(plan.ownership.owner)
    if not _has_subnets(client, network):
        return []
    hosts = _running_ports(client, southbound, network)
    if not hosts:
        return []

    before, after = map(StoredNetwork, read_before_and_after(client, network, plan.operations))
    changes = compare_records(before.records, after.records)
    new_names = {change.old_name: change.name for change in changes if change.topic is Topic.WORKLOAD}
    running = [old for old in before.workloads.values() if old.port in hosts and old.subnet in before.subnets]

    old_states = GuestStates(before)
    new_states = GuestStates(after)
    remaining = {}
    served: dict[str, frozenset[int]] = {}
    for old in running:
        new = after.workloads.get(new_names.get(old.name, old.name))
        if new and new.subnet in after.subnets:
            remaining[old.name] = new_states.of(new)
            served.update(remaining[old.name].services)

    interruptions = []
    for old in sorted(running, key=lambda workload: natural_order(workload.name)):
        host = hosts[old.port]
        state = remaining.get(old.name)
        port = state.port if state else ""
        for code, effect, remedy in disruptions(old_states.of(old), state, host, served) if state else [_REMOVED]:
            message = f"{effect}. To avoid this, {remedy}." if remedy else f"{effect}."
            interruptions.append(Interruption(network, old.name, "".join(host[:1]), port, code, printable(message)))
    return interruptions


def _has_subnets(client: Client, owner: str) -> bool:
    (switches,) = native_rows(client, Select(SWITCHES, marked_by(owner), ("external_ids",)))
    return any(subnet_marks(switch["external_ids"]) for switch in switches)


def _running_ports(client: Client, southbound: Callable[[], Client], network: str) -> dict[str, Texts]:
    """Return the name and hostname of the chassis of each bound port; neither if only the Northbound says it is up."""
    (ports,) = native_rows(client, Select(PORTS, (("type", "==", ""), *marked_by(network)), ("name", "up")))
    hosts: dict[str, Texts] = {port["name"]: () for port in ports if port["up"]}
    if not ports:
        return hosts

    with suppress(TaskError), closing(southbound()) as reader:
        bindings, chassis = native_rows(reader, _BOUND, _CHASSIS)
        names = {row["_uuid"]: (row["name"], row["hostname"]) for row in chassis}
        own = {port["name"] for port in ports}
        hosts.update({row["logical_port"]: names[row["chassis"]] for row in bindings if row["logical_port"] in own})
    return hosts
