# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""deploy skips the roles of hosts only if their comparison has shown that nothing is to do."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.differences import (
    central_differences,
    chassis_differences,
)
from ansible_collections.northbound.ovn.tests.unit.deploy.cluster.test_cluster import DB, addresses, cluster, member

HOSTS = ("c1", "c2", "c3")


def site():
    found = {
        host: {"differences": {}, "new": False, "members": {DB: one}, "northd": "standby", "backed_up": True}
        for host, one in cluster(*HOSTS).items()
    }
    found["c1"]["northd"] = "active"
    found["c1"]["members"][DB]["status"]["role"] = "leader"
    return found


def plan(found, hosts=HOSTS, timer=10000, **options):
    return central_differences(found, {DB: addresses(*hosts)}, "raft", timer, **options)


def test_nothing_to_do():
    assert plan(site()) == {"deploy": False, "firewall": [], "first": False, "notes": []}


def test_missing_backup_starts_the_roles():
    found = {host: {**result, "backed_up": False} for host, result in site().items()}
    assert (plan(found)["deploy"], plan(found)["notes"]) == (True, ["The databases have no backup."])
    assert not plan(found, backup=False)["deploy"]
    found["c2"]["backed_up"] = True
    assert not plan(found)["deploy"]


def test_limited_run_may_lack_the_leader():
    found = plan({"c2": {**site()["c2"], "backed_up": False}})
    assert (found["deploy"], found["notes"]) == (False, ["Neither checked nor changed: c1, c3"])


@pytest.mark.parametrize(
    "other",
    [
        {"differences": None},
        {"differences": {"certificate": ["it expires"]}},
        {"differences": {"central": ["a file differs"]}},
        {"northd": ""},
        {"northd": "paused"},
        {"northd": "active"},
        {"members": {DB: member()}},
        {"members": {DB: member("broken")}},
        {"members": {DB: member("clustered", "c2", HOSTS, failed=True)}},
        {"members": {DB: member("clustered", "c2", HOSTS, running=False, status=None)}},
        {"members": {DB: member("clustered", "c2", HOSTS, cid="other")}},
        {"members": {DB: member("clustered", "c2", (*HOSTS, "c4"))}},
    ],
)
def test_one_host_starts_the_roles(other):
    found = site()
    found["c2"].update(other)
    assert plan(found)["deploy"]


def test_settings_of_the_cluster_start_the_roles():
    assert plan(site(), timer=12000)["deploy"]
    assert plan(site(), hosts=("c1", "c2"))["deploy"]


def test_firewall_needs_no_other_role():
    found = site()
    found["c3"]["differences"] = {"firewall": ["ufw is active"]}
    assert plan(found) == {
        "deploy": False,
        "firewall": ["c3"],
        "first": False,
        "notes": ["c3: ufw is active"],
    }


def test_new_site():
    found = {
        host: {"differences": None, "new": True, "members": {DB: member()}, "northd": "", "backed_up": False}
        for host in HOSTS
    }
    assert plan(found) == {
        "deploy": True,
        "firewall": [],
        "first": True,
        "notes": ["c1, c2, c3: new central hosts"],
    }


def test_many_chassis_give_few_lines():
    new = {
        f"n{number}": {"differences": {"certificate": ["a"], "chassis": ["b", "c"]}, "new": True}
        for number in range(100)
    }
    old = {f"o{number}": {"differences": {"chassis": ["b"]} if number else {}, "new": False} for number in range(100)}
    found = chassis_differences({**new, **old})
    assert (found["certificate"], found["chassis"]) == (list(new), [*new, *list(old)[1:]])
    assert found["notes"][0].endswith("n19 and 80 more: new chassis")
    assert found["notes"][1:] == [*(f"o{number}: b" for number in range(1, 21)), "79 more chassis differ"]
