# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maps whose entries are data rather than settings, and the entries that a task does not list. Pure.

Such an entry was either deleted from the task, or belongs to another task. Only the user knows which.
"""

from __future__ import annotations

from typing import Any, Optional

from ..._base.errors import Ambiguous
from ..._base.text import few
from ..._ovn.tables.declare import Entity
from .current import StoredRow
from .desired import OTHERS, Desired, ListAction, declared

ENTRY_MAPS = {"Load_Balancer": "vips", "DNS": "records"}  # by table of the Northbound
_KEEP = "keep"


def without_keep(entity: Entity, arguments: dict[str, Any]) -> tuple[dict[str, Any], bool]:
    """Return a module's options without the entry `"*": keep`, and whether they had it."""
    name = ENTRY_MAPS.get(entity.table, "")
    entries = dict(arguments.get(name) or {})
    if entries.get(OTHERS) != _KEEP:
        return arguments, False
    del entries[OTHERS]
    return {**arguments, name: entries or None}, True  # an empty map would remove all entries


def unlisted_entries(desired: Desired, row: StoredRow) -> list[str]:
    """Return the stored keys that the desired map omits; none if it only removes entries, or clears all others."""
    entity = desired.entity
    name = ENTRY_MAPS.get(entity.table)
    if name is None or entity.database != "OVN_Northbound" or name in desired.cleared:
        return []
    listed = desired.columns.get(name, {})
    if all(value is None for value in listed.values()):
        return []
    column = declared(entity, name)
    return sorted(key for key in row.values[name] if key not in listed and column.canonical_key(key) not in listed)


def refuse_unlisted_entries(desired: Desired, row: Optional[StoredRow]) -> None:
    """Refuse a task that does not say whether the entries that it omits stay."""
    if row is None or desired.list_action is not ListAction.REPLACE or desired.keeps_entries:
        return
    unlisted = unlisted_entries(desired, row)
    if not unlisted:
        return
    name = ENTRY_MAPS[desired.entity.table]
    is_generic = not declared(desired.entity, name).separator  # the `row` module, in which an entry is never a list
    keeping = "set list_action: add" if is_generic else f'add "*": {_KEEP}, or set list_action: add to extend entries'
    raise Ambiguous(
        f"{desired} has entries that the task does not list ({few(unlisted)})",
        option=name,
        remedy=f'to remove them, add "*": null to {name}; to keep them, {keeping}',
        table=desired.entity.table,
        column=name,
        object=str(desired),
        details="\n".join(unlisted),
    )
