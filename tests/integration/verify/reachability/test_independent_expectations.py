# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An expectation has the same answer alone, together with others, and in any order."""

from __future__ import annotations

import random
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.integration.verify.reachability.test_reachability_by_packets import (
    NEWEST,
    ROUTER,
    acl,
    expect,
)
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Result = dict[str, Any]
A, B, DB, WORLD = ({"ports": [name]} for name in ("a", "b", "db", "world"))
NETWORK = {
    "logical_switches": [
        {
            "name": "lab",
            "ports": [
                {"name": "a", "addresses": ["02:00:00:00:01:11 10.1.0.11"]},
                {"name": "b", "addresses": ["02:00:00:00:01:12 10.1.0.12", "unknown"]},
                {"name": "vip", "type": "virtual", "options": {"virtual-ip": "10.1.0.50", "virtual-parents": "a,b"}},
                {"name": "lab-r", **ROUTER, "options": {"router-port": "r-lab"}},
            ],
        },
        {
            "name": "data",
            "acls": [acl("tcp.dst == 22 && ip4.src == 10.1.0.0/24", "drop"), acl("tcp.dst == 23", "reject")],
            "ports": [
                {"name": "db", "addresses": ["02:00:00:00:02:11 10.2.0.11"]},
                {"name": "data-r", **ROUTER, "options": {"router-port": "r-data"}},
            ],
        },
        {
            "name": "public",
            "ports": [
                {"name": "world", "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "public"}},
                {"name": "public-r", **ROUTER, "options": {"router-port": "r-public"}},
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "r",
            "ports": [
                {"name": "r-lab", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
                {"name": "r-data", "mac": "02:00:00:00:02:01", "networks": ["10.2.0.1/24"]},
                {"name": "r-public", "mac": "02:00:00:00:03:01", "networks": ["192.0.2.1/24"]},
            ],
            "static_routes": [
                {"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254"},
                {"ip_prefix": "172.16.0.0/16", "nexthop": "10.1.0.50"},
            ],
        }
    ],
}
EXPECTATIONS = {
    "closed port": expect("deny", A, "db", 22),
    "rejected port": expect("deny", A, "db", 23),
    "open port": expect("allow", A, "db", 80),
    "from the address of a receiver": expect("deny", A, "198.51.100.9", 80, source="10.2.0.11"),
    "to an unused address": expect("deny", A, "10.2.0.99"),
    "from this address": expect("allow", DB, "a", source="10.2.0.99"),
    "to an unlisted address": expect("allow", DB, "10.1.0.77"),
    "from it at each port": expect("allow", {"ports": ["a", "b"]}, "db", source="10.1.0.77"),
    "to a virtual port": expect("allow", DB, "10.1.0.50"),
    "from its other parent": expect("allow", B, "db", source="10.1.0.50"),
    "through a virtual port": expect("allow", DB, "172.16.0.1"),
    "to a physical host": expect("allow", A, "192.0.2.7"),
    "from this host": expect("allow", WORLD, "a", source="192.0.2.7", source_mac="02:00:00:00:99:07"),
    "from another MAC address": expect("allow", A, "db", source_mac="02:00:00:00:99:08"),
}


@pytest.fixture(autouse=True)
def _install(monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)


def answers(names: list[str], answer_by: str = "packets") -> dict[str, list[tuple[bool, str, str]]]:
    """Return the answers of one task, by the name of the expectation."""
    options = {
        "document": NETWORK,
        "executable": ovn_trace(NEWEST),
        "answer_by": answer_by,
        "expectations": [{"name": name, **EXPECTATIONS[name]} for name in names],
    }
    result = run_module("reachability", options, fails=None, warnings=True)
    assert "checks" in result, result["msg"]
    by_name: dict[str, list[tuple[bool, str, str]]] = {name: [] for name in names}
    for check in result["checks"]:
        by_name[check["name"]].append((check["passed"], check["verdict"], check["summary"]))
    return by_name


@pytest.mark.slow
def test_source_only_applies_to_its_expectation() -> None:
    names = ["to an unused address", "from this address", "from it at each port", "through a virtual port"]
    for checks in answers(names).values():
        for passed, _verdict, summary in checks:
            assert passed, summary


@pytest.mark.nightly
@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
def test_alone_together_and_in_another_order(answer_by: str) -> None:
    names = list(EXPECTATIONS)
    alone = {name: answers([name], answer_by)[name] for name in names}
    shuffled = random.Random(1).sample(names, len(names))
    for order in (names, names[::-1], shuffled):
        assert answers(order, answer_by) == alone
