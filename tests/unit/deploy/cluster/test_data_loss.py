# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans that keep a run from losing the databases."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.backup_copies import copy_directory
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.fencing import fencing_check
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.lost_databases import lost_databases

NB = "OVN_Northbound"
SB = "OVN_Southbound"
DOWN = None


def plan(*chassis: str | None, new: bool = True, backed_up: bool = False, **other: Any) -> dict[str, Any]:
    results = []
    for number, use in enumerate(chassis, 1):
        result = {"unreachable": True} if use is DOWN else {"stdout": use}
        results.append({"item": f"h{number}", **result})
    options = {"empty": [NB, SB], "mode": "raft", "copies": "", "confirmed": False, **other}
    return lost_databases(found={"c1": {"new": new, "backed_up": backed_up}, "h1": {}}, chassis=results, **options)


@pytest.mark.parametrize("chassis", [(), ("new", "new"), ("new", DOWN), ("idle", "new")])
def test_site_without_workloads_starts_empty(chassis: tuple[str | None, ...]) -> None:
    assert plan(*chassis)["refusals"] == []


@pytest.mark.parametrize(
    ("chassis", "reason"),
    [
        (("new", "workloads"), "The workloads on h2 would lose their network."),
        (("new", "idle", DOWN), "h3 could not be checked, and may have workloads."),
        ((DOWN, ""), "h1, h2 could not be checked, and may have workloads."),
    ],
)
def test_workloads_need_a_confirmation(chassis: tuple[str | None, ...], reason: str) -> None:
    assert reason in plan(*chassis)["refusals"]
    assert plan(*chassis, confirmed=True)["refusals"] == []


def test_backups_of_a_removed_site_stop_nothing() -> None:
    assert "There are backups on c1." in plan(new=False, backed_up=True)["refusals"]
    assert plan(backed_up=True)["refusals"] == []


def test_southbound_is_refilled_unless_a_cluster_has_backups() -> None:
    assert plan("workloads", empty=[SB], new=False, backed_up=True)["refusals"]
    assert not plan("workloads", empty=[SB], new=False, backed_up=True, mode="standalone")["refusals"]
    refilled = plan("workloads", "idle", "new", empty=[SB], new=False)
    assert (refilled["refusals"], refilled["clients"]) == ([], ["h1", "h2", "c1"])


def test_copies_on_the_control_node(tmp_path: Path) -> None:
    """Nothing else is left of a site on one machine."""
    assert not plan("new", copies=str(tmp_path))["refusals"]
    (tmp_path / f"{NB}-20260102T030405Z.db.gz").touch()
    assert f"The control node has backups in {tmp_path}." in plan("new", copies=str(tmp_path))["refusals"]
    assert plan("new", copies=str(tmp_path), confirmed=True)["retires_copies"]
    assert not plan("new", copies=str(tmp_path), confirmed=True, empty=[SB])["retires_copies"]


def test_each_site_has_its_own_directory(monkeypatch: pytest.MonkeyPatch) -> None:
    def directory(name: str = "c1", **variables: Any) -> str:
        return copy_directory([name], {name: {"ansible_host": "10.0.0.1", "ovn_address": "10.0.0.1", **variables}})

    sites = [
        directory(),
        directory(ansible_host="../other"),
        directory(ovn_address="10.0.0.2"),
        directory(ansible_port=2222),
        directory(ansible_ssh_common_args="-J west"),
    ]
    assert len(set(sites)) == len(sites)
    assert {Path(site).parent for site in sites} == {Path.home() / ".local/state/northbound.ovn/backups"}
    assert directory("renamed") == directory()
    assert copy_directory(["c1", "c2", "c3"], {}) == ""
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", "/runner")
    assert directory() == ""


@pytest.mark.parametrize(
    ("fencing", "policy", "votes", "is_refused"),
    [("true", "stop", 2, False), ("false", "stop", 3, False), ("false", "stop", 2, True), ("false", "ignore", 3, True)],
)
def test_pair_needs_fencing_or_a_third_vote(fencing: str, policy: str, votes: int, is_refused: bool) -> None:
    options = f'<cluster_options stonith-enabled="{fencing}" no-quorum-policy="{policy}"/>'
    status = f"<pacemaker-result><summary>{options}</summary></pacemaker-result>"
    quorum = f"Votequorum information\n----------------------\nExpected votes:   {votes}\nHighest expected: {votes}\n"
    codes = [warning.code for warning in fencing_check(status, quorum)["warnings"]]
    assert codes == (["pacemaker_without_fencing"] if is_refused else [])
