# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `internal_plan` filter. The YAML file has its documentation."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def _plan_filter(value: Any, name: str, /, *args: Any, **options: Any) -> Any:
    return plan(name, value, *args, **options)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"internal_plan": returns_text(_plan_filter)}
