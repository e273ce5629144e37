# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare a central host with its settings. The module of the same name has the documentation."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.list_action import ComparisonAction


class ActionModule(ComparisonAction):
    """The `internal_central_info` action plugin."""
