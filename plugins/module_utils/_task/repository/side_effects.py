# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about what a run does beyond its documents: it undoes manual edits, or ends the failover of a router.

Also warn about what it leaves broken.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress
from functools import partial

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..._manage.effects.ineffective import unchanged_group_warnings
from ..._manage.repository.plan import RepositoryPlan
from ..._ovn.failover import ADD_THIRD_CHASSIS, stop_together
from ..._ovn.sentinels import is_sentinel
from ..._ovn.southbound.read import by_uuid, native_rows
from ..module import southbound
from .task import RepositoryTask

_GROUPS = Select("HA_Chassis_Group", (), ("name", "ha_chassis", "ref_chassis"))
_MEMBERS = Select("HA_Chassis", (), ("_uuid", "chassis"))
_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_BOUND = Select("Port_Binding", (("type", "==", ""), ("chassis", "!=", ["set", []])), ("logical_port", "chassis"))


def undone_manual_edits(plan: RepositoryPlan) -> Iterator[Diagnostic]:
    """Warn about the manual edits that the changes undo."""
    for owner in plan.changing:
        edits = plan.changes[owner].record.reviewed.summary.manual_edits
        if edits and owner not in plan.errors:
            remedy = "to keep it, add it to the document or to ovn_managed_elsewhere"
            yield Diagnostic("manual_edit_undone", owner, f"this change undoes a manual edit: {few(edits)}", remedy)


def lost_groups(task: RepositoryTask, plan: RepositoryPlan) -> list[Diagnostic]:
    """Warn about lost port groups that the run leaves as they are. The wait after the write checks the others."""
    if task.params["wait"] == "none":
        return []
    groups: set[str] = set()
    for change in plan.changes.values():
        groups |= change.outcome.existing_rows("Port_Group")
    for change in plan.changes.values():
        groups -= {row.uuid for row in change.outcome.changes}
    task.restart_timeout(task.client)
    return unchanged_group_warnings(task.client, partial(southbound, task.params), groups)


def lost_failovers(task: RepositoryTask, plan: RepositoryPlan) -> list[Diagnostic]:
    """Warn if the last workloads of a chassis go, and two gateways have needed it as the third one."""
    removed: dict[str, set[str]] = {"Logical_Switch_Port": set(), "Logical_Router_Port": set()}
    changes = [change for owner in plan.changing for change in plan.changes[owner].outcome.changes]
    for change in sorted(changes, key=lambda change: change.after is not None):  # a row that moves is created again
        names = removed.get(change.entity.table, set())
        if change.after is None:
            names.add(change.where[-1])
        else:
            names.discard(change.where[-1])
    if removed["Logical_Switch_Port"]:
        with suppress(TaskError), closing(southbound(task.params)) as client:
            return list(_lost_failovers(client, removed["Logical_Switch_Port"], removed["Logical_Router_Port"]))
    return []


def _lost_failovers(client: Client, ports: set[str], router_ports: set[str]) -> Iterator[Diagnostic]:
    groups, members, chassis, bindings = native_rows(client, _GROUPS, _MEMBERS, _CHASSIS, _BOUND)
    groups = [group for group in groups if not is_sentinel(group["name"])]
    names = {row["_uuid"]: row["name"] for row in chassis}
    chassis_of = {uuid: names.get(member["chassis"], "") for uuid, member in by_uuid(members).items()}
    still_used = {names[row["chassis"]] for row in bindings if row["logical_port"] not in ports}

    gateways_of = {group["name"]: {chassis_of[uuid] for uuid in group["ha_chassis"]} for group in groups}
    for name, gateways in gateways_of.items():
        before: set[str] = set()  # the chassis to which these gateways have BFD sessions
        after: set[str] = set()
        for group in groups:
            others = gateways_of[group["name"]]
            if len(others) > 1 and others & gateways:
                with_workloads = {names[uuid] for uuid in group["ref_chassis"]}
                before |= others | with_workloads
                if group["name"] not in router_ports:
                    after |= others | (with_workloads & still_used)
        if name not in router_ports and stop_together(gateways, after) and not stop_together(gateways, before):
            problem = (
                f"after this change, it stops if either {' or '.join(sorted(gateways))} fails, because they lose their "
                f"BFD sessions to {few(sorted(before - after))}"
            )
            yield Diagnostic("gateways_fail_together", name, problem, ADD_THIRD_CHASSIS)
