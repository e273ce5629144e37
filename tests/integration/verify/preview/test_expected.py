# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `expected` option accepts exactly the connections that its entries cover."""

from __future__ import annotations

import os
import random
from itertools import product
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import team
from ansible_collections.northbound.ovn.tests.support.runner import run_module

pytestmark = pytest.mark.slow
MEMBERS = {"web": ["web-1", "web-2"], "db": ["db-1"], "ops": ["ops-1", "ops-2"]}
WORKLOADS = {name: {"groups": [group]} for group, names in MEMBERS.items() for name in names}
PORTS = {"22": {22}, "80": {80}, "80-81": {80, 81}, "81-82": {81, 82}, "": {22, 80, 81, 82, 9999}}


def preview(before: dict[str, Any], after: dict[str, Any], expected: list[dict[str, Any]]) -> dict[str, Any]:
    options = {"base_document": before, "document": after, "fail_on": ["opened"], "expected": expected}
    result = run_module("topology_preview", options, fails=None, warnings=True)
    assert "opened" in result, result
    return result


def connections(entries: list[tuple[str, str, str, str]]) -> set[tuple[Any, ...]]:
    single = set()
    for sender, receiver, protocol, ports in entries:
        single |= set(
            product(MEMBERS.get(sender, [sender]), MEMBERS.get(receiver, [receiver]), [protocol], PORTS[ports])
        )
    return {connection for connection in single if connection[0] != connection[1]}


def network(rules: list[tuple[str, str, str, str]]) -> dict[str, Any]:
    groups: dict[str, list[Any]] = {group: [{"direction": "egress"}] for group in MEMBERS}
    for sender, receiver, protocol, ports in rules:
        rule = {"direction": "ingress", "protocol": protocol, "from": {"group": sender}}
        groups[receiver].append({**rule, "ports": ports} if ports else rule)
    return team("shop", uplink={}, workloads=WORKLOADS, security_groups=groups)


@pytest.mark.generated
@pytest.mark.parametrize("seed", range(int(os.environ.get("EXPECTED_SEEDS", "4"))))
def test_passes_exactly_if_all_is_expected(seed: int) -> None:
    chance = random.Random(seed)
    rules = chance.sample(list(product(MEMBERS, MEMBERS, ("tcp", "udp"), PORTS)), 2)

    entries = []  # the rules in pieces, some of them with other ports or missing
    for sender, receiver, protocol, ports in rules:
        for ends in product(*(chance.choice([[group], MEMBERS[group]]) for group in (sender, receiver))):
            for piece in chance.choices([[ports], chance.sample(list(PORTS), 2), []], [6, 3, 1])[0]:
                entries.append((*ends, protocol, piece))
    expected = [
        {"from": [a], "to": [b], "protocol": protocol, "ports": [ports or "1-65535"]}
        for a, b, protocol, ports in entries
    ]

    result = preview(network([]), network(rules), expected)
    print("passes:", not result.get("failed"))
    assert (not result.get("failed")) is (connections(rules) <= connections(entries)), (rules, entries)


def public(*rules: dict[str, Any], **keys: Any) -> dict[str, Any]:
    return team("shop", workloads={"web-1": {"groups": ["web"], **keys}}, security_groups={"web": list(rules)})


@pytest.mark.nightly
@pytest.mark.parametrize("ports", [{"ports": 443}, {}], ids=["expected", "all"])
def test_both_directions(ports: dict[str, int]) -> None:
    rules = [{"direction": direction, "protocol": "tcp", **ports} for direction in ("ingress", "egress")]
    expected = [{"from": [a], "to": [b], "ports": ["443"]} for a, b in (("internet", "web"), ("web", "internet"))]
    result = preview(public(floating_ip="auto"), public(*rules, floating_ip="auto"), expected)
    assert bool(result.get("failed")) is not bool(ports)
    assert sorted(row["from"] for row in result["opened"]) == [["internet"], ["web-1"]]


def test_forward_to_another_inside_port() -> None:
    before, after = (public({"direction": "ingress"}, forward={8080: port}) for port in (80, 22))
    assert "8080/tcp of web-1 leads to port 22 instead of 80" in preview(before, after, [])["msg"]


def test_another_vlan() -> None:
    subnet = {"cidr": "198.51.100.0/24", "physical": "public", "addresses": "198.51.100.0/24"}
    before, after = (team("shop", uplink={}, subnets={"lab": {**subnet, "vlan": vlan}}) for vlan in (20, 21))
    assert "VLAN 21 of public instead of VLAN 20" in preview(before, after, [])["msg"]


