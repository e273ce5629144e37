# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse removals that are probably a mistake, and warn about those that end or open connections."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import chain
from typing import Any, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import InvalidValue
from ...._base.ovsdb.client import MANY_UUIDS, Client, Select
from ...._base.text import few
from ...._ovn.match.acl_terms import STOPS
from ...._ovn.network.generated import router_filter_of
from ...._ovn.network.names import InternalGroup, RowNames, internal_group_of
from ...._ovn.network.row_marks import subnet_marks
from ...._ovn.network.rule_marks import marked_rule
from ...._ovn.network.rule_text import rule_title
from ..document.diff import RowChange
from ..planner.pruned_row import PrunedRow

Conditions = tuple[tuple[str, str, Any], ...]
LISTED = 10  # maximum number of rows in a message
# The rules whose removal lets traffic pass: their table, their actions, and their name in a warning.
_FILTER = "a generated filter"
_PROTECTIONS = (
    ("ACL", ("drop", "reject"), "ACLs that drop or reject"),
    ("Logical_Router_Policy", ("drop",), "router policies that drop"),
)


def check_losses(
    removed: Mapping[str, PrunedRow], owned: int, limit: Optional[str], exact: bool, valueless: Mapping[str, str]
) -> list[Diagnostic]:
    """Raise InvalidValue if too many rows would be removed, or if the document seems to be cut off.

    Otherwise, return warnings.

    :param owned: the number of rows of the owner.
    :param valueless: the path of a list that has no value in the document, by table.
    """
    rows = list(removed.values())
    is_most = limit is None and 2 * len(rows) > owned
    warnings = []
    for table, path in valueless.items():
        lost = [pruned for pruned in rows if pruned.kind.entity.table == table]
        if not lost:
            continue
        problem = f"has no value, as in a file that was cut off, which removes {_named(lost)}"
        remedy = "restore the rest of the document, or write [] for no rows"
        if exact or is_most:
            raise InvalidValue(problem, option=path, remedy=remedy)
        warnings.append(Diagnostic("list_without_value", path, problem, remedy))
    if exact and is_most:
        remedy = f"if this is intended, set prune_limit to {len(rows)}"
        raise InvalidValue(
            f"needed to remove most rows of an owner, here {len(rows)} of {owned}: {_named(rows)}",
            option="prune_limit",
            remedy=remedy,
        )
    if limit is not None:
        _check_limit(rows, owned, limit)
    return warnings


def _check_limit(rows: list[PrunedRow], owned: int, limit: str) -> None:
    most = owned * int(limit.removesuffix("%")) // 100 if limit.endswith("%") else int(limit)
    if len(rows) > most:
        raise InvalidValue(
            f"{limit} of {owned} rows allows removing {most}, but {len(rows)} would be removed: {_named(rows)}",
            option="prune_limit",
        )


def _named(rows: list[PrunedRow]) -> str:
    return few((f"{pruned.kind.entity.table} {pruned.label}" for pruned in rows), LISTED)


def removes_subnets(changes: list[RowChange]) -> bool:
    """Whether a plan removes a network's subnet, as undoing its creation does."""
    removed = [change.before for change in changes if change.entity.table == "Logical_Switch" and change.after is None]
    return any(switch and subnet_marks(switch.get("external_ids", {})) for switch in removed)


def running_ports(client: Client, removed: Mapping[str, PrunedRow], only_workloads: bool) -> list[str]:
    """Return the names of the removed switch ports that are up."""
    is_up: Conditions = (("up", "==", True),)
    if only_workloads:
        is_up += (("type", "==", ""),)
    return sorted(removed[uuid].label for uuid in _matching(client, removed, "Logical_Switch_Port", is_up))


def lost_protections(
    client: Client, removed: Mapping[str, PrunedRow], changes: list[RowChange], network: Optional[str]
) -> Iterator[Diagnostic]:
    """Return warnings that name the removed rules that drop.

    A rule that goes with its parent, and is created again in another one, is not lost: this is how a switch gets a new
    name. Neither is a network's rule that only gets other addresses, or a filter that goes with its peer or uplink.

    :param network: the owner, if the plan restores the backup of a network.
    """
    titles = {change.uuid: _generated_title(change, network) for change in changes if change.after is None}
    new_titles = {_generated_title(change, network) for change in changes if change.before is None}
    rewritten = {uuid for uuid, title in titles.items() if title and title in (*new_titles, _FILTER)}
    for table, actions, rules in _PROTECTIONS:
        uuids = []
        for action in actions:
            uuids += _matching(client, removed, table, (("action", "==", action),))
        uuids = [uuid for uuid in uuids if uuid not in rewritten]
        if not uuids:
            continue
        orphans = _removed_with_their_root(changes)
        created = _created_rules(changes, table, actions)
        lost = [uuid for uuid in uuids if uuid not in orphans or removed[uuid].label not in created]
        if labels := {titles.get(uuid) or removed[uuid].label for uuid in lost}:
            yield Diagnostic(
                "prune_removes_drop_rules",
                "",
                f"prune removes {rules}, so their traffic may pass: {few(sorted(labels))}",
            )


def _generated_title(change: RowChange, network: Optional[str]) -> Optional[str]:
    """Return the rule or filter of a network that a created or removed row belongs to, if this row stops packets."""
    row = change.before or change.after or {}
    if row.get("action") not in STOPS or "match" not in row:
        return None
    if rule := marked_rule(row):
        return rule_title(rule, {})
    if network is None:
        return None
    if change.entity.table == "ACL":
        group = internal_group_of(network, change.where[1])
        if group is InternalGroup.DEFAULT_DENY:
            return group.title(network)
        return _FILTER if group else None
    return _FILTER if router_filter_of(RowNames(network), row) else None


def _removed_with_their_root(changes: list[RowChange]) -> set[str]:
    """Return the uuids of the removed rows of root tables, and of the rows below them."""
    removals = [change for change in changes if change.after is None]
    roots = {change.where for change in removals if len(change.where) == 2}
    return {change.uuid for change in removals if change.where[:2] in roots}


def _created_rules(changes: list[RowChange], table: str, actions: tuple[str, ...]) -> set[str]:
    """Return the labels of the new rules of a table that have one of some actions."""
    created = [change for change in changes if change.before is None and change.entity.table == table]
    return {change.where[-1] for change in created if (change.after or {}).get("action") in actions}


def _matching(client: Client, removed: Mapping[str, PrunedRow], table: str, conditions: Conditions) -> list[str]:
    """Return the uuids of the removed rows of a table that meet some conditions."""
    uuids = [uuid for uuid, pruned in removed.items() if pruned.kind.entity.table == table]
    if len(uuids) > MANY_UUIDS:
        selects = [Select(table, conditions, ("_uuid",))]
    else:
        selects = [Select(table, (("_uuid", "==", ["uuid", uuid]), *conditions), ("_uuid",)) for uuid in uuids]
    wires = chain.from_iterable(client.select(*selects))
    return [wire["_uuid"][1] for wire in wires if wire["_uuid"][1] in removed]
