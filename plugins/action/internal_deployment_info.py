# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare a host with its settings.

The module of the same name does it; the controller checks the values that a new host cannot check.
"""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic, condensed
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import warn_at_once
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.list_action import ComparisonAction
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import plan


class ActionModule(ComparisonAction):
    """The `internal_deployment_info` action plugin."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module. A host without netaddr, as before its first deployment, returns an incomplete comparison."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        # Without display_ok_hosts, Ansible hides the warnings of an unchanged task. It prints none twice.
        for warning in condensed(Diagnostic(**record) for record in result.get("diagnostics", ())):
            warn_at_once(self._display, warning.line)
        settings = self._task.args.get("settings") or {}
        if not result.get("complete", True) and settings.get("state") != "absent":
            problems = plan("chassis_plan", (task_vars or {})["ansible_facts"], settings)["problems"]
            if problems:
                result.update(failed=True, msg=" ".join(problems))
        return result
