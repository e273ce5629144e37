# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which steps follow when restore or recover_quorum has replaced database files."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import (
    older_schemas,
    recreation_needs,
)

INSTALLED = {"differences": {}, "northd": "standby"}


@pytest.mark.parametrize(
    ("host", "lost", "needs"),
    [
        ({}, [], []),
        ({"differences": {"firewall": ["ufw is active"]}}, [], ["access"]),
        ({}, ["c3"], ["access", "installation"]),
        ({"differences": None}, [], ["access", "installation"]),
        ({"differences": {"certificate": ["expired"]}}, [], ["access", "installation"]),
        ({"differences": {"central": ["ovn-central is not installed"]}}, [], ["access", "installation"]),
        ({"northd": "paused"}, [], ["access", "installation"]),
    ],
)
def test_roles_run_unless_all_hosts_are_complete(host: dict[str, Any], lost: list[str], needs: list[str]) -> None:
    result = recreation_needs([INSTALLED, {**INSTALLED, **host}], lost)
    assert [name for name, is_needed in result.items() if is_needed] == needs


def test_only_older_schemas_are_converted() -> None:
    installed = ("7.11.0", "7.3.0", "6.1.0", None)
    results = [{"cluster": {"schema": {"version": "7.3.0", "wanted": version}}} for version in installed]
    assert older_schemas([*results, {"skipped": True}]) == results[:1]
