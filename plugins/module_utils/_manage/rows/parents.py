# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the parents of a row: the rows that hold it in a set, a map or a single reference."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from ..._base.ovsdb.changes import uuids_in
from ..._base.ovsdb.client import Select
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Parent
from .names import WireRow


def holding(parent: Parent, uuid: str, schema: Schema) -> Select:
    """Return the select that finds the rows that hold a row in the parent's column."""
    columns = ("_uuid", *parent.ref().columns())
    if schema.column(parent.table, parent.column).is_map:  # the server cannot search for values of a map
        return Select(parent.table, (), (*columns, parent.column))
    return Select(parent.table, ((parent.column, "includes", ["uuid", uuid]),), columns)


def places(parent: Parent, wire: WireRow, uuid: str) -> Iterator[tuple[Parent, WireRow]]:
    """Return each place of a row in one parent that `holding` found: its set, or a key of its map."""
    if parent.column not in wire:
        yield parent, wire
        return
    for key, value in wire[parent.column][1]:
        if value == ["uuid", uuid]:
            yield replace(parent, at=key), wire


def held_by(parent: Parent, wires: list[WireRow], schema: Schema) -> list[str]:
    """Return the uuids of the rows in some parents, which were read with their column."""
    column = schema.column(parent.table, parent.column)
    uuids = []
    for wire in wires:
        uuids += held(parent, column.to_native(wire[parent.column]))
    return uuids


def held(parent: Parent, value: Any) -> list[str]:
    """Return the uuids in a parent's column; for a map, only the one at the row's key."""
    if isinstance(value, dict):
        return [value[parent.at]] if parent.at in value else []
    return uuids_in(value)
