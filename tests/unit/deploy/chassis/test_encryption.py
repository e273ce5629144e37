# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With ovn_ipsec, a run either leaves the tunnels encrypted or fails, and no change cuts a chassis off."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.encryption import (
    chassis_encryption,
    encryption_plan,
    unblocked_chassis,
)

DOWN = {"item": "c1", "unreachable": True, "msg": "No route to host"}
OFF = {"item": "c2", "row": {"ipsec": False, "options": {}}}
ON = {"item": "c2", "row": {"ipsec": True, "options": {"ipsec_forceencaps": "true"}}}
PREPARED = {"__ovn_ipsec_tunnels": {"failed": False}}
WAITING = {**PREPARED, "__ovn_ipsec_policy": {"waits": True, "has_clear_tunnels": True}}


def plan(ovn_ipsec, readings, hostvars, **site):
    """Return the steps that have hosts, and the refusals."""
    site = {"has_central": True, "has_chassis_group": True, "later_hosts": [], **site}
    planned = encryption_plan(ovn_ipsec, readings, chassis=chassis_encryption(hostvars, hostvars), **site)
    return {step: hosts for step, hosts in planned.items() if hosts and step != "is_wanted"}


def test_one_central_host_turns_it_on_and_the_running_chassis_follow():
    hostvars = {"h1": WAITING, "new": PREPARED, "removed": {"ovn_controller_state": "absent"}}
    assert plan(True, [DOWN, OFF], hostvars) == {"writers": ["c2"], "block": ["h1"]}


def test_no_central_host_answers():
    readings = [DOWN, {"item": "c2", "failed": True, "msg": "no leader"}]
    assert plan(True, readings, {"h1": WAITING}) == {"refusals": ["c1: No route to host", "c2: no leader"]}


@pytest.mark.parametrize("h2", [{}, {"__ovn_ipsec_tunnels": {"failed": True}}])
def test_unprepared_chassis_fails_the_run_unless_encryption_is_on(h2):
    hostvars = {"h1": WAITING, "h2": h2}
    [(step, [refusal])] = plan(True, [OFF], hostvars).items()
    assert (step, "did not prepare h2" in refusal) == ("refusals", True)
    assert plan(True, [ON], hostvars) == {"block": ["h1"]}


def test_early_batch_leaves_its_chassis_unblocked():
    assert plan(True, [OFF], {"h1": WAITING, "h2": {}}, later_hosts=["h2"]) == {}


def test_check_mode_on_a_new_chassis_refuses_nothing():
    assert plan(True, [], {"new": PREPARED, "h2": {}}) == {}


def test_inventory_without_the_groups():
    [refusal] = plan(True, [OFF], {"h1": WAITING}, has_chassis_group=False)["refusals"]
    assert "lacks the ovn_chassis group" in refusal
    [refusal] = plan(True, [], {"h1": WAITING}, has_central=False)["refusals"]
    assert "lacks the ovn_central group" in refusal
    assert plan(True, [ON], {"h1": PREPARED}, has_chassis_group=False) == {}
    assert plan(True, [], {"h1": PREPARED}, has_central=False) == {}


def test_site_that_was_encrypted_by_hand_gets_udp():
    by_hand = {"item": "c2", "row": {"ipsec": True, "options": {}}}
    assert plan(True, [by_hand], {"h1": PREPARED}) == {"writers": ["c2"]}


def test_turning_it_off_unblocks_all_chassis():
    assert plan(False, [ON], {"h1": {}, "h2": {}}) == {"unblock": ["h1", "h2"], "writers": ["c2"]}
    assert plan(False, [OFF], {"h1": {}, "h2": {}}) == {}
    assert unblocked_chassis([{"item": "h1", "changed": True}]) == {"refusals": []}
    assert unblocked_chassis([{**DOWN, "item": "h2"}])["refusals"][0] == "h2: No route to host"


def test_variable_only_on_the_chassis():
    yes, no = {**PREPARED, "ovn_ipsec": "yes"}, {"ovn_ipsec": False}
    assert plan("", [OFF], {"h1": yes, "h2": yes}) == {"writers": ["c2"]}
    assert plan("", [ON], {"h1": no, "h2": no}) == {"unblock": ["h1", "h2"], "writers": ["c2"]}
    assert plan("", [ON], {"h1": no, "h2": {}}) == {}
    [refusal] = plan(False, [ON], {"h1": no, "h2": yes})["refusals"]
    assert "true for h2" in refusal
