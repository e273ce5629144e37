# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a row that OVN could not use beside the existing ones, or that cannot be removed, before it is planned."""

from __future__ import annotations

from ..._base.errors import Conflict
from ..._base.ovsdb.client import Client, Select
from ..._ovn.tables.releases import SEVERAL_SINCE
from .clashes import clashes
from .current import Current
from .desired import Desired
from .parents import held
from .referrers import refuse_if_used, refuse_to_empty
from .removal import check_removal
from .templates import missing_variables
from .validate import second_row


def refuse_unusable(client: Client, desired: Desired, current: Current) -> None:
    """Refuse a row that conflicts with others; add warnings, and guards against concurrent changes, to `current`.

    :raises Conflict: names the other row.
    """
    if not current.row:
        _refuse_second(client, desired, current)
    found, current.name_guards = clashes(client, [(str(desired), desired, current.row)])
    for path, message in found:
        raise Conflict(f"{path}: {message}", table=desired.entity.table, object=path)
    current.warnings += missing_variables(client, [("", desired)])


def refuse_to_remove(client: Client, desired: Desired, current: Current) -> None:
    """Refuse to remove a row that others need, and find the rows that must be removed with it.

    :raises ReferentialViolation: other rows still refer to the row.
    :raises ConstraintViolation: it is the last row in a set that must not be empty.
    """
    if current.row:
        refuse_if_used(client, desired, current.row.uuid)
        refuse_to_empty(client, desired, current.holders)
        check_removal(client, desired, current)


def _refuse_second(client: Client, desired: Desired, current: Current) -> None:
    """Refuse a second row in the same parent if this release does not support it."""
    if desired.parent and current.parent and desired.entity.table in SEVERAL_SINCE:
        parent = desired.parent[0]
        holders = client.select(Select(parent.table, (("_uuid", "==", ["uuid", current.parent]),), (parent.column,)))[0]
        siblings = [
            uuid
            for wire in holders
            for uuid in held(parent, client.schema.column(parent.table, parent.column).to_native(wire[parent.column]))
        ]
        problem = second_row(desired.entity, len(siblings) + 1, client.schema)
        if problem:
            raise Conflict(f"{desired}: {problem}", table=desired.entity.table, object=str(desired))
