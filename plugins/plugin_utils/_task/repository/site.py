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
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import failure_lines

Result = dict[str, Any]


class CentralHost(Protocol):
    """The host that runs the module, and the screen."""

    def call(self, options: Mapping[str, Any], diff: bool) -> Result:
        """Run the `internal_repository_step` module. A failure is a result too.

        :raises HostLost: the host is unreachable.
        """

    def say(self, line: str) -> None:
        """Print a line at once."""

    def show(self, diff: Result) -> None:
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


def succeeded(result: Result) -> Result:
    """Return the result of a module or plan.

    :raises StepFailed: the module has failed, or the plan has refusals.
    """
    if result.get("failed"):
        raise StepFailed(failure_lines(result))
    if result.get("refusals"):
        raise StepFailed(result["refusals"])
    return result


class RunAnswer(NamedTuple):
    """The end of a run, as playbooks/tasks/answer.yml takes it, and whether the run counts as a change."""

    lines: list[str]
    failure: str = ""
    changed: bool = False
    artifacts: Mapping[str, str] = {}


@dataclass(frozen=True)
class DocumentSite:
    """A site, and the documents for it.

    :param run: the result of `document_settings` or `undo_settings`.
    :param documents: JSON texts by owner. A module gets such a text faster than a dictionary.
    :param defaults: the options of all calls under `topology`, and those of the tests under `reachability`.
    """

    host: CentralHost
    run: Mapping[str, Any]
    documents: Mapping[str, str]
    defaults: Mapping[str, Mapping[str, Any]]

    @property
    def owners(self) -> list[str]:
        """The owners of this run, in their order."""
        return list(self.run["owners"])

    def plan(self, step: str, diff: bool, **options: Any) -> Result:
        """Run a step that plans all owners, and show its diffs and warnings."""
        planned: Result = succeeded(self._call(step, self.owners, diff, options))["outcome"]
        for plan in planned["plans"]:
            if diff and plan["changed"]:
                self.host.show(plan["diff"])
            for record in plan["advice"]:
                self.host.add_warning(Diagnostic(**record).of_owner(plan["owner"]), in_answer=record["code"] in REPEAT)
        for record in planned.get("side_effects", ()):
            self.host.add_warning(Diagnostic(**record), in_answer=True)
        return planned

    def write(self, planned: Result, **options: Any) -> Result:
        """Write exactly the planned changes. Return the module's result, which can be a failure."""
        plans = [plan for plan in planned["plans"] if plan["is_staged"]]
        options["digests"] = [plan["digest"] for plan in plans]
        return self._call("write", [plan["owner"] for plan in plans], True, options)

    def _call(self, step: str, owners: list[str], diff: bool, options: Mapping[str, Any]) -> Result:
        given = {name: value for name, value in options.items() if value not in (None, "")}
        of_run = {
            "step": step,
            "owners": owners,
            "documents": {owner: text for owner, text in self.documents.items() if owner in owners},
            "directories": self.run.get("existing", []),
            "user": self.run["user"],
        }
        return self.host.call({**self.defaults["topology"], **of_run, **given}, diff)
