# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expectations, traces and previews for peers, refusals and copies, without a site."""

from __future__ import annotations

import json
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.failures.gateway_services import GatewayServices
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_gateways
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Options = dict[str, Any]
NEWEST = list(suites())[-1]
HUB: Options = {
    "name": "hub",
    "subnets": {"data": {"cidr": ["10.9.1.0/24", "fd00:9::/64"]}, "admin": {"cidr": "10.9.2.0/24"}},
    "workloads": {"pg-[1:2]": {"subnet": "data", "groups": ["pg"]}, "backup": {"subnet": "admin"}},
    "load_balancers": {"sql": {"port": 5432, "subnet": "data", "to": {"group": "pg"}, "health_check": False}},
    "security_groups": {"pg": [{"direction": "ingress", "protocol": "tcp", "from": {"group": "red/web"}}]},
    "peers": {
        "red": {"cidr": ["10.1.0.0/16", "fd00:1::/48"], "subnets": ["data"]},
        "blue": {"cidr": "10.2.0.0/16", "subnets": ["data"]},
    },
}


def copy(name: str, number: int, **changes: Any) -> Options:
    """Return a network with a subnet for the hub, and one that each copy has."""
    refusal = {"direction": "egress", "action": "reject", "protocol": "tcp", "ports": [22], "to": "10.9.0.0/16"}
    refusal["family"] = "ipv4"
    return {
        "name": name,
        "port_prefix": f"{name}-",
        "uplink": UPLINK,
        "subnets": {
            "front": {"cidr": [f"10.{number}.0.0/24", f"fd00:{number}::/64"]},
            "range": {"cidr": "10.100.0.0/24"},
        },
        "workloads": {
            "www": {"subnet": "front", "groups": ["web"]},
            "vpn": {"subnet": "front", "routes": [f"172.16.{number}.0/24"], "groups": []},
            "target-1": {"subnet": "range", "address": "10.100.0.5", "floating_ip": name == "blue", "groups": []},
        },
        "security_groups": {"web": [{"direction": "egress"}, refusal]},
        "peers": {"hub": {"cidr": ["10.0.0.0/8", "fd00:9::/48"], "subnets": ["front"], "load_balancers": ["sql"]}},
        **changes,
    }


def expect(what: str, sender: str, to: str | Options, port: int = 5432, **more: Any) -> Options:
    return {
        "expect": what,
        "from": sender if sender == "internet" else {"workloads": [sender]},
        "to": {"workloads": [to]} if isinstance(to, str) else to,
        "protocol": "tcp",
        "destination_ports": [port],
        **more,
    }


def check(networks: list[Options], answer_by: str, met: list[Options], unmet: dict[str, Options]) -> None:
    """Test some expectations. The key of each one that is not met is a part of its summary."""
    first, *earlier, last = networks
    task = {
        "document": first,
        "with_earlier": [{"document": network} for network in earlier],
        "with": last,
        "answer_by": answer_by,
        "expectations": [*met, *unmet.values()],
    }
    result = run_module("reachability", task, fails=UNMET)
    assert [failure["expectation"] - len(met) for failure in result["failures"]] == [*range(len(unmet))], result["msg"]
    for words, failure in zip(unmet, result["failures"]):
        assert words in failure["summary"]


@pytest.fixture(autouse=True)
def _programs(monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)


@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
@pytest.mark.slow
def test_linked_peers(answer_by: str) -> None:
    met = [
        expect("allow", "red/www", "hub/pg-[1:2]"),
        expect("allow", "red/www", {"groups": ["hub/pg"]}, ip_version=6),
        expect("allow", "red/www", {"load_balancers": ["hub/sql"]}),
        expect("allow", "red/target-1", {"addresses": ["172.16.1.7"]}),
        expect("deny", "blue/www", "pg-1"),
        expect("deny", "red/vpn", "blue/vpn", ip_version=4),
        expect("deny", "blue/vpn", "red/target-1"),
        expect("deny", "internet", {"workloads": ["red/target-1", "pg-1"]}),
    ]
    unmet = {
        "what both networks list, and peers.red of hub does not": expect("allow", "red/www", "backup"),
        "what both networks list, and peers.hub of red does not": expect("allow", "red/target-1", "pg-1"),
        'rule "tcp 22 (IPv4) to 10.9.0.0/16" of group red/web rejects it': (expect("allow", "red/www", "pg-1", 22)),
        "red/www to pg-1: delivered to pg-1": expect("deny", "red/www", "pg-1"),
        "internet to red/target-1: dropped: its address is behind NAT": expect("allow", "internet", "red/target-1"),
    }
    check([HUB, copy("red", 1), copy("blue", 2)], answer_by, met, unmet)


@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
@pytest.mark.slow
def test_peer_that_waits(answer_by: str) -> None:
    alone = {**HUB, "peers": {}, "security_groups": {"pg": [{"direction": "ingress"}]}}
    met = [expect("deny", "www", "pg-1"), expect("deny", "www", {"load_balancers": ["sql"]})]
    unmet = {
        "red waits for hub": expect("allow", "www", {"load_balancers": ["sql"]}),
        "backup to vpn: dropped: red waits for hub": expect("allow", "backup", "vpn"),
    }
    check([alone, copy("red", 1)], answer_by, met, unmet)


