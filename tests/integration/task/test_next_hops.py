# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The apply playbook probes new next hops before it writes. The demo scenario sends the real probes."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.hop_probes import probes
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import RunAnswer
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns

OLD = "public 0 192.0.2.254"


@pytest.fixture(name="runs")
def _runs(nb: Ovsdb, sb: Ovsdb, directory: Path) -> RepositoryRuns:
    add_site(sb)
    runs = RepositoryRuns(nb, sb, directory)
    runs.commit(team("shop"))
    runs.apply()
    return runs


def probed(
    runs: RepositoryRuns, nb: Ovsdb, answering: list[str], check: bool = False, needs_router: bool = False
) -> RunAnswer:
    """Run apply with chassis at which some next hops answer, if need be only the requests of a router."""
    stamp = nb.stamp()
    run = ApplyRun(runs.site(sorted(runs.documents), check=check))
    run.answer()
    assert nb.stamp() == stamp
    assert run.pending

    results = []
    for probe in probes(run.pending.planned.next_hops, ["gw1", "gw2", "elsewhere"], {}, check):
        replies = {}
        for query in (HopQuery(**fields) for fields in probe["queries"]):
            answers = query.key in answering and (bool(query.router_ip) or not needs_router)
            replies[query.key] = {
                "macs": ["02:00:00:00:00:01"] if answers else [],
                "interfaces": ["eth1"] if query.network in ("public", "storage") else [],
                "asked_as_router": bool(query.router_ip) and (needs_router or not answers),
            }
        results.append({"observed": {"uplinks": {"replies": replies}}})
    answer = run.answer_after_probes(run.pending, results)
    assert (nb.stamp() == stamp) is bool(answer.failure or check)
    return answer


@pytest.mark.parametrize("check", [False, True])
@pytest.mark.parametrize("edit", [{"gateway": "192.0.2.253/24"}, {"network": "pubilc"}, {"vlan": 20}], ids=str)
def test_working_uplink_is_not_cut(runs: RepositoryRuns, nb: Ovsdb, edit: dict[str, Any], check: bool) -> None:
    runs.commit(team("shop", uplink={**UPLINK, **edit}))
    answer = probed(runs, nb, [OLD], check)
    assert answer.failure
    assert "does not answer, but 192.0.2.254 in public does" in str(answer.lines)


def test_new_next_hop_answers(runs: RepositoryRuns, nb: Ovsdb) -> None:
    runs.commit(team("shop", uplink={**UPLINK, "vlan": 20}))
    lines = probed(runs, nb, [OLD, "public 20 192.0.2.254"]).lines
    assert "These next hops answer: 192.0.2.254 in VLAN 20 of public for shop." in lines


def test_check_does_not_announce_the_router_elsewhere(runs: RepositoryRuns, nb: Ovsdb) -> None:
    runs.commit(team("shop", uplink={**UPLINK, "vlan": 20}))
    lines = probed(runs, nb, [OLD, "public 20 192.0.2.254"], check=True, needs_router=True).lines
    assert "Not tested in this run: the next hop 192.0.2.254 in VLAN 20 of public for shop." in lines


EDGE = {
    "logical_switches": [
        {"name": "public", "ports": [{"name": "edge-in", "type": "router", "options": {"router-port": "edge-out"}}]}
    ],
    "logical_routers": [
        {
            "name": "edge",
            "ports": [{"name": "edge-out", "mac": "02:00:00:00:00:09", "networks": ["192.0.2.200/24"]}],
            "static_routes": [{"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.245"}],
        }
    ],
}


@pytest.mark.parametrize(
    ("document", "hop"),
    [
        (team("lab", uplink={**UPLINK, "gateway": "192.0.2.245/24"}), "192.0.2.245 in public"),
        (
            {"name": "lab", "subnets": {"lan": {"cidr": "10.9.0.0/24", "physical": "storage", "vlan": 20}}},
            "10.9.0.1 in VLAN 20 of storage",
        ),
        (EDGE, "192.0.2.245 in public"),
    ],
    ids=["uplink", "physical subnet", "route"],
)
def test_silent_next_hop_of_a_new_owner(runs: RepositoryRuns, nb: Ovsdb, document: dict[str, Any], hop: str) -> None:
    runs.documents["lab"] = document
    assert f"Not tested in this run: the next hop {hop} for lab." in runs.apply(check=True).lines
    assert not probed(runs, nb, [OLD]).failure
    assert f"the next hop {hop} does not answer" in str(runs.warnings)
