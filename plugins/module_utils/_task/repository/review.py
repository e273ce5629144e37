# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the `internal_repository_step` module that only read."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..._base.errors import NotFound, TaskError
from ..._manage.repository.documents import OwnerChange
from ..._manage.repository.plan import RepositoryPlan, plan_in_any_order
from ..._manage.topology.checks.foreign_rules import foreign_rules
from ..._manage.topology.history.backup_files import BackupFailed
from ..._manage.topology.history.last_change import last_change
from ..._manage.topology.ownership.journal import time_of
from ..._manage.topology.ownership.managed_elsewhere import places
from ..manage_document import result_of
from .next_hops import changed_next_hops
from .side_effects import lost_failovers, lost_groups, undone_manual_edits
from .task import RepositoryTask

Result = dict[str, Any]


def compare(task: RepositoryTask) -> Result:
    """Return the changes that the documents would make, and the rules of others that affect their ports."""
    plan = plan_in_any_order(task.new_review, task.documents("100%"))
    task.restart_timeout(plan.staged)
    rules = foreign_rules(
        plan.staged.unchanged(), task.params["owners"], places(task.params["managed_elsewhere"] or ())
    )
    return {**_described(task, plan), "foreign_rules": [rule._asdict() for rule in rules]}


def review(task: RepositoryTask) -> Result:
    """Plan the changes, compare them with the reviewed digests, and test them."""
    plan = plan_in_any_order(task.new_review, task.documents(task.params["prune_limit"]))
    if task.params["backup"]:
        _check_backups(task, plan)
    result = {**_described(task, plan), **_compared_digests(task, plan)}
    result["next_hops"] = [] if task.params["undo"] else list(changed_next_hops(task, plan))
    side_effects = [*lost_failovers(task, plan), *lost_groups(task, plan)]
    if not task.params["undo"]:
        side_effects += undone_manual_edits(task, plan)
    result["side_effects"] = [warning.to_result() for warning in side_effects]
    result["undone_sources"] = dict(_undone_sources(task, plan))
    if not task.params["test"] or result["errors"] or result["unreviewed"] or result["incomplete"]:
        return result

    try:
        return {**result, "test": task.test(plan if plan.changing else None)}
    except NotFound as e:
        hint = "\nIf this change removes it, remove the expectation too." if plan.changing else ""
        return {**result, "error": e.message + hint}
    except TaskError as e:
        return {**result, "error": e.message}


def _undone_sources(task: RepositoryTask, plan: RepositoryPlan) -> Iterator[tuple[str, Result]]:
    """Return the owners whose last change is a rollback, each with the source of what it has rolled back."""
    entries = task.journal.entries()
    for owner in plan.changing:
        change = task.journal.latest(owner)
        entry = entries.get(str(change), {})
        if entry.get("undone") and isinstance(entry.get("replaced_source"), dict):
            yield owner, {**entry["replaced_source"], "user": entry.get("user"), "change": change}


def _check_backups(task: RepositoryTask, plan: RepositoryPlan) -> None:
    for owner in plan.changing:
        try:
            task.backups(owner).check_writable()
        except BackupFailed as e:
            plan.errors[owner] = e


def _compared_digests(task: RepositoryTask, plan: RepositoryPlan) -> Result:
    """Return the owners with unreviewed changes, and whether part of the reviewed change is missing."""
    if not task.params["digest"] or not plan.changing:
        return {"unreviewed": [], "incomplete": False}

    reviewed = set(task.params["digest"].split(","))
    planned = {change.record.reviewed.digest for change in plan.changes.values()}
    journal = task.journal
    entries = journal.entries()
    written = {entries.get(str(journal.latest(owner)), {}).get("digest") for owner in journal.owners()}
    is_whole = set(task.params["directories"]) <= set(task.params["owners"])
    return {
        "unreviewed": [owner for owner in plan.changing if plan.digests[owner] not in reviewed],
        "incomplete": is_whole and bool(reviewed - planned - written),
    }


def _described(task: RepositoryTask, plan: RepositoryPlan) -> Result:
    errors = {**task.invalid, **plan.errors}
    sources = {owner: task.journal.source(owner) for owner in plan.changing}
    return {
        "sources": {owner: source._asdict() for owner, source in sources.items() if source},
        "plans": [_owner_result(task, owner, change) for owner, change in plan.changes.items() if owner not in errors],
        "errors": [{"owner": owner, "message": error.message} for owner, error in errors.items()],
        "repository": task.repository,
        "has_repository_name": bool(task.params["repository"]),
        "repositories": task.journal.repositories(),
    }


def _owner_result(task: RepositoryTask, owner: str, change: OwnerChange) -> Result:
    header = f"network {owner}" if change.outcome.plans[-1].ownership.derived else f"topology of {owner}"
    result = result_of(task.module, change.outcome, change.record, header)
    advice = [warning.to_result() for warning in change.warnings]
    return {**result, "owner": owner, "is_staged": change.is_staged, "advice": advice}


def find_backups(task: RepositoryTask) -> Result:
    """Return the last change of each owner, and the reasons why this host cannot undo them."""
    journal = task.journal
    entries = journal.entries()
    latest = {owner: entries.get(str(journal.latest(owner)), {}) for owner in journal.owners()}
    changes = []
    errors = []
    for owner in task.params["owners"]:
        if entry := latest.get(owner):
            run = entry.get("run")
            together = [other for other, its_entry in latest.items() if run and its_entry.get("run") == run]
            changes.append({**entry, "time": time_of(str(journal.latest(owner))), "together": together or [owner]})
        try:
            last_change(journal, owner, task.backups(owner))
        except NotFound as e:
            errors.append({"owner": owner, "message": e.message})
    return {"changes": changes, "errors": errors}
