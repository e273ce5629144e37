# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let one chassis of a sandbox do the work of several, so that it stays small however many chassis the site has."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import native_rows
from .chassis import Place
from .placement import HYPERVISOR, Layout, keep_active_gateways

_REQUIRED = (
    ("Logical_Router", (), "chassis"),
    ("Logical_Switch_Port", (("type", "==", "l2gateway"),), "l2gateway-chassis"),
)
_OPTIONAL: dict[str, Any] = {
    "op": "mutate",
    "table": "Logical_Switch_Port",
    "where": [],
    "mutations": [["options", "delete", ["set", ["requested-chassis"]]]],
}
# numbers of chassis; each has three daemons
FEW = 6
MOST = 16


def use_one_chassis(northbound: Client) -> None:
    """Put all ports and gateways on one chassis, before ovn-northd starts."""
    keep_active_gateways(northbound)
    northbound.transact([_OPTIONAL])
    _move_gateways(northbound, None, HYPERVISOR)


def merge_chassis(
    northbound: Client, places: Layout, workloads: Collection[str], gateways: Collection[str], is_limited: bool
) -> None:
    """Merge chassis with the same physical networks if there are many.

    First go those without a port on the paths of the requests, then those without a gateway.

    :param workloads: the ports on these paths, and `gateways` those of them that are gateways.
    :raises InvalidValue: `is_limited` is set, and too many chassis remain.
    """
    for limit, ports in ((FEW, [*workloads, *gateways]), (MOST, gateways)):
        if len(places.chassis) > limit:
            _merge(northbound, places, {places.homes.get(port, "") for port in ports})
    if is_limited and len(places.chassis) > MOST:
        raise InvalidValue(
            f"the packets need {len(places.chassis)} chassis, and a sandbox has at most {MOST}",
            remedy="ask less, or set answer_by to packets",
        )


def _merge(northbound: Client, places: Layout, kept: Collection[str]) -> None:
    groups: dict[object, list[Place]] = {}
    for place in places.chassis:
        key = place.name if place.name in kept else (*place.networks, place.has_router_macs)
        groups.setdefault(key, []).append(place)
    places.chassis = []
    for first, *others in groups.values():
        ports = list(first.ports)
        for other in others:
            ports += other.ports
        places.chassis.append(replace(first, ports=list(dict.fromkeys(ports))))
        if others:
            _move_gateways(northbound, {place.name for place in others}, first.name)


def _move_gateways(northbound: Client, old: Optional[Collection[str]], new: str) -> None:
    """Move the gateways of some chassis, or of all, to another one."""
    conditions = [[]] if old is None else [[["chassis_name", "==", name]] for name in old]
    changes: list[dict[str, Any]] = []
    for table in ("Gateway_Chassis", "HA_Chassis"):
        changes += [
            {"op": "update", "table": table, "where": where, "row": {"chassis_name": new}} for where in conditions
        ]

    selects = [Select(table, where, ("_uuid", "options")) for table, where, _option in _REQUIRED]
    for (table, _where, option), rows in zip(_REQUIRED, native_rows(northbound, *selects)):
        mutations = [["options", "delete", ["set", [option]]], ["options", "insert", ["map", [[option, new]]]]]
        for row in rows:
            if option in row["options"] and (old is None or row["options"][option] in old):
                this_row = [["_uuid", "==", ["uuid", row["_uuid"]]]]
                changes.append({"op": "mutate", "table": table, "where": this_row, "mutations": mutations})
    northbound.transact(changes)
