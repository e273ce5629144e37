# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The access of hosts outside the OVN groups, and the group that a message suggests."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.role_groups import (
    chassis_outside_group,
    how_to_join,
    unlisted_certificate,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play

OWN_GROUPS = {"all": ["c1", "h1", "h2"], "site": ["c1", "h1", "h2"], "hypervisors": ["h1", "h2"], "rack": ["h1"]}


def play(**groups):
    return Play("h1", ["h1", "h2"], ["h1", "h2"], {**OWN_GROUPS, **groups}, "linear", {}, {})


def verdict(result):
    return [kind for kind in ("refusals", "warnings") if result[kind]]


def test_suggests_the_group_of_the_play():
    assert '"ovn_chassis: {children: {hypervisors: {}}}"' in how_to_join(play(), "ovn_chassis")


@pytest.mark.parametrize(
    ("groups", "is_deployed", "has_full_access", "expected"),
    [
        ({"ovn_central": ["c1"]}, False, False, ["refusals"]),
        ({"ovn_central": ["c1"]}, True, True, ["warnings"]),
        ({"ovn_central": ["c1"], "ovn_clients": ["h1"]}, False, False, ["warnings"]),
        ({}, False, True, ["refusals"]),
        ({}, False, False, []),
    ],
)
def test_chassis(groups, is_deployed, has_full_access, expected):
    assert verdict(chassis_outside_group(play(**groups), is_deployed, has_full_access)) == expected


@pytest.mark.parametrize(
    ("is_chassis", "has_access", "expected"),
    [(True, False, ["refusals"]), (True, True, ["warnings"]), (False, False, ["refusals"]), (False, True, [])],
)
def test_certificate(is_chassis, has_access, expected):
    assert verdict(unlisted_certificate(play(), is_chassis, has_access)) == expected
