# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `plan` filter, and the plans that also have a filter of their own. The YAML files have their documentation."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text

_OWN_FILTERS = (
    "chassis_names",
    "chassis_plan",
    "cluster_plan",
    "cluster_problems",
    "conversion_plan",
    "encap_steps",
    "firewall_rules",
    "health",
    "member_steps",
    "pki_problems",
    "recovery_plan",
    "restart_steps",
    "restore_plan",
    "rotation_plan",
    "serving_hosts",
    "upgrade_plan",
)


def _plan_filter(value: Any, name: str, /, *args: Any, **options: Any) -> Any:
    return plan(name, value, *args, **options)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        own = {name: returns_text(partial(plan, name)) for name in _OWN_FILTERS}
        return {"plan": returns_text(_plan_filter), **own}
