# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the central host for a playbook that needs only one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .answers import failure_lines


def central_host(pings: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the hosts that can run modules, and the lines of an answer about those that cannot."""
    responding = [host for host, result in pings.items() if "stat" in result]
    if not responding:
        reasons = [f"{host}: {failure_lines(result)[0]}" for host, result in pings.items()]
        return {"refusals": ["No central host of this run can run modules.", *reasons]}
    silent = [host for host in pings if host not in responding]
    lines = [f"Central hosts that did not respond, or cannot run modules: {', '.join(silent)}."] if silent else []
    deployed = [host for host in responding if pings[host]["stat"]["exists"]] or responding  # or another tool's site
    if bare := [host for host in responding if host not in deployed]:
        lines.append(f"Central hosts without OVN or its certificate, which this run skips: {', '.join(bare)}.")
    return {"responding": deployed, "lines": lines}
