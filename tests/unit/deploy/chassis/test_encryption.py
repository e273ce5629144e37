# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run never leaves the tunnels unencrypted without saying so."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.encryption import encryption_report

DOWN = {"item": "c1", "unreachable": True, "msg": "No route to host"}


def test_one_central_host_is_enough():
    assert encryption_report([DOWN, {"item": "c2", "changed": True}], [], False)["refusals"] == []


def test_no_central_host_has_written():
    results = [DOWN, {"item": "c2", "failed": True, "msg": "no leader"}]
    assert encryption_report(results, [], False)["refusals"] == ["c1: No route to host", "c2: no leader"]


@pytest.mark.parametrize(
    ("unprepared", "is_unknown_site", "reason"), [(["h2"], False, "did not prepare h2"), ([], True, "inventory lacks")]
)
def test_run_could_not_try(unprepared, is_unknown_site, reason):
    [warning] = encryption_report([], unprepared, is_unknown_site)["warnings"]
    assert reason in warning.text
