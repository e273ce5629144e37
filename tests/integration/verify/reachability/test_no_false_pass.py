# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Paths that the simulation cannot follow, and addresses that a test must not overlook."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import team
from ansible_collections.northbound.ovn.tests.support.runner import run_module

pytestmark = pytest.mark.slow
SUBNETS = {"jobs": {"cidr": "10.1.0.0/24"}, "data": {"cidr": "10.2.0.0/24"}}
DENIES_DB = [{"direction": "egress"}, {"direction": "egress", "action": "drop", "to": {"workload": "db"}}]
TO_DB = {"to": {"workloads": ["db"]}, "expect": "deny"}
TO_SQL = {"to": {"load_balancers": ["sql"]}, "expect": "allow"}
SQL = {"port": 5432, "to": {"workloads": ["db"]}}


def shop(rules: list[Any], **db: Any) -> dict[str, Any]:
    workloads = {"job": {"subnet": "jobs", "groups": ["jobs"]}, "db": {"subnet": "data", **db}}
    return team("shop", subnets=SUBNETS, workloads=workloads, security_groups={"jobs": rules})


def check(document: dict[str, Any], expectation: dict[str, Any], **options: Any) -> dict[str, Any]:
    expectations = [{"from": {"workloads": ["job"]}, **expectation}]
    options = {"document": document, "expectations": expectations, "answer_by": "simulation", **options}
    return dict(run_module("reachability", options, fails=None, warnings=True)["checks"][0])


def test_deny_covers_a_shared_range() -> None:
    result = check(shop(DENIES_DB, address="10.2.0.5", port_security=["10.2.0.224/28"]), TO_DB)
    assert (result["passed"], result["sent_to"]) == (False, "10.2.0.225")


@pytest.mark.parametrize(("neighbor", "verdict"), [({}, "proven"), ({"port_security": False}, "unknown")])
def test_proof_of_an_egress_deny_rule(neighbor: dict[str, Any], verdict: str) -> None:
    """A neighbor without port security could announce a multicast MAC address."""
    document = {**shop(DENIES_DB), "uplink": {}}
    document["workloads"]["neighbor"] = {"subnet": "data", **neighbor}
    assert check(document, {**TO_DB, "packets": "any"})["verdict"] == verdict


def test_stateless_client() -> None:
    document = shop([{"direction": direction, "stateful": False} for direction in ("ingress", "egress")])
    document["load_balancers"] = {"sql": {**SQL, "subnet": "data"}}
    assert check(document, TO_SQL)["verdict"] == "unknown"


def test_client_in_a_physical_subnet() -> None:
    lan = {"cidr": "192.0.2.0/24", "physical": "public", "addresses": "192.0.2.150-192.0.2.160"}
    document = {**shop([{"direction": "egress"}]), "subnets": {**SUBNETS, "jobs": lan}, "load_balancers": {"sql": SQL}}
    assert check(document, TO_SQL)["verdict"] == "unknown"


def test_closed_load_balancer_of_a_neighbor() -> None:
    closed = team("crm", workloads={"db": {"groups": ["db"]}}, load_balancers={"sql": SQL})
    assert not check(closed, TO_SQL, **{"with": team("shop", workloads={"job": {}})})["passed"]


def opens(protocol: str, port: int, **db: Any) -> dict[str, Any]:
    """Return a network whose database answers no ping, and has one open port."""
    document = shop([{"direction": "egress"}], groups=["db"], **db)
    document["security_groups"]["db"] = [{"direction": "ingress", "protocol": protocol, "ports": [port]}]
    return document


@pytest.mark.parametrize(
    ("ends", "protocol"),
    [
        ({}, "tcp"),
        ({}, "udp"),
        ({"from": {"switches": ["shop-jobs"]}, "to": {"ports": ["db"]}}, "sctp"),
        ({"to": {"addresses": ["10.2.0.5"]}}, "tcp"),
        ({"from": "internet"}, "tcp"),
        ({"from": "internet", "to": {"floating_ips": ["db"]}}, "udp"),
    ],
)
def test_deny_without_a_protocol_finds_an_open_port(ends: dict[str, Any], protocol: str) -> None:
    document = opens(protocol, 5432, address="10.2.0.5", floating_ip="auto")
    result = check(document, {**TO_DB, **ends})
    assert (result["passed"], result["protocol"], result["destination_port"]) == (False, protocol, 5432)
    assert f" at {protocol} 5432" in result["summary"]
    assert check(document, {**TO_DB, **ends, "protocol": "icmp"})["passed"]


def test_deny_without_a_protocol_finds_a_forwarded_port() -> None:
    document = opens("tcp", 22, forward={2222: 22})
    result = check(document, {**TO_DB, "from": "internet"}, answer_by="packets")
    assert (result["passed"], result["sent_to_port"]) == (False, 2222)


def test_deny_without_a_protocol_finds_a_port_to_the_internet() -> None:
    result = check(shop([{"direction": "egress", "protocol": "udp", "ports": [123]}]), {**TO_DB, "to": "internet"})
    assert (result["passed"], result["title"]) == (False, "job to internet udp/123")


def test_deny_without_a_protocol_ignores_what_is_open_to_others() -> None:
    document = opens("tcp", 5432, floating_ip="auto")
    document["security_groups"]["db"][0]["from"] = "198.51.100.0/24"
    assert check(document, TO_DB)["passed"]
    assert check(document, {**TO_DB, "from": "internet"})["passed"]
    assert not check(document, {**TO_DB, "from": "internet", "source": "198.51.100.7"})["passed"]


def test_deny_between_ports_covers_ipv6() -> None:
    document = shop([{"direction": "egress", "family": "ipv6"}])
    document["subnets"] = {
        "jobs": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]},
        "data": {"cidr": ["10.2.0.0/24", "fd00:2::/64"]},
    }
    ports = {"from": {"ports": ["job"]}, "to": {"ports": ["db"]}, "protocol": "icmp", "expect": "deny"}
    result = check(document, ports)
    assert not result["passed"]
    assert "db (IPv6)" in result["summary"]
    assert check(document, {**ports, "ip_version": 4})["passed"]
