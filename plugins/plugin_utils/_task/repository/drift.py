# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the drift playbook."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import SitePlan
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged, playbook_command

from . import report
from .foreign_rows import MISMATCH, foreign_row_lines
from .site import DocumentSite, RunAnswer, StepFailed
from .stale import check_history

_UNKNOWN = "It is unknown whether the Northbound matches the documents."


def find_drift(site: DocumentSite) -> RunAnswer:
    """Compare the Northbound with the documents."""
    try:
        planned = site.plan("compare", diff=True, only_own=False, protect_running=False)
    except StepFailed as e:
        return RunAnswer([_UNKNOWN, *e.lines], report.FAILED)

    errors = [f"{owner}: the comparison failed: {message}" for owner, message in planned.errors.items()]
    abandoned = [warning.text for warning in report.abandoned_owners(site.run, planned)]
    differences = [*_change_lines(planned), *foreign_row_lines(planned, site.variables.trusted), *abandoned]
    ending = report.skipped_lines(site, planned)
    if not errors and not differences:
        return RunAnswer([f"The Northbound matches the documents of {few(site.run.owners)}.", *ending])

    changed = bool(planned.changing)
    reverts = check_history(site.run, planned).missing
    if reverts:
        ending += [revert.warning.text for revert in reverts]
    elif changed:
        ending.append("If the site is right, for instance after undo, correct the documents.")
        ending.append(f"If the documents are right, run: {playbook_command('apply')}")
    verdict = MISMATCH if differences else _UNKNOWN
    return RunAnswer(arranged(verdict, [*errors, *differences], ending), report.FAILED, changed)


def _change_lines(planned: SitePlan) -> Iterator[str]:
    for plan in planned.plans:
        if plan.changed:
            for line in report.summary(plan):
                yield f"{plan.owner}: northbound.ovn.apply would make this change: {line}"
