# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out what a refused task would change.

Whether an existing value may stay is decided here for all checks, and not by each of them: the task is planned again
with what would change.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Entity
from .current import Current
from .desired import OTHERS, Desired, as_stored, desired, is_whole_map, valid_or_stored, without_removed_entries
from .map_entries import refuse_unlisted_entries
from .plan import Plan, Planner, with_complete_lists
from .read import find
from .validate import already_invalid


def changing(
    client: Client, entity: Entity, arguments: dict[str, Any], keeps_entries: bool
) -> Optional[tuple[dict[str, Any], str]]:
    """Return the options whose values the existing row does not have, with its uuid, and its name for messages.

    :return: `None` if there is no such row.
    :raises Ambiguous: the row has entries that the task does not list, which the returned options no longer show.
    """
    try:
        whole = desired(entity, arguments, native=valid_or_stored)
        current = find(client, whole)
    except (TaskError, ValueError):  # no database can contain such options
        return None
    if current.row is None or current.is_replaced:
        return None
    if arguments.get("list_action") == "replace" and not keeps_entries:
        refuse_unlisted_entries(whole, current.row)
    options = {parent.option: arguments[parent.option] for parent in entity.parents if arguments.get(parent.option)}
    options["uuid"] = current.row.uuid
    for option, part in _parts(entity, arguments):
        alone = {option: part, "uuid": current.row.uuid}
        spellings = [desired(entity, alone, native=native) for native in (as_stored, valid_or_stored)]
        if all(_changes(spelling, current, client.schema) for spelling in spellings):
            options[option] = {**options[option], **part} if option in options else part
    return options, str(whole)


def unchanged(client: Client, desired: Desired) -> Optional[tuple[Current, Plan]]:
    """Return the row and the plan without operations, if the row is already as desired."""
    if not client.schema.has_all(desired.entity.table, desired.columns):
        return None
    try:
        current = find(client, without_removed_entries(desired))
        if current.is_replaced:
            return None
        desired = with_complete_lists(desired, current, client.schema)
        plan = Planner(desired, current, client.schema).plan(True) if current.row else None
    except TaskError:
        return None
    return (current, plan) if plan and not plan.changed else None


def _parts(entity: Entity, arguments: dict[str, Any]) -> Iterator[tuple[str, Any]]:
    """Return each given option with its value, and maps key by key."""
    maps = {column.option for column in entity.columns if is_whole_map(column)}
    options = [column.option for column in entity.columns]
    options += [child.option for child in entity.children]
    options += [attachment.option for attachment in entity.attachments]
    for option in options:
        value = arguments.get(option)
        if option in maps and value and OTHERS not in value:
            for key, item in value.items():
                yield option, {key: item}
        elif value is not None:
            yield option, value


def _changes(part: Desired, current: Current, schema: Schema) -> bool:
    """Whether a part of the desired row differs from the existing one."""
    try:
        return not schema.has_all(part.entity.table, part.columns) or Planner(part, current, schema).plan(True).changed
    except TaskError:
        return True


def existing_problem(refusal: TaskError) -> Diagnostic:
    """Return the warning that replaces a refusal, because the existing row has the refused value."""
    place = ": ".join(filter(None, [*refusal.contexts, refusal.option]))
    remedy = "; ".join(filter(None, [refusal.remedy, *refusal.notes]))
    return already_invalid(place, refusal.problem, remedy)
