# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the documents of several owners as one transaction. Each plan sees the rows that the earlier ones write."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import product

from ..._base.diagnostic import Diagnostic
from ..._base.errors import Ambiguous, Conflict, InvalidValue, NotFound, SchemaMismatch, Stopped, TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.staged import RowsByTable, StagedClient
from ..._base.text import few
from ..._ovn.network.rows import PORTS, marked_by
from ..effects.address_moves import AddressMoves
from ..topology.checks.addresses import warnings_of_unchanged
from ..topology.history.record import Record
from ..topology.history.request import ChangeRequest
from ..topology.ownership.journal import Journal
from .documents import OwnerChange, OwnerDocument

DOCUMENT_ERRORS = (InvalidValue, Conflict, NotFound, Ambiguous, SchemaMismatch, Stopped)

_EXCHANGED = (PORTS, "NAT", "Load_Balancer")  # the rows that hold global names and public addresses
_REUSED = ("Port_Group",)  # some releases of ovn-northd lose a group that one transaction deletes and inserts
_UNSETTLED = Diagnostic(
    "documents_conflict", "", "another document of this run changes its rows again, so the next run will find a change"
)


class RemovedLater(Conflict):
    """A document lists rows of another owner, whose later plan removes them."""


class RepositoryPlan:
    """The changes of all owners, in the order of their operations in `staged`.

    :param request_for: returns the request for a document.
    :param restart_timeout: gives a client the whole timeout again.
    """

    def __init__(
        self,
        client: Client,
        request_for: Callable[[OwnerDocument], ChangeRequest],
        restart_timeout: Callable[[Client], None],
    ) -> None:
        self.staged = StagedClient(client, _REUSED)
        self.changes: dict[str, OwnerChange] = {}
        self.errors: dict[str, TaskError] = {}
        self.moves = AddressMoves({}, [])  # of all owners; the writer sets them
        self._request_for = request_for
        self.restart_timeout = restart_timeout
        self._journal = Journal(client)

    @property
    def changing(self) -> list[str]:
        """The owners whose rows change."""
        return [owner for owner, change in self.changes.items() if change.outcome.changes]

    @property
    def digests(self) -> dict[str, str]:
        """The digest of each owner that has operations."""
        return {owner: change.record.reviewed.digest for owner, change in self.changes.items() if change.is_staged}

    def add(self, documents: Sequence[OwnerDocument]) -> None:
        """Plan the documents. One that fails is retried after the others, which may free or create what it needs."""
        waiting = list(documents)
        while waiting:
            staged_before = len(self.staged.operations)
            for document in waiting:
                self._stage(document)
            waiting = [document for document in waiting if document.owner in self.errors]
            if len(self.staged.operations) == staged_before:
                break

        if len(waiting) > 1:
            self._exchange(waiting)

    def _stage(self, document: OwnerDocument) -> None:
        owner = document.owner
        staged = self.staged
        staged_before = len(staged.operations)
        self.restart_timeout(staged)
        # A later owner's digest can contain the uuids of new rows, so each run must choose the same ones.
        staged.seed = f"{self._journal.site.uuid} {owner} {self._journal.latest(owner)}"
        try:
            change = self._apply(document)
        except DOCUMENT_ERRORS as e:
            self.errors[owner] = e
            return
        change.is_staged = len(staged.operations) > staged_before
        self.errors.pop(owner, None)
        self.changes.pop(owner, None)
        self.changes[owner] = change

    def _apply(self, document: OwnerDocument) -> OwnerChange:
        """An error only counts for fresh rows, since another client can have changed some between two reads."""
        with suppress(*DOCUMENT_ERRORS):
            return document.apply(self.staged, self._record(document))
        self.staged.forget_results()
        return document.apply(self.staged, self._record(document))

    def _record(self, document: OwnerDocument) -> Record:
        return Record(replace(self._request_for(document), checks_unchanged=False))

    def check_unchanged(self) -> None:
        """Add the address conflicts that the owners without a change have in the final state."""
        unchanged = [change for change in self.changes.values() if not change.outcome.changes]
        self.restart_timeout(self.staged)
        documents = [change.outcome.plans[-1].document for change in unchanged]
        for change, warnings in zip(unchanged, warnings_of_unchanged(self.staged, documents)):
            change.warnings += warnings

    def _exchange(self, documents: Sequence[OwnerDocument]) -> None:
        """Plan owners that wait for each other's names or addresses: each ignores the rows that the others remove."""
        owned = {document.owner: self._exchangeable_rows(document.owner) for document in documents}
        removed = {}
        for document in documents:
            trial = StagedClient(self.staged)
            trial.hidden = _rows_of_others(owned, document.owner)
            self.restart_timeout(trial)
            with suppress(*DOCUMENT_ERRORS):
                document.apply(trial, Record())
                removed[document.owner] = trial.deleted

        for document in documents:
            self.staged.hidden = _rows_of_others(removed, document.owner)
            self._stage(document)
        self.staged.hidden = {}

        for owner, table in product(removed.keys() - self.errors.keys(), _EXCHANGED):
            if not removed[owner][table] <= self.staged.deleted[table]:
                self.errors[owner] = Conflict("its rows have changed during this run")

    def _exchangeable_rows(self, owner: str) -> RowsByTable:
        results = self.staged.select(*(Select(table, marked_by(owner), ("_uuid",)) for table in _EXCHANGED))
        return {table: {row["_uuid"][1] for row in rows} for table, rows in zip(_EXCHANGED, results)}

    def verify(self, documents: Sequence[OwnerDocument]) -> None:
        """Compare documents with the final state if an owner that they depend on was planned after them."""
        for document in documents:
            if not all(isinstance(error, RemovedLater) for error in self.errors.values()):
                return
            order = list(self.changes)
            later = set(order[order.index(document.owner) + 1 :])
            if document.depends_on(later.intersection(self.changing)):
                self._verify(document)

    def _verify(self, document: OwnerDocument) -> None:
        change = self.changes[document.owner]
        removed = self._removed_by_others(change)  # the next plan of the document reuses its nodes
        self.restart_timeout(self.staged)
        try:
            final = document.apply(self.staged, Record(), check=True)
        except DOCUMENT_ERRORS as e:
            self.errors[document.owner] = e
            return

        change.warnings = [warning for warning in change.warnings if warning not in change.peer_warnings]
        change.warnings += final.peer_warnings
        if not final.outcome.changes:
            return
        if not change.outcome.changes:
            self._stage(document)
        elif removed:
            self.errors[document.owner] = RemovedLater(
                f"another document of this run removes rows that this one lists: {few(removed)}",
                remedy="if two owners exchange rows, move those of one owner in each run",
            )
        else:
            change.warnings.append(_UNSETTLED)

    def _removed_by_others(self, change: OwnerChange) -> list[str]:
        """Return the paths of the document's rows that the transaction deletes."""
        deleted = self.staged.deleted
        nodes = change.outcome.plans[-1].document
        return [node.path for node in nodes if node.row and node.row.uuid in deleted[node.kind.entity.table]]


