# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The step of the `internal_repository_step` module that writes, tests the site, and rolls back after a failure.

It runs on the central host as a whole, so that losing the control node does not prevent the rollback.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any

from ..._base.errors import NotFound, TaskError
from ..._base.time_limit import WorkTooLong
from ..._manage.effects.ineffective import effect_warnings
from ..._manage.repository.plan import RepositoryPlan, plan_in_any_order
from ..._manage.topology.history.record import Record
from ..._manage.topology.history.request import LONGEST
from ..._ovn.southbound.port_reasons import port_results
from ..._ovn.southbound.ports import find_ports
from ..._ovn.southbound.responsive import unresponsive_chassis, wait_for_others
from ..._ovn.southbound.unconnected import unconnected
from ..manage_document import allowed_interruptions, result_of
from ..module import southbound
from ..warning_module import warn
from .results import Diff, Rollback, WrittenChange
from .task import AUTOMATIC_ROLLBACK, RepositoryTask

_PATIENCE = 15  # seconds; a running chassis answers within one


class SiteChange:
    """One change of a site. An error leaves `run` only if nothing was written, or if it is `OutcomeUnknown`."""

    def __init__(self, task: RepositoryTask) -> None:
        self._task = task
        self._params = task.params
        self._southbound = partial(southbound, task.params)
        self._result = WrittenChange()

    def run(self) -> WrittenChange:
        """Return the result of the step."""
        task = self._task
        params = self._params
        if params["test"]:
            task.southbound_of_tests().expect_servers()  # the review has reached them
        documents = task.documents(params["prune_limit"])
        if params["wait"] == "hv":
            patience = min(_PATIENCE, params["timeout"] / 2)
            self._result.unresponsive = unresponsive_chassis(task.client, self._southbound, patience)
        bound = [port["logical_port"] for port in self._bindings(params["ports"]) if port["chassis"]]

        task.restart_timeout(task.client)
        digests = dict(zip(params["owners"], params["digests"]))
        plan = task.write(documents, digests, may_interrupt=allowed_interruptions(params))
        self._result.backups = {owner: plan.changes[owner].record.backup_file or "" for owner in plan.changing}
        for change in plan.changes.values():
            if not change.record.backup_file and change.outcome.changes:
                warn(task.module, change.record.reviewed.warnings)

        repeated = [owner for owner in digests if _is_repeated(plan, owner, digests[owner])]
        if not plan.changing and not repeated:
            return self._result
        if not self._works(plan, bound, repeated) and not params["undo"]:
            self._roll_back({owner: plan.changes[owner].record.id for owner in plan.changing})
        return self._result

    def _works(self, plan: RepositoryPlan, bound: list[str], repeated: list[str]) -> bool:
        """Wait for the change, and test it.

        :param repeated: the owners whose change another run has written. That run may roll it back meanwhile.
        """
        result = self._result
        try:
            self._wait_for_effect(plan)
            result.is_confirmed = True
            passes = self._passes_test(bound)
            if repeated and not self._params["undo"]:
                result.withdrawn = list(dict(self._later_changes(repeated)))
        except (Exception, WorkTooLong) as e:  # noqa: BLE001 - the rollback must follow any error
            result.error = str(e) or repr(e)
            return False
        return passes and not result.withdrawn

    def _passes_test(self, bound: list[str]) -> bool:
        if not self._params["test"]:
            return True
        result = self._result
        result.test = self._task.test()
        # A test also passes for a port that no chassis has bound.
        unbound = [port for port in self._bindings(self._params["ports"]) if not port["chassis"]]
        result.unbound = {port["logical_port"]: port["reasons"] for port in unbound if port["logical_port"] in bound}
        result.detached = [port["logical_port"] for port in unbound if port["type"] == ""]
        return not result.test.failures and not result.unbound

    def _wait(self) -> int:
        client = self._task.client
        self._task.restart_timeout(client)
        return wait_for_others(client, self._southbound, self._params["wait"], self._result.unresponsive)

    def _wait_for_effect(self, plan: RepositoryPlan) -> None:
        level = self._params["wait"]
        if level == "none":
            return
        target = self._wait()

        rows: dict[str, set[str]] = defaultdict(set)
        next_hops: set[str] = set()
        for change in plan.changes.values():
            next_hops.update(change.outcome.plans[-1].current.reported_next_hops)
            for table, uuids in change.outcome.written.items():
                rows[table] |= uuids
        warn(self._task.module, effect_warnings(self._task.client, self._southbound, level, target, rows, next_hops))

    def _bindings(self, ports: list[str]) -> list[dict[str, Any]]:
        if not ports:
            return []
        with closing(self._task.southbound_of_tests()) as client:
            view, missing = find_ports(client, ports)
            return port_results(view, missing, unconnected(client, view))

    def _roll_back(self, written: Mapping[str, str]) -> None:
        rollback = Rollback(is_confirmed=self._params["wait"] == "none")
        self._result.rollback = rollback
        try:
            self._restore(written, rollback)
            # Whatever has delayed the change would delay the rollback too.
            if rollback.restored and self._result.is_confirmed and not rollback.is_confirmed:
                self._wait()
                rollback.is_confirmed = True
        except (TaskError, WorkTooLong) as e:
            rollback.error = str(e)

    def _restore(self, written: Mapping[str, str], rollback: Rollback) -> None:
        """Restore the owners whose rows have not changed again.

        The order leaves no gap: the comparison finds changes before it, and the digests reject later ones.
        """
        task = self._task
        changes = {owner: (change, self._backup_of(owner, change)) for owner, change in written.items()}
        while changes:
            task.restart_timeout(task.client)
            backups = task.restoring(changes)
            plan = plan_in_any_order(task.new_review, backups)
            overtaken = dict(self._later_changes(changes))
            if not overtaken:
                for error in plan.errors.values():
                    raise error
                comment = ": ".join(filter(None, [AUTOMATIC_ROLLBACK, self._params["comment"]]))
                task.write(backups, plan.digests, comment=comment[: LONGEST["comment"]])
                rollback.restored = list(changes)
                return
            rollback.overtaken.update(overtaken)
            for owner in overtaken:
                del changes[owner]

    def _backup_of(self, owner: str, change: str) -> Path:
        file = self._task.backups(owner).find(change)
        if file is None:
            raise NotFound(f"the backup of {owner} no longer exists")
        return file

    def _later_changes(self, owners: Collection[str]) -> Iterator[tuple[str, Diff]]:
        task = self._task
        for document in task.documents("100%"):
            if document.owner in owners:
                task.restart_timeout(task.client)
                change = document.apply(task.client, Record(), check=True)
                if change.outcome.changes:
                    result = result_of(task.module, change.outcome, change.record, document.owner)
                    yield document.owner, result.get("diff", {})


def _is_repeated(plan: RepositoryPlan, owner: str, reviewed_digest: str) -> bool:
    """Whether another run has made the reviewed change of an owner, so that this one had nothing left to write."""
    return owner not in plan.changing and plan.changes[owner].record.reviewed.digest != reviewed_digest
