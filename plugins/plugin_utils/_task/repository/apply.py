# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the playbook apply: compare, test in a copy, write, test the site, and roll back after a failure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.documents import (
    document_changes,
    document_repository,
    lost_bindings,
    rollback_report,
)

from . import report
from .rollback import roll_back
from .site import DocumentSite, Result, RunAnswer, StepFailed, succeeded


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
    managed_elsewhere: Any
    wait: str
    comment: str


class ApplyRun:
    """One run. Afterwards, `failures` has all packets that have failed a test, and `warnings` those of the plans."""

    def __init__(self, site: DocumentSite, settings: ApplySettings) -> None:
        self._site = site
        self._settings = settings
        self._repository: Result = {}
        self._applied: list[Result] = []
        self.failures: list[Result] = []
        self.warnings: list[str] = []

    def answer(self) -> RunAnswer:
        """Do all steps, and return how they have ended."""
        try:
            self._read_repository()
            changes = self._plan()
            in_copy = self._test_in_copy(changes)
            if self._settings.check:
                return report.checked(changes, self._notes(in_copy), self._settings.diff)
            if in_copy and str(self._settings.digest) and len(self._site.owners) > 1:
                # The module checks only the digest of the first change, and the test may have taken minutes.
                changes = self._plan()
            bound = self._bound_ports(in_copy)
        except StepFailed as e:
            return report.refused(e.lines)

        try:
            self._write(changes)
            on_site = self._test_on_site()
            self._check_bindings(bound)
        except StepFailed as e:
            return self._roll_back(str(e))
        return report.applied(changes, self._applied, self._notes(on_site), self._settings.diff)

    def _read_repository(self) -> None:
        known = succeeded(self._site.call("topology_owner_info"))
        self._repository = document_repository(self._site.run, known["repositories"], self._settings.repository)
        self.warnings = self._repository["abandoned"]
        for note in self._repository["notes"]:
            self._site.host.say(note)

    def _guards(self) -> Result:
        limit = self._settings.prune_limit
        return {
            "prune_limit": None if limit == "" else limit,
            "only_own": self._settings.only_own,
            "repository": self._repository["repository"],
        }

    def _plan(self) -> Result:
        """Return the changes, unless a document is refused or a change is not the reviewed one."""
        diff = self._settings.check and self._settings.diff  # otherwise, the call that writes shows it
        planned = [self._site.compare(owner, diff, **self._guards()) for owner in self._site.owners]
        return succeeded(document_changes(planned, self._settings.digest))

    def _test_in_copy(self, changes: Result) -> Optional[Result]:
        if not self._settings.expectations:
            return None
        if not self._settings.check and not changes["changing"]:
            return None
        documents = self._site.documents
        *earlier, last = self._site.owners
        copy = {
            "network": "",  # as on the site, a name that several networks have needs NETWORK/NAME
            "with_earlier": [{"owner": owner, "document": documents[owner]} for owner in earlier],
            "with": documents[last],
            "owner": last,
            "exact": True,
            "managed_elsewhere": self._settings.managed_elsewhere or None,
        }
        try:
            return self._test(**copy)
        except StepFailed as e:
            raise StepFailed([f"The test in a copy of the network failed: {e}"]) from e

    def _test_on_site(self) -> Optional[Result]:
        return self._test() if self._settings.expectations else None

    def _test(self, **options: Any) -> Result:
        expectations = self._settings.expectations
        result = self._site.call("reachability", expectations=expectations, warn_simulated=False, **options)
        self.failures = result.get("failures", [])
        if self.failures:
            raise StepFailed(report.unmet_lines(result, len(expectations)))
        return succeeded(result)

    def _notes(self, test: Optional[Result]) -> list[str]:
        """Return what the answer of a successful run says beside the change."""
        return [*self._repository["abandoned"], *report.tested_lines(test, len(self._settings.expectations))]

    def _bound_ports(self, in_copy: Optional[Result]) -> list[str]:
        """Return the ports that must stay on a chassis. A test also passes for a port that no chassis has bound."""
        if in_copy is None:
            return []
        needed = set()
        for check in in_copy["checks"]:
            if check["expect"] == "allow":
                needed.update([check["sent_by"], *check["delivered_to"]])
        return [port["logical_port"] for port in self._bindings(sorted(needed)) if port["chassis"]]

    def _check_bindings(self, bound: list[str]) -> None:
        lost = lost_bindings(self._bindings(bound))["refusals"]
        if lost:
            raise StepFailed(["ports that the expectations need are no longer bound to a chassis", *report.first(lost)])

    def _bindings(self, ports: list[str]) -> list[Result]:
        if not ports:
            return []
        return list(succeeded(self._site.call("port_binding_info", ports=ports))["ports"])

    def _write(self, changes: Result) -> None:
        owners = self._site.owners if changes["changing"] else self._repository["unmarked"]
        if changes["changing"]:  # the log of an interrupted run must show that it has begun to write
            self._site.host.say(f"Writing the change of {', '.join(changes['changing'])}.")
        for owner in owners:
            result = self._site.write(
                owner,
                self._settings.diff,
                digest=changes["guards"].get(owner),
                backup=True,
                wait=self._settings.wait,
                user=self._site.run["user"],
                comment=self._settings.comment or None,
                **self._guards(),
            )
            self._applied.append(result)  # a call that fails while it waits has written its change
            succeeded(result)

    def _roll_back(self, error: str) -> RunAnswer:
        rollbacks = roll_back(self._site, self._applied, str(self._settings.comment))
        restored = [owner for owner, outcome in rollbacks.items() if outcome.get("done")]
        synced: Result = {}
        if restored and self._settings.wait != "none":
            synced = self._site.call("sync", wait=self._settings.wait)
        lines = rollback_report(self._applied, error, rollbacks, synced).splitlines()
        if not rollbacks:
            lines += report.explain_lines(self.failures, self._settings.expectations)
        elif len(restored) == len(rollbacks):
            lines.append("Correct the document or the site, and run this playbook again.")
        return RunAnswer(lines, report.FAILED, changed=bool(rollbacks))
