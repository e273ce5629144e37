# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maps whose entries are data rather than settings, and the entries that a task does not list. Pure.

Such an entry was either deleted from the task, or belongs to another task. Only the user knows which.
"""

from __future__ import annotations

from typing import Optional

from ..._base.errors import Ambiguous
from ..._base.text import few
from .current import StoredRow
from .desired import Desired, ListAction, declared

ENTRY_MAPS = {"Load_Balancer": "vips", "DNS": "records"}  # by table of the Northbound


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
    if row is None or desired.list_action is not ListAction.REPLACE or desired.is_remainder:
        return
    unlisted = unlisted_entries(desired, row)
    if not unlisted:
        return
    name = ENTRY_MAPS[desired.entity.table]
    raise Ambiguous(
        f"{desired} has entries that the task does not list ({few(unlisted)})",
        option=name,
        remedy=(
            f'to remove them, add "*": null to {name}; to keep them, list them too, '
            "or set list_action: add, which only adds to the lists of the task"
        ),
        table=desired.entity.table,
        column=name,
        object=str(desired),
        details="\n".join(unlisted),
    )
