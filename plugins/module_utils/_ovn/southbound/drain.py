# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain gateway chassis, and restore them.

One transaction changes the priorities for all router ports and HA chassis groups.
"""

from __future__ import annotations

import time
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from ..._base.errors import Conflict, NotFound, Timeout
from ..._base.ovsdb.client import Client, Select, guard, logged, map_mutations
from ..._base.ovsdb.commit import commit
from ..._base.ovsdb.poll import poll
from ..._base.ovsdb.schema import Schema
from ..command import nbctl, playbook
from ..sentinels import IS_NO_SENTINEL, is_sentinel
from ..tables.columns import DRAIN_KEY
from ..tables.priorities import GatewayMember, arrange
from .backend_states import dead_chassis
from .gateway_networks import gateway_networks
from .read import GLOBAL, HA_CHASSIS, HA_GROUPS, Row, by_uuid, candidates, native_rows, pairs
from .running_chassis import running_chassis
from .single_gateways import single_gateways
from .wait import increment, incremented

_MEMBER = ("chassis_name", "priority", "external_ids")
# The port bindings that gateway chassis carry: gateways of router ports, and external ports of switches.
_KINDS = ("chassisredirect", "external")
_CARRIED = [
    Select(
        "Port_Binding", (("type", "==", kind), IS_NO_SENTINEL), ("_uuid", "logical_port", "chassis", "ha_chassis_group")
    )
    for kind in _KINDS
]
_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_MAPPINGS = Select("Chassis", (), ("_uuid", "name", "other_config"))
_RELEASE = 0.2  # seconds after which the earlier chassis of a port has released it


class _GatewayTable(NamedTuple):
    """A table with gateways, the column that holds the chassis of a gateway, and the table of that column's rows."""

    table: str
    column: str
    member_table: str


_GATEWAYS = (
    _GatewayTable("Logical_Router_Port", "gateway_chassis", "Gateway_Chassis"),
    _GatewayTable("HA_Chassis_Group", "ha_chassis", "HA_Chassis"),
)


class _Placement(NamedTuple):
    """Where the gateway ports are.

    :param carriers: the chassis that carries each port.
    :param misplaced: a text for each port that is not on the chassis that should carry it.
    :param nb_cfg: the number of the configuration in the Southbound; `None` if it has none.
    """

    carriers: dict[str, Optional[str]]
    misplaced: list[str]
    nb_cfg: Optional[int]


