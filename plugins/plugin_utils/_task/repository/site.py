# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module calls with which the apply, drift and undo playbooks reach the databases of a site."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from ansible_collections.northbound.ovn.plugins.module_utils._base.codes import REPEAT
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.plain_data import from_data
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import (
    Diff,
    SitePlan,
    WrittenChange,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import failure_lines
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import Variables

from .settings import RunSettings

ModuleResult = dict[str, Any]


class CentralHost(Protocol):
    """The host that runs the module, and the screen."""

    def call(self, options: Mapping[str, Any], diff: bool) -> ModuleResult:
        """Run the `internal_repository_step` module. A failure is a result too.

        :raises HostLost: the host is unreachable.
        """

    def say(self, line: str) -> None:
        """Print a line at once."""

    def show(self, diff: Diff) -> None:
        """Print a diff."""

    def add_warning(self, warning: Diagnostic, in_answer: bool = False) -> None:
        """Add a warning to the task. An important one is repeated in the answer."""


class HostLost(Exception):
    """The connection to the central host has ended."""


class StepFailed(Exception):
    """A run cannot continue. `lines` tell why."""

    def __init__(self, lines: Sequence[str]) -> None:
        super().__init__("\n".join(lines))
        self.lines = list(lines)


class OutcomeUnknown(StepFailed):
    """The `write` step has failed, but it may have written the change."""


class RunAnswer(NamedTuple):
    """The end of a run, as playbooks/tasks/answer.yml takes it, and whether the run counts as a change."""

    lines: list[str]
    failure: str = ""
    changed: bool = False
    artifacts: Mapping[str, str] = {}


@dataclass(frozen=True)
class DocumentSite:
    """A site, and the documents for it.

    :param documents: JSON texts by owner. A module gets such a text faster than a dictionary.
    :param connection: the options that all calls need to reach the databases.
    :param test_connection: the same for the `reachability` module.
    """

    host: CentralHost
    variables: Variables
    run: RunSettings
    documents: Mapping[str, str]
    connection: Mapping[str, Any]
    test_connection: Mapping[str, Any]

    def change_options(self) -> dict[str, Any]:
        """Return the options that the `review` and `write` steps of both apply and undo need."""
        variables = self.variables
        return {
            "timeout": variables.timeout,
            "comment": variables.comment,
            "only_own": variables.only_own,
            "protect_running": variables.protect_running,
            "allow_interruptions": list(variables.allow_interruptions),
        }

    def find_backups(self) -> ModuleResult:
        """Look for the backups of the owners' last changes on this host."""
        return self._call("find_backups", self.run.owners, False, {"timeout": self.variables.timeout})

    def plan(self, step: str, diff: bool, **options: Any) -> SitePlan:
        """Run a step that plans all owners, and show its diffs and warnings."""
        digest = ",".join(self.variables.digests or ())
        result = self._call(step, self.run.owners, diff, {"digest": digest, **options})
        if result.get("failed"):
            raise StepFailed(failure_lines(result))

        planned = from_data(SitePlan, result["outcome"])
        for plan in planned.plans:
            if diff and plan.changed:
                self.host.show(plan.diff)
            for warning in plan.warnings:
                self.host.add_warning(warning.of_owner(plan.owner), in_answer=warning.code in REPEAT)
        for warning in planned.side_effects:
            self.host.add_warning(warning, in_answer=True)
        return planned

    def write(self, planned: SitePlan, **options: Any) -> WrittenChange:
        """Write exactly the planned changes.

        :raises StepFailed: nothing was written, unless it is an `OutcomeUnknown`.
        """
        options["digests"] = [plan.digest for plan in planned.staged]
        result = self._call("write", [plan.owner for plan in planned.staged], True, options)
        if not result.get("failed"):
            return from_data(WrittenChange, result["outcome"])
        failure = result.get("failure") or {}
        if failure.get("code") in (None, "outcome_unknown"):
            raise OutcomeUnknown(failure_lines(result))
        raise StepFailed(failure_lines(result))

    def _call(self, step: str, owners: list[str], diff: bool, options: Mapping[str, Any]) -> ModuleResult:
        of_run = {
            "step": step,
            "owners": owners,
            "documents": {owner: text for owner, text in self.documents.items() if owner in owners},
            "directories": self.run.existing,
            "user": self.run.user,
            "repository": self.variables.repository,
            "site": self.variables.site,
            "backup_dir": self.variables.backup_dir,
            "managed_elsewhere": list(self.variables.managed_elsewhere),
            **options,
        }
        given = {name: value for name, value in of_run.items() if value != ""}
        return self.host.call({"timeout": self.variables.timeout, **self.connection, **given}, diff)