def test_invalid_port() -> None:
    options = {"base_document": {}, "document": {}, "expected": [{"ports": ["https"]}]}
    run_module("topology_preview", options, fails='expected.ports: "https" is not valid')


@pytest.mark.parametrize(("name", "fails"), [("web", True), ("subnet web", False)])
def test_name_of_a_group_and_a_subnet(name: str, fails: bool) -> None:
    subnets = {"web": {"cidr": "10.1.0.0/24"}, "db": {"cidr": "10.2.0.0/24", "groups": ["db"]}}
    workloads = {"www": {"subnet": "web", "groups": ["web"]}, "tool": {"subnet": "web"}, "pg": {"subnet": "db"}}
    shop = team("shop", uplink={}, subnets=subnets, workloads=workloads)
    groups = [{"web": [{"direction": "egress"}], "db": rules} for rules in ([], [{"direction": "ingress"}])]
    before, after = ({**shop, "security_groups": rules} for rules in groups)
    assert bool(preview(before, after, [{"from": [name], "to": ["db"]}]).get("failed")) is fails


@pytest.mark.parametrize("entry", [{"ports": []}, {"from": None}, {"to": [""]}, {"protocol": ""}, {"ports": ","}])
def test_empty_value(entry: dict[str, Any]) -> None:
    options = {"base_document": {}, "document": {}, "expected": [entry]}
    run_module("topology_preview", options, fails=f"expected.{next(iter(entry))}: must not be empty")


@pytest.mark.parametrize("text", ["203.0.113.7/2", "203.0.113.0/33", "10.0.0.9-10.0.0.5", "10.0.0.1-fd00::1"])
def test_invalid_range(text: str) -> None:
    options = {"base_document": {}, "document": {}, "expected": [{"from": [text]}]}
    run_module("topology_preview", options, fails="is not a valid address range")


OFFICE = "203.0.113.16/28"


@pytest.mark.nightly
@pytest.mark.parametrize(("ssh_from", "fails"), [(OFFICE, False), ("203.0.113.0/27", True), ("0.0.0.0/0", True)])
def test_source_range(ssh_from: str, fails: bool) -> None:
    """Both ports are in one result, but only one of them may be open to everybody."""
    ssh = {"direction": "ingress", "protocol": "tcp", "ports": [22], "from": ssh_from}
    https = {"direction": "ingress", "protocol": "tcp", "ports": [443]}
    expected = [{"from": [OFFICE], "to": ["web"], "ports": ["22"]}, {"from": ["internet"], "ports": ["443"]}]
    result = preview(public(floating_ip="auto"), public(ssh, https, floating_ip="auto"), expected)
    assert bool(result.get("failed")) is fails, result["summary"]


@pytest.mark.nightly
@pytest.mark.parametrize(("last", "fails"), [(31, False), (30, True)])
def test_destination_range(last: int, fails: bool) -> None:
    ntp = {"direction": "egress", "protocol": "udp", "ports": [123], "to": OFFICE}
    result = preview(public(), public(ntp), [{"from": ["web"], "to": [f"203.0.113.16-203.0.113.{last}"]}])
    assert bool(result.get("failed")) is fails, result["summary"]


@pytest.mark.nightly
@pytest.mark.parametrize(("addresses", "fails"), [("10.1.0.0/24", False), ("10.1.0.10/31", True)])
def test_range_with_workloads(addresses: str, fails: bool) -> None:
    workloads: dict[str, Any] = {f"web-{number}": {"address": f"10.1.0.{number}"} for number in (10, 11, 12, 13)}
    workloads["db"] = {"groups": ["db"]}
    shop = team("shop", uplink={}, subnets={"main": {"cidr": "10.1.0.0/24"}}, workloads=workloads)
    rule = {"direction": "ingress", "protocol": "tcp", "ports": [22]}
    before, after = ({**shop, "security_groups": {"db": rules}} for rules in ([], [rule]))
    assert bool(preview(before, after, [{"from": [addresses]}]).get("failed")) is fails


def test_unknown_name() -> None:
    after = public({"direction": "ingress"}, floating_ip="auto")
    message = preview(public(floating_ip="auto"), after, [{"from": ["office"], "to": ["web", "web-1"]}])["msg"]
    assert message.endswith('\nexpected.from: "office" matches nothing in the compared networks')
    assert "expected.to" not in message
