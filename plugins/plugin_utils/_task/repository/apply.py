# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the apply playbook.

The review and the change are separate module runs, so that interrupting a long test cannot lead to a write.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    interruption_lines,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged

from . import report
from .expectation_lines import explain_lines, first, tested_lines, unmet_lines
from .hop_probes import judge_next_hops, untested_lines
from .interruptions import check_interruptions, interruptions_in
from .rollback import rollback_lines
from .settings import names_in
from .site import DocumentSite, Result, RunAnswer, StepFailed
from .stale import Checkout

_SHOWN = ("diff", "advice")  # the keys of a plan that the review has used up
_WITHOUT_PROBES = "If the new next hop will only come up later, add: -e ovn_apply_probe_uplinks=false"


@dataclass(frozen=True)
class ApplySettings:
    """The variables of the playbook. An empty text stands for one that is not set."""

    check: bool
    diff: bool
    expectations: Sequence[Result]
    digest: Any
    prune_limit: Any
    only_own: Any
    repository: str
    wait: str
    comment: str
    protect_running: Any = False
    allow_interruptions: Any = ()
    refuse_stale: Any = False
    allow_reverts: Any = ()
    probe_uplinks: bool = True
    is_scratch_site: bool = False  # a suggested command would go to the inventory's real hosts


