# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create, update or remove one row."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any, Callable, Optional

from ..._base.errors import OvsdbError
from ..._base.ovsdb.client import Client, logged
from ..._base.ovsdb.commit import commit
from ..._ovn.match.acl_conflicts import STOPS
from ..._ovn.match.acl_safety import NO_DEFAULT, check_acls
from ..._ovn.southbound.wait import increment
from ..._ovn.tables.declare import Parent
from ..address_conflicts.rows import COLUMNS
from ..effects.ineffective import wait_for_effect
from .current import Current
from .desired import Desired
from .expected import ExpectedRows
from .plan import NEW, Plan, plan
from .read import read
from .refuse import refuse_to_remove, refuse_unusable
from .rules import judge, refuse_problems
from .unchanged import KNOWN, REFUSALS, unchanged


@dataclass
class RowResult:
    """The result of a task."""

    changed: bool
    before: dict[str, Any]
    after: dict[str, Any]
    row: Optional[dict[str, Any]]
    uuid: Optional[str]
    warnings: list[str] = field(default_factory=list)  # about values or a row without effect


@dataclass
class _Attempt:
    plan: Plan
    uuid: Optional[str]
    operations: list[dict[str, Any]]
    warnings: list[str]
    holders: list[tuple[Parent, str]]


def apply(
    client: Client,
    desired: Desired,
    *,
    present: bool = True,
    check: bool = False,
    expected: Optional[ExpectedRows] = None,
    wait: str = "none",
    southbound: Optional[Callable[[], Client]] = None,
    comment: str = "",
    refuse: Collection[str] = (),
) -> RowResult:
    """Apply the desired row to the database, in one guarded transaction.

    :param present: create or update the row; otherwise remove it.
    :param check: only plan the changes.
    :param expected: collects the missing rows that `desired` refers to, in check mode; without it, they are errors.
    :param wait: `none`, `sb` or `hv`; has no effect if nothing is written.
    :param southbound: creates a client of the Southbound, to find late chassis.
    :param comment: comment of the transaction in the database log.
    :param refuse: problems that the ACLs of the row's switch or port group must not have afterwards.
    """

    def attempt() -> _Attempt:
        try:
            current = read(client, desired, present, expected)
            (refuse_unusable if present else refuse_to_remove)(client, desired, current)
            step = plan(desired, current, client.schema, present)
            found, known = judge(client, step.operations, {desired.entity.table})
            refuse_problems(found, str(desired))
            current.warnings += [*known, *(_address_warnings(client, desired, step) if present else ())]
        except REFUSALS as refusal:
            existing = unchanged(client, desired) if present else None
            if existing is None:
                raise
            current, step = existing
            current.warnings.append(f"{refusal.message}; {KNOWN}")
        acl_guards = _check_acls(client, step, current, present, refuse) if refuse else []
        operations = [
            *step.guards,
            *step.operations,
            *acl_guards,
            logged(comment),
            *(increment(client, wait) if step.changed else ()),
        ]
        return _Attempt(step, current.row.uuid if current.row else None, operations, current.warnings, current.holders)

    def request(now: _Attempt) -> list[dict[str, Any]]:
        return now.operations if now.plan.changed and not check else []

    done = commit(client, attempt, request, str(desired), desired.entity.table)
    last, report = done.last, (done.lost or done.last).plan
    uuid = last.uuid or _inserted(last.operations, done.results or [])
    rows = {desired.entity.table: {uuid}} if uuid and present else {}
    if desired.entity.table == "Logical_Router_Port" and not present:
        rows = {parent.table: {router} for parent, router in last.holders}
    try:
        warnings = wait_for_effect(client, done, wait, southbound, rows, last.warnings)
    except OvsdbError as e:
        e.written = done.changed
        raise
    return RowResult(report.changed, report.before, report.after, last.plan.row, uuid, warnings)


def _address_warnings(client: Client, desired: Desired, step: Plan) -> list[str]:
    if not step.operations or desired.entity.table not in COLUMNS:
        return []
    from ..address_conflicts.check import contradictions  # other tasks start faster without this code

    return contradictions(client, step.operations)


def _check_acls(
    client: Client, step: Plan, current: Current, present: bool, refuse: Collection[str]
) -> list[dict[str, Any]]:
    """Check the ACLs of the row's switch or port group. Removing an ACL can only leave them without a default drop."""
    if not present:
        stops = current.row is not None and current.row.values["action"] in STOPS
        refuse = [check for check in refuse if check == NO_DEFAULT and stops]
    return check_acls(client, step.operations, [uuid for _holder, uuid in current.holders], refuse) if refuse else []


def _inserted(operations: list[dict[str, Any]], results: list[dict[str, Any]]) -> Optional[str]:
    for operation, result in zip(operations, results):
        if operation.get("uuid-name") == NEW:
            return str(result["uuid"][1])
    return None
