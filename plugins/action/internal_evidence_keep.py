# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Move a file from the controller to a host. The module of the same name checks the directory and stores the file."""

from __future__ import annotations

import os
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import (
    no_cleanup_after_timeout,
    upload,
)

SPEC = {"src": {"type": "path", "required": True}, "directory": {"type": "path", "required": True}}


class ActionModule(ActionBase):
    """The `internal_evidence_keep` action plugin."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Upload the file if the host has room for it, and remove it from the controller."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _validation, options = self.validate_argument_spec(SPEC)
        source = options["src"]
        if self._task.check_mode or not os.path.exists(source):
            return {**result, "changed": False}
        with no_cleanup_after_timeout(self._connection):
            checked = self._execute_module(
                module_args={**options, "size": os.path.getsize(source)}, task_vars=task_vars
            )
            if checked.get("failed"):
                return {**result, **checked}
            stored = self._execute_module(module_args={**options, "upload": upload(self, source)}, task_vars=task_vars)
        if not stored.get("failed"):
            os.unlink(source)
        return {**result, **stored}