def test_reset_after_the_handshake_stays_with_its_connection() -> None:
    """The ACL sees the backend of a load balancer only in the later packets. Their sequence numbers are higher."""
    match = "inport == @ci_sg_jobs && ip4.dst == 10.2.0.20"
    acl = {"direction": "from-lport", "priority": 2000, "action": "reject", "match": match}
    network = {
        "name": "ci",
        "subnets": {"main": {"cidr": "10.1.0.0/24"}, "data": {"cidr": "10.2.0.0/24"}},
        "workloads": {
            "job": {"subnet": "main", "groups": ["jobs"]},
            "db": {"subnet": "data", "address": "10.2.0.20"},
            "mirror": {"subnet": "data"},
        },
        "load_balancers": {"sql": {"port": 5432, "subnet": "data", "to": {"workloads": ["db"]}, "health_check": False}},
        "security_groups": {"jobs": [{"direction": "egress"}]},
        "document": {"port_groups": [{"name": "ci_sg_jobs", "acls": [acl]}]},
    }
    to_mirror = {**expect("allow", "job", "mirror"), "destination_ports": ["1-8"]}
    expectations = [expect("allow", "job", {"load_balancers": ["sql"]}), to_mirror]
    task = {"document": network, "answer_by": "packets", "expectations": expectations}
    result = run_module("reachability", task, fails=UNMET)
    assert [failure["to"] for failure in result["failures"]] == ["sql"], result["msg"]
    assert "the packets after it were rejected. The ACL from-lport 2000" in result["failures"][0]["summary"]


def test_renewal_of_a_lease_by_the_name_of_a_workload() -> None:
    renewal = {"from": "red/www", "to": "10.1.0.1", "protocol": "udp", "source_port": 68, "destination_port": 67}
    traced = run_module("trace_info", {"document": copy("red", 1), "answer_by": "simulation", **renewal})
    assert (traced["packet"]["inport"], traced["verdict"], traced["answer"]) == ("red-www", "answered", "dhcp")


@pytest.mark.slow
def test_preview_of_the_second_side() -> None:
    """The group of the peer is missing at first, so OVN ignores the rule that names it."""

    def side(name: str, number: int, peer: str, rule: Options) -> Options:
        return {
            "name": name,
            "subnets": {"main": {"cidr": f"10.{number}.0.0/24"}},
            "workloads": {f"{name}-1": {"groups": ["all"]}},
            "security_groups": {"all": [{"direction": "egress"}, {"direction": "ingress", "protocol": "tcp", **rule}]},
            "peers": {peer: {"cidr": "10.0.0.0/8"}},
        }

    def preview(before: Options, after: Options) -> list[str]:
        task = {"base_document": before, "with_earlier": [{"document": crm}], "document": after}
        return sorted(line.partition(":")[0] for line in run_module("topology_preview", task)["summary"])

    crm = side("crm", 1, "store", {"ports": [5432], "from": {"group": "store/all"}})
    store = side("store", 2, "crm", {"ports": [80]})
    assert preview({}, store) == ["opens crm-1 -> store-1, tcp 80", "opens store-1 -> crm-1, tcp 5432"]
    assert preview(store, {**store, "peers": {}}) == [
        "closes crm-1 -> store-1, tcp 80",
        "closes store-1 -> crm-1, tcp 5432",
    ]
    renamed = {
        **store,
        "workloads": {"store-1": {"groups": ["old"]}},
        "security_groups": {"old": store["security_groups"]["all"]},
    }
    assert preview(renamed, store) == ["opens store-1 -> crm-1, tcp 5432"]


def test_gateway_serves_no_workload_of_a_peer(directory: Path) -> None:
    site = Site(directory, NEWEST)
    try:
        add_gateways(site.sb, "gw1")
        for network in (HUB, copy("red", 1), copy("blue", 2)):
            run_module("network", {**Networks(site.nb, site.sb).remotes, **network, "wait": "sb"}, warnings=True)
        with (
            closing(site.nb.client()) as northbound,
            closing(site.sb.client()) as southbound,
        ):
            homes = dict.fromkeys(["backup", "red-target-1", "blue-target-1"], "hv1")
            services = GatewayServices(northbound, southbound, Network(southbound, northbound), homes, ["gw1"]).find()
    finally:
        site.stop()
    assert sorted((service.router, service.kind, service.workloads) for service in services) == [
        ("blue", "floating_ip", ("blue-target-1",)),
        ("blue", "outbound", ("blue-target-1",)),
        ("red", "outbound", ("red-target-1",)),
    ]


def test_neighbors_do_not_depend_on_their_router(tmp_path: Path) -> None:
    """The router also forwards packets between them, but a preview must not call their connection unknown."""
    secured = "02:00:00:00:00:11 10.1.0.11"
    ports = [
        {"name": "secured", "addresses": [secured], "port_security": [secured]},
        {"name": "open", "addresses": ["02:00:00:00:00:12 10.1.0.12"]},
        {"name": "up", "type": "router", "addresses": ["router"], "options": {"router-port": "down"}},
    ]
    router = {"name": "edge", "ports": [{"name": "down", "mac": "02:00:00:00:00:01", "networks": ["10.1.0.1/24"]}]}
    base = tmp_path / "base.json"
    base.write_text(json.dumps({"logical_switches": [{"name": "web", "ports": ports}], "logical_routers": [router]}))
    disabled = {"logical_routers": [{"name": "edge", "enabled": False}]}
    assert run_module("topology_preview", {"base": str(base), "document": disabled})["summary"] == []
