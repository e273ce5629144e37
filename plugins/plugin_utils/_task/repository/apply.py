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

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    interruption_lines,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged

from . import report
from .expectation_lines import explain_lines, first, tested_lines, unmet_lines
from .interruptions import check_interruptions, interruptions_in
from .rollback import rollback_lines
from .settings import names_in
from .site import DocumentSite, Result, RunAnswer, StepFailed
from .uplink_probes import judge_uplinks, untested_lines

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
    probe_uplinks: bool = True
    is_scratch_site: bool = False  # a suggested command would go to the inventory's real hosts


class ApplyRun:
    """One run. Afterwards, `failures` has all packets that have failed a test, and `pending` the uplinks to probe."""

    def __init__(self, site: DocumentSite, settings: ApplySettings) -> None:
        self._site = site
        self._settings = settings
        self.failures: list[Result] = []
        self.pending: Result = {}

    def answer(self) -> RunAnswer:
        """Do all steps, and return how they have ended."""
        try:
            planned = self._review()
        except StepFailed as e:
            return report.refused(e.lines)

        if self._settings.check:
            return self._checked(planned)
        if not any(plan["is_staged"] for plan in planned["plans"]):
            return self._applied(planned, {})

        result = self._write(planned)
        if result.get("failed"):
            return report.not_written(result, "If northbound.ovn.drift finds no difference, it was written.")
        if "rollback" in result["outcome"]:
            return self._rolled_back(result["outcome"])
        if planned["uplinks"] and self._settings.wait != "none" and self._settings.probe_uplinks:
            self.pending = {"uplinks": planned["uplinks"], "written": result["outcome"]}
        return self._applied(planned, result["outcome"])

    def answer_after_probes(self, first_step: Result, results: Sequence[Result]) -> RunAnswer:
        """Complete the answer with the results of the gateway chassis, or roll back if an uplink has gone dead."""
        pending = first_step["pending"]
        verdicts = judge_uplinks(pending["uplinks"], results)
        if not verdicts.dead:
            return RunAnswer([*first_step["lines"], *verdicts.notes])

        written = {**pending["written"], "error": "\n".join([*verdicts.dead, _WITHOUT_PROBES])}
        result = self._site.roll_back(written, wait=self._settings.wait, **self._options())
        if result.get("failed"):
            rollback = {"restored": [], "overtaken": [], "error": result["msg"]}
            return self._rolled_back({**written, "rollback": rollback})
        return self._rolled_back(result["outcome"])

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
        planned = self._site.plan("review", self._settings.diff, digest=digest, **self._options())
        for warning in report.abandoned_owners(self._site.run, planned):
            self._site.host.add_warning(warning, in_answer=True)
        report.check_plans(planned, "ovn_apply_digest")

        reason = self._reason(planned)
        if reason and report.changing(planned):
            raise StepFailed([f"The test in the sandbox failed: {reason}"])
        if reason and self._settings.is_scratch_site:
            raise StepFailed([f"The test on the scratch site failed: {reason}"])
        if reason:
            next_step = explain_lines(self.failures, self._settings.expectations)
            raise StepFailed([f"The test on the site failed: {reason}", *next_step])
        check_interruptions(planned, self._settings.protect_running, self._settings.allow_interruptions)
        return planned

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
        if not changing:
            return self._site.write(planned, **self._options())

        # The log of an interrupted run must show that it has begun to write.
        self._site.host.say(f"Writing the change of {', '.join(changing)}.")
        allowed = names_in(self._settings.allow_interruptions)
        confirmed = {entry.port for entry in interruptions_in(planned) if entry.is_among(allowed)}
        ports = [port for port in planned.get("test", {}).get("ports", ()) if port not in confirmed]
        return self._site.write(planned, wait=self._settings.wait, ports=ports, **self._options())

    def _notes(self, planned: Result, outcome: Result) -> list[str]:
        """Return what the answer of a successful run says beside the change."""
        run = self._site.run
        notes = report.skipped_lines(run, planned)
        unchanged = [plan["owner"] for plan in planned["plans"] if plan["is_staged"] and not plan["changed"]]
        if joining := [owner for owner in unchanged if planned["repositories"].get(owner) != planned["repository"]]:
            notes.append(f"Unchanged owners to record for the repository {planned['repository']}: {', '.join(joining)}")
        test = outcome.get("test") or planned.get("test")
        notes += [*report.unresponsive_lines(outcome), *tested_lines(test, len(self._settings.expectations))]
        if outcome.get("detached"):
            notes.append(f"The tests assumed that these ports will be attached: {few(outcome['detached'])}")
        if planned["unprobed"]:
            notes.append(f"Not tested in the physical network: {', '.join(planned['unprobed'])}.")
        if not self.pending:
            notes += untested_lines(planned["uplinks"])
        return [*notes, *interruption_lines(interruptions_in(planned))]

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
