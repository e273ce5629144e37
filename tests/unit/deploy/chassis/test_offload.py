# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hardware offload: the keys that the role ovn_controller sets, when Open vSwitch restarts, and what is refused."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.offload import (
    ADDED,
    RESTART,
    plan,
    problems,
    warnings,
)

BY_HAND = {"hw-offload": "true", "tc-policy": "skip_sw"}
BY_ROLE = {"hw-offload": "true", "tc-policy": "skip_hw", ADDED: "hw-offload,tc-policy"}


@pytest.mark.parametrize(
    ("before", "settings", "after", "restart"),
    [
        ({}, {}, {}, False),
        ({}, {"hardware_offload": False, "tc_policy": "skip_hw"}, {}, False),
        ({}, {"hardware_offload": True, "tc_policy": "skip_hw"}, BY_ROLE, True),
        ({}, {"tc_policy": "skip_hw"}, {"tc-policy": "skip_hw", ADDED: "tc-policy"}, False),
        (BY_HAND, {}, BY_HAND, False),
        (BY_HAND, {"hardware_offload": True}, BY_HAND, False),
        (BY_HAND, {"state": "absent", "hardware_offload": True}, BY_HAND, False),
        (BY_HAND, {"hardware_offload": False}, {"tc-policy": "skip_sw"}, True),
        (BY_HAND, {"tc_policy": "none"}, {"hw-offload": "true", "tc-policy": "none", ADDED: "tc-policy"}, True),
        (
            {"hw-offload": "true"},
            {"tc_policy": "none"},
            {"hw-offload": "true", "tc-policy": "none", ADDED: "tc-policy"},
            False,
        ),
        (BY_ROLE, {"hardware_offload": True}, {"hw-offload": "true", ADDED: "hw-offload"}, True),
        (BY_ROLE, {"hardware_offload": False, "tc_policy": "skip_hw"}, {}, True),
        (BY_ROLE, {}, {}, True),
        (BY_ROLE, {"state": "absent", "hardware_offload": True}, {}, True),
        (BY_ROLE, {"dpdk_config": {"hw-offload": True}}, {"hw-offload": "true"}, True),
    ],
)
def test_change(before: dict[str, str], settings: dict[str, Any], after: dict[str, str], restart: bool) -> None:
    change = plan(settings, before)
    written = {key: value for key, value in {**before, **change.other_config}.items() if value is not None}
    assert {key: value for key, value in written.items() if key != RESTART} == after
    assert change.restart == restart
    assert bool(change.differences()) == (before != after)

    interrupted = plan(settings, written)
    assert (interrupted.other_config, interrupted.restart) == ({}, restart)
    assert plan(settings, after).differences() == []


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({"hardware_offload": True, "datapath": "netdev"}, "needs the kernel datapath"),
        ({"hardware_offload": True, "ipsec": True}, "cannot be combined with ovn_ipsec"),
        (
            {"hardware_offload": False, "dpdk_config": {"hw-offload": True}},
            "ovn_controller_dpdk_config also sets hw-offload",
        ),
        ({"tc_policy": "skip"}, "ovn_controller_tc_policy: skip must be one of none, skip_sw, skip_hw"),
    ],
)
def test_refused(settings: dict[str, Any], words: str) -> None:
    (problem,) = problems(settings)
    assert words in problem


def test_accepted() -> None:
    assert not list(problems({"hardware_offload": True, "tc_policy": "skip_hw", "ipsec": True, "datapath": "system"}))
    assert not list(problems({"hardware_offload": False, "tc_policy": "skip_sw", "ipsec": True, "datapath": "netdev"}))
    assert not list(problems({"hardware_offload": None, "datapath": "netdev", "dpdk_config": {"hw-offload": True}}))


def test_policy_without_offload() -> None:
    settings = {"tc_policy": "skip_sw"}
    (warning,) = warnings(settings, plan(settings, {}))
    assert "has no effect" in warning.text
    assert not list(warnings(settings, plan(settings, BY_HAND)))