class ApplyRun:
    """One run. Afterwards, `failures` has all packets that have failed a test.

    If next hops must be probed first, `pending` has the reviewed change for `answer_after_probes`.
    """

    def __init__(self, site: DocumentSite, settings: ApplySettings) -> None:
        self._site = site
        self._settings = settings
        self._checkout = Checkout(site.run)
        self.failures: list[Result] = []
        self.pending: Result = {}

    def answer(self) -> RunAnswer:
        """Do all steps, and return how they have ended."""
        try:
            planned = self._review()
        except StepFailed as e:
            return report.refused(e.lines)

        if planned["next_hops"] and self._settings.probe_uplinks:
            plans = [{key: value for key, value in plan.items() if key not in _SHOWN} for plan in planned["plans"]]
            self.pending = {**planned, "plans": plans}
            return RunAnswer([])
        return self._finish(planned, untested_lines(planned["next_hops"]))

    def answer_after_probes(self, planned: Result, results: Sequence[Result]) -> RunAnswer:
        """Do the remaining steps, unless the results of the chassis show that an uplink would go dead."""
        verdicts = judge_next_hops(planned["next_hops"], results)
        if verdicts.dead:
            return report.refused([*verdicts.dead, _WITHOUT_PROBES])
        for warning in verdicts.warnings:
            self._site.host.add_warning(warning, in_answer=True)
        return self._finish(planned, verdicts.notes)

    def _finish(self, planned: Result, hop_notes: Sequence[str]) -> RunAnswer:
        planned = {**planned, "notes": [*planned["notes"], *hop_notes]}
        if self._settings.check:
            return self._checked(planned)
        if not any(plan["is_staged"] for plan in planned["plans"]):
            return self._applied(planned, {})

        result = self._write(planned)
        if result.get("failed"):
            return report.not_written(result, "If northbound.ovn.drift finds no difference, it was written.")
        if "rollback" in result["outcome"]:
            return self._rolled_back(result["outcome"])
        return self._applied(planned, result["outcome"])

    def _options(self) -> Result:
        settings = self._settings
        options = {
            "prune_limit": settings.prune_limit,
            "only_own": settings.only_own,
            "repository": settings.repository,
            "comment": settings.comment,
            "backup": True,
            "protect_running": settings.protect_running,
            "allow_interruptions": names_in(settings.allow_interruptions),
        }
        if settings.expectations:
            options["test"] = {**self._site.defaults["reachability"], "expectations": settings.expectations}
        return options

    def _review(self) -> Result:
        digest = ",".join(names_in(self._settings.digest))
        planned = self._site.plan(
            "review", self._settings.diff, digest=digest, wait=self._settings.wait, **self._options()
        )
        for warning in report.abandoned_owners(self._site.run, planned):
            self._site.host.add_warning(warning, in_answer=True)
        report.check_plans(planned, "ovn_apply_digest")
        planned["notes"] = self._check_history(planned)

        reason = self._reason(planned)
        if reason and report.changing(planned):
            raise StepFailed([f"The test in the sandbox failed: {reason}"])
        if reason and self._settings.is_scratch_site:
            raise StepFailed([f"The test on the scratch site failed: {reason}"])
        if reason:
            next_step = explain_lines(self.failures, self._settings.expectations)
            raise StepFailed([f"The test on the site failed: {reason}", *next_step])
        check_interruptions(planned, self._settings.protect_running, self._settings.allow_interruptions)
        staged = [plan["owner"] for plan in planned["plans"] if plan["is_staged"]]
        return {**planned, "new_sources": self._checkout.sources(staged)}

    def _check_history(self, planned: Result) -> list[str]:
        """Warn about the changes of others that the run reverts, or refuse. Return the lines about what is unknown."""
        reverts, notes = self._checkout.reverts(planned)
        is_guarded = boolean(self._settings.refuse_stale)
        allowed = names_in(self._settings.allow_reverts)
        if is_guarded and not all(revert.is_among(allowed) for revert in reverts):
            commits = ",".join(dict.fromkeys(revert.commit for revert in reverts))
            lines = [*report.change_lines(planned, has_diff=False), *(revert.warning.text for revert in reverts)]
            raise StepFailed([*lines, f"To revert that change on purpose, add: -e ovn_allow_reverts={commits}"])
        for warning in [*(revert.warning for revert in reverts), *self._checkout.repetitions(planned)]:
            self._site.host.add_warning(warning, in_answer=True)
        if is_guarded and report.changing(planned) and not self._checkout.has_history:
            return notes or ["Git does not track the documents, so it is unknown whether they are up to date."]
        return notes

    def _reason(self, outcome: Result) -> str:
        """Return why the wait or the test of a step has failed; empty if it has not."""
        self.failures = outcome.get("test", {}).get("failures", [])
        if self.failures:
            return "\n".join(unmet_lines(outcome["test"], len(self._settings.expectations)))
        if outcome.get("unbound"):
            ports = [f"{port['logical_port']}: {' '.join(port['reasons'])}" for port in outcome["unbound"]]
            return "\n".join(["ports that the expectations need are no longer bound to a chassis", *first(ports)])
        return str(outcome.get("error", ""))

    def _write(self, planned: Result) -> Result:
        changing = report.changing(planned)
        options = {**self._options(), "sources": planned["new_sources"]}
        if not changing:
            return self._site.write(planned, **options)

        # The log of an interrupted run must show that it has begun to write.
        self._site.host.say(f"Writing the change of {', '.join(changing)}.")
        allowed = names_in(self._settings.allow_interruptions)
        confirmed = {entry.port for entry in interruptions_in(planned) if entry.is_among(allowed)}
        test = planned.get("test", {})
        options["ports"] = [port for port in test.get("ports", ()) if port not in confirmed]
        options["unaffected"] = test.get("unaffected", [])
        return self._site.write(planned, wait=self._settings.wait, **options)

    def _notes(self, planned: Result, outcome: Result) -> list[str]:
        """Return what the answer of a successful run says beside the change."""
        run = self._site.run
        notes = report.skipped_lines(run, planned)
        unchanged = [plan["owner"] for plan in planned["plans"] if plan["is_staged"] and not plan["changed"]]
        if joining := [owner for owner in unchanged if planned["repositories"].get(owner) != planned["repository"]]:
            notes.append(f"Already up to date, and from now on managed by this repository: {', '.join(joining)}")
        test = outcome.get("test") or planned.get("test")
        notes += [*report.unresponsive_lines(outcome), *tested_lines(test, len(self._settings.expectations))]
        if outcome.get("detached"):
            notes.append(f"The tests assumed that these ports will be attached: {few(outcome['detached'])}")
        return [*notes, *planned["notes"], *interruption_lines(interruptions_in(planned))]

    def _checked(self, planned: Result) -> RunAnswer:
        digest = report.digest_of(planned)
        details = report.change_lines(planned, self._settings.diff)
        ending = [*self._notes(planned, {}), f"To apply this change and no other, add: -e ovn_apply_digest={digest}"]
        lines = arranged("The documents can be applied. Nothing was changed.", details, ending)
        return RunAnswer(lines, changed=bool(report.changing(planned)), artifacts={"ovn_apply_digest": digest})

    def _applied(self, planned: Result, outcome: Result) -> RunAnswer:
        """Return the answer after a success. The written changes have the digests of the planned ones."""
        notes = self._notes(planned, outcome)
        owners = report.changing(planned)
        if not owners:
            return RunAnswer(["The Northbound matches the documents: no change.", *notes])

        details = report.change_lines(planned, self._settings.diff)
        if not self._settings.is_scratch_site:
            notes.append(f"To review a rollback, run: {report.undo_review_command(owners)}")
        return RunAnswer(arranged(f"Applied the change of {', '.join(owners)}.", details, notes), changed=True)

    def _rolled_back(self, outcome: Result) -> RunAnswer:
        for later in outcome["rollback"]["overtaken"]:
            self._site.host.show(later["diff"])

        step = "The test on the site" if outcome["confirmed"] else f"The change of {', '.join(outcome['backups'])}"
        lines = f"{step} failed: {self._reason(outcome)}".splitlines()
        lines += [*report.unresponsive_lines(outcome), *rollback_lines(outcome["backups"], outcome["rollback"])]
        return RunAnswer(lines, report.FAILED, changed=True)