@dataclass(frozen=True)
class Gateway:
    """A router port or an HA chassis group, with its chassis."""

    name: str
    members: list[GatewayMember]
    table: str
    guards: list[dict[str, Any]]

    def ranking(self, priorities: dict[str, int]) -> dict[str, int]:
        """Return the chassis with their priorities, the highest first."""
        ordered = sorted(self.members, key=lambda member: (-priorities[member.uuid], member.chassis))
        return {member.chassis: priorities[member.uuid] for member in ordered}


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
    """Give chassis the lowest priority for all gateways, or restore their priorities; wait until the gateways move.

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
        contact = not check and (drain or bool(plan.changing))
        maybe_running = _chassis(gateways).difference(dead_chassis(southbound).values())
        running.update(running_chassis(northbound, southbound, maybe_running, contact=contact))
        if drain:
            _require_running(southbound, gateways, names, running)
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
    names: set[str] = set()
    for gateway in gateways:
        names.update(member.chassis for member in gateway.members)
    return names


def _read(client: Client, names: Collection[str]) -> list[Gateway]:
    """Read the gateways that one of the chassis can carry.

    Sites have few gateways, so their tables are read completely.
    """
    of_holders = [
        Select(kind.table, ((kind.column, "!=", ["set", []]),), ("_uuid", "name", kind.column)) for kind in _GATEWAYS
    ]
    of_members = [Select(kind.member_table, (), ("_uuid", *_MEMBER)) for kind in _GATEWAYS]
    selects = of_holders + of_members
    rows = {select.table: result for select, result in zip(selects, native_rows(client, *selects))}

    gateways = []
    for kind in _GATEWAYS:
        all_members = by_uuid(rows[kind.member_table])
        for holder in rows[kind.table]:
            members = [all_members[uuid] for uuid in holder[kind.column]]
            if any(member["chassis_name"] in names for member in members) and not is_sentinel(holder["name"]):
                gateways.append(_gateway(client.schema, kind, holder, members))
    return sorted(gateways, key=lambda gateway: gateway.name)


def _gateway(schema: Schema, kind: _GatewayTable, holder: Row, member_rows: list[Row]) -> Gateway:
    guards = [_unchanged(schema, kind.table, holder, kind.column)]
    members = []
    for row in member_rows:
        guards.append(_unchanged(schema, kind.member_table, row, *_MEMBER))
        members.append(GatewayMember(row["_uuid"], row["chassis_name"], row["priority"], row["external_ids"]))
    return Gateway(holder["name"], members, kind.member_table, guards)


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
    known = {row["name"] for row in rows} | _chassis(gateways)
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
    """Refuse gateways that no priority can move: gateway routers, and router ports with a chassis in their options."""
    selects = []
    settings = []
    for table, key in (("Logical_Router", "chassis"), ("Logical_Router_Port", "redirect-chassis")):
        for name in names:
            selects.append(Select(table, (("options", "includes", ["map", [[key, name]]]),), ("name",)))
            settings.append(f"options:{key}={name}")
    pinned = []
    for setting, rows in zip(settings, client.select(*selects)):
        pinned += [f"{row['name']} ({setting})" for row in rows]
    if pinned:
        raise Conflict(
            f"{', '.join(sorted(pinned))} cannot move to another chassis",
            option="names",
            remedy="change this option, or give a router port several gateway_chassis",
            table="Logical_Router",
            details=", ".join(sorted(pinned)),
        )


def _require_running(southbound: Client, gateways: list[Gateway], names: Collection[str], running: set[str]) -> None:
    """Refuse to drain the last running chassis of a gateway."""
    alone = []
    drained_standbys: set[str] = set()
    for gateway in gateways:
        is_drained = {member.chassis: member.drained for member in gateway.members if member.chassis not in names}
        if any(name in running and not drained for name, drained in is_drained.items()):
            continue
        drained_standbys.update(running.intersection(is_drained))
        states = []
        for name, drained in sorted(is_drained.items()):
            states.append(f"{name} is drained" if drained else f"{name} does not respond")
        alone.append(f"{gateway.name} ({', '.join(states) or 'it has no other chassis'})")
    if alone:
        if drained_standbys:
            standbys = " or ".join(sorted(drained_standbys))
            remedy = f"first return {standbys} to service, with the undrain_chassis playbook"
        else:
            remedy = _how_to_add_a_chassis(southbound, gateways, names)
        raise Conflict(
            f"without {', '.join(names)}, no running chassis would remain for {', '.join(alone)}",
            option="names",
            remedy=remedy,
            details=", ".join(alone),
        )


def _how_to_add_a_chassis(southbound: Client, gateways: list[Gateway], names: Collection[str]) -> str:
    """Return the remedy for gateways without a standby. A router does not get a new gateway chassis by itself."""
    ports = {gateway.name for gateway in gateways if gateway.table == "Gateway_Chassis"}
    routers = set()
    standbys = set()
    commands = []
    for single in single_gateways(southbound):
        available = [name for name in single.available if name not in names]
        if single.chassis not in names or not available:
            continue
        routers.add(single.router)
        standbys.add(available[0])
        if single.port in ports:
            commands.append(nbctl("lrp-set-gateway-chassis", single.port, available[0], "0"))
    if not routers:
        return (
            "add a chassis to it, or start one that is down. In a site with two chassis, a network has a standby "
            "only if uplink.chassis lists both"
        )
    remedy = (
        f"{', '.join(sorted(standbys))} can be the standby of {', '.join(sorted(routers))}. "
        f"Apply each of these networks again, with its task or with: {playbook('apply').line()}"
    )
    if commands:
        remedy += "\nIf you choose the chassis of a router yourself, add the standby there, for instance "
        remedy += commands[0].line()
    return remedy


def _refuse_stopped(southbound: Client, silent: Collection[str]) -> None:
    """Refuse to restore a registered chassis without ovn-controller.

    While its Open vSwitch answers BFD, the other chassis would leave the gateways to it.
    """
    if not silent:
        return
    for row in native_rows(southbound, _CHASSIS)[0]:
        if row["name"] in silent:
            raise Conflict(
                f"{row['name']} does not respond, so it cannot carry gateways",
                option="names",
                remedy="start ovn-controller there first",
                object=row["name"],
            )


def _require_networks(southbound: Client, plan: DrainPlan, running: Collection[str]) -> None:
    """Refuse to move a port from a chassis that has its physical network to one that lacks it.

    A port counts as on its best running chassis, and as on the one that has claimed it. The claim alone does not tell:
    while BFD is down for a moment, another chassis has it, or none.
    """
    chassis, groups, redirects, external = native_rows(southbound, _MAPPINGS, HA_GROUPS, *_CARRIED)
    names = {row["_uuid"]: row["name"] for row in (*chassis, *groups)}  # ovn-northd names each group after its gateway
    mapped = {row["name"]: set(pairs(row["other_config"].get("ovn-bridge-mappings"))) for row in chassis}
    usable = set(mapped).intersection(running)
    ports = {
        port["logical_port"]: port for port in redirects + external if names.get(port["ha_chassis_group"]) in plan.after
    }
    for name, networks in gateway_networks(southbound, ports.values()).items():
        gateway = names[ports[name]["ha_chassis_group"]]
        connected = {candidate for candidate, its_networks in mapped.items() if its_networks.intersection(networks)}
        new = _first_usable(plan.after[gateway], usable)
        if new is None or new in connected:
            continue
        for old in (_first_usable(plan.before[gateway], usable), names.get(ports[name]["chassis"])):
            if old in connected:
                raise Conflict(
                    f"{name} would move from {old} to {new}, which lacks the physical network {' or '.join(networks)}",
                    option="names",
                    remedy=f"add it to the bridge mappings of {new}, or remove {new} from this gateway",
                    table="Chassis",
                    object=new,
                )


def _first_usable(ranking: dict[str, int], usable: Collection[str]) -> Optional[str]:
    return next((name for name in ranking if name in usable), None)


def _carriers(
    southbound: Client, names: Collection[str], running: Optional[Collection[str]], target: int = 0
) -> dict[str, Optional[str]]:
    """Return the chassis that carries each port which one of `names` can carry.

    :param running: wait until each port is on the chassis with the highest priority among these; `None` returns the
        current state.
    :param target: also wait until ovn-northd has written the configuration with this number to the Southbound.
    :raises Timeout: lists the ports that have not moved.
    """
    placement = _Placement({}, [], None)

    def moved() -> bool:
        nonlocal placement
        placement = _placement(southbound, names, running or ())
        return not placement.misplaced and placement.nb_cfg is not None and placement.nb_cfg >= target

    def stayed() -> bool:
        if not moved():
            return False
        if running is None:
            return True
        # the release by the earlier chassis can clear the claim of the new one, which then claims the port again
        time.sleep(_RELEASE)
        return moved()

    poll(southbound, stayed, lambda: _not_moved(placement))
    return dict(sorted(placement.carriers.items()))


def _placement(southbound: Client, names: Collection[str], running: Collection[str]) -> _Placement:
    """Read where the ports are that one of `names` can carry. Each belongs on its best running chassis."""
    global_rows, chassis, group_rows, member_rows, redirects, external = native_rows(
        southbound, GLOBAL, _CHASSIS, HA_GROUPS, HA_CHASSIS, *_CARRIED
    )
    chassis_names = {row["_uuid"]: row["name"] for row in chassis}
    groups = by_uuid(group_rows)
    members = by_uuid(member_rows)
    placement = _Placement({}, [], global_rows[0]["nb_cfg"] if global_rows else None)
    for port in redirects + external:
        if port["ha_chassis_group"] not in groups:
            continue
        choices = candidates(groups[port["ha_chassis_group"]], members, chassis_names)
        if not any(choice["name"] in names for choice in choices):
            continue
        carrier = chassis_names.get(port["chassis"] or "")
        placement.carriers[port["logical_port"]] = carrier
        better = _better_chassis(carrier, [choice for choice in choices if choice["name"] in running])
        if better is not None:
            placement.misplaced.append(f"{port['logical_port']} is still on {carrier or 'no chassis'}, not on {better}")
    return placement


def _better_chassis(carrier: Optional[str], choices: list[Row]) -> Optional[str]:
    """Return the chassis with the highest priority; `None` if there is none, or if the carrier has this priority."""
    priorities: dict[str, int] = {choice["name"]: choice["priority"] for choice in choices}
    if not priorities or priorities.get(carrier or "") == max(priorities.values()):
        return None
    return max(priorities, key=lambda name: priorities[name])


def _not_moved(placement: _Placement) -> Timeout:
    if placement.misplaced:
        problem = "; ".join(sorted(placement.misplaced))
        remedy = "check the tunnels between these chassis"
        details = problem
    else:
        problem = "ovn-northd did not update the Southbound in time"
        remedy = "check that one is active (ovn-appctl -t ovn-northd status)"
        details = f"{problem}; {remedy}"
    return Timeout(f"the priorities are set, but {problem}", remedy=remedy, table="Port_Binding", details=details)
