# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the reviewed changes of several owners in one guarded transaction."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Optional

from ..._base.errors import Conflict, ConnectFailed, TaskError, Timeout
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.commit import commit
from ..effects.address_moves import address_moves
from ..topology.ownership.journal import Journal
from .documents import OwnerDocument
from .plan import RepositoryPlan

_MOST_ATTEMPTS = 20  # each one restarts the timeout


class OutcomeUnknown(TaskError):
    """A transaction was sent, and the database no longer answers."""

    code = "outcome_unknown"


class RepositoryWriter:
    """Plans the documents again for each attempt, so that guards and backups are fresh.

    :param digests: the change that each owner must have, in the order of the reviewed plan.
    """

    def __init__(
        self,
        client: Client,
        new_plan: Callable[[], RepositoryPlan],
        documents: Sequence[OwnerDocument],
        digests: Mapping[str, str],
    ) -> None:
        by_owner = {document.owner: document for document in documents}
        self._client = client
        self._new_plan = new_plan
        self._documents = [by_owner[owner] for owner in digests]
        self._digests = digests
        self._attempts: list[RepositoryPlan] = []
        self._has_sent = False

    def write(self) -> RepositoryPlan:
        """Return the plan that was written. After any error but `OutcomeUnknown`, nothing was written.

        An owner has no change in this plan if another run has made the same change.
        """
        try:
            written = commit(self._client, self._plan, self._request, "the documents").last
        except TaskError as e:
            if self._has_sent and isinstance(e, (Timeout, ConnectFailed)):  # the server may still commit it
                raise OutcomeUnknown(e.message) from e
            lost = self._written_without_reply()
            if lost is None:
                self._discard_backups(self._attempts)
                raise
            written = lost
        else:
            if len(self._attempts) > 1:
                written = self._written_without_reply() or written
        self._discard_backups(plan for plan in self._attempts if plan is not written)
        return written

    def _plan(self) -> RepositoryPlan:
        if len(self._attempts) >= _MOST_ATTEMPTS:
            raise Conflict(f"other clients have changed the same rows during {_MOST_ATTEMPTS} attempts to write")
        plan = self._new_plan()
        self._attempts.append(plan)
        plan.add(self._documents)

        for owner, digest in self._digests.items():
            if owner in plan.errors:
                plan.errors[owner].add_context(owner)
                raise plan.errors[owner]
            if owner in plan.changing and plan.changes[owner].record.reviewed.digest != digest:
                raise Conflict(f"{owner}: the Northbound has changed during this run, and so has the change's digest")
        return plan

    def _request(self, plan: RepositoryPlan) -> list[dict[str, Any]]:
        plan.restart_timeout(self._client)
        plan.moves = address_moves(self._client, plan.staged.writes)
        self._has_sent = True
        return plan.staged.operations

    def _written_without_reply(self) -> Optional[RepositoryPlan]:
        if not self._has_sent:
            return None
        try:
            journal = Journal(self._client)
        except TaskError as e:
            raise OutcomeUnknown(e.message) from e

        for plan in self._attempts:
            if any(journal.has(change.record.id) for change in plan.changes.values()):
                return plan
        return None

    def _discard_backups(self, plans: Iterable[RepositoryPlan]) -> None:
        for plan in plans:
            for change in plan.changes.values():
                change.record.finish(is_written=False)
