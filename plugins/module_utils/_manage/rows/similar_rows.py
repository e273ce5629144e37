# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn if a task creates a row beside one that it was probably meant to replace."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import ip_network

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from ..._base.text import few
from ..._ovn.tables.connection import listening_port
from ..._ovn.tables.declare import Likeness, Similar
from .current import Current, StoredRow
from .desired import Desired
from .read import candidates, read_siblings
from .result import identity_label, options
from .stored import row_of


def similar_rows(client: Client, desired: Desired, current: Current) -> list[Diagnostic]:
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
    equal = similar.options if similar.likeness is Likeness.EQUAL else similar.options[1:]
    empty = {option: [] if entity.column(option).type == "list" else "" for option in equal}
    search = replace(desired, identity={option: given.get(option, empty[option]) for option in equal})
    rows = [row_of(entity, wire, client.schema) for wire in candidates(client, search, current, present=False)]
    return [row for row in rows if _resembles(similar.likeness, given[first], row.values[first])]


def _resembles(likeness: Likeness, new: str, existing: str) -> bool:
    if likeness is Likeness.SAME_MATCH:
        return "".join(new.split()) == "".join(existing.split())
    if likeness is Likeness.NARROWER_MATCH:
        from ..._ovn.match.implication import implies

        return implies(new, existing)
    if likeness is Likeness.NARROWER_NETWORK:
        return _is_subnet(new, existing)
    if likeness is Likeness.SAME_LISTENING_PORT:
        return listening_port(new) == listening_port(existing) != ""
    return True  # the search has compared them


def _is_subnet(new: str, existing: str) -> bool:
    try:
        narrow, wide = ip_network(new, strict=False), ip_network(existing, strict=False)
    except ValueError:
        return False
    return narrow.network_address in wide and narrow.prefixlen >= wide.prefixlen


def _warning(desired: Desired, similar: Similar, rows: list[StoredRow]) -> Diagnostic:
    entity = desired.entity
    labels = [f"{identity_label(entity, options(entity, row.values, {}))!r} (uuid {row.uuid})" for row in rows]
    remedy = "remove the old row with state: absent"
    if any(parent.option for parent in entity.parents):
        remedy += ". For an exclusive list, move the rows to the topology module with adopt and prune"
    likeness = "the same" if similar.likeness in (Likeness.EQUAL, Likeness.SAME_MATCH) else "an overlapping"
    return Diagnostic(
        "similar_row",
        str(desired),
        f"added beside {few(sorted(labels))} with {likeness} {similar.options[0]}, which stays in effect.",
        f"If you meant to replace it, {remedy}. If you want both, set additional: true",
    )
