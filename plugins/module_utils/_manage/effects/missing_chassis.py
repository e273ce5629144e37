# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find options that ovn-northd cannot fulfill, since they name missing chassis."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import items, native_rows, rows_of
from ..._ovn.tables.nearest import hint

CHASSIS = Select("Chassis", (), ("name", "hostname"))
_OPTIONS = {"Logical_Switch_Port": ("requested-chassis", "l2gateway-chassis"), "Logical_Router": ("chassis",)}
_MEMBERS = {
    "Logical_Router_Port": ("gateway_chassis", "Gateway_Chassis"),
    "HA_Chassis_Group": ("ha_chassis", "HA_Chassis"),
}
REFERRING = (*_OPTIONS, *_MEMBERS)


def missing_chassis(northbound: Client, southbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[str]:
    """Return a warning for each missing chassis; none if the Southbound has no chassis yet.

    :param rows: the uuids of the written rows by table.
    """
    named = list(_named(northbound, rows))
    if not named:
        return
    known = {name for row in native_rows(southbound, CHASSIS)[0] for name in (row["name"], row["hostname"])}
    for where, name in named:
        if known and name not in known:
            yield (
                f'{where}: chassis "{name}" does not exist in the '
                f"Southbound{hint(name, known).replace('create it', 'start ovn-controller there')}"
            )


def _named(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[tuple[str, str]]:
    for table, options in _OPTIONS.items():
        for row in rows_of(northbound, Select(table, (), ("name", "options")), rows.get(table, ())):
            for option in options:
                yield from (
                    (f"{table} {row['name']}: options: {option}", name) for name in items(row["options"].get(option))
                )
    for table, (column, members) in _MEMBERS.items():
        for row in rows_of(northbound, Select(table, (), ("name", column)), rows.get(table, ())):
            for member in rows_of(northbound, Select(members, (), ("chassis_name",)), row[column]):
                yield f"{table} {row['name']}: {column}", member["chassis_name"]
