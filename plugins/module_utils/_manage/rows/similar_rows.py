# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn if a task creates a row beside one that it was probably meant to replace."""

from __future__ import annotations

from dataclasses import replace

from ..._base.errors import few
from ..._base.ovsdb.client import Client
from ..._ovn.tables.declare import Similar
from .current import Current, StoredRow
from .desired import Desired
from .read import candidates, read_siblings
from .result import identity_label, options
from .stored import row_of


def similar_rows(client: Client, desired: Desired, current: Current) -> list[str]:
    """Return the warning for a row that does not exist yet, if there is a reason for one."""
    if desired.entity.parents and not current.parent:
        return []
    current = replace(current)  # the searches must not replace the task's guard
    read_siblings(client, desired, current)
    for similar in desired.entity.similar:
        rows = _find(client, desired, current, similar)
        if rows:
            return [_warning(desired, similar, rows)]
    return []


def _find(client: Client, desired: Desired, current: Current, similar: Similar) -> list[StoredRow]:
    entity = desired.entity
    given = {**desired.columns, **desired.identity}
    first = similar.options[0]
    if not given.get(first) or (similar.unless and similar.unless(desired.columns)):
        return []
    equal = similar.options[1:] if similar.related else similar.options
    empty = {option: [] if entity.column(option).type == "list" else "" for option in equal}
    search = replace(desired, identity={option: given.get(option, empty[option]) for option in equal})
    rows = [row_of(entity, wire, client.schema) for wire in candidates(client, search, current, present=False)]
    if not similar.related:
        return rows
    return [row for row in rows if similar.related(given[first], row.values[first])]


def _warning(desired: Desired, similar: Similar, rows: list[StoredRow]) -> str:
    entity = desired.entity
    labels = [f"{identity_label(entity, options(entity, row.values, {}))!r} (uuid {row.uuid})" for row in rows]
    remedy = "remove the old row with state: absent"
    if any(parent.option for parent in entity.parents):
        remedy += ". For an exclusive list, move the rows to the topology module with adopt and prune"
    likeness = "an overlapping" if similar.related else "the same"
    return (
        f"{desired}: added beside {few(sorted(labels))} with {likeness} {similar.options[0]}, which stays in effect. "
        f"If you meant to replace it, {remedy}. If you want both, set additional: true"
    )
