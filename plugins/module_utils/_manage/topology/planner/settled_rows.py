# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize rows that need neither a change nor a warning. Most rows of a large document take this path. Pure."""

from __future__ import annotations

from typing import Any, Optional

from ...._base.ovsdb.schema import Schema
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.advice import advice
from ...rows.current import Current, StoredRow
from ..document.nodes import Node


def as_stored(node: Node, columns: dict[str, Any], current: Current, owner: Optional[str]) -> dict[str, Any]:
    """Return the columns of a row below another one with the owner's mark, and with uuids in single references."""
    if node.parent is None:
        return columns
    stored = dict(columns)
    if owner and columns.get("external_ids"):
        stored["external_ids"] = {**columns["external_ids"], OWNER_KEY: owner}
    for _option, column in node.kind.references:
        name = columns.get(column.name)
        if isinstance(name, str) and column.ref:
            stored[column.name] = current.uuids.get((column.ref.table, name), name)
    return stored


def is_settled(node: Node, row: StoredRow, schema: Schema, current: Current, owner: Optional[str]) -> bool:
    """Whether an existing row without rows below it is as desired, and no rule has a warning about it."""
    desired = node.desired
    values = row.values
    if node.branches or node.suspects or desired.cleared or desired.attachments:
        return False
    is_literal = desired.columns.items() <= values.items()
    if not is_literal and not as_stored(node, desired.columns, current, owner).items() <= values.items():
        return False
    for branch in node.kind.branches.values():
        if values.get(branch.column):
            return False
    if desired.entity.prepare:
        try:
            desired.entity.prepare({**desired.columns}, values, {})
        except ValueError:
            return False
    return next(advice(desired, schema, values), None) is None
