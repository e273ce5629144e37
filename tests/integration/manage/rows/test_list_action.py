# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks that add or remove single entries of a list."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.support.concurrent_runs import run_concurrently
from ansible_collections.northbound.ovn.tests.support.steps import Step

ADD = {"list_action": "add"}
REMOVE = {"list_action": "remove"}
VIP = "10.9.0.1:80"
RUNS = 20


def test_port_group(bench):
    bench.both("ls-add web", "lsp-add web a", "lsp-add web b", "lsp-add web c")
    group = {"name": "servers"}
    steps = [
        Step({**group, "ports": ["a"], **REMOVE}, changed=False),
        Step({**group, "ports": ["a"], **ADD}, "pg-add servers a"),
        Step({**group, "ports": ["c", "b"], **ADD}, "pg-set-ports servers a b c", row={"ports": ["a", "b", "c"]}),
        Step({**group, "ports": [], **ADD}, changed=False),
        Step({**group, "ports": [], **REMOVE}, changed=False),
        Step({**group, "ports": ["b", "deleted"], **REMOVE}, "pg-set-ports servers a c", row={"ports": ["a", "c"]}),
    ]
    bench.run("port_group", steps)
    uuid = bench.db.row("Logical_Switch_Port", ["name", "==", "a"])["_uuid"][1]
    assert bench.module("port_group", {**group, "ports": [uuid], **REMOVE})["row"]["ports"] == ["c"]
    bench.refused("port_group", {**group, "ports": ["deleted"], **ADD}, "deleted", code="not_found")


@pytest.mark.parametrize("action", [ADD, REMOVE])
def test_state_absent_is_refused(bench, action):
    bench.both("pg-add servers")
    bench.refused("port_group", {"name": "servers", "ports": ["a"], "state": "absent", **action}, "omit state")


def test_address_set(bench):
    bench.both("""create Address_Set name=admins addresses='"2001:DB8::1"'""")
    admins = {"name": "admins"}
    steps = [
        Step({**admins, "addresses": ["2001:db8:0::1"], **ADD}, changed=False),
        Step({**admins, "addresses": ["2001:db8::2"], **ADD}, row={"addresses": ["2001:DB8::1", "2001:db8::2"]}),
        Step({**admins, "addresses": ["2001:db8::1"], **REMOVE}, row={"addresses": ["2001:db8::2"]}),
    ]
    bench.run("address_set", steps)
    bench.refused("address_set", {**admins, "addresses": ["10.0.0.1"], **ADD}, "cannot contain both")
    bench.refused("address_set", {**admins, "addresses": ["10.0.0.300"], **REMOVE}, "10.0.0.300")


def test_switches_and_routers_of_a_load_balancer(bench):
    bench.both("ls-add web", "ls-add app", "lr-add edge", f"lb-add www {VIP} 10.1.0.11:80", "ls-lb-add web www")
    www = {"name": "www"}
    steps = [
        Step(
            {**www, "switches": ["app"], "routers": ["edge"], **ADD},
            ("ls-lb-add app www", "lr-lb-add edge www"),
            row={"switches": ["app", "web"], "routers": ["edge"]},
        ),
        Step({**www, "switches": ["web", "deleted"], **REMOVE}, "ls-lb-del web www", row={"switches": ["app"]}),
    ]
    bench.run("load_balancer", steps)


def test_backends(bench):
    def step(backends, action, after, **more):
        return Step({"name": "www", "vips": {VIP: backends}, **action}, row={"vips": after}, **more)

    steps = [
        step("10.1.0.12:80", ADD, {VIP: "10.1.0.12:80"}),
        step(["10.1.0.11:80", "10.1.0.12:80"], ADD, {VIP: "10.1.0.12:80,10.1.0.11:80"}),
        step("10.1.0.12:80", REMOVE, {VIP: "10.1.0.11:80"}),
        step("10.1.0.11:80", REMOVE, {VIP: ""}),
        step(None, REMOVE, {}),
        step("10.1.0.11:80", REMOVE, {}, changed=False),
    ]
    bench.run("load_balancer", steps)


