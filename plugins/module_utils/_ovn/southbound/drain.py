# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain gateway chassis and restore them: one transaction changes the priorities for all router ports and HA chassis
groups.
"""

from __future__ import annotations

import time
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.errors import Conflict, NotFound, Timeout
from ..._base.ovsdb.client import Client, Select, guard, logged, map_mutations
from ..._base.ovsdb.commit import commit
from ..._base.ovsdb.poll import wait_until
from ..._base.ovsdb.schema import Schema
from ..tables.columns import DRAIN_KEY
from ..tables.priorities import GatewayMember, arrange
from .gateway_networks import gateway_networks
from .read import GLOBAL, HA_CHASSIS, HA_GROUPS, Row, candidates, native_rows, pairs
from .running_chassis import running_chassis
from .wait import increment, incremented

_MEMBER = ("chassis_name", "priority", "external_ids")
# The tables with gateways, the column that holds the chassis of a gateway, and the table of that column's rows.
_GATEWAYS = (
    ("Logical_Router_Port", "gateway_chassis", "Gateway_Chassis"),
    ("HA_Chassis_Group", "ha_chassis", "HA_Chassis"),
)

# The port bindings that gateway chassis carry: gateways of router ports, and external ports of switches.
_KINDS = ("chassisredirect", "external")
_CARRIED = [
    Select("Port_Binding", (("type", "==", kind),), ("_uuid", "logical_port", "chassis", "ha_chassis_group"))
    for kind in _KINDS
]
_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_MAPPINGS = Select("Chassis", (), ("_uuid", "name", "other_config"))
_RELEASE = 0.2  # seconds after which the earlier chassis of a port has released it


@dataclass(frozen=True)
class Gateway:
    """A router port or an HA chassis group, with its chassis."""

    name: str
    members: list[GatewayMember]
    table: str
    guards: list[dict[str, Any]]

    def ranking(self, priorities: dict[str, int]) -> dict[str, int]:
        """Return the chassis with their priorities, the highest first."""
        return dict(
            sorted(((m.chassis, priorities[m.uuid]) for m in self.members), key=lambda pair: (-pair[1], pair[0]))
        )


@dataclass
class DrainPlan:
    """The gateways that were read, those to change, and the priorities of the chassis by gateway."""

    gateways: list[Gateway]
    changing: list[Gateway] = field(default_factory=list)
    operations: list[dict[str, Any]] = field(default_factory=list)
    before: dict[str, dict[str, int]] = field(default_factory=dict)
    after: dict[str, dict[str, int]] = field(default_factory=dict)


def move_gateways(
    northbound: Client, southbound: Client, names: Collection[str], drain: bool, check: bool
) -> tuple[bool, DrainPlan, dict[str, Optional[str]]]:
    """Give chassis the lowest priority for all gateways, or restore their priorities, and wait until the gateways have
    moved.

    :param drain: drain the chassis; otherwise restore them.
    :param check: only plan the changes.
    :returns: whether there are changes, the plan, and the chassis that carries each port.
    :raises NotFound: a chassis does not exist.
    :raises Conflict: a gateway would have no running chassis, would lose its physical network, or cannot move.
    :raises Timeout: a gateway did not move in time.
    """
    running: set[str] = set()

    def attempt() -> DrainPlan:
        gateways = _read(northbound, names)
        _refuse_unknown(southbound, names, gateways)
        if drain:
            _refuse_pinned(northbound, names)
        plan = _plan(northbound.schema, gateways, names, drain)
        running.update(
            running_chassis(
                northbound, southbound, _chassis(gateways), contact=not check and (drain or bool(plan.changing))
            )
        )
        if drain:
            _require_running(gateways, names, running)
        else:
            _refuse_stopped(southbound, _chassis(plan.changing).intersection(names) - running)
        if plan.changing:
            _require_networks(southbound, plan, running)
        return plan

    def request(plan: DrainPlan) -> list[dict[str, Any]]:
        if check or not plan.operations:
            return []
        return [*plan.operations, logged(f"ansible northbound.ovn.{what}"), *increment(northbound, "sb")]

    what = f"chassis_drain: {'drain' if drain else 'undrain'} {', '.join(names)}"
    done = commit(northbound, attempt, request, what)
    plan = done.lost or done.last
    if check:
        return bool(plan.operations), plan, _carriers(southbound, names, None)
    target = incremented(northbound, done.results) if done.results else 0
    return done.changed, plan, _carriers(southbound, names, running, target)


def _chassis(gateways: list[Gateway]) -> set[str]:
    return {member.chassis for gateway in gateways for member in gateway.members}


def _read(client: Client, names: Collection[str]) -> list[Gateway]:
    """Read the gateways that one of the chassis can carry.

    Sites have few gateways, so their tables are read completely.
    """
    holders = [
        Select(table, ((column, "!=", ["set", []]),), ("_uuid", "name", column))
        for table, column, _members in _GATEWAYS
    ]
    rows = native_rows(
        client, *holders, *(Select(members, (), ("_uuid", *_MEMBER)) for _table, _column, members in _GATEWAYS)
    )
    gateways = []
    for (table, column, kind), holding, found in zip(_GATEWAYS, rows, rows[len(holders) :]):
        by_uuid = {row["_uuid"]: row for row in found}
        for holder in holding:
            members = [by_uuid[uuid] for uuid in holder[column]]
            if any(row["chassis_name"] in names for row in members):
                guards = [
                    _unchanged(client.schema, table, holder, column),
                    *(_unchanged(client.schema, kind, row, *_MEMBER) for row in members),
                ]
                own = [
                    GatewayMember(row["_uuid"], row["chassis_name"], row["priority"], row["external_ids"])
                    for row in members
                ]
                gateways.append(Gateway(holder["name"], own, kind, guards))
    return sorted(gateways, key=lambda gateway: gateway.name)


def _unchanged(schema: Schema, table: str, row: Row, *columns: str) -> dict[str, Any]:
    wire = {name: schema.column(table, name).to_wire(row[name]) for name in columns}
    return guard(Select(table, (("_uuid", "==", ["uuid", row["_uuid"]]),), columns), [wire])


def _plan(schema: Schema, gateways: list[Gateway], names: Collection[str], drain: bool) -> DrainPlan:
    """Plan the changes of priorities. Pure."""
    plan = DrainPlan(gateways)
    for gateway in gateways:
        drained = {member.chassis for member in gateway.members if member.drained}
        wanted = arrange(gateway.members, drained | set(names) if drain else drained - set(names))
        updates: list[dict[str, Any]] = []
        for member in gateway.members:
            priority, note = wanted[member.uuid]
            where = [["_uuid", "==", ["uuid", member.uuid]]]
            if priority != member.priority:
                updates.append({"op": "update", "table": gateway.table, "where": where, "row": {"priority": priority}})
            if note != member.external_ids.get(DRAIN_KEY):
                mutations = map_mutations("external_ids", member.external_ids, {DRAIN_KEY: note})
                updates.append({"op": "mutate", "table": gateway.table, "where": where, "mutations": mutations})
        if updates:
            plan.changing.append(gateway)
            plan.operations += [*gateway.guards, *updates]
        plan.before[gateway.name] = gateway.ranking({member.uuid: member.priority for member in gateway.members})
        plan.after[gateway.name] = gateway.ranking({uuid: priority for uuid, (priority, _note) in wanted.items()})
    return plan


def _refuse_unknown(southbound: Client, names: Collection[str], gateways: list[Gateway]) -> None:
    """Refuse names that no chassis has, since a misspelt name must not be reported as drained."""
    rows = native_rows(southbound, _CHASSIS)[0]
    known = {row["name"] for row in rows} | {member.chassis for gateway in gateways for member in gateway.members}
    for name in names:
        if name not in known:
            existing = ", ".join(sorted(known)) or "none"
            raise NotFound(
                f'no chassis named "{name}"',
                option="names",
                remedy=f"check the spelling. Existing chassis: {existing}",
                table="Chassis",
                object=name,
            )


def _refuse_pinned(client: Client, names: Collection[str]) -> None:
    """Refuse gateways that no priority can move: gateway routers, and router ports that name one chassis in their
    options.
    """
    kinds = (("Logical_Router", "chassis"), ("Logical_Router_Port", "redirect-chassis"))
    options = [(table, key, name) for table, key in kinds for name in names]
    found = client.select(
        *(Select(table, (("options", "includes", ["map", [[key, name]]]),), ("name",)) for table, key, name in options)
    )
    pinned = [
        f"{row['name']} (options:{key}={name})" for (_table, key, name), rows in zip(options, found) for row in rows
    ]
    if pinned:
        raise Conflict(
            f"{', '.join(sorted(pinned))} cannot move to another chassis",
            option="names",
            remedy="change this option, or give a router port several gateway_chassis",
            table="Logical_Router",
            details=", ".join(sorted(pinned)),
        )


def _require_running(gateways: list[Gateway], names: Collection[str], running: set[str]) -> None:
    """Refuse to drain the last running chassis of a gateway."""
    alone = []
    for gateway in gateways:
        others = {
            m.chassis: "is drained" if m.drained else "does not respond"
            for m in gateway.members
            if m.chassis not in names
        }
        if not any(state != "is drained" and name in running for name, state in others.items()):
            states = ", ".join(f"{name} {state}" for name, state in sorted(others.items()))
            alone.append(f"{gateway.name} ({states or 'it has no other chassis'})")
    if alone:
        raise Conflict(
            f"without {', '.join(names)}, no running chassis would remain for {', '.join(alone)}",
            option="names",
            remedy="add a chassis to it, or restore one",
            details=", ".join(alone),
        )


def _refuse_stopped(southbound: Client, silent: Collection[str]) -> None:
    """Refuse to restore a registered chassis without ovn-controller.

    While its Open vSwitch answers BFD, the other chassis would leave the gateways to it.
    """
    for row in native_rows(southbound, _CHASSIS)[0] if silent else ():
        if row["name"] in silent:
            raise Conflict(
                f"{row['name']} does not respond, so it cannot carry gateways",
                option="names",
                remedy="start ovn-controller there first",
                object=row["name"],
            )


def _require_networks(southbound: Client, plan: DrainPlan, running: Collection[str]) -> None:
    """Refuse to move a port from a chassis that has its physical network to one that lacks it."""
    chassis, groups, redirects, external = native_rows(southbound, _MAPPINGS, HA_GROUPS, *_CARRIED)
    names = {row["_uuid"]: row["name"] for row in (*chassis, *groups)}  # ovn-northd names each group after its gateway
    mapped = {row["name"]: set(pairs(row["other_config"].get("ovn-bridge-mappings"))) for row in chassis}
    ports = {
        port["logical_port"]: port
        for port in redirects + external
        if port["chassis"] and names.get(port["ha_chassis_group"]) in plan.after
    }
    for name, networks in gateway_networks(southbound, ports.values()).items():
        old, ranking = names[ports[name]["chassis"]], plan.after[names[ports[name]["ha_chassis_group"]]]
        new = next((one for one in ranking if one in running and one in mapped), old)
        if mapped[old].intersection(networks) and not mapped[new].intersection(networks):
            raise Conflict(
                f"{name} would move from {old} to {new}, which lacks the physical network {' or '.join(networks)}",
                option="names",
                remedy=f"add it to the bridge mappings of {new}, or remove {new} from this gateway",
                table="Chassis",
                object=new,
            )


def _carriers(
    southbound: Client, names: Collection[str], running: Optional[Collection[str]], target: int = 0
) -> dict[str, Optional[str]]:
    """Return the chassis that carries each port which one of `names` can carry.

    :param running: wait until each port is on the chassis with the highest priority among these; `None` returns the
        current state.
    :param target: also wait until ovn-northd has written the configuration with this number to the Southbound.
    :raises Timeout: lists the ports that have not moved.
    """
    found: dict[str, Optional[str]] = {}
    elsewhere: list[str] = []

    def moved() -> bool:
        global_rows, chassis, groups, members, *ports = native_rows(
            southbound, GLOBAL, _CHASSIS, HA_GROUPS, HA_CHASSIS, *_CARRIED
        )
        found.clear()
        elsewhere.clear()
        names_by_uuid = {row["_uuid"]: row["name"] for row in chassis}
        groups_by_uuid = {row["_uuid"]: row for row in groups}
        members_by_uuid = {row["_uuid"]: row for row in members}
        for port in (row for rows in ports for row in rows if row["ha_chassis_group"] in groups_by_uuid):
            choices = candidates(groups_by_uuid[port["ha_chassis_group"]], members_by_uuid, names_by_uuid)
            if any(choice["name"] in names for choice in choices):
                carrier = found[port["logical_port"]] = names_by_uuid.get(port["chassis"] or "")
                priorities = {
                    choice["name"]: choice["priority"] for choice in choices if choice["name"] in (running or ())
                }
                if priorities and priorities.get(carrier or "") != max(priorities.values()):
                    best = max(priorities, key=lambda name: priorities[name])
                    elsewhere.append(f"{port['logical_port']} is still on {carrier or 'no chassis'}, not on {best}")
        return not elsewhere and bool(global_rows) and global_rows[0]["nb_cfg"] >= target

    def stayed() -> bool:
        if not moved():
            return False
        if running is None:
            return True
        # the release by the earlier chassis can clear the claim of the new one, which then claims the port again
        time.sleep(_RELEASE)
        return moved()

    def timed_out() -> Timeout:
        ports = "; ".join(sorted(elsewhere))
        if ports:
            message = f"{ports}; check the tunnels between these chassis"
        else:
            message = (
                "ovn-northd did not update the Southbound in time; "
                "check that one is active (ovn-appctl -t ovn-northd status)"
            )
        return Timeout(f"the priorities are set, but {message}", table="Port_Binding", details=ports or message)

    wait_until(southbound, stayed, timed_out)
    return dict(sorted(found.items()))
