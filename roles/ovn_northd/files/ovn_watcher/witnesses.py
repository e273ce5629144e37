# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a sentinel for each chassis in the Northbound."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from .database import Database, Operation, Row, by_uuid, elements, guard
from .sentinels import FEWEST_WITNESSES, IS_SENTINEL, MARK, SWITCH, sentinel_name

CHASSIS_COLUMNS = ("name", "other_config", "transport_zones")
_MOST_WITNESSES = FEWEST_WITNESSES + 1  # so that one of them can be down
_GROUPS = "HA_Chassis_Group"
_PORTS = "Logical_Switch_Port"
_SWITCHES = "Logical_Switch"


class StoredSentinels(NamedTuple):
    """The marked rows.

    :param members: the chassis of each complete sentinel by priority, by its name.
    """

    switches: list[Row]
    ports: list[Row]
    groups: list[Row]
    members: dict[str, list[str]]


def subscribe(northbound: Database) -> None:
    """Note the changes of the sentinels, so that they are repaired."""
    northbound.subscribe("switches", _SWITCHES, ["ports"], IS_SENTINEL)
    northbound.subscribe("ports", _PORTS, ["ha_chassis_group"], IS_SENTINEL)
    northbound.subscribe("groups", _GROUPS, ["ha_chassis"], IS_SENTINEL)
    northbound.subscribe("members", "HA_Chassis", ["priority"], IS_SENTINEL)


def read_sentinels(northbound: Database) -> StoredSentinels:
    """Return the rows. If they change meanwhile, the guards of `operations` fail."""
    groups = northbound.select(_GROUPS, ["name", "ha_chassis"], IS_SENTINEL)
    switches = northbound.select(_SWITCHES, [], IS_SENTINEL)
    ports = northbound.select(_PORTS, ["name", "ha_chassis_group"], IS_SENTINEL)
    entries = northbound.select("HA_Chassis", ["chassis_name", "priority"], IS_SENTINEL)

    entry_of = {entry["_uuid"]: entry for entry in entries}
    group_of_port = {port["name"]: port["ha_chassis_group"] for port in ports}
    members = {}
    for group in groups:
        if group_of_port.get(group["name"]) != group["_uuid"]:
            continue
        of_group = [entry_of[uuid] for uuid in elements(group["ha_chassis"]) if uuid in entry_of]
        of_group.sort(key=lambda entry: -entry["priority"])
        members[group["name"]] = [entry["chassis_name"] for entry in of_group]
    return StoredSentinels(switches, ports, groups, members)


def wanted_members(
    chassis: Sequence[Row], stored: Mapping[str, list[str]], dead: Collection[str]
) -> dict[str, list[str]]:
    """Return each sentinel's chassis, followed by its witnesses. Pure.

    A witness stays as long as it is registered, since a new one accuses the chassis until their BFD session is up.

    :param dead: the uuids of dead chassis.
    """

    def preference(row: Row) -> tuple[bool, bool, str]:
        # Gateway chassis already have BFD sessions to most others.
        is_gateway = "enable-chassis-as-gw" in row["other_config"].get("ovn-cms-options", "").split(",")
        return row["_uuid"] in dead, not is_gateway, row["name"]

    zones: dict[frozenset[str], list[str]] = {}  # only the chassis of a transport zone have tunnels to each other
    for row in sorted(filter(_runs_controller, chassis), key=preference):
        zones.setdefault(frozenset(elements(row["transport_zones"])), []).append(row["name"])

    wanted = {}
    for names in zones.values():
        if len(names) <= FEWEST_WITNESSES:
            continue
        registered = set(names)
        for name in names:
            kept = [member for member in stored.get(sentinel_name(name), ()) if member in registered]
            members = dict.fromkeys([name, *kept, *names[: _MOST_WITNESSES + 1]])
            wanted[sentinel_name(name)] = list(members)[: _MOST_WITNESSES + 1]
    return wanted


def _runs_controller(chassis: Row) -> bool:
    return "true" not in (chassis["other_config"].get("is-remote"), chassis["other_config"].get("is-vtep"))


def operations(stored: StoredSentinels, wanted: Mapping[str, list[str]]) -> list[Operation]:
    """Return the transaction that replaces the sentinels which differ; empty if there are none. Pure."""
    intact = {name for name, members in wanted.items() if stored.members.get(name) == members}
    removed_ports = [["uuid", port["_uuid"]] for port in stored.ports if port["name"] not in intact]
    changes: list[Operation] = []
    for _tag, uuid in removed_ports:  # the server checks references before it collects the unused ports
        changes.append(
            {"op": "update", "table": _PORTS, "where": by_uuid(uuid), "row": {"ha_chassis_group": ["set", []]}}
        )
    for group in stored.groups:
        if group["name"] not in intact:
            changes.append({"op": "delete", "table": _GROUPS, "where": by_uuid(group["_uuid"])})
    new_ports = []
    for number, name in enumerate(sorted(wanted.keys() - intact)):
        changes += _insertions(name, wanted[name], f"port{number}")
        new_ports.append(["named-uuid", f"port{number}"])

    if stored.switches and not wanted:
        changes.append({"op": "delete", "table": _SWITCHES, "where": [IS_SENTINEL]})
    elif wanted and not stored.switches:
        row = {"name": SWITCH, "external_ids": MARK, "ports": ["set", new_ports]}
        changes.append({"op": "insert", "table": _SWITCHES, "row": row})
    elif new_ports or removed_ports:
        mutations = [["ports", "delete", ["set", removed_ports]], ["ports", "insert", ["set", new_ports]]]
        changes.append({"op": "mutate", "table": _SWITCHES, "where": [IS_SENTINEL], "mutations": mutations})
    if not changes:
        return []
    # The watchers of the other central hosts plan the same change.
    guards = [_unchanged(_SWITCHES, stored.switches), _unchanged(_GROUPS, stored.groups)]
    return [*guards, *changes, {"op": "comment", "comment": "ovn-watcher: sentinels"}]


def _insertions(name: str, members: Sequence[str], symbol: str) -> list[Operation]:
    entries = []
    for rank, chassis in enumerate(members):
        entry = {"chassis_name": chassis, "priority": len(members) - rank}
        entries.append(_insertion("HA_Chassis", f"{symbol}_member{rank}", entry))
    group = {"name": name, "ha_chassis": ["set", [["named-uuid", entry["uuid-name"]] for entry in entries]]}
    port = {"name": name, "type": "external", "ha_chassis_group": ["named-uuid", f"{symbol}_group"]}
    return [*entries, _insertion(_GROUPS, f"{symbol}_group", group), _insertion(_PORTS, symbol, port)]


def _insertion(table: str, symbol: str, row: Row) -> Operation:
    return {"op": "insert", "table": table, "uuid-name": symbol, "row": {**row, "external_ids": MARK}}


def _unchanged(table: str, rows: list[Row]) -> Operation:
    return guard(table, [IS_SENTINEL], ["_uuid"], [{"_uuid": ["uuid", row["_uuid"]]} for row in rows])
