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
    (interruption,) = site.apply({**RENAMED, "protect_running": False}, check=True, warns=LINE)["interruptions"]
    assert (interruption["workload"], interruption["code"]) == ("db-1", "port")

    guarded = {**RENAMED, "allow_interruptions": ["stopped"]}
    for check in (True, False):
        assert LINE in run_module("network", {**site.remotes, **guarded}, check=check, fails="would_interrupt")["msg"]
    assert site.apply({**guarded, "allow_interruptions": ["db-1"]}, warns=LINE)["changed"]


def test_apply_and_undo_say_it(runs: RepositoryRuns) -> None:
    runs.commit(shop(subnets={"main": {"cidr": "10.1.1.0/24", "gateway": "10.1.1.254"}}))
    runs.apply("-e ovn_allow_interruptions=shop/db-1", check=True)
    answer = runs.apply(allow_interruptions="shop/db-1")
    assert "db-1 on gw1: its gateway 10.1.1.1 disappears" in str(answer.lines)
    runs.undo("shop", fails="-e ovn_allow_interruptions=shop/db-1")
    answer = runs.undo("shop", allow_interruptions="shop/db-1")
    assert "db-1 on gw1: its gateway 10.1.1.254 disappears" in str(answer.lines)


def test_workload_that_starts_during_the_run(runs: RepositoryRuns, site: Networks) -> None:
    runs.commit(shop(workloads={"db-1": {"floating_ip": "auto"}}))
    runs.before_write = lambda: site.sb.ctl("lsp-bind", "stopped", "gw2")
    assert runs.apply("stopped on gw2: it is removed").lines[0] == "Nothing was changed."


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
        result = site.apply(definition)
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
    site.refused(shop(subnets=subnets, workloads=workloads), "it looks for 10.1.0.0/24 in its own subnet")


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
        shop(uplink={**uplink, "address": "203.0.113.10"}, workloads=workloads, allow_interruptions="db-1"),
        warns="loses the public address",
    )
    unpinned = site.apply(shop(uplink=uplink))
    assert (unpinned["changed"], unpinned["addresses"]["workloads"]) == (False, inside)


def test_empty_document_removes_a_running_workload(runs: RepositoryRuns) -> None:
    runs.documents["shop"] = {}
    runs.apply("db-1 on gw1: it is removed", prune_limit="1000")
    runs.apply(prune_limit="100%")


def test_stricter_link_local_addresses(site: Networks) -> None:
    subnet = {"cidr": ["10.1.1.0/24", "fd00:1::/64"]}
    site.apply(shop(subnets={"main": subnet}))
    site.refused(shop(subnets={"main": {**subnet, "link_local": "eui64"}}), "db-1 on gw1: it loses IPv6 unless")


def test_backend_without_egress_rules_keeps_its_uplink(site: Networks) -> None:
    def website(*backends: str) -> dict[str, Any]:
        return shop(
            workloads={"db-1": {"groups": ["db"]}, "stopped": {"groups": ["db"]}},
            security_groups={"db": [{"direction": "ingress"}]},
            load_balancers={"website": {"port": 80, "to": {"workloads": list(backends)}}},
        )

    site.sb.ctl("lsp-bind", "stopped", "gw2")
    run_module("network", {**site.remotes, **website("db-1", "stopped"), "protect_running": False}, warnings=True)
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


def test_chassis_with_a_small_mtu_stops_no_run(runs: RepositoryRuns, site: Networks) -> None:
    site.sb.ctl("set", "Chassis", "elsewhere", 'other_config:ovn-cms-options="northbound.ovn:underlay_mtu=1400"')
    runs.commit(shop())
    assert "its MTU drops to 1342" in str(runs.apply().lines)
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


CLOSED = {"groups": []}
PUBLIC = {**CLOSED, "floating_ip": "192.0.2.50"}
PINNED = {"mac": "02:00:00:00:00:11", "address": "10.1.1.11"}
SHARED = {"port_security": ["10.1.1.100"]}
# The edit of two running workloads, and whether it needs a confirmation.
EDITS = {
    "floating IP removed": ({"db-1": PUBLIC}, {"db-1": {}}, True),
    "floating IP moved": ({"db-1": PUBLIC}, {"stopped": PUBLIC}, False),
    "floating IP moved to a new workload": ({"db-1": PUBLIC}, {"new": PUBLIC}, True),
    "shared address removed": ({"db-1": SHARED}, {}, True),
    "shared address moved": ({"db-1": SHARED}, {"stopped": SHARED}, False),
    "forward removed": ({"db-1": {"forward": {2222: 22}}}, {}, True),
    "forward to another port": ({"db-1": {"forward": {2222: 22}}}, {"db-1": {"forward": {2222: 23}}}, False),
}


