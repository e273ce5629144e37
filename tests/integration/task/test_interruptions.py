# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of a network whose workloads are bound to a chassis."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module


def shop(subnet: str = "main", cidr: str = "10.1.1.0/24", **changes: Any) -> dict[str, Any]:
    keys = {
        "subnets": {subnet: {"cidr": cidr, "groups": []}},
        "workloads": {"db-1": {"floating_ip": "auto", "groups": []}, "stopped": {}},
    }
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
    workloads = {"db-1": {"subnet": "main", "floating_ip": "auto", "groups": []}}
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


def test_empty_document_removes_a_running_workload(runs: RepositoryRuns) -> None:
    runs.documents["shop"] = {}
    runs.apply("db-1 on gw1: it is removed", protect_running=True)


def test_stricter_link_local_addresses(site: Networks) -> None:
    subnet = {"cidr": ["10.1.1.0/24", "fd00:1::/64"]}
    site.apply(shop(subnets={"main": subnet}))
    site.apply(shop(subnets={"main": {**subnet, "link_local": "eui64"}}), warns="db-1 on gw1: it loses IPv6 unless")


def test_backend_without_egress_rules_keeps_its_uplink(site: Networks) -> None:
    def website(*backends: str) -> dict[str, Any]:
        return shop(
            workloads={"db-1": {"groups": ["db"]}, "stopped": {"groups": ["db"]}},
            security_groups={"db": [{"direction": "ingress"}]},
            load_balancers={"website": {"port": 80, "to": {"workloads": list(backends)}}},
        )

    site.sb.ctl("lsp-bind", "stopped", "gw2")
    run_module("network", {**site.remotes, **website("db-1", "stopped")}, warnings=True)
    result = site.apply(website("stopped"), warns="no longer a backend")
    assert [entry["code"] for entry in result["interruptions"]] == ["backend"]


def test_last_workload_of_the_third_chassis(runs: RepositoryRuns, site: Networks) -> None:
    runs.commit(shop(), team("crm"))
    runs.apply(wait="sb")
    site.sb.ctl("lsp-bind", "crm-1", "elsewhere")
    site.sb.ctl("set", "Port_Binding", "crm-1", "up=true")
    site.nb.ctl("--wait=sb", "sync")
    wait_for(lambda: "uuid" in str(site.sb.rows("HA_Chassis_Group")[0]["ref_chassis"]), "the gateways monitor it")

    runs.commit({"name": "crm", "state": "absent"})
    runs.apply(check=True)
    (warning,) = [text for text in runs.warnings if "stops if either gw1 or gw2 fails" in text]
    assert "shop-to-uplink" in warning


def test_refusal_names_the_chassis_with_a_small_mtu(runs: RepositoryRuns, site: Networks) -> None:
    site.sb.ctl("set", "Chassis", "elsewhere", 'other_config:ovn-cms-options="northbound.ovn:underlay_mtu=1400"')
    runs.commit(shop())
    runs.apply("its MTU drops to 1342", protect_running=True)
    assert "the tunnels of elsewhere leave only 1342" in str(runs.warnings)
    assert runs.repeated == ["mtu_lowered"]


def test_answer_names_the_rule_of_a_peer_that_loses_its_group(runs: RepositoryRuns) -> None:
    rules = {"db": [{"direction": "ingress", "from": {"group": "shop/db"}}]}
    peers = {"crm": {"cidr": "10.1.0.0/24"}}
    runs.commit(shop(peers=peers), team("crm", security_groups=rules, peers={"shop": {"cidr": "10.1.1.0/24"}}))
    runs.apply()
    runs.commit(shop(peers=peers, security_groups={"sql": []}))
    runs.apply(check=True)
    assert "peer_group_missing" in runs.repeated
