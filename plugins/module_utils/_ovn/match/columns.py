# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the match expressions in the columns of a row."""

from __future__ import annotations

from typing import Any

from ..tables.declare import Column, Entity


def matches_in(column: Column, value: Any) -> list[tuple[str, str]]:
    """Return the match expressions in the value of an option, each with its key if the column is a map."""
    if column.match:
        return [("", value)]
    if not column.keys:
        return []
    return [(key, text) for key, text in value.items() if key in column.keys and column.keys[key].match]


def has_matches(entity: Entity) -> bool:
    """Whether a table or its inline rows have match expressions."""
    for column in entity.columns:
        if column.match or any(key.match for key in column.keys.values()):
            return True
    return any(has_matches(child.entity) for child in entity.children)
