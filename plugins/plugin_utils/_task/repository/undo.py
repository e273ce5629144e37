# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the undo playbook."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    interruption_lines,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged

from . import report
from .interruptions import check_interruptions, interruptions_in
from .settings import names_in
from .site import DocumentSite, Result, RunAnswer, StepFailed


@dataclass(frozen=True)
class UndoSettings:
    """The variables of the playbook. An empty text stands for one that is not set.

    :param changes: the journal's entry for each owner's last change, unless the journal has forgotten it.
    """

    check: bool
    diff: bool
    digest: Any
    wait: str
    comment: str
    changes: Sequence[Result]
    protect_running: Any = False
    allow_interruptions: Any = ()
    only_own: Any = False


def undo(site: DocumentSite, settings: UndoSettings) -> RunAnswer:
    """Roll back the last change of each owner in one transaction."""
    history = list(_history_lines(site.owners, settings.changes))
    digest = ",".join(names_in(settings.digest))
    options = {
        "undo": True,
        "comment": settings.comment,
        "only_own": settings.only_own,
        "protect_running": settings.protect_running,
        "allow_interruptions": names_in(settings.allow_interruptions),
    }
    try:
        if any(not set(site.owners) <= set(change["together"]) for change in settings.changes):
            raise StepFailed(["ovn_owner: these changes are from different runs; undo one run at a time"])
        planned = site.plan("review", settings.diff, digest=digest, **options)
        report.check_plans(planned, "ovn_undo_digest")
        check_interruptions(planned, settings.protect_running, settings.allow_interruptions)
    except StepFailed as e:
        return report.refused([*history, *e.lines])

    owners = ", ".join(site.owners)
    details = [*history, *report.change_lines(planned, settings.diff)]
    changed = bool(report.changing(planned))
    ending = interruption_lines(interruptions_in(planned))
    if settings.check:
        digest = report.digest_of(planned)
        next_step = f"To roll back this change and no other, add: -e ovn_undo_digest={digest}"
        verdict = f"Nothing was changed. The last change of {owners} can be rolled back."
        return RunAnswer(arranged(verdict, details, [*ending, next_step]), "", changed, {"ovn_undo_digest": digest})

    result = site.write(planned, wait=settings.wait, **options)
    if result.get("failed"):
        return report.not_written(result, f"To see the last change, run: {report.undo_review_command(site.owners)}")
    outcome = result["outcome"]
    if "error" in outcome:
        verdict = "The rollback is in the Northbound, but not confirmed to be in effect."
        next_step = "Do not run this playbook again: a second run would restore the change."
        return RunAnswer([verdict, outcome["error"], next_step], report.FAILED, changed)

    ending += report.unresponsive_lines(outcome)
    ending.append("Revert it in your task or document too, or applying that again repeats the change.")
    return RunAnswer(arranged(f"The change of {owners} is rolled back.", details, ending), changed=changed)


def _history_lines(owners: Sequence[str], changes: Sequence[Result]) -> Iterator[str]:
    others: set[str] = set()
    for change in changes:
        comment = f" ({change['comment']})" if change.get("comment") else ""
        commit = f" from commit {change['commit'][:12]}" if change.get("commit") else ""
        counts = report.counts_text(change["counts"])
        yield f"Last change of {change['owner']}: {change['time']} by {change['user']}{commit}{comment}: {counts}"
        others.update(set(change["together"]).difference(owners))
    if others:
        command = report.undo_review_command(sorted({*owners, *others}))
        yield f"The same run also changed {', '.join(sorted(others))}. To review a rollback of all, run: {command}"
