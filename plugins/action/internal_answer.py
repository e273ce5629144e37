# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Print the answer of a playbook as plain text. The module of the same name has the documentation."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.screen import is_read_by_people
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import make_printable

SPEC = {
    "lines": {"type": "list", "elements": "str", "required": True},
    "artifacts": {"type": "dict", "default": {}},
}


class ActionModule(ActionBase):
    """The `internal_answer` action plugin."""

    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the lines, and store the artifacts."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, options = self.validate_argument_spec(SPEC)
        lines = make_printable("\n".join(options["lines"]).splitlines())
        if is_read_by_people() and not self._task.no_log:
            # With the indentation, no text of a host looks like a line of Ansible.
            self._display.display("\n".join(f"  {line}".rstrip() for line in lines))
        result.update(changed=False, lines=lines)
        if options["artifacts"]:
            result["ansible_stats"] = {"data": options["artifacts"], "per_host": False, "aggregate": False}
        return result
