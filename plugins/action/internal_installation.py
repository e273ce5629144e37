# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send the list of a role to a host. The module of the same name has the documentation."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.role_list import ListReader
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.list_action import ListAction


class ActionModule(ListAction):
    """The `internal_installation` action plugin."""

    def module_options(self, options: dict[str, Any], task_vars: Mapping[str, Any]) -> dict[str, Any]:
        """Replace the sources with checksums, and add the contents if the task writes files."""
        if "list" not in options:
            return options
        is_present = options.get("state") != "absent"
        writes = is_present and "files" in options.get("steps", ["files"])
        predicts_restarts = is_present and self._task.check_mode
        reader = ListReader(options["list"], self.render, with_sources=writes or predicts_restarts)
        options["list"] = reader.read([*options.get("parts", []), *options.get("except_parts", [])])
        if writes:
            options["contents"] = reader.contents
        return options
