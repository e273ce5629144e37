# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who can reach a workload: `path_info` without a sender, and expectations with `expect: only`."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow
EGRESS = {"direction": "egress"}


def admit(port, source=None):
    rule = {"direction": "ingress", "protocol": "tcp", "ports": [port]}
    return {**rule, "from": source} if source else rule


SHOP = {
    "name": "shop",
    "uplink": UPLINK,
    "subnets": {"main": {"cidr": "10.1.0.0/24"}},
    "peers": {"monitoring": {"cidr": "10.9.0.0/24"}},
    "workloads": {
        "web-[1:2]": {"groups": ["web"]},
        "db": {"groups": ["db"], "forward": {"2222": 22}},
        "cache": {"groups": ["cache"], "address": "10.1.0.50"},
        "vault": {"groups": ["vault"]},
    },
    "load_balancers": {"www": {"port": 443, "to": {"group": "web", "port": 8443}}},
    "security_groups": {
        "web": [admit(8443), EGRESS],
        "db": [admit(5432, {"group": "web"}), admit(9100, "10.9.0.0/24"), admit(22, "198.51.100.0/24")],
        "cache": [admit(6379, "10.1.0.200")],
        "vault": [],
    },
}
MONITORING = team(
    "monitoring",
    subnets={"main": {"cidr": "10.9.0.0/24"}},
    workloads={"probe": {"groups": []}},
    peers={"shop": {"cidr": "10.1.0.0/24"}},
)


@pytest.fixture(name="site", scope="module")
def _site(tmp_path_factory):
    site = Site(tmp_path_factory.mktemp("senders"), list(suites())[-1])
    add_site(site.sb)
    for network in (SHOP, MONITORING, team("other")):
        run_module("network", {**Networks(site.nb, site.sb).remotes, **network, "wait": "sb"}, warnings=True)
    yield site
    site.stop()


@pytest.fixture(name="remotes")
def _remotes(site, monkeypatch):
    install(site.release, monkeypatch)
    return {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes}


def senders(remotes, to, **options):
    return run_module("path_info", {**remotes, "to": to, **options}, warnings=True)


def test_each_kind_of_sender(remotes):
    result = senders(remotes, "db")
    certain = [line for line in result["senders"] if not line["unknown_because"]]
    assert [(line["kind"], line["from"] or line["addresses"], line["ports"], line["way"]) for line in certain] == [
        ("internet", ["198.51.100.0/24"], ["2222"], "forward"),
        ("peer", ["probe"], ["9100"], "direct"),
        ("workloads", ["group web"], ["5432"], "direct"),
    ]
    assert all("db" in line["rule"] for line in certain)
    assert result["complete"]
    assert result["summary"][-1].split(None, 1) == ["Proven", "Nobody else can."]


@pytest.mark.nightly
def test_one_port(remotes):
    assert {tuple(line["ports"]) for line in senders(remotes, "db", destination_port=5432)["senders"]} == {("5432",)}


@pytest.mark.nightly
def test_nobody(remotes):
    result = senders(remotes, "vault")
    assert (result["senders"], result["summary"][-1].split(None, 1)) == ([], ["Proven", "Nobody can."])


def test_load_balancer(remotes):
    lines = senders(remotes, "shop/www")["senders"]
    assert {(line["way"], line["through"], *line["ports"]) for line in lines} == {("load balancer", "www", "443")}
    assert "internet" in {line["kind"] for line in lines}


@pytest.mark.nightly
def test_sender_without_port_security_can_forge_an_address(site, remotes):
    assert not any("web-1" in line["logical_ports"] for line in senders(remotes, "cache")["senders"])
    security = site.nb.row("Logical_Switch_Port", ["name", "==", "web-1"])["port_security"]
    site.nb.ctl("--wait=sb", "lsp-set-port-security", "web-1")
    try:
        (line,) = senders(remotes, "cache", destination_port=6379)["senders"]
    finally:
        site.nb.ctl("--wait=sb", "lsp-set-port-security", "web-1", security)
    assert line["logical_ports"] == ["web-1"]
    assert "source address that belongs to another host" in line["unknown_because"]


@pytest.mark.parametrize(
    ("options", "words"),
    [({"to": "nothing"}, "nothing"), ({"to": "203.0.113.9"}, "outside OVN"), ({"source": "10.1.0.9"}, "one sender")],
)
def test_wrong_question(remotes, options, words):
    run_module("path_info", {**remotes, "to": "db", **options}, fails=words)


WEB = {"groups": ["web"]}
ALL_SENDERS = {**WEB, "workloads": ["probe"], "addresses": ["198.51.100.0/24"]}
SQL = {"protocol": "tcp", "destination_ports": [5432]}


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("expectation", "verdict", "words"),
    [
        ({"from": ALL_SENDERS}, "proven", "nobody else"),
        ({"from": WEB, **SQL}, "proven", "nobody else"),
        ({"from": {**ALL_SENDERS, "workloads": []}}, "failed", "peer monitoring: probe -> tcp 9100"),
        ({"from": {**ALL_SENDERS, "addresses": ["198.51.100.0/25"]}}, "failed", "198.51.100.128/25"),
        ({"from": {"workloads": ["web-1"]}, **SQL}, "failed", "web-2 -> tcp 5432"),
        ({"from": WEB, "to": {"load_balancers": ["www"]}}, "failed", "internet -> tcp 443, load balancer www"),
    ],
)
def test_nobody_but_these(remotes, expectation, verdict, words):
    expectations = [{"to": {"groups": ["shop/db"]}, "expect": "only", **expectation}]
    (check,) = run_module("reachability", {**remotes, "expectations": expectations}, fails=None, warnings=True)[
        "checks"
    ]
    assert (check["verdict"], check["passed"]) == (verdict, verdict == "proven"), check["summary"]
    assert words in check["summary"]
