# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the module of the same name, which has the documentation, and show the summary of its change first."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.summary_first import SummaryFirstAction


class ActionModule(SummaryFirstAction):
    """The `topology` action plugin."""