def test_addresses_of_a_dns_record(bench):
    def step(address, action, after):
        return Step({"name": "zone", "records": {"www.example.org": address}, **action}, row={"records": after})

    steps = [
        step("10.1.0.11", ADD, {"www.example.org": "10.1.0.11"}),
        step("10.1.0.12", ADD, {"www.example.org": "10.1.0.11 10.1.0.12"}),
        step("10.1.0.11", REMOVE, {"www.example.org": "10.1.0.12"}),
        step("10.1.0.12", REMOVE, {}),
    ]
    bench.run("dns", steps)


def test_inline_rows(bench):
    bench.both("ha-chassis-group-add gateways", "ha-chassis-group-add-chassis gateways h1 30")
    group = {"name": "gateways"}
    steps = [
        Step(
            {**group, "ha_chassis": [{"chassis_name": "h2", "priority": 20}], **ADD},
            "ha-chassis-group-add-chassis gateways h2 20",
        ),
        Step(
            {**group, "ha_chassis": [{"chassis_name": "h2", "priority": 40}], **ADD},
            "ha-chassis-group-add-chassis gateways h2 40",
        ),
        Step(
            {**group, "ha_chassis": [{"chassis_name": "h1"}], **REMOVE}, "ha-chassis-group-remove-chassis gateways h1"
        ),
    ]
    bench.run("ha_chassis_group", steps)


def test_inline_rows_without_identity(bench):
    bench.module("meter", {"name": "slow", "unit": "pktps", "bands": [{"rate": 10, "burst_size": 5}]})
    result = bench.run("meter", [Step({"name": "slow", "bands": [{"rate": 20}], **ADD})])
    assert sorted((band["rate"], band["burst_size"]) for band in result["row"]["bands"]) == [(10, 5), (20, 0)]
    result = bench.run("meter", [Step({"name": "slow", "bands": [{"rate": 10}], **REMOVE})])
    assert [band["rate"] for band in result["row"]["bands"]] == [20]
    bench.refused("meter", {"name": "slow", "bands": [{"rate": 20}], **REMOVE}, "at least 1")


def test_the_complete_list_is_checked(bench):
    bench.both(
        "lr-add edge", "lrp-add edge up 02:00:00:00:00:01 10.0.0.1/24", "lr-policy-add edge 5 ip4 reroute 10.0.0.2"
    )
    policy = {"router": "edge", "priority": 5, "match": "ip4", "nexthops": ["10.0.0.2"]}
    bench.refused("logical_router_policy", {**policy, **REMOVE}, "required for the action reroute")


def test_row_module(bench):
    bench.both("ls-add web", "lsp-add web a", "lsp-add web b", "pg-add servers a")
    group = {"table": "Port_Group", "where": {"name": "servers"}}
    steps = [
        Step({**group, "columns": {"ports": ["b"]}, **ADD}, "pg-set-ports servers a b"),
        Step({**group, "columns": {"ports": ["a"]}, **REMOVE}, "pg-set-ports servers b"),
    ]
    bench.run("row", steps)


@pytest.mark.nightly
def test_twenty_hosts_at_once(bench):
    switches = [{"name": f"s{number}", "ports": [{"name": f"p{number}"}]} for number in range(RUNS)]
    bench.module("topology", {"document": {"logical_switches": switches}})

    def run(numbers, action):
        common = {"remotes": bench.db.remotes, "name": "web", **action}
        playbooks = [
            [
                ("port_group", {**common, "ports": [f"p{number}"]}),
                ("address_set", {**common, "addresses": [f"10.1.0.{number}"]}),
                ("load_balancer", {**common, "switches": [f"s{number}"], "vips": {VIP: f"10.1.0.{number}:80"}}),
            ]
            for number in numbers
        ]
        return {result["changed"] for results in run_concurrently(playbooks) for result in results}

    def check_members(numbers):
        group, addresses, balancer = (
            bench.module(module, {"name": "web"})["row"] for module in ("port_group", "address_set", "load_balancer")
        )
        assert set(group["ports"]) == {f"p{number}" for number in numbers}
        assert set(addresses["addresses"]) == {f"10.1.0.{number}" for number in numbers}
        assert set(balancer["switches"]) == {f"s{number}" for number in numbers}
        assert set(balancer["vips"][VIP].split(",")) == {f"10.1.0.{number}:80" for number in numbers}

    assert run(range(RUNS), ADD) == {True}
    check_members(range(RUNS))
    assert run(range(RUNS), ADD) == {False}
    assert run(range(2, RUNS), REMOVE) == {True}
    check_members(range(2))
