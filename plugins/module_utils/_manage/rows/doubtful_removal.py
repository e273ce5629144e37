# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse to remove a row if the task's other options show that it probably means something else. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple, Optional

from ..._base.errors import Ambiguous, Conflict
from ..._ovn.match.acl_terms import STOPS
from .current import Current, StoredRow
from .desired import Desired


class _ListSize(NamedTuple):
    """How many entries an option has in a task, and in the row."""

    option: str
    listed: int
    stored: int


def refuse_doubtful_removal(desired: Desired, row: StoredRow, current: Current) -> None:
    """Refuse to remove more than a task lists, or another rule than it describes."""
    table = desired.entity.table
    for size in _list_sizes(desired, row, current):
        if size.listed < size.stored:
            raise Ambiguous(
                f"the task lists {size.listed} of the {size.stored} entries, but state: absent removes {desired}",
                option=size.option,
                remedy=f"to remove the row, omit {size.option}; {_how_to_remove_entries(desired, size.option)}",
                table=table,
                object=str(desired),
            )
    if table in ("ACL", "Logical_Router_Policy") and not desired.uuid:
        _refuse_other_rule(desired, row)


def _how_to_remove_entries(desired: Desired, option: str) -> str:
    """`list_action` applies to all lists of a task, so the others must go."""
    task = "to remove only these, set list_action: remove, and omit state and all other lists, such as switches"
    if isinstance(desired.columns.get(option), dict):
        return f"{task}; the value null removes a whole key"
    return task


def _list_sizes(desired: Desired, row: StoredRow, current: Current) -> Iterator[_ListSize]:
    """Return the sizes of the task's options to which `list_action` applies."""
    for column in desired.entity.columns:
        listed = desired.columns.get(column.name)
        stored = row.values.get(column.name)
        if listed is None or not stored:
            continue
        if column.type == "list":
            yield _ListSize(column.option, len(listed), len(stored))
        elif column.separator and not (listed and column.name in desired.cleared):
            yield _ListSize(column.option, _count(listed, column.separator), _count(stored, column.separator))
    for option, names in desired.attachments.items():
        yield _ListSize(option, len(names), len(current.attached.get(option, ())))
    for child in desired.entity.children:
        if child.option in desired.children and not child.single:
            yield _ListSize(child.option, len(desired.children[child.option]), len(row.children.get(child.option, ())))


def _count(lists: Mapping[str, Optional[str]], separator: str) -> int:
    return sum(len((text or "").split(separator)) for text in lists.values())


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
