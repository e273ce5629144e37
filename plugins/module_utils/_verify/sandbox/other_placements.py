# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Move the workloads whose chassis is unknown, so that pairs of ports are tested on one chassis and on two."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace

from ..._base.ovsdb.client import Client
from .placement import HYPERVISOR, Layout

PortPair = tuple[str, str]
_SPARE = (HYPERVISOR, f"{HYPERVISOR}-2", f"{HYPERVISOR}-3", f"{HYPERVISOR}-4")
_OF_CHASSIS = ("Chassis", "Chassis_Private", "MAC_Binding", "FDB")


def chassis_of_ports(places: Layout) -> dict[str, str]:
    """Return the running chassis of each workload, container and gateway, also after chassis have been merged."""
    running = {place.name for place in places.chassis}
    homes = {port: chassis for port, chassis in places.homes.items() if chassis in running}
    for place in places.chassis:
        homes.update(dict.fromkeys(place.ports, place.name))
    for port in (*places.others, *places.parents):
        if _plugged(places, port) in homes:
            homes[port] = homes[_plugged(places, port)]
    return {port: chassis for port, chassis in homes.items() if port not in places.everywhere}


def other_placements(places: Layout, pairs: Iterable[PortPair]) -> Iterator[Layout]:
    """Return layouts in which each pair that shares a chassis is apart once, and each other pair shares one once.

    Only ports in `Layout.movable` move. The layouts have at most four more chassis.
    """
    homes = chassis_of_ports(places)
    waiting = []
    for pair in pairs:
        first, second = (_plugged(places, port) for port in pair)
        if first != second and first in homes and second in homes and places.movable & {first, second}:
            waiting.append((first, second))
    while waiting:
        chosen = {port: chassis for port, chassis in homes.items() if port not in places.movable}
        for pair in waiting:
            _choose(chosen, pair, together=not shares_chassis(homes, pair))
        waiting = [pair for pair in waiting if shares_chassis(chosen, pair) == shares_chassis(homes, pair)]
        yield _moved(places, {port: chassis for port, chassis in chosen.items() if chassis != homes[port]})


def shares_chassis(homes: dict[str, str], pair: PortPair) -> bool:
    """Return whether two ports are on one chassis."""
    first, second = pair
    return homes.get(first) == homes.get(second)


def remove_chassis(southbound: Client) -> None:
    """Remove the chassis of a stopped sandbox, and what they have learned, so that others can take their place."""
    southbound.transact([{"op": "delete", "table": table, "where": []} for table in _OF_CHASSIS])


def _plugged(places: Layout, port: str) -> str:
    port = places.host_port(port)
    return places.parents[port].to if port in places.parents else port


def _choose(chosen: dict[str, str], pair: PortPair, together: bool) -> None:
    """Choose a chassis for the ports of a pair that have none yet."""
    first, second = sorted(pair, key=lambda port: port not in chosen)
    if second in chosen:
        return
    chosen.setdefault(first, HYPERVISOR)
    if together:
        chosen[second] = chosen[first]
        return
    load = Counter(chosen.values())  # an even load separates most other pairs too
    chosen[second] = min((name for name in _SPARE if name != chosen[first]), key=lambda name: load[name])


def _moved(places: Layout, moves: dict[str, str]) -> Layout:
    by_name = {place.name: place for place in places.chassis}
    usual = next(place for place in places.chassis if places.movable.intersection(place.ports))
    for name in moves.values():
        by_name.setdefault(name, replace(usual, name=name, hostname=name, ports=sorted(places.everywhere)))
    chassis = []
    for name, place in by_name.items():
        staying = [port for port in place.ports if port not in moves]
        arriving = [port for port, target in moves.items() if target == name]
        chassis.append(replace(place, ports=staying + arriving))
    return replace(places, chassis=chassis, homes={**places.homes, **moves})
