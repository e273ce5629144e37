# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A verdict is right or unknown if no path is obvious, a next hop gets the packet, or a backend is offline."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, team
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow
HTTPS = {"direction": "ingress", "protocol": "tcp", "ports": [443]}


def checks(expectations: list[dict[str, Any]], **options: Any) -> list[dict[str, Any]]:
    result = run_module("reachability", {"expectations": expectations, **options}, fails=None, warnings=True)
    assert "checks" in result, result
    return list(result["checks"])


def deny(address: str, port: int) -> dict[str, Any]:
    to = {"addresses": [address]}
    return {"from": "internet", "to": to, "protocol": "tcp", "destination_ports": [port], "expect": "deny"}


def office(port_security: Any) -> dict[str, Any]:
    erp = {"mac": "52:54:00:00:00:40", "address": "192.168.160.100", "groups": ["erp"]}
    return {
        "name": "office",
        "subnets": {"lan": {"cidr": "192.168.160.0/24", "physical": "lan", "dhcp": {"server": "192.168.160.2"}}},
        "workloads": {"erp": {**erp, "port_security": port_security}},
        "security_groups": {"erp": [HTTPS]},
    }


@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
@pytest.mark.parametrize("port_security", [["192.168.160.201"], ["192.168.160.200/30"], False], ids=str)
def test_shared_address_in_a_vlan(port_security: Any, answer_by: str) -> None:
    expectations = [deny("192.168.160.201", 443), deny("192.168.160.201", 22), deny("192.168.160.9", 443)]
    is_open, closed, foreign = checks(expectations, document=office(port_security), answer_by=answer_by)
    assert not is_open["passed"]
    if port_security and answer_by == "packets":
        assert (is_open["delivered_to"], closed["passed"]) == (["erp"], True)
    if port_security:
        assert foreign["verdict"] == "unknown"


@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
def test_address_that_no_router_leads_to(answer_by: str) -> None:
    document = team("shop", uplink={**UPLINK, "chassis": ["gw1"]})
    (check,) = checks([{**deny("172.19.3.9", 80), "expect": "allow"}], document=document, answer_by=answer_by)
    assert (check["verdict"], check["passed"]) == ("unknown", False)


@pytest.fixture(name="site")
def _site(monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp")), list(suites())[-1])
    install(site.release, monkeypatch)
    yield site
    site.stop()
    shutil.rmtree(site.directory)


def apply(site: Site, *networks: dict[str, Any]) -> dict[str, Any]:
    """Store networks, run their workloads on one chassis, and return the options of a module that asks about them."""
    site.add("gw1")
    for bridge in ("br-ex", "br-lan"):
        site.chassis["gw1"].ovs.ctl("add-br", bridge)
    site.chassis["gw1"].ovs.ctl("set", "Open_vSwitch", ".", "external_ids:ovn-bridge-mappings=public:br-ex,lan:br-lan")
    site.settle("hv")
    for network in networks:
        run_module("network", {**Networks(site.nb, site.sb).remotes, **network}, warnings=True)
        for name in network["workloads"]:
            site.plug("gw1", name)
            site.until(name, "up", True)
    site.settle("hv")
    return {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes}


def test_path_to_a_shared_address(site: Site) -> None:
    question = {**apply(site, office(["192.168.160.201"])), "from": "internet", "to": "192.168.160.201"}
    assert run_module("path_info", {**question, "destination_port": 443}, warnings=True)["connects"]
    assert run_module("path_info", {**question, "destination_port": 22}, warnings=True)["cause"]["code"] == "acl"


def test_routed_address_of_another_network(site: Site) -> None:
    uplink = {"network": "public", "gateway": "192.168.250.1/24", "addresses": "198.51.100.8/29", "chassis": ["gw1"]}
    left = team("left", workloads={"client": {}})
    right = team("right", workloads={"server": {"floating_ip": "198.51.100.9", "groups": []}})
    left["uplink"] = {**uplink, "address": "192.168.250.11", "dns": []}
    right["uplink"] = {**uplink, "address": "192.168.250.12", "dns": []}
    remotes = apply(site, left, right)

    ends = {"from": {"workloads": ["client"]}, "to": {"floating_ips": ["server"]}}
    for answer_by in ("packets", "simulation"):
        results = checks([{**ends, "expect": "allow"}, {**ends, "expect": "deny"}], answer_by=answer_by, **remotes)
        assert [result["verdict"] for result in results] == ["unknown", "unknown"]
    result = run_module("path_info", {**remotes, "from": "client", "to": "198.51.100.9"}, warnings=True)
    assert (result["connects"], result["cause"]) == (None, None)


@pytest.mark.parametrize("backends", [["db-1"], ["db-1", "db-2"]], ids=["all", "some"])
def test_proof_covers_an_offline_backend(site: Site, backends: list[str]) -> None:
    workloads = {"db-1": {}, "db-2": {}, "tool": {}}
    shop = team("shop", workloads=workloads, load_balancers={"sql": {"port": 5432, "to": {"workloads": backends}}})
    shop["uplink"] = {**shop["uplink"], "chassis": ["gw1"]}
    run_module("network", {**Networks(site.nb, site.sb).remotes, **shop}, warnings=True)
    site.settle()
    offline = {"where": [["logical_port", "==", "db-1"]], "row": {"status": "offline", "chassis_name": "gw1"}}
    site.sb.transact({"op": "update", "table": "Service_Monitor", **offline})
    nbctl(site, "--wait=sb sync")
    nbctl(site, "--wait=sb sync")

    proofs = [
        {"from": "internet", "to": {"workloads": [name]}, "packets": "any", "expect": "deny"}
        for name in ("db-1", "tool")
    ]
    backend, other = checks(proofs, remotes=site.sb.remotes, nb_remotes=site.nb.remotes)
    assert (backend["verdict"], other["verdict"]) == ("unknown", "proven")
    assert "offline backend" in backend["summary"]


@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
@pytest.mark.parametrize(("allowed", "blocked"), [("db-1", "db-2"), ("db-2", "db-1")])
def test_path_names_the_blocked_backend(site: Site, allowed: str, blocked: str, answer_by: str) -> None:
    shop = team("shop", uplink={}, workloads={"client": {"groups": ["client"]}, "db-1": {}, "db-2": {}})
    shop["subnets"] = {"main": {"cidr": "10.1.0.0/24"}}
    sql = {"port": 5432, "subnet": "main", "to": {"workloads": ["db-1", "db-2"]}, "health_check": False}
    shop["load_balancers"] = {"sql": sql}
    shop["security_groups"] = {"client": [{"direction": "egress", "to": {"workload": allowed}}]}
    question = {"from": "client", "to": "shop/sql", "destination_port": 5432, "answer_by": answer_by}
    result = run_module("path_info", {**apply(site, shop), **question}, warnings=True)
    assert result["summary"][0].endswith("some connections fail.")
    (fault,) = result["faults"]
    assert (fault["code"], result["connects"]) == ("backend_fails", None)
    assert fault["text"].endswith(f"allows tcp 5432 to {blocked}.")
