# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse removals that are probably a mistake, and find those that end connections."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from itertools import chain
from typing import Any

from ...._base.errors import InvalidValue
from ...._base.extra_vars import extra_vars_text
from ...._base.ovsdb.client import MANY_UUIDS, Client, Select
from ...._base.text import few
from ..ownership.options import Ownership
from ..planner.pruned_row import PrunedRow

Conditions = tuple[tuple[str, str, Any], ...]
LISTED = 10  # maximum number of rows in a message


def check_losses(removed: Mapping[str, PrunedRow], created: Counter[str], owned: int, ownership: Ownership) -> None:
    """Raise InvalidValue if too many rows would be removed, or if the document seems to be cut off.

    :param created: the number of new rows, by table.
    :param owned: the number of rows of the owner.
    """
    rows = list(removed.values())
    limit = ownership.limit
    is_most = limit is None and 2 * (len(rows) - _replaced(rows, created)) > owned
    for table, path in ownership.valueless.items():
        lost = [pruned for pruned in rows if pruned.kind.entity.table == table]
        if lost:
            raise InvalidValue(
                f"has no value, as in a file that was cut off, which removes {_named(lost)}",
                option=path,
                remedy="restore the rest of the document, or write [] for no rows",
            )
    if ownership.exact and is_most:
        raise InvalidValue(
            f"needed to remove most rows of an owner, here {len(rows)} of {owned}: {_named(rows)}",
            option="prune_limit",
            remedy=_to_confirm(rows),
        )
    if limit is not None:
        _check_limit(rows, owned, limit)


def _replaced(rows: list[PrunedRow], created: Counter[str]) -> int:
    """Count the rules that new ones replace. Their content identifies them, so an edit removes the row."""
    rules = Counter(row.kind.entity.table for row in rows if row.kind.entity.identity != ("name",))
    return sum((rules & created).values())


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
