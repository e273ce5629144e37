# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse removals that are probably a mistake, and find those that end connections."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import chain
from typing import Any, Optional

from ...._base.errors import InvalidValue
from ...._base.extra_vars import extra_vars_text
from ...._base.ovsdb.client import MANY_UUIDS, Client, Select
from ...._base.text import few
from ..planner.pruned_row import PrunedRow

Conditions = tuple[tuple[str, str, Any], ...]
LISTED = 10  # maximum number of rows in a message


def check_losses(
    removed: Mapping[str, PrunedRow], owned: int, limit: Optional[str], exact: bool, valueless: Mapping[str, str]
) -> None:
    """Raise InvalidValue if too many rows would be removed, or if the document seems to be cut off.

    :param owned: the number of rows of the owner.
    :param valueless: the path of a list that has no value in the document, by table.
    """
    rows = list(removed.values())
    is_most = limit is None and 2 * len(rows) > owned
    for table, path in valueless.items():
        lost = [pruned for pruned in rows if pruned.kind.entity.table == table]
        if lost:
            raise InvalidValue(
                f"has no value, as in a file that was cut off, which removes {_named(lost)}",
                option=path,
                remedy="restore the rest of the document, or write [] for no rows",
            )
    if exact and is_most:
        raise InvalidValue(
            f"needed to remove most rows of an owner, here {len(rows)} of {owned}: {_named(rows)}",
            option="prune_limit",
            remedy=_to_confirm(rows),
        )
    if limit is not None:
        _check_limit(rows, owned, limit)


def _check_limit(rows: list[PrunedRow], owned: int, limit: str) -> None:
    most = owned * int(limit.removesuffix("%")) // 100 if limit.endswith("%") else int(limit)
    if len(rows) > most:
        raise InvalidValue(
            f"{limit} of {owned} rows allows removing {most}, but {len(rows)} would be removed: {_named(rows)}",
            option="prune_limit",
            remedy=_to_confirm(rows),
        )


def _to_confirm(rows: list[PrunedRow]) -> str:
    count = len(rows)
    option = extra_vars_text(ovn_apply_prune_limit=str(count))
    return f"if this is intended, set prune_limit to {count}, or for a playbook add {option}"


def _named(rows: list[PrunedRow]) -> str:
    return few((f"{pruned.kind.entity.table} {pruned.label}" for pruned in rows), LISTED)


def running_ports(client: Client, removed: Mapping[str, PrunedRow]) -> list[str]:
    """Return the names of the removed ports of guests that are up."""
    is_up: Conditions = (("up", "==", True), ("type", "==", ""))
    return sorted(removed[uuid].label for uuid in _matching(client, removed, "Logical_Switch_Port", is_up))


def _matching(client: Client, removed: Mapping[str, PrunedRow], table: str, conditions: Conditions) -> list[str]:
    """Return the uuids of the removed rows of a table that meet some conditions."""
    uuids = [uuid for uuid, pruned in removed.items() if pruned.kind.entity.table == table]
    if len(uuids) > MANY_UUIDS:
        selects = [Select(table, conditions, ("_uuid",))]
    else:
        selects = [Select(table, (("_uuid", "==", ["uuid", uuid]), *conditions), ("_uuid",)) for uuid in uuids]
    wires = chain.from_iterable(client.select(*selects))
    return [wire["_uuid"][1] for wire in wires if wire["_uuid"][1] in removed]
