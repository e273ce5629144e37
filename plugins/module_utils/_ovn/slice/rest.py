# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe what a slice leaves out, so that answers have the same names as in the whole site."""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.addresses import is_link_local, text_of
from ..._base.ovsdb.client import Select
from ..graph.names import GROUP, LOAD_BALANCER, SUBNET, WORKLOAD, NameKind
from ..graph.omitted import Omitted
from ..network.row_marks import uplink_marks
from ..sentinels import IS_NO_SENTINEL
from ..southbound.read import all_rows
from .northbound import NorthboundSlice
from .outline import ROUTER

_GATEWAYS = (
    Select("Gateway_Chassis", (), ("chassis_name",)),
    Select("HA_Chassis", (IS_NO_SENTINEL,), ("chassis_name",)),
)


def note_rest(*slices: NorthboundSlice, with_names: bool = True) -> None:
    """Store the record of the omitted islands in slices that leave out the same ones.

    :param with_names: find the names that occur there too, which needs a search of all ports.
    """
    first = slices[0]
    routers = [row for row in first.outline.datapaths.values() if row.table == ROUTER]
    gateways = {row["chassis_name"] for row in all_rows(first.outline.client, *_GATEWAYS)}
    gateways.update(router["options"].get("chassis") for router in routers)
    kept = first.datapaths
    uplinks = [uplink_marks(router["external_ids"]) for router in routers if router.uuid not in kept]
    switches = {uplink.switch for uplink in uplinks if uplink}
    omitted = Omitted(_neighbors(first), uplinks=sorted(switches), gateways=sorted(gateways - {None}))
    if with_names:
        for kind in (WORKLOAD, GROUP, SUBNET, LOAD_BALANCER):
            omitted.names[kind.mark] = sorted(_names_in(slices, kind) & _names_outside(first, kind))
    for part in slices:
        for row in part.excerpt.rows("NB_Global"):
            row.wire["external_ids"] = omitted.added_to(row["external_ids"])


def _neighbors(part: NorthboundSlice) -> dict[str, list[str]]:
    neighbors: dict[str, list[str]] = {}
    for island in part.omitted:
        for link in island.links:
            alone = part.outline.router_alone(link) if len(island.links) > 1 else island
            router = part.outline.datapaths[part.outline.datapath_of[link.router_port.uuid]]
            noun = "network" if uplink_marks(router["external_ids"]) else "router"
            addresses = neighbors.setdefault(f"{noun} {router['name'] or router.uuid}", [])
            addresses += [text_of(address) for address in alone.outside_addresses if not is_link_local(address)]
    return neighbors


def _names_in(slices: Iterable[NorthboundSlice], kind: NameKind) -> set[str]:
    names: set[str] = set()
    for part in slices:
        names.update(row["external_ids"].get(kind.mark) for row in part.excerpt.rows(kind.table))
    return names - {None}


def _names_outside(part: NorthboundSlice, kind: NameKind) -> set[str]:
    kept = part.excerpt.tables[kind.table]
    rows = all_rows(part.outline.client, Select(kind.table, (), ("_uuid", "external_ids")))
    return {row["external_ids"].get(kind.mark) for row in rows if row["_uuid"] not in kept}
