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


@pytest.mark.nightly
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
def test_deny_covers_an_offline_backend(site: Site, backends: list[str]) -> None:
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

    packet = {"from": "internet", "protocol": "tcp", "destination_ports": [5432], "expect": "deny"}
    packets = [{**packet, "to": {"workloads": [name]}} for name in ("db-1", "tool")]
    packets.append({"from": "internet", "to": {"load_balancers": ["sql"]}, "expect": "deny"})
    for answer_by in ("packets", "simulation"):
        results = checks(packets, remotes=site.sb.remotes, nb_remotes=site.nb.remotes, answer_by=answer_by)
        assert [result["passed"] for result in results] == [False, True, False]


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


FAR = ["198.0.0.0/8", "203.0.0.0/8"]  # they have the addresses that stand for the internet


def behind_a_gateway(way: str, *rules: dict[str, Any]) -> dict[str, Any]:
    """Return a network whose workload `srv` has the workload `fw` as its next hop."""
    network = team("shop", uplink={**UPLINK, "chassis": ["gw1"]})
    network["security_groups"] = {"srv": [*rules]}
    network["subnets"] = {"main": {"cidr": "10.1.0.0/24"}, "inner": {"cidr": "10.2.0.0/24"}}
    network["workloads"] = {"srv": {"subnet": "inner", "groups": ["srv"]}}
    if way == "gateway":
        network["subnets"]["inner"].update(isolated=True, gateway="10.2.0.2")
        network["workloads"]["fw"] = {"subnet": "inner", "address": "10.2.0.2", "port_security": False}
    else:
        network["workloads"]["fw"] = {"subnet": "main", "routes": FAR}
    return network


@pytest.mark.nightly
@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
@pytest.mark.parametrize("way", ["gateway", "route"])
def test_internet_behind_a_workload(way: str, answer_by: str) -> None:
    ends = {"from": {"workloads": ["srv"]}, "to": "internet"}
    both = [{**ends, "expect": "allow"}, {**ends, "packets": "any", "expect": "deny"}]
    outward = {"direction": "egress", "to": FAR}
    allow, proof = checks(both, document=behind_a_gateway(way, outward), answer_by=answer_by)
    assert (allow["verdict"], proof["verdict"]) == ("unknown", "unknown")
    assert "the request goes to fw" in allow["summary"]
    assert "fw gets packets for the internet" in proof["summary"]

    only_ssh = {"direction": "egress", "protocol": "tcp", "ports": [22], "to": {"workload": "fw"}}
    allow, proof = checks(both, document=behind_a_gateway(way, only_ssh), answer_by=answer_by)
    assert (allow["verdict"], proof["verdict"]) == ("dropped", "proven")


def test_simulation_between_two_networks_falls_back_to_a_proof(site: Site) -> None:
    uplink = {**UPLINK, "chassis": ["gw1"]}
    prod = team("prod", uplink=uplink, workloads={"db": {"subnet": "data", "groups": ["db"]}})
    prod["subnets"] = {"main": {"cidr": "10.10.1.0/24"}, "data": {"cidr": "10.10.3.0/24", "outside": "none"}}
    prod["security_groups"] = {"db": [{**HTTPS, "ports": [5432], "from": {"group": "db"}}]}
    shop = team("shop", uplink=uplink, workloads={"web": {"floating_ip": "auto", "groups": ["web"]}})
    shop["security_groups"] = {"web": [HTTPS]}
    remotes = apply(site, prod, shop, team("staging", uplink=uplink, workloads={"app": {}}))

    def denied(workload: str, port: int) -> dict[str, Any]:
        return {**deny("", port), "from": {"workloads": ["app"]}, "to": {"workloads": [workload]}}

    results = checks([denied("db", 5432), denied("web", 22), denied("web", 443)], answer_by="simulation", **remotes)
    assert [result["passed"] for result in results] == [True, True, False]


def test_path_between_networks_has_no_duplicate_address(site: Site) -> None:
    uplink = {**UPLINK, "chassis": ["gw1"]}
    right = team("right", uplink=uplink, workloads={"server": {"floating_ip": "auto", "groups": []}})
    remotes = apply(site, team("left", uplink=uplink, workloads={"client": {}}), right)
    address = site.nb.row("NAT", ["type", "==", "dnat_and_snat"])["external_ip"]
    learn(site, "left-to-uplink", address, site.nb.row("Logical_Router_Port", ["name", "==", "right-to-uplink"])["mac"])
    result = run_module("path_info", {**remotes, "from": "client", "to": address}, warnings=True)
    assert (result["connects"], result["faults"]) == (True, [])


