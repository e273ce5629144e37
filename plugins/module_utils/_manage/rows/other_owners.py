# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse to change rows and keys that belong to another program. Pure."""

from __future__ import annotations

from typing import Any, Optional

from ..._base.errors import Conflict
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.declare import Entity, Foreign
from .desired import Desired


def owner(desired: Desired, values: dict[str, Any]) -> Optional[Foreign]:
    """Return the program that a row belongs to; `None` if the task can change the row.

    :param values: the row's native values.
    """
    for foreign in desired.entity.foreign:
        if is_marked(foreign, values) and desired.columns.get(foreign.column) != foreign.mark:
            return foreign
    return None


def is_ignored(desired: Desired, values: dict[str, Any]) -> bool:
    """Whether a row belongs to another program, and the task can create its own beside it."""
    foreign = owner(desired, values)
    return bool(foreign and foreign.beside)


def is_marked(foreign: Foreign, values: dict[str, Any]) -> bool:
    """Whether a row is marked as another program's."""
    value = values.get(foreign.column)
    return foreign.mark in value if isinstance(value, dict) else bool(value == foreign.mark)


def is_made_by_program(entity: Entity, values: dict[str, Any]) -> bool:
    """Whether a whole row belongs to another program.

    A value such as the type `remote` does not show this if a document has created the row.
    """
    by_document = OWNER_KEY in values.get("external_ids", {})
    marks = [foreign for foreign in entity.foreign if foreign.keys is None and is_marked(foreign, values)]
    return any(isinstance(values[foreign.column], dict) or not by_document for foreign in marks)


def refuse_removal(desired: Desired, values: dict[str, Any]) -> None:
    """Raise Conflict if the row to be removed belongs to another program."""
    foreign = owner(desired, values)
    if foreign:
        raise _conflict(desired, foreign, "would recreate it")


def refuse_change(desired: Desired, values: dict[str, Any], changed: set[str]) -> None:
    """Raise Conflict if a change overwrites values of another program.

    :param changed: the columns that differ, and the keys of maps that do.
    """
    foreign = owner(desired, values)
    if not foreign or not changed:
        return
    if foreign.keys is None:
        raise _conflict(desired, foreign, "overwrites it")
    overwritten = sorted(changed & foreign.keys)
    if overwritten:
        raise _conflict(desired, foreign, f"overwrites {', '.join(overwritten)}")


def _conflict(desired: Desired, foreign: Foreign, why: str) -> Conflict:
    return Conflict(
        f"{desired} belongs to {foreign.owner} ({foreign.column}: {foreign.mark}), which {why}",
        remedy=f"change the row that {foreign.owner} copies instead",
        table=desired.entity.table,
        object=str(desired),
    )
