# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of the actions that send the lists of roles to a host."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail, AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.fingerprint import fingerprints
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.role_list import ROLES, ListReader
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import render_template
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.preload import preload_filters
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import untrusted

preload_filters()


class ListAction(ActionBase):
    """Runs the module of the same name with the options that `module_options` returns."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Read the sources on the controller, and run the module."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        try:
            options = self.module_options(dict(self._task.args), task_vars or {})
        except InvalidValue as e:
            raise AnsibleActionFail(e.message) from None
        result.update(self._execute_module(module_args=options, task_vars=task_vars))
        return result

    @abstractmethod
    def module_options(self, options: dict[str, Any], task_vars: Mapping[str, Any]) -> dict[str, Any]:
        """Return the options of the module, from those of the task."""

    def render(self, text: str, variables: Mapping[str, Any], directories: Sequence[Path]) -> str:
        """Render a template of a role."""
        try:
            return render_template(self, text, untrusted(variables), [str(directory) for directory in directories])
        except AnsibleError as e:
            raise InvalidValue(str(e)) from e


class ComparisonAction(ListAction):
    """For the modules that compare a host with the lists and fingerprints of its roles."""

    def module_options(self, options: dict[str, Any], task_vars: Mapping[str, Any]) -> dict[str, Any]:
        """Replace the sources of `lists` with checksums, and add the fingerprints of `roles`."""
        options["lists"] = [ListReader(role_list, self.render).read() for role_list in options.get("lists", [])]
        if options.get("roles"):
            # Defaults of roles are not among these variables.
            names = list(task_vars["hostvars"][task_vars["inventory_hostname"]])
            variables = {role: self._variables_of(role, names) for role in options["roles"]}
            options["fingerprints"] = fingerprints(ROLES.parent, variables)
        return options

    def _variables_of(self, role: str, names: list[str]) -> dict[str, str]:
        values = {}
        for name in names:
            if name.startswith(f"{role}_") and name.isidentifier():
                with suppress(InvalidValue):  # it can depend on a variable that only other hosts have
                    values[name] = self.render("{{ " + name + " | string }}", {}, [ROLES])
        return values