def learn(site: Site, router_port: str, address: str, mac: str) -> None:
    datapath = site.sb.row("Port_Binding", ["logical_port", "==", router_port])["datapath"]
    row = {"logical_port": router_port, "ip": address, "mac": mac, "datapath": datapath}
    site.sb.transact({"op": "insert", "table": "MAC_Binding", "row": row})


@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
@pytest.mark.parametrize("mac", ["52:54:00:00:00:01", "52:54:00:00:00:99"], ids=["of the old workload", "of nobody"])
def test_path_names_a_stale_mac_binding(site: Site, mac: str, answer_by: str) -> None:
    workloads = {
        "old": {"subnet": "a", "mac": "52:54:00:00:00:01"},
        "new": {"subnet": "a", "port_security": ["10.61.0.100"]},
        "client": {"subnet": "b"},
    }
    subnets = {"a": {"cidr": "10.61.0.0/24"}, "b": {"cidr": "10.62.0.0/24"}}
    remotes = apply(site, {"name": "shop", "subnets": subnets, "workloads": workloads})
    learn(site, "shop-to-a", "10.61.0.100", mac)
    question = {**remotes, "from": "client", "to": "10.61.0.100", "answer_by": answer_by}
    result = run_module("path_info", question, warnings=True)
    assert (result["cause"]["code"], result["faults"]) == ("stale_mac", [])
    assert site.sb.row("MAC_Binding", ["mac", "==", mac])["_uuid"][1] in " ".join(result["summary"])


@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
def test_path_reports_a_missing_localnet_port_before_a_mac_binding(site: Site, answer_by: str) -> None:
    remotes = apply(site, team("shop", uplink={**UPLINK, "chassis": ["gw1"]}, workloads={"web": {}}))
    learn(site, "shop-to-uplink", UPLINK["gateway"].partition("/")[0], "52:54:00:00:00:99")
    nbctl(site, "lsp-del " + site.nb.row("Logical_Switch_Port", ["type", "==", "localnet"])["name"])
    question = {**remotes, "from": "web", "to": "internet", "answer_by": answer_by}
    result = run_module("path_info", question, warnings=True)
    assert result["cause"]["code"] == "no_neighbor"
    assert "localnet" in result["cause"]["remedy"]


@pytest.mark.parametrize("answer_by", ["packets", "simulation"])
@pytest.mark.parametrize("shared", ["10.61.0.100", "10.61.0.100/30"])
def test_path_does_not_report_a_shared_address_as_unused(site: Site, shared: str, answer_by: str) -> None:
    member = {"subnet": "a", "port_security": [shared]}
    workloads = {"first": member, "second": member, "client": {"subnet": "b"}}
    subnets = {"a": {"cidr": "10.61.0.0/24"}, "b": {"cidr": "10.62.0.0/24"}}
    remotes = apply(site, {"name": "shop", "subnets": subnets, "workloads": workloads})
    question = {**remotes, "from": "client", "answer_by": answer_by}
    result = run_module("path_info", {**question, "to": "10.61.0.100"}, warnings=True)
    assert not result["cause"], result["summary"]
    assert result["connects"] is not False, result["summary"]
    unused = run_module("path_info", {**question, "to": "10.61.0.200"}, warnings=True)
    assert unused["cause"]["code"] == "no_neighbor"


def test_backup_of_an_older_release(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    old = Site(tmp_path, next(iter(suites())))
    try:
        shop = team("shop", uplink={**UPLINK, "chassis": ["gw1", "gw2"]}, workloads={"web": {}})
        run_module("network", {**Networks(old.nb, old.sb).remotes, **shop, "wait": "sb"}, warnings=True)
        backup = shutil.copy(old.nb.file, tmp_path / "backup.db")
    finally:
        old.stop()
    stored = backup.read_bytes()
    install(list(suites())[-1], monkeypatch)
    expectation = {"from": {"workloads": ["web"]}, "to": "internet", "expect": "allow"}
    (check,) = checks([expectation], src=str(backup), answer_by="packets")
    assert (check["passed"], check["answered_by"]) == (True, "packets")
    assert backup.read_bytes() == stored
