# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the documents of a repository, and apply, compare or undo them. The module has the documentation."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import lookup_loader
from ansible_collections.northbound.ovn.plugins.module_utils._base.acceptance import Acceptance
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import (
    extra_variables,
    warn_at_once,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.playbook_warnings import (
    ShownWarnings,
    read_acceptance,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun, ApplySettings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.drift import find_drift
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.hop_probes import probes
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.settings import (
    document_networks,
    document_settings,
    undo_settings,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import (
    DocumentSite,
    HostLost,
    Result,
    StepFailed,
    succeeded,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.slips import hidden_approval, near_misses
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.undo import UndoSettings, undo
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.screen import is_read_by_people
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.summary_first import show_summary
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import make_printable

SPEC = {
    "step": {"type": "str", "required": True, "choices": ["read", "apply", "drift", "undo"]},
    "given": {"type": "dict", "required": True},
    "content": {"type": "dict", "default": {}},
    "defaults": {"type": "dict", "default": {}},
    "probed": {"type": "dict"},
}
_LOST = (
    "The connection to {host} was lost. A change is written for all owners or for none. "
    "Run the playbook with --check to see the state; it uses the first central host that responds."
)


class ActionModule(ActionBase):
    """The `internal_repository` action plugin. It is also the `CentralHost` of a run."""

    _variables: dict[str, Any]
    _diffs: list[Result]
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
            if options["step"] == "read":
                return {**result, "changed": False, "content": self._read(**options["given"])}
            return {**result, **self._use_site(options, acceptance)}
        except StepFailed as e:
            return {**result, "failed": True, "msg": make_printable(f"Nothing was changed.\n{e}")}
        except HostLost as e:
            lost = _LOST.format(host=self._variables["inventory_hostname"])
            self.say(lost)  # no later task runs on an unreachable host
            return {**result, "unreachable": True, "msg": make_printable(str(e))}

    def _read(self, playbook: str = "apply", **given: Any) -> Result:
        notes = self._check_guards(playbook)
        if playbook == "undo":
            return {"run": succeeded(undo_settings(**given)), "documents": {}, "notes": notes}

        run = succeeded(document_settings(**given))
        lookup = lookup_loader.get("northbound.ovn.document", loader=self._loader, templar=self._templar)
        documents = {}
        for owner, directory in zip(run["owners"], run["directories"]):
            try:
                (documents[owner],) = lookup.run([directory], self._variables)
            except AnsibleError as e:
                raise StepFailed([f"{owner}: {e}"]) from e
        succeeded(document_networks(documents))

        texts = {owner: json.dumps(document) for owner, document in documents.items()}
        return {"run": run, "documents": texts, "notes": notes}

    def _check_guards(self, playbook: str) -> list[dict[str, str]]:
        """Fail if the command has a slip that disables a guard. Return the warnings about those in the inventory."""
        warnings = near_misses(playbook, self._variables)
        refusals = [warnings[name].text for name in extra_variables() if name in warnings]
        if not self._task.check_mode:
            refusals += hidden_approval(playbook, self._variables)
        if refusals:
            raise StepFailed(refusals)
        return [warning.to_result() for warning in warnings.values()]

    def _use_site(self, options: Mapping[str, Any], acceptance: Acceptance) -> Result:
        content = options["content"]
        given = options["given"]
        of_all_calls = {**options["defaults"]["topology"], "accepted": acceptance.to_option()}
        defaults = {**options["defaults"], "topology": of_all_calls}
        site = DocumentSite(self, content["run"], content["documents"], defaults)
        check = bool(self._task.check_mode)
        probed = options["probed"] or {}
        if not probed:  # otherwise, the first call has shown them
            for note in content["notes"]:
                self.add_warning(Diagnostic(**note), in_answer=True)

        unmet = []
        pending: Result = {}
        if options["step"] == "drift":
            answer = find_drift(site, **given)
        elif options["step"] == "undo":
            answer = undo(site, UndoSettings(check=check, **given))
        else:
            run = ApplyRun(site, ApplySettings(check=check, **given))
            answer = run.answer_after_probes(probed["planned"], probed["results"]) if probed else run.answer()
            unmet = [f"{failure['name']}: {failure['summary']}" for failure in run.failures]
            pending = run.pending

        warnings = ShownWarnings.of(self._diagnostics, acceptance)
        for line in warnings.lines:
            warn_at_once(self._display, line)
        notes = [*probed.get("lines", ()), *ShownWarnings.of(self._repeated, acceptance).lines, *warnings.accepted]
        hosts = self._variables["groups"].get("ovn_chassis", [])

        return {
            **make_printable({**answer._asdict(), "lines": [*answer.lines, *notes], "unmet": unmet}),
            "changed": answer.changed or bool(self._diffs),  # Ansible shows only the diff of a change
            "pending": pending,
            "probes": list(probes(pending.get("next_hops", ()), hosts, self._variables["hostvars"], check)),
            "diff": self._diffs,
            "warnings": self._warnings_of_ansible,
            "diagnostics": warnings.records,
        }

    def call(self, options: Mapping[str, Any], diff: bool) -> Result:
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

    def show(self, diff: Result) -> None:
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
