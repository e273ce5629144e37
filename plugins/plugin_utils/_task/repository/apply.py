# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the apply playbook.

The review and the change are separate module runs, so that interrupting a long test cannot lead to a write.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    interruption_lines,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.source import Source
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.plain_data import to_data
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import (
    ExpectationResults,
    FailedCheck,
    Rollback,
    SitePlan,
    WrittenChange,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged

from . import report
from .expectation_lines import explain_lines, first, tested_lines, unmet_lines
from .foreign_rows import MISMATCH, foreign_row_lines
from .hop_probes import judge_next_hops, untested_lines
from .interruptions import check_interruptions, unconfirmed_lines
from .rollback import rollback_lines
from .site import DocumentSite, ModuleResult, RunAnswer, StepFailed
from .stale import check_history, sources_of

_WITHOUT_PROBES = "If the new next hop will only come up later, add: -e ovn_apply_probe_uplinks=false"


class ReviewedChange(NamedTuple):
    """A change that has passed the review.

    :param sources: the version of each directory that is written.
    :param notes: lines for the answer, about what the review could not check.
    """

    planned: SitePlan
    sources: dict[str, Source]
    notes: list[str]


class ApplyRun:
    """One run. Afterwards, `failures` has all packets that have failed a test.

    If next hops must be probed first, `pending` has the reviewed change for `answer_after_probes`.
    """

    def __init__(self, site: DocumentSite) -> None:
        self._site = site
        self._variables = site.variables
        self.failures: list[FailedCheck] = []
        self.pending: Optional[ReviewedChange] = None

    def answer(self) -> RunAnswer:
        """Do all steps, and return how they have ended."""
        try:
            reviewed = self._review()
        except StepFailed as e:
            return report.refused(e.lines)

        planned = reviewed.planned
        if planned.next_hops and self._variables.probe_uplinks:
            plans = [plan._replace(diff={}, warnings=[]) for plan in planned.plans]  # the review has shown them
            self.pending = reviewed._replace(planned=replace(planned, plans=plans))
            return RunAnswer([])
        return self._finish(reviewed, untested_lines(planned.next_hops))

    def answer_after_probes(self, reviewed: ReviewedChange, results: Sequence[ModuleResult]) -> RunAnswer:
        """Do the remaining steps, unless the results of the chassis show that an uplink would go dead."""
        verdicts = judge_next_hops(reviewed.planned.next_hops, results)
        if verdicts.dead:
            return report.refused([*verdicts.dead, _WITHOUT_PROBES])
        for warning in verdicts.warnings:
            self._site.host.add_warning(warning, in_answer=True)
        return self._finish(reviewed, verdicts.notes)

    def _finish(self, reviewed: ReviewedChange, hop_notes: Sequence[str]) -> RunAnswer:
        reviewed = reviewed._replace(notes=[*reviewed.notes, *hop_notes])
        if self._variables.check:
            return self._checked(reviewed)
        if not reviewed.planned.staged:
            return self._applied(reviewed, WrittenChange())

        try:
            outcome = self._write(reviewed)
        except StepFailed as e:
            return report.not_written(e, "If northbound.ovn.drift finds no difference, it was written.")
        if outcome.rollback:
            return self._rolled_back(outcome, outcome.rollback)
        return self._applied(reviewed, outcome)

    def _options(self) -> dict[str, Any]:
        variables = self._variables
        options = {**self._site.change_options(), "prune_limit": variables.prune_limit, "backup": True}
        options["comment"] = variables.comment or self._site.run.revision
        if variables.expectations:
            options["test"] = {
                "answer_by": variables.answer_by,
                **self._site.test_connection,
                "timeout": variables.timeout,
                "expectations": variables.expectations,
            }
        return options

    def _review(self) -> ReviewedChange:
        variables = self._variables
        planned = self._site.plan("review", variables.diff, wait=variables.wait, **self._options())
        for warning in report.abandoned_owners(self._site.run, planned):
            self._site.host.add_warning(warning, in_answer=True)
        report.check_plans(planned, "ovn_apply_digest")
        notes = self._check_history(planned)

        self._check_test(planned)
        check_interruptions(planned, variables)
        if variables.check:
            return ReviewedChange(planned, {}, notes)
        sources = sources_of(self._site.run, [plan.owner for plan in planned.staged])
        return ReviewedChange(planned, sources, notes)

    def _check_test(self, planned: SitePlan) -> None:
        if planned.changing:
            place = "in the sandbox"
        elif self._variables.is_scratch_site:
            place = "on the scratch site"
        else:
            place = "on the site"
        if planned.test_error:
            raise StepFailed([f"The expectations could not be tested {place}: {planned.test_error}"])
        reason = self._unmet_expectations(planned.test)
        if not reason:
            return
        lines = [f"The test {place} failed: {reason}"]
        if not planned.changing and not self._variables.is_scratch_site:
            lines += explain_lines(self.failures, self._variables.expectations)
        raise StepFailed(lines)

    def _check_history(self, planned: SitePlan) -> list[str]:
        """Refuse to revert what the documents do not know about. Return the lines about what is unknown."""
        history = check_history(self._site.run, planned)
        reverts = [*history.missing, *history.undone]
        errors = [f"Git cannot read this checkout's history: {error}" for error in dict.fromkeys(history.errors)]
        if self._variables.refuse_stale and errors:
            option = extra_vars_text(ovn_apply_refuse_stale="false")
            raise StepFailed([*errors, f"To apply without checking that the checkout is up to date, add: {option}"])
        if self._variables.refuse_stale and not all(
            revert.is_among(self._variables.allow_reverts) for revert in reverts
        ):
            option = extra_vars_text(ovn_allow_reverts=list(dict.fromkeys(revert.confirmation for revert in reverts)))
            lines = [*report.change_lines(planned, has_diff=False), *(revert.warning.text for revert in reverts)]
            lines.append(f"To make this change on purpose, add: {option}")
            raise StepFailed([*lines, *unconfirmed_lines(planned, self._variables)])

        for warning in [*(revert.warning for revert in reverts), *history.retried]:
            self._site.host.add_warning(warning, in_answer=True)
        if history.unknown:
            return [*errors, f"The Git history here cannot show whether the documents contain {few(history.unknown)}."]
        return errors

    def _unmet_expectations(self, test: Optional[ExpectationResults]) -> str:
        """Return why a test has failed; empty if it has not."""
        if test is None or not test.failures:
            return ""
        self.failures = test.failures
        return "\n".join(unmet_lines(test, len(self._variables.expectations)))

    def _write(self, reviewed: ReviewedChange) -> WrittenChange:
        planned = reviewed.planned
        options = {**self._options(), "sources": to_data(reviewed.sources)}
        if not planned.changing:
            return self._site.write(planned, **options)

        # The log of an interrupted run must show that it has begun to write.
        self._site.host.say(f"Writing the change of {', '.join(planned.changing)}.")
        allowed = self._variables.allow_interruptions
        confirmed = {entry.port for entry in planned.interruptions if entry.is_among(allowed)}
        options["ports"] = [port for port in planned.tested_ports if port not in confirmed]
        if planned.test:
            options["unaffected"] = planned.test.unaffected
        return self._site.write(planned, wait=self._variables.wait, **options)

    def _notes(self, reviewed: ReviewedChange, outcome: WrittenChange) -> list[str]:
        """Return what the answer of a successful run says beside the change."""
        planned = reviewed.planned
        notes = report.skipped_lines(self._site, planned)
        unchanged = [plan.owner for plan in planned.staged if not plan.changed]
        if joining := [owner for owner in unchanged if planned.repositories.get(owner) != planned.repository]:
            notes.append(f"Already up to date, and from now on managed by this repository: {', '.join(joining)}")
        notes += report.unresponsive_lines(outcome)
        notes += tested_lines(outcome.test or planned.test, len(self._variables.expectations))
        if outcome.detached:
            notes.append(f"The tests assumed that these ports will be attached: {few(outcome.detached)}")
        return [*notes, *reviewed.notes, *interruption_lines(planned.interruptions)]

    def _remaining_differences(self, planned: SitePlan) -> list[str]:
        """Return the verdict that drift gives after this run, if it finds a difference."""
        lines = list(foreign_row_lines(planned, self._variables.trusted))
        if lines or report.abandoned_owners(self._site.run, planned):
            return [MISMATCH, *lines]
        return []

    def _checked(self, reviewed: ReviewedChange) -> RunAnswer:
        planned = reviewed.planned
        digest = report.digest_of(planned)
        details = report.change_lines(planned, self._variables.diff)
        ending = [*self._remaining_differences(planned), *self._notes(reviewed, WrittenChange())]
        ending.append(f"To apply this change and no other, add: {extra_vars_text(ovn_apply_digest=digest)}")
        lines = arranged("The documents can be applied. Nothing was changed.", details, ending)
        return RunAnswer(lines, changed=bool(planned.changing), artifacts={"ovn_apply_digest": digest})

    def _applied(self, reviewed: ReviewedChange, outcome: WrittenChange) -> RunAnswer:
        """Return the answer after a success. The written changes have the digests of the planned ones."""
        notes = self._notes(reviewed, outcome)
        owners = list(outcome.backups)
        repeated = [owner for owner in reviewed.planned.changing if owner not in owners]
        if repeated:
            notes.insert(0, f"Another run has just applied the same change of {', '.join(repeated)}.")
        differences = self._remaining_differences(reviewed.planned)
        if not owners and differences:
            return RunAnswer([*differences, "Nothing was changed.", *notes])
        if not owners:
            return RunAnswer(["The Northbound matches the documents: no change.", *notes])

        notes = [*differences, *notes]
        details = report.change_lines(reviewed.planned, self._variables.diff)
        if not self._variables.is_scratch_site:
            notes.append(f"To review a rollback, run: {report.undo_review_command(owners)}")
        return RunAnswer(arranged(f"Applied the change of {', '.join(owners)}.", details, notes), changed=True)

    def _rolled_back(self, outcome: WrittenChange, rollback: Rollback) -> RunAnswer:
        for diff in rollback.overtaken.values():
            self._site.host.show(diff)

        reason = self._unmet_expectations(outcome.test) or _unbound_ports(outcome)
        if reason:
            verdict = f"The test on the site failed: {reason}"
        elif outcome.withdrawn:
            owners = ", ".join(outcome.withdrawn)
            verdict = f"Another run has applied the same change of {owners}, but it was rolled back or replaced since."
        elif outcome.is_confirmed:
            verdict = f"The expectations could not be tested on the site: {outcome.error}"
        else:
            verdict = f"The change was not confirmed to be in effect: {outcome.error}"
        lines = [*verdict.splitlines(), *report.unresponsive_lines(outcome)]
        lines += rollback_lines(outcome.backups, rollback, has_failed_test=bool(reason))
        return RunAnswer(lines, report.FAILED, changed=bool(outcome.backups))


def _unbound_ports(outcome: WrittenChange) -> str:
    if not outcome.unbound:
        return ""
    ports = [f"{port}: {' '.join(reasons)}" for port, reasons in outcome.unbound.items()]
    return "\n".join(["ports that the expectations need are no longer bound to a chassis", *first(ports)])