def _rows_of_others(by_owner: Mapping[str, RowsByTable], owner: str) -> RowsByTable:
    others = [rows for other, rows in by_owner.items() if other != owner]
    return {table: set().union(*(rows[table] for rows in others)) for table in _EXCHANGED}


def plan_in_any_order(new_plan: Callable[[], RepositoryPlan], documents: Sequence[OwnerDocument]) -> RepositoryPlan:
    """Plan all documents. If that fails, try another order."""
    plan = new_plan()
    plan.add(documents)
    plan.verify(documents)
    if plan.errors and plan.changing:
        reordered = new_plan()
        reordered.add(_better_order(documents, plan.errors))
        reordered.verify(documents)
        plan = plan if reordered.errors else reordered
    plan.check_unchanged()
    return plan


def _better_order(documents: Sequence[OwnerDocument], errors: Mapping[str, TaskError]) -> list[OwnerDocument]:
    """Start with the failed documents, whose addresses others may have chosen.

    Those that take over rows come last. They came before the owners of these rows, so their order is reversed.
    """
    first, middle, last = [], [], []
    for document in documents:
        if isinstance(errors.get(document.owner), RemovedLater):
            last.append(document)
        elif document.owner in errors:
            first.append(document)
        else:
            middle.append(document)
    return [*first, *middle, *reversed(last)]