@pytest.mark.parametrize(("before", "after", "is_guarded"), EDITS.values(), ids=EDITS)
def test_only_lasting_harm_is_guarded(site: Networks, before: dict, after: dict, is_guarded: bool) -> None:
    def task(workloads: dict[str, Any]) -> dict[str, Any]:
        return {**site.remotes, **shop(workloads={"db-1": {}, "stopped": {}, **workloads})}

    run_module("network", {**task(before), "protect_running": False}, warnings=True)
    site.sb.ctl("lsp-bind", "stopped", "gw2")
    result = run_module("network", task(after), fails="would_interrupt" if is_guarded else "", warnings=True)
    assert "db-1 on gw1: " in str(result)


def test_edits_of_the_whole_network(site: Networks) -> None:
    behind_nat = {"workloads": {"db-1": {}}}
    run_module("network", {**site.remotes, **shop(**behind_nat), "protect_running": False}, warnings=True)
    site.apply(shop(**behind_nat, uplink={**UPLINK, "address": "192.0.2.77"}), warns="loses the public address")
    site.refused(shop(**behind_nat, subnets={"main": {"cidr": "10.1.1.0/24", "outside": "none"}}), "shop/db-1")
    site.refused(shop(**behind_nat, subnets={"main": {"cidr": "10.1.1.0/24", "mtu": 1300}}), "its MTU drops")
    site.refused({"name": "shop", "subnets": {}, "prune_limit": "100%"}, "it is removed")
    site.apply({"name": "shop", "state": "absent"}, warns="it is removed")


def test_rules_interrupt_nothing(site: Networks) -> None:
    def closed(direction: str) -> dict[str, Any]:
        return shop(workloads={"db-1": {"groups": ["db"]}}, security_groups={"db": [{"direction": direction}]})

    run_module("network", {**site.remotes, **closed("egress"), "protect_running": False}, warnings=True)
    assert run_module("network", {**site.remotes, **closed("ingress")}, warnings=True)["interruptions"] == []


def test_unchanged_task_is_never_stopped(site: Networks) -> None:
    site.nb.ctl("lsp-set-addresses", "db-1", "02:00:00:00:00:99 10.1.1.99")
    (mac, _address) = site.apply(shop(workloads={"db-1": PINNED}, protect_running=False), warns="db-1")["interruptions"]
    assert mac["guarded"]
    site.nb.ctl("lsp-set-addresses", "db-1", "02:00:00:00:00:99 10.1.1.99")
    site.apply(shop(workloads={"db-1": PINNED}), warns="its MAC address becomes")


def document(port: dict[str, Any] | None, gateway: str = "10.9.0.1/24", vlan: int | None = 5) -> dict[str, Any]:
    ports = [{"name": "lan-edge", "type": "router", "addresses": ["router"], "options": {"router-port": "edge-lan"}}]
    if port is not None:
        ports.append({"name": "vm", "addresses": ["02:00:00:00:00:01 10.9.0.2"], **port})
    if vlan:
        localnet = {"name": "wire", "type": "localnet", "addresses": ["unknown"], "tag_request": vlan}
        ports.append({**localnet, "options": {"network_name": "public"}})
    router = {"name": "edge", "ports": [{"name": "edge-lan", "mac": "02:00:00:00:01:01", "networks": [gateway]}]}
    return {"logical_switches": [{"name": "lan", "ports": ports}], "logical_routers": [router]}


DOCUMENT_EDITS = {
    "its port is removed": document(None),
    "it loses the MAC address": document({"addresses": ["02:00:00:00:00:02 10.9.0.2"]}),
    "it loses the address 10.9.0.2": document({"addresses": ["02:00:00:00:00:01 10.9.0.3"]}),
    "its port security no longer permits 10.9.0.2": document({"port_security": ["02:00:00:00:00:01 10.9.0.20"]}),
    "only gw2 may run it": document({"options": {"requested-chassis": "gw2"}}),
    "its gateway 10.9.0.1 disappears": document({}, gateway="10.9.0.254/24"),
    "it is disconnected from VLAN 5": document({}, vlan=None),
}


def test_documents_are_guarded(site: Networks) -> None:
    task = {**site.remotes, "owner": "lab", "exact": True, "wait": "sb"}
    run_module("topology", {**task, "document": document({})}, warnings=True)
    for edit in DOCUMENT_EDITS.values():
        run_module("topology", {**task, "document": edit}, check=True, warnings=True)

    site.sb.ctl("lsp-bind", "vm", "gw1")
    for words, edit in DOCUMENT_EDITS.items():
        assert (
            f"vm on gw1: {words}" in run_module("topology", {**task, "document": edit}, fails="would_interrupt")["msg"]
        )
    for harmless in (
        {"enabled": False},
        {"port_security": ["02:00:00:00:00:01 10.9.0.2"]},
        {"options": {"requested-chassis": "gw1,gw2"}},
        {"addresses": ["02:00:00:00:00:01 10.9.0.2 10.9.0.3"]},
    ):
        edit = document(harmless, gateway="10.9.0.1/16")
        assert "interruptions" not in run_module("topology", {**task, "document": edit}, check=True, warnings=True)
    emptied = run_module("topology", {**task, "document": {}, "prune_limit": "100%"}, warnings=True)
    assert [entry["guarded"] for entry in emptied["interruptions"]] == [False]
