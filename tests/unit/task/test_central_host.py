# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks that need one central host choose one that has OVN."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.reachable import central_host

DEPLOYED = {"stat": {"exists": True}}
BARE = {"stat": {"exists": False}}


def test_reinstalled_host_is_skipped() -> None:
    choice = central_host({"c1": BARE, "c2": {"unreachable": True, "msg": "timed out"}, "c3": DEPLOYED})
    assert choice["responding"] == ["c3"]
    assert [line.rpartition(": ")[2] for line in choice["lines"]] == ["c2.", "c1."]


def test_site_of_another_tool() -> None:
    assert central_host({"c1": BARE, "c2": BARE}) == {"responding": ["c1", "c2"], "lines": []}
