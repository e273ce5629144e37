# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of a network whose workloads are bound to a chassis."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import DEFAULTS, RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module


def shop(subnet: str = "main", cidr: str = "10.1.1.0/24", **changes: Any) -> dict[str, Any]:
    keys = {"subnets": {subnet: {"cidr": cidr}}, "workloads": {"db-1": {"floating_ip": "auto"}, "stopped": {}}}
    return team("shop", **{**keys, **changes})


RENAMED = shop(workloads={"pg-1": {"was": "db-1", "floating_ip": "auto"}})
LINE = (
    "db-1 on gw1: its port becomes pg-1, so it is offline until you attach it again. To avoid this, add `port: db-1`."
)


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb, directory: Path) -> Iterator[Networks]:
    add_site(sb)
    daemon = northd(directory, nb, sb)
    site = Networks(nb, sb)
    site.apply(shop(wait="sb"))
    sb.ctl("lsp-bind", "db-1", "gw1")
    yield site
    daemon.stop()


@pytest.fixture(name="runs")
def _runs(site: Networks, directory: Path) -> RepositoryRuns:
    return RepositoryRuns(site.nb, site.sb, directory)


def test_module_warns_or_refuses(site: Networks) -> None:
    (interruption,) = site.apply(RENAMED, check=True, warns=LINE)["interruptions"]
    assert (interruption["workload"], interruption["code"]) == ("db-1", "port")

    guarded = {**RENAMED, "protect_running": True, "allow_interruptions": ["stopped"]}
    for check in (True, False):
        assert LINE in run_module("network", {**site.remotes, **guarded}, check=check, fails="would_interrupt")["msg"]
    assert site.apply({**guarded, "allow_interruptions": ["db-1"]}, warns=LINE)["changed"]


def test_apply_and_undo_say_it(runs: RepositoryRuns) -> None:
    runs.commit(shop(subnets={"main": {"cidr": "10.1.1.0/24", "gateway": "10.1.1.254"}}))
    runs.apply("-e ovn_allow_interruptions=shop/db-1", protect_running="true", check=True)
    answer = runs.apply(protect_running=True, allow_interruptions="shop/db-1")
    assert "db-1 on gw1: its gateway 10.1.1.1 disappears" in str(answer.lines)
    assert "db-1 on gw1: its gateway 10.1.1.254 disappears" in str(runs.undo("shop").lines)


def test_workload_that_starts_during_the_run(runs: RepositoryRuns, site: Networks) -> None:
    runs.commit(shop(workloads={"db-1": {"floating_ip": "auto"}}))
    runs.before_write = lambda: site.sb.ctl("lsp-bind", "stopped", "gw2")
    assert runs.apply("stopped on gw2: it is removed", protect_running=True).lines[0] == "Nothing was changed."


def test_needed_workload_must_stay_bound(runs: RepositoryRuns, site: Networks) -> None:
    runs.test_options = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "answer_by": "simulation"}
    runs.commit(shop(workloads={"pg-1": {"was": "db-1"}, "stopped": {}}))
    expectation = {"from": {"workloads": ["stopped"]}, "to": {"workloads": ["pg-1"]}, "expect": "allow"}
    runs.apply("The expectations need db-1", expectations=[expectation], wait="sb")
    answer = runs.apply(expectations=[expectation], wait="sb", allow_interruptions="all")
    assert "The tests assumed that these ports will be attached: stopped" in answer.lines


def test_subnet_keeps_its_gateway_and_switch(site: Networks) -> None:
    switch = site.nb.row("Logical_Switch", ["name", "==", "shop-main"])["_uuid"]
    for definition in (shop(cidr="10.1.0.0/23"), shop("apps", "10.1.0.0/16")):
        result = site.apply({**definition, "protect_running": True})
        assert not [line for line in result["changes"] if "Logical_" in line]
        assert not site.apply(definition)["changed"]
    assert site.nb.row("Logical_Switch", ["name", "==", "shop-apps"])["_uuid"] == switch
    assert site.nb.row("Logical_Router_Port", ["name", "==", "shop-to-apps"])["networks"] == "10.1.1.1/16"

    assert site.undo("shop")["interruptions"] == []
    assert site.nb.row("Logical_Switch", ["name", "==", "shop-main"])["_uuid"] == switch


