# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module topology_preview: what a packet could do under an assumption hides no change."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.integration.verify.preview.test_topology_preview import preview
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.samples.preview_networks import FLOATING, FREE, Document, network

OLDEST, *_BETWEEN, NEWEST = suites()
GATEWAY = ["gateway router", "port security"]


def lines(before: Document, after: Document, release: str = NEWEST) -> list[str]:
    result = preview(release, after, base_document=before, exact=True)
    return [line.partition(":")[0] for line in result["summary"]]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("unchanged", "old", "new", "expected"),
    [
        pytest.param(GATEWAY, [], ["free address"], ["opens a, b2, world -> b1, tcp 80"], id="free"),
        pytest.param(
            GATEWAY,
            ["free address"],
            [],
            ["closes a, b2, world -> b1, tcp 80"],
            id="removed",
            marks=pytest.mark.nightly,
        ),
        pytest.param(
            GATEWAY,
            [],
            ["reserved address"],
            ["opens a, b2, world -> b1, tcp 22", "closes a, world -> b2, tcp 22"],
            id="reserved",
        ),
        pytest.param(
            [*GATEWAY, "route to itself"],
            [],
            ["forward"],
            ["opens b, ends, world -> a1, ip"],
            id="forward",
            marks=pytest.mark.nightly,
        ),
        pytest.param([], [], ["switch balancer"], ["opens a -> a2, tcp 80"], id="neighbor"),
        pytest.param(["allow replies"], ["drop ssh"], [], ["opens a, b, world -> ends, tcp 22"], id="replies"),
        pytest.param([], ["drop by group"], [], ["opens a1 -> ends, tcp 80"], id="local drop"),
        pytest.param(
            ["drop ssh", "port security"],
            ["allow by group"],
            ["allow by address"],
            ["opens a1 -> ends, tcp 22"],
            id="local allow",
            marks=pytest.mark.nightly,
        ),
    ],
)
def test_change(unchanged: list[str], old: list[str], new: list[str], expected: list[str]) -> None:
    assert lines(network(unchanged + old), network(unchanged + new)) == expected


@pytest.mark.slow
def test_detour_through_the_router() -> None:
    """An ACL keeps a1 from its neighbors, but only a policy from reaching them through the router."""
    after = network(["drop by port", "port security"])
    before = network(["drop by port", "port security"])
    policy = {"priority": 1, "match": 'inport == "r-a" && ip4.dst == 10.1.0.0/24', "action": "drop"}
    before["logical_routers"][0]["policies"] = [policy]
    assert lines(before, after) == ["opens a1 -> ends, tcp 80"]


@pytest.mark.slow
def test_internal_load_balancer_of_a_network_definition() -> None:
    before = {
        "name": "shop",
        "subnets": {"web": {"cidr": "10.1.0.0/24"}, "db": {"cidr": "10.2.0.0/24"}},
        "workloads": {"web-1": {"subnet": "web"}, "db-1": {"subnet": "db"}},
    }
    after = {**before, "load_balancers": {"sql": {"port": 5432, "subnet": "db", "to": {"workloads": ["db-1"]}}}}
    result = preview(NEWEST, after, base_document=before, owner=None, prune=None)
    assert result["summary"] == ["opens web-1 -> db-1, tcp 5432: Load_Balancer shop-sql"]


@pytest.mark.slow
@pytest.mark.parametrize("release", [OLDEST, NEWEST])
def test_floating_ip_of_a_virtual_port(release: str) -> None:
    """Only the parent receives its packets, although the router has to learn the MAC address."""
    virtual = {
        "name": "vip",
        "type": "virtual",
        "addresses": [f"02:00:00:00:00:64 {FREE}"],
        "options": {"virtual-ip": FREE, "virtual-parents": "b1"},
    }
    before, after = network([]), network([])
    for document in (before, after):
        document["logical_switches"][1]["ports"].append(virtual)
    after["logical_routers"][0]["nat"] = [{"type": "dnat_and_snat", "external_ip": FLOATING, "logical_ip": FREE}]
    opened, moved = lines(before, after, release)
    assert opened.endswith("world -> b1, ip")
    assert moved.startswith("moves")
