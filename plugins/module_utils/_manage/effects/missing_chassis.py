# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find options that ovn-northd cannot fulfill, since they name missing chassis."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import View
from ..._ovn.southbound.read import items
from ..._ovn.tables.nearest import suggestion

_OPTIONS = {"Logical_Switch_Port": ("requested-chassis", "l2gateway-chassis"), "Logical_Router": ("chassis",)}
_MEMBERS = {"Logical_Router_Port": "gateway_chassis", "HA_Chassis_Group": "ha_chassis"}  # rows with a chassis_name
_COLUMNS = {
    "Logical_Switch_Port": ("name", "options"),
    "Logical_Router": ("name", "options"),
    "Logical_Router_Port": ("name", "gateway_chassis"),
    "HA_Chassis_Group": ("name", "ha_chassis"),
    "Gateway_Chassis": ("chassis_name",),
    "HA_Chassis": ("chassis_name",),
}
REFERRING = (*_OPTIONS, *_MEMBERS)


def missing_chassis(
    northbound: Client, southbound: Client, rows: Mapping[str, Collection[str]]
) -> Iterator[Diagnostic]:
    """Return a warning for each missing chassis; none if the Southbound has no chassis yet.

    :param rows: the uuids of the written rows by table.
    """
    view = View(northbound, _COLUMNS)
    named = [*_named_in_options(view, rows), *_named_in_members(view, rows)]
    if not named:
        return
    known: set[str] = set()
    for chassis in View(southbound, {"Chassis": ("name", "hostname")}).all("Chassis"):
        known.update((chassis.name, chassis.hostname))
    for where, name in named:
        if known and name not in known:
            remedy = suggestion(name, known, create="start ovn-controller there")
            yield Diagnostic("chassis_missing", where, f'chassis "{name}" does not exist in the Southbound', remedy)


def _named_in_options(view: View, rows: Mapping[str, Collection[str]]) -> Iterator[tuple[str, str]]:
    """Return the place and the name of each chassis in the options of the rows."""
    for table, options in _OPTIONS.items():
        for row in view.values(table, rows.get(table, ())).values():  # there can be thousands of ports
            for option in options:
                for name in items(row["options"].get(option)):
                    yield f"{table} {row['name']}: options: {option}", name


def _named_in_members(view: View, rows: Mapping[str, Collection[str]]) -> Iterator[tuple[str, str]]:
    """Return the place and the name of each gateway chassis and HA chassis of the rows."""
    for table, column in _MEMBERS.items():
        holders = view.get(table, rows.get(table, ()))
        view.follow(holders, column)
        for holder in holders:
            for member in getattr(holder, column):
                yield f"{table} {holder.name}: {column}", member.chassis_name