def test_prefix_that_goes_to_another_subnet(site: Networks) -> None:
    site.apply(shop(cidr="10.1.0.0/23"))
    subnets = {"main": {"cidr": "10.1.1.0/24"}, "new": {"cidr": "10.1.0.0/24"}}
    workloads = {"db-1": {"subnet": "main", "floating_ip": "auto"}}
    site.apply(shop(subnets=subnets, workloads=workloads), warns="it looks for 10.1.0.0/24 in its own subnet")


def test_forward_moves_to_another_running_workload(site: Networks) -> None:
    site.sb.ctl("lsp-bind", "stopped", "gw2")
    ssh = {"forward": {2222: 22}}
    site.apply(shop(workloads={"db-1": {"floating_ip": "auto", **ssh}, "stopped": {}}))
    site.apply(shop(workloads={"db-1": {"floating_ip": "auto"}, "stopped": ssh}), warns="leads to another workload")


def test_recipe_for_a_new_name(runs: RepositoryRuns, site: Networks) -> None:
    addresses = site.apply(shop(cidr="10.1.0.0/23"))["addresses"]
    store = {**shop(cidr="10.1.0.0/23"), "name": "market"}
    runs.commit({"name": "shop", "state": "absent"}, {**store, "addresses": addresses})
    runs.apply()
    assert site.apply(store, check=True)["addresses"] == addresses


def test_recipe_for_a_new_provider_range(site: Networks) -> None:
    inside = site.apply(shop())["addresses"]["workloads"]
    uplink = {**UPLINK, "gateway": "203.0.113.1/24", "addresses": "203.0.113.10-203.0.113.99"}
    workloads = {"db-1": {"floating_ip": "203.0.113.11"}, "stopped": {}}
    site.apply(
        shop(uplink={**uplink, "address": "203.0.113.10"}, workloads=workloads), warns="loses the public address"
    )
    unpinned = site.apply(shop(uplink=uplink))
    assert (unpinned["changed"], unpinned["addresses"]["workloads"]) == (False, inside)


@pytest.mark.parametrize(
    ("edit", "answering", "words"),
    [
        ({"gateway": "192.0.2.253/24"}, ["old"], "the change was rolled back"),
        ({"network": "pubilc"}, ["old"], "the change was rolled back"),
        ({"vlan": 20}, ["old", "new"], "192.0.2.254 in VLAN 20 of public answers"),
        ({"vlan": 20}, [], "neither does the old one"),
        ({"vlan": 20}, None, "could not be tested"),
    ],
)
def test_verdicts_of_probes(
    runs: RepositoryRuns, site: Networks, edit: dict[str, Any], answering: Any, words: str
) -> None:
    """The demo scenario sends the real probes."""
    runs.commit(shop(uplink={**UPLINK, **edit}))
    assert "Not tested in this run: the next hop" in str(runs.apply(check=True).lines)
    run = ApplyRun(runs.site(["shop"]), replace(DEFAULTS, wait="sb"))
    first_step = {"lines": run.answer().lines, "pending": run.pending}

    replies = {}
    for age in () if answering is None else ("old", "new"):
        query = HopQuery(**run.pending["uplinks"][0][age])
        macs = ["02:00:00:00:00:01"] if age in answering else []
        replies[query.key] = {"macs": macs, "interfaces": ["eth1"] if query.network == "public" else []}
    answer = run.answer_after_probes(first_step, [{"observed": {"uplinks": {"replies": replies}}}])

    assert words in str(answer.lines)
    differs = run_module("network", {**site.remotes, **shop()}, check=True, warnings=True)["changed"]
    assert differs is not bool(answer.failure)


def test_answer_names_what_was_not_probed(runs: RepositoryRuns) -> None:
    for vlan in (20, 21):
        lab = {"name": "lab", "subnets": {"lan": {"cidr": "10.9.0.0/24", "physical": "storage", "vlan": vlan}}}
        runs.commit(lab, shop(uplink={**UPLINK, "vlan": vlan}))
        lines = runs.apply(wait="sb", probe_uplinks=False).lines
    assert "Not tested in the physical network: the subnet lan of lab." in lines
    assert "Not tested in this run: the next hop 192.0.2.254 in VLAN 21 of public for shop." in lines
