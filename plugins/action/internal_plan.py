# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run a plan with the results of earlier tasks. The module of the same name has the documentation."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import Stopped
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import warn_at_once
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import FILES, plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.playbook_warnings import (
    ShownWarnings,
    read_acceptance,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.screen import is_read_by_people

SPEC = {
    "name": {"type": "str", "required": True, "choices": list(FILES)},
    "reported": {"type": "dict", "default": {}},
    "given": {"type": "dict", "default": {}},
    "with_play": {"type": "bool", "default": False},
    "refuse": {"type": "bool", "default": True},
    "refusal": {"type": "str", "default": "Nothing was changed."},
}


def extract(variables: Mapping[str, Any], path: str) -> Any:
    """Return a variable of a host, or a part of it; an empty dictionary if the host has reported none."""
    value: Any = variables
    for name in path.split("."):
        if not isinstance(value, Mapping) or name not in value:
            return {}
        value = value[name]
    return value


def collect(variables: Mapping[str, Any], paths: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    """Return the value of each path on every host of the play."""
    if not paths:  # reading the variables of all hosts is slow
        return {}
    hosts = {host: variables["hostvars"][host] for host in variables["ansible_play_hosts"]}
    reported = {}
    for argument, path in paths.items():
        reported[argument] = {host: extract(host_variables, path) for host, host_variables in hosts.items()}
    return reported


class ActionModule(ActionBase):
    """Runs the plan on the control node."""

    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Collect what the hosts have reported, run the plan, and show its notes. Fail if it has refusals."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, options = self.validate_argument_spec(SPEC)
        variables = task_vars or {}
        arguments = {**collect(variables, options["reported"]), **options["given"]}
        if options["with_play"]:
            arguments["play"] = Play.of_task(self, variables)
        acceptance = read_acceptance(variables, self._templar)
        planned = plan(options["name"], **arguments)
        found = list(map(Diagnostic._make, planned.pop("warnings", ())))
        try:
            acceptance.gate(found)
        except Stopped as stopped:
            planned["refusals"] = [*planned.get("refusals", ()), stopped.message]
            found = [warning for warning in found if warning not in stopped.warnings]
        warnings = ShownWarnings.of([*acceptance.warnings, *found], acceptance)
        notes = [*planned.get("notes", ()), *warnings.accepted]
        if notes and is_read_by_people() and not self._task.no_log:
            # at once, since each call passes a queue between processes
            self._display.display("\n".join("  " + " ".join(note.splitlines()) for note in notes))
        for line in warnings.lines:
            warn_at_once(self._display, " ".join(line.splitlines()))
        result.update(planned, diagnostics=warnings.records)
        if planned.get("refusals") and options["refuse"]:
            result.update(failed=True, msg="\n".join([options["refusal"], *planned["refusals"]]))
        return result
