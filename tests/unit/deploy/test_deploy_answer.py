# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last lines of deploy."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.deploy_answer import deploy_answer

RUN = {
    "hosts": ["c1", "h1"],
    "is_check": False,
    "has_all_steps": True,
    "has_optional_roles": False,
}
FIRST = {"central": {"first": True, "deploy": True}}
NEW_CHASSIS = {"chassis": {"chassis": ["h1"], "notes": ["h1: new chassis"]}}
SINGLE = {"single_gateways": [{"router": "shop", "port": "shop-to-uplink", "chassis": "h0", "available": ["h1"]}]}


def answer(variables, **run):
    return "\n".join(deploy_answer({**RUN, **variables, **run}))


def test_nothing_changed():
    assert answer({}) == "OVN is up to date on c1, h1. Nothing was changed."


@pytest.mark.parametrize("run", [{"has_all_steps": False}, {"has_optional_roles": True}])
def test_roles_without_a_comparison_may_have_changed_something(run):
    assert "Nothing was changed" not in answer({}, **run)


@pytest.mark.parametrize(
    ("variables", "run", "text"),
    [
        (FIRST, {}, "OVN is deployed on c1, h1.\nNext: ansible-playbook"),
        (FIRST, {"is_check": True}, "This was a check"),
        (NEW_CHASSIS, {}, "Before the run:\n  h1: new chassis\n"),
        ({"gateways": SINGLE}, {}, "do not use h1 as a standby: shop."),
        ({"gateways": {"unreachable": True}}, {}, "It is unknown whether"),
        (FIRST, {"failures": {"h1": {"msg": "no eth9"}}}, "Stopped on h1.\nno eth9"),
        ({}, {"failures": {"h1": {}}}, "h1: unreachable, or"),
    ],
)
def test_answer(variables, run, text):
    assert text in answer(variables, **run)


def chassis(name, *options):
    return {"name": name, "cms_options": list(options), "is_remote": False, "is_vtep": False}


def test_other_chassis_of_the_site():
    site = {"single_gateways": [], "chassis": [chassis("h1"), chassis("h3", "northbound.ovn:underlay_mtu=1400")]}
    text = answer({"gateways": site}, chassis_names=["h1"])
    assert "The underlay of h3 has an MTU of only 1400, against 1500 elsewhere." in text
    assert "The site has chassis that the inventory lacks: h3." in text

    site["chassis"][1] = chassis("h3")
    assert "h3" not in answer({"gateways": site}, chassis_names=["h1", "h3"])
