# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse to remove a row if the task's other options show that it probably means something else. Pure."""

from __future__ import annotations

from ..._base.errors import Ambiguous, Conflict
from ..._ovn.match.acl_terms import STOPS
from .current import StoredRow
from .desired import Desired
from .map_entries import ENTRY_MAPS

_ENTRIES = {**ENTRY_MAPS, "Address_Set": "addresses", "Port_Group": "ports"}  # the column that is a row's content


def refuse_doubtful_removal(desired: Desired, row: StoredRow) -> None:
    """Refuse to remove more than a task lists, or another rule than it describes."""
    table = desired.entity.table
    if table in _ENTRIES:
        _refuse_partial_list(desired, row, _ENTRIES[table])
    if table in ("ACL", "Logical_Router_Policy") and not desired.uuid:
        _refuse_other_rule(desired, row)


def _refuse_partial_list(desired: Desired, row: StoredRow, column: str) -> None:
    listed = len(desired.columns.get(column) or ())
    stored = len(row.values.get(column) or ())
    if not 0 < listed < stored or column in desired.cleared:
        return
    only_these = "give each the value null" if column in ENTRY_MAPS.values() else "set list_action: remove"
    raise Ambiguous(
        f"the task lists {listed} of the {stored} entries of {desired}, but state: absent removes all",
        option=column,
        remedy=f"to remove only these, omit state and {only_these}; to remove the whole row, omit {column}",
        table=desired.entity.table,
        column=column,
        object=str(desired),
    )


def _refuse_other_rule(desired: Desired, row: StoredRow) -> None:
    name, stored_name = desired.columns.get("name"), row.values.get("name")
    action, stored_action = desired.columns.get("action"), row.values["action"]
    if name and name == stored_name:
        return
    if name and stored_name:
        option, value = "name", stored_name
    elif action and action not in STOPS and stored_action in STOPS:
        option, value = "action", stored_action
    else:
        return
    raise Conflict(
        f"{desired} has the {option} {value!r}, so it is probably another rule",
        option=option,
        remedy=f"to remove it anyway, omit {option}; otherwise, delete the task",
        table=desired.entity.table,
        object=str(desired),
    )
