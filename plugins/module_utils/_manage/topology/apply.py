# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a document to the Northbound: read, plan and write all rows in one transaction."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Callable, NamedTuple, Optional

from ..._base.errors import Conflict, GuardFailed, InvalidValue, OvsdbError
from ..._base.ovsdb.client import Client, logged
from ..._base.ovsdb.commit import Done, commit
from ..._ovn.match.acl_safety import check_acls
from ..._ovn.southbound.wait import increment
from ..effects.ineffective import wait_for_effect
from ..rows.expected import ExpectedRows
from ..rows.operations import Operation
from .addresses import address_warnings
from .batches import batches
from .diff import RowChange, Tree, diff
from .document import Node
from .journal import Journal
from .options import Ownership
from .outside import check_outside_addresses
from .plan import TreePlan
from .planning import plan_topology
from .record import Record


@dataclass
class TopologyOutcome:
    """The plans that a task has carried out, or would in check mode."""

    plans: list[TreePlan]
    warnings: list[str] = field(default_factory=list)  # rows without the intended effect

    @property
    def changes(self) -> list[RowChange]:
        """The changes of all rows."""
        return [change for plan in self.plans for change in plan.changes]

    def diff(self) -> tuple[Tree, Tree]:
        """Return the changes as a diff: before and after."""
        names: dict[str, str] = {}
        for plan in self.plans:
            names.update(plan.current.all_names())
        return diff(self.changes, names)


class DocumentSource(NamedTuple):
    """A document and its owner.

    One that is made from what the database contains also has the guards for that, and the journal before it was read.
    """

    nodes: list[Node]
    ownership: Ownership
    guards: Sequence[Operation] = ()
    journal: Optional[Journal] = None


def apply_topology(client: Client, nodes: list[Node], ownership: Ownership, **options: Any) -> TopologyOutcome:
    """Apply the rows of a document to the database, with the options of `apply_source`."""
    return apply_source(client, lambda: DocumentSource(nodes, ownership), **options)


def apply_source(
    client: Client,
    source: Callable[[], DocumentSource],
    *,
    check: bool = False,
    expected: Optional[ExpectedRows] = None,
    batch: Optional[int] = None,
    wait: str = "none",
    southbound: Optional[Callable[[], Client]] = None,
    record: Optional[Record] = None,
    refuse: Collection[str] = (),
) -> TopologyOutcome:
    """Apply a document to the database, in one guarded transaction.

    :param source: returns the document for each attempt.
    :param batch: use several transactions of about this many rows each, and a last one that prunes.
    :param check: only plan the changes.
    :param expected: collects the missing rows that the document refers to, in check mode; without it, they are errors.
    :param wait: `none`, `sb` or `hv`; has no effect if nothing is written.
    :param southbound: creates a client of the Southbound, to find late chassis and rows without effect.
    :param record: who makes the change, what it must be, and where its backup goes.
    :param refuse: problems that the ACLs of the document's switches and port groups must not have afterwards.
    :raises InvalidValue: lists all errors in the document.
    """
    change = record or Record()

    def request(plan: TreePlan, whole: bool = True) -> list[dict[str, Any]]:
        recorded = [] if check or not (whole or plan.changes) else change.operations(plan)
        if check or not (plan.operations or recorded):
            return []
        counted = increment(client, wait) if plan.changes else []
        return [*plan.guards, *plan.operations, *plan.acl_guards, *recorded, logged(change.text, change.user), *counted]

    def whole(owned: Optional[int] = None) -> TreePlan:
        plan = _plan_reliably(client, source, expected, owned)
        texts, plan.current.reported_next_hops = address_warnings(client, plan.document, plan.operations)
        plan.current.warnings += texts
        if refuse:
            acl_holders = [
                node.row.uuid
                for node in plan.document
                if node.row and any(branch.column == "acls" for branch in node.branches)
            ]
            plan.acl_guards = check_acls(client, plan.operations, acl_holders, refuse)
        change.review(client, plan, check)
        return plan

    parts, owned = [], None
    with change.writing(client):
        if batch and not check:
            # every check applies to the whole document and the rows before the task, as without batches
            first = whole()
            owned = first.owned
            for some in batches(first.document, batch, client.schema):
                # a batch that is only valid with later rows or removals is left to the last transaction
                with suppress(InvalidValue, Conflict):
                    attempt = partial(
                        _plan_reliably, client, partial(DocumentSource, some, replace(first.ownership, prune=False))
                    )
                    parts.append(commit(client, attempt, partial(request, whole=False), "topology"))
        parts.append(commit(client, partial(whole, owned), request, "topology"))
    # A transaction that only stores claims changes nothing that a daemon could apply.
    newest = next(
        (part for part in reversed(parts) if part.changed and (part.lost or part.last).changes), Done(parts[-1].last)
    )
    change.finish(newest.changed)
    plans = [part.lost or part.last for part in parts]
    effects = dict.fromkeys(text for plan in plans for text in plan.effects)
    try:
        warnings = wait_for_effect(
            client,
            newest,
            wait,
            southbound,
            _written(parts),
            [*effects, *parts[-1].last.current.warnings, *change.warnings],
            parts[-1].last.current.reported_next_hops,
        )
    except OvsdbError as e:
        e.written = newest.changed
        raise
    return TopologyOutcome(plans, warnings)


def _written(parts: list[Done[TreePlan]]) -> dict[str, set[str]]:
    """Return the uuids of the rows that the transactions created or changed, by table.

    A router counts only if its ports or options have changed.
    """
    found: dict[str, set[str]] = {}
    for part in parts:
        for operation, result in zip(part.last.operations, (part.results or [])[len(part.last.guards) :]):
            table, mutated = operation["table"], {mutation[0] for mutation in operation.get("mutations", ())}
            if operation["op"] == "insert":
                found.setdefault(table, set()).add(result["uuid"][1])
            elif operation["where"] and (table != "Logical_Router" or mutated & {"ports", "options"}):
                found.setdefault(table, set()).add(operation["where"][0][2][1])
    return found


def _plan_reliably(
    client: Client,
    source: Callable[[], DocumentSource],
    expected: Optional[ExpectedRows] = None,
    owned: Optional[int] = None,
) -> TreePlan:
    """Plan, and repeat this after an error, which may only be due to a concurrent change while the rows were read."""
    wrong = ""
    while True:
        try:
            nodes, ownership, guards, journal = source()
            plan = plan_topology(client, nodes, replace(ownership, owned=owned), expected)
            check_outside_addresses(client, plan)
        except (InvalidValue, Conflict) as e:
            if e.message == wrong:
                raise
            wrong = e.message
        else:
            if journal and ownership.owner and journal.latest(ownership.owner) != plan.journal.latest(ownership.owner):
                raise GuardFailed(f"another run has changed the rows of {ownership.owner}", object=ownership.owner)
            plan.guards += guards if plan.operations else []
            return plan
