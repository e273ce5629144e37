# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the rows that a task can mean besides the one with its identity."""

from __future__ import annotations

from typing import Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from .current import Current, StoredRow
from .desired import Desired, ListAction
from .siblings import read_siblings, whole_rows
from .similar_rows import SimilarRows, changes_key, not_removed, stays_in_effect
from .stored import row_of

_REMEDY = (
    "To change that row, run the task once with its uuid. To remove it, give its uuid and state: absent. "
    "If you want both rows, set additional: true"
)


def replaced_row(client: Client, desired: Desired, current: Current) -> Optional[StoredRow]:
    """Return the row that an edited task replaces."""
    if desired.entity.key is None or _means_only_its_row(desired):
        return None
    return _similar_rows(client, desired, current).replaced(desired)


def refuse_lookalikes(client: Client, desired: Desired, current: Current) -> None:
    """Refuse to report that a row is absent if the task probably means another one."""
    if _means_only_its_row(desired):
        return
    lookalikes = _similar_rows(client, desired, current).instead_of_missing(desired)
    if lookalikes:
        raise not_removed(desired, lookalikes)


def lookalike_warnings(client: Client, desired: Desired, current: Current) -> list[Diagnostic]:
    """Return the warning about the rows that a change was probably meant to replace."""
    if _means_only_its_row(desired):
        return []
    lookalikes = None
    if current.row is None:
        lookalikes = _similar_rows(client, desired, current).beside_new(desired)
    elif changes_key(desired, current.row):
        lookalikes = _similar_rows(client, desired, current).beside_existing(desired, current.row)
    if lookalikes is None:
        return []
    return [stays_in_effect(desired.entity, str(desired), lookalikes, _REMEDY)]


def _means_only_its_row(desired: Desired) -> bool:
    return bool(desired.uuid) or desired.additional or desired.list_action is ListAction.REMOVE


def _similar_rows(client: Client, desired: Desired, current: Current) -> SimilarRows:
    """Read the rows of the parent, or of a table without parents."""
    entity = desired.entity
    read_siblings(client, desired, current)
    wires = current.siblings or []
    if not entity.parents:
        (wires,) = client.select(whole_rows(entity, (), client.schema))
    return SimilarRows([row_of(entity, wire, client.schema) for wire in wires], current.uuids)
