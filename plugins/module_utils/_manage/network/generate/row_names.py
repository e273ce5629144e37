# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The named rows that a definition generates: those that are new, and those that networks share. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ...._ovn.network.row_marks import workload_name
from ...._ovn.network.rows import PORTS, ROUTERS, SWITCHES
from ...._ovn.network.stored import StoredNetwork
from ...security_groups.text import Row
from ...topology.document.kinds import ROOTS
from .document import PHYSICAL_SWITCH_KEY, SourcedDocument


def new_names(rows: SourcedDocument, stored: StoredNetwork) -> dict[tuple[str, str], str]:
    """Return table and name of the rows that a network would create, each with the remedy if others have the name."""
    remedies = {}
    for table, row in _generated(rows):
        if stored.rows.named(table, row["name"]):
            continue
        if table == PORTS and workload_name(row.get("external_ids") or {}):
            remedies[table, row["name"]] = f"set port_prefix, or set {rows.key_of(row)}.port to another name"
        else:
            remedies[table, row["name"]] = "rename the entry or the network"
    return remedies


def _generated(rows: SourcedDocument) -> Iterator[tuple[str, Row]]:
    """Return the named rows that were made from the user's keys, except for the switch of the physical network."""
    for option, kind in ROOTS.items():
        table = kind.entity.table
        for row in rows.generated(rows.document.get(option)):
            if rows.key_of(row) != PHYSICAL_SWITCH_KEY:
                yield table, row
            if table in (SWITCHES, ROUTERS):
                port_table = kind.branches["ports"].kind.entity.table
                for port in rows.generated(row["ports"]):
                    yield port_table, port


def repairs(rows: SourcedDocument) -> frozenset[str]:
    """Return the names of the shared rows of a network in which `document` sets no value."""
    shared = []
    for switch in rows.generated(rows.document.get("logical_switches")):
        if rows.key_of(switch) == PHYSICAL_SWITCH_KEY:
            shared += [switch, *switch["ports"]]
    return frozenset(row["name"] for row in shared if "name" in row and not rows.has_raw_values(row))
