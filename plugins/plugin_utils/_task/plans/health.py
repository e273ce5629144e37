# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate a health check."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.deployment import LIMITS, check


def health(
    hostvars: Mapping[str, Any],
    central: Sequence[str],
    chassis: Sequence[str],
    limits: Mapping[str, Sequence[float]] | None = None,
    election_timer: int = 10000,
    groups: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """Evaluate the health of a deployment."""
    unknown = set(limits or {}) - set(LIMITS)
    if unknown:
        raise AnsibleFilterError(
            f"northbound.ovn.health: limits: {', '.join(sorted(unknown))} must be one of {', '.join(LIMITS)}."
        )
    return check(
        hostvars, {**(groups or {}), "ovn_central": central, "ovn_chassis": chassis}, limits or {}, int(election_timer)
    )
