# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Capture packets.

The module of the same name does it; the controller writes the file, so that the packets are in no result or log.
"""

from __future__ import annotations

import base64
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import CAPTURE, MIB
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.destination import destination, replacing
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ansible_internals import no_cleanup_after_timeout


class ActionModule(ActionBase):
    """The `packet_capture` action plugin."""

    def run(self, tmp: Any = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Check the destination, run the module, and write its packets."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        try:
            if not self._task.args.get("dest"):
                raise InvalidValue("missing", option="dest", remedy="name a file on the control node")
            dest = destination("dest", self._task.args["dest"])
            with no_cleanup_after_timeout(self._connection):
                result.update(self._execute_module(task_vars=task_vars), dest=dest)
            content = result.pop("content", "")
            if result.get("failed"):
                result.pop("module_stdout", None)  # it can have packets
            elif not self._task.check_mode:
                with replacing(dest) as file:
                    file.write(base64.b64decode(content)[: CAPTURE["size"] * MIB])
        except InvalidValue as e:
            result.update(failed=True, msg=e.message, failure=e.failure())
        return result
