# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the undo playbook."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.diff import (
    digest as digest_of_rows,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    interruption_lines,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import LastChange
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged, playbook_command

from . import report
from .interruptions import check_interruptions
from .site import DocumentSite, RunAnswer, StepFailed


def undo(site: DocumentSite, changes: Sequence[LastChange]) -> RunAnswer:
    """Roll back the last change of each owner in one transaction.

    :param changes: each owner's last change, unless the journal has forgotten it.
    """
    rollbacks = [change for change in changes if change.is_rollback]
    finished = {change.owner for change in rollbacks}
    owners = [owner for owner in site.run.owners if owner not in finished]
    notes = [_rollback_line(change) for change in rollbacks]
    if owners:
        remaining = [change for change in changes if not change.is_rollback]
        history = [*notes, *_history_lines(owners, remaining)]
        return _roll_back(replace(site, run=replace(site.run, owners=owners)), remaining, history)

    lines = arranged("Nothing was changed.", notes, ["To go back further, revert the commits, and run apply."])
    if not site.variables.check:
        return RunAnswer(lines)
    # Without a digest, the next job of a workflow would roll back a later change.
    return RunAnswer(lines, artifacts={"ovn_undo_digest": digest_of_rows(site.run.owners[0], [])})


def _rollback_line(change: LastChange) -> str:
    comment = f" ({change.comment})" if change.comment else ""
    return f"The last change of {change.owner} is already rolled back: {change.time} by {change.user}{comment}"


def _roll_back(site: DocumentSite, changes: Sequence[LastChange], history: list[str]) -> RunAnswer:
    variables = site.variables
    options = {**site.change_options(), "undo": True}
    try:
        if any(not set(site.run.owners) <= set(change.together) for change in changes):
            raise StepFailed(["ovn_owner: these changes are from different runs; undo one run at a time"])
        planned = site.plan("review", variables.diff, **options)
        report.check_plans(planned, "ovn_undo_digest")
        check_interruptions(planned, variables)
    except StepFailed as e:
        return report.refused([*history, *e.lines])

    owners = ", ".join(site.run.owners)
    details = [*history, *report.change_lines(planned, variables.diff)]
    changed = bool(planned.changing)
    ending = interruption_lines(planned.interruptions)
    if variables.check:
        digest = report.digest_of(planned)
        next_step = f"To roll back this change and no other, add: {extra_vars_text(ovn_undo_digest=digest)}"
        verdict = f"Nothing was changed. The last change of {owners} can be rolled back."
        return RunAnswer(arranged(verdict, details, [*ending, next_step]), "", changed, {"ovn_undo_digest": digest})

    try:
        outcome = site.write(planned, wait=variables.wait, **options)
    except StepFailed as e:
        return report.not_written(e, f"To see the last change, run: {report.undo_review_command(site.run.owners)}")
    if outcome.error:
        verdict = "The rollback is in the Northbound, but not confirmed to be in effect."
        next_step = f"To find the cause, run: {playbook_command('health')}"
        return RunAnswer([verdict, outcome.error, next_step], report.FAILED, changed)

    ending += report.unresponsive_lines(outcome)
    ending.append("Revert it in your task or document too.")
    return RunAnswer(arranged(f"The change of {owners} is rolled back.", details, ending), changed=changed)


def _history_lines(owners: Sequence[str], changes: Sequence[LastChange]) -> Iterator[str]:
    others: set[str] = set()
    for change in changes:
        comment = f" ({change.comment})" if change.comment else ""
        commit = f" from commit {change.commit[:12]}" if change.commit else ""
        counts = report.counts_text(change.counts)
        yield f"Last change of {change.owner}: {change.time} by {change.user}{commit}{comment}: {counts}"
        others.update(set(change.together).difference(owners))
    if others:
        command = report.undo_review_command(sorted({*owners, *others}))
        yield f"The same run also changed {', '.join(sorted(others))}. To review a rollback of all, run: {command}"
