# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the documents of a repository, and apply, compare or undo them. The module has the documentation."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import lookup_loader
from ansible_collections.northbound.ovn.plugins.module_utils._base.acceptance import Acceptance
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.plain_data import from_data, to_data
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import BackupSearch, Diff
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import (
    extra_variables,
    warn_at_once,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import TaskSettings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.playbook_warnings import (
    ShownWarnings,
    read_acceptance,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun, ReviewedChange
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.drift import find_drift
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.hop_probes import probes
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.settings import (
    RunSettings,
    document_settings,
    network_refusals,
    template_refusals,
    user_of,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import (
    DocumentSite,
    HostLost,
    ModuleResult,
    StepFailed,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.slips import hidden_approval, near_misses
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.undo import undo
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import (
    APPLY,
    DRIFT,
    PLAYBOOKS,
    UNDO,
    Variables,
    read_variables,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.screen import is_read_by_people
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.summary_first import show_summary
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import make_printable

SPEC = {
    "playbook": {"type": "str", "required": True, "choices": PLAYBOOKS},
    "step": {"type": "str", "default": "run", "choices": ["read", "find_backups", "run"]},
    "content": {"type": "dict"},
    "connection": {"type": "dict", "default": {}},
    "test_connection": {"type": "dict", "default": {}},
    "search": {"type": "dict"},
    "probed": {"type": "dict"},
}
_LOST = (
    "The connection to {host} was lost. A change is written for all owners or for none. "
    "Run the playbook with --check to see the state; it uses the first central host that responds."
)


class Content(NamedTuple):
    """The result of the `read` step.

    :param documents: JSON texts by owner.
    :param timeout: the seconds for each document, test and wait.
    """

    run: RunSettings
    documents: dict[str, str]
    warnings: list[Diagnostic]
    timeout: int


class ActionModule(ActionBase):
    """The `internal_repository` action plugin. It is also the `CentralHost` of a run."""

    _variables: dict[str, Any]
    _diffs: list[Diff]
    _diagnostics: list[Diagnostic]
    _repeated: list[Diagnostic]
    _warnings_of_ansible: list[Any]

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Do one step."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, options = self.validate_argument_spec(SPEC)
        self._variables = task_vars or {}
        self._diffs = []
        self._diagnostics = []
        self._repeated = []
        self._warnings_of_ansible = []
        acceptance = read_acceptance(self._variables, self._templar)
        try:
            return {**result, **self._step(options, acceptance)}
        except (StepFailed, InvalidValue) as e:
            return {**result, "failed": True, "msg": make_printable(f"Nothing was changed.\n{e}")}
        except HostLost as e:
            lost = _LOST.format(host=self._variables["inventory_hostname"])
            self.say(lost)  # no later task runs on an unreachable host
            return {**result, "unreachable": True, "msg": make_printable(str(e))}

    def _step(self, options: Mapping[str, Any], acceptance: Acceptance) -> dict[str, Any]:
        playbook = options["playbook"]
        given = TaskSettings(self._variables, self._templar.template)
        variables = read_variables(playbook, given, check=bool(self._task.check_mode))
        if options["step"] == "read":
            return {"changed": False, "content": to_data(self._read(playbook, variables, given))}

        content = from_data(Content, options["content"])
        connection = {**options["connection"], "accepted": acceptance.to_option()}
        site = DocumentSite(self, variables, content.run, content.documents, connection, options["test_connection"])
        if options["step"] == "find_backups":
            return site.find_backups()
        if not options["probed"]:  # otherwise, the first call has shown them
            for warning in content.warnings:
                self.add_warning(warning, in_answer=True)
        return self._run_playbook(site, options, acceptance)

    def _read(self, playbook: str, variables: Variables, given: Mapping[str, Any]) -> Content:
        warnings = self._check_guards(playbook)
        selected = list(variables.selected or ())
        if playbook == UNDO:
            return Content(RunSettings(selected, user_of(given)), {}, warnings, variables.timeout)

        run = document_settings(variables.directory, variables.order, selected, user_of(given), given)
        if variables.refuse_templates:
            _refuse(template_refusals(run))
        documents = {owner: self._document(owner, directory) for owner, directory in run.directories.items()}
        _refuse(network_refusals(documents))
        texts = {owner: json.dumps(document) for owner, document in documents.items()}
        return Content(run, texts, warnings, variables.timeout)

    def _document(self, owner: str, directory: str) -> Any:
        lookup = lookup_loader.get("northbound.ovn.document", loader=self._loader, templar=self._templar)
        # Without these directories, the lookups in a template would only search beside the collection's playbook.
        repository = [directory, str(Path(directory).parents[1]), str(Path.cwd())]
        search_path = [*repository, *self._variables.get("ansible_search_path", ())]
        try:
            return lookup.run([directory], {**self._variables, "ansible_search_path": search_path})[0]
        except AnsibleError as e:
            raise StepFailed([f"{owner}: {e}"]) from e

    def _check_guards(self, playbook: str) -> list[Diagnostic]:
        """Fail if the command has a slip that disables a guard. Return the warnings about those in the inventory."""
        warnings = near_misses(playbook, self._variables)
        refusals = [warnings[name].text for name in extra_variables() if name in warnings]
        if not self._task.check_mode:
            refusals += hidden_approval(playbook, self._variables)
        _refuse(refusals)
        return list(warnings.values())

    def _run_playbook(self, site: DocumentSite, options: Mapping[str, Any], acceptance: Acceptance) -> dict[str, Any]:
        probed = options["probed"] or {}
        unmet = []
        pending = None
        if options["playbook"] == APPLY:
            run = ApplyRun(site)
            if probed:
                answer = run.answer_after_probes(from_data(ReviewedChange, probed["reviewed"]), probed["results"])
            else:
                answer = run.answer()
            unmet = [failure.text for failure in run.failures]
            pending = run.pending
        elif options["playbook"] == DRIFT:
            answer = find_drift(site)
        else:
            answer = undo(site, from_data(BackupSearch, options["search"]).changes)

        warnings = ShownWarnings.of(self._diagnostics, acceptance)
        for line in warnings.lines:
            warn_at_once(self._display, line)
        notes = [*probed.get("lines", ()), *ShownWarnings.of(self._repeated, acceptance).lines, *warnings.accepted]
        hosts = self._variables["groups"].get("ovn_chassis", [])
        next_hops = pending.planned.next_hops if pending else []

        return {
            **make_printable({**answer._asdict(), "lines": [*answer.lines, *notes], "unmet": unmet}),
            "changed": answer.changed or bool(self._diffs),  # Ansible shows only the diff of a change
            "pending": to_data(pending or {}),
            "probes": list(probes(next_hops, hosts, self._variables["hostvars"], site.variables.check)),
            "diff": self._diffs,
            "warnings": self._warnings_of_ansible,
            "diagnostics": warnings.records,
        }

    def call(self, options: Mapping[str, Any], diff: bool) -> ModuleResult:
        """Run the module as a task with `diff` would, and keep its warnings."""
        task_diff = self._task.diff
        self._task.diff = diff
        try:
            result = self._execute_module(
                "northbound.ovn.internal_repository_step", dict(options), task_vars=self._variables
            )
        except AnsibleConnectionFailure as e:
            raise HostLost(str(e)) from e
        except AnsibleError as e:
            return {"failed": True, "msg": str(e)}
        finally:
            self._task.diff = task_diff
        self._warnings_of_ansible += result.get("warnings") or ()
        self._diagnostics += [Diagnostic(**record) for record in result.get("diagnostics", ())]
        return dict(result)

    def show(self, diff: Diff) -> None:
        """Print the summary of a diff at once, and its rows with the result."""
        if not self._task.no_log:
            show_summary(self._display, diff)
        self._diffs.append(diff)

    def add_warning(self, warning: Diagnostic, in_answer: bool = False) -> None:
        """Add a warning to the result. An important one is repeated in the answer."""
        self._diagnostics.append(warning)
        if in_answer:
            self._repeated.append(warning)

    def say(self, line: str) -> None:
        """Print a line at once."""
        if is_read_by_people() and not self._task.no_log:
            self._display.display("  " + make_printable(" ".join(line.splitlines())))


def _refuse(reasons: Iterable[str]) -> None:
    if lines := list(reasons):
        raise StepFailed(lines)
