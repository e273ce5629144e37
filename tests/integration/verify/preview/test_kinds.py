# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A preview with a few workloads of each kind lists the same connections as one with all of them."""

from __future__ import annotations

import random
from itertools import product
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._task import compare_sandboxes
from ansible_collections.northbound.ovn.plugins.module_utils._verify.preview import kinds
from ansible_collections.northbound.ovn.plugins.module_utils._verify.preview.expected import service_of
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof import size
from ansible_collections.northbound.ovn.tests.support.generators import shapes
from ansible_collections.northbound.ovn.tests.support.meaning.generator import PORTS, random_edit, random_site
from ansible_collections.northbound.ovn.tests.support.network_databases import team
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow
SERVICES = [(protocol, port) for protocol in (1, 6, 17, 47) for port in (22, *PORTS)]
WORKLOADS = [f"w{number}" for number in range(10, 20)]


@pytest.fixture(autouse=True)
def _programs(monkeypatch: pytest.MonkeyPatch) -> None:
    install(list(suites())[-1], monkeypatch)


@pytest.fixture(name="omitted")
def _omitted(monkeypatch: pytest.MonkeyPatch) -> set[str]:
    """Collect the addresses and subnets that the last comparison has omitted."""
    addresses: set[str] = set()

    def omit(*arguments: Any, **options: Any) -> kinds.WorkloadKinds:
        found = kinds.omit_alike_workloads(*arguments, **options)
        addresses.clear()
        addresses.update(found.omitted_addresses.texts())
        return found

    monkeypatch.setattr(compare_sandboxes, "omit_alike_workloads", omit)
    return addresses


def preview(before: Result, after: Result, fails: str = "", **options: Any) -> Result:
    documents = {"base_document": before, "document": after}
    return run_module("topology_preview", {**documents, "limit": 10000, **options}, fails=fails, warnings=True)


def with_copies(definition: Result, chance: random.Random) -> Result:
    """Add five workloads that are like one of a network, and five like another. None of them is a backend."""
    backends = {given["to"].get("group") for given in definition["load_balancers"].values()}
    workloads = dict(definition["workloads"])
    for name in chance.sample(sorted(workloads), 2):
        given = workloads[name]
        groups = [group for group in given.get("groups", ()) if group not in backends]
        is_of_backends = not backends.isdisjoint(definition["subnets"][given["subnet"]].get("groups", ()))
        subnet = "s1" if is_of_backends else given["subnet"]  # only s0 has groups
        copied = {"subnet": subnet, "groups": groups, "port_security": chance.random() < 0.8}
        workloads.update({f"{name}-{number}": dict(copied) for number in range(5)})
    return {**definition, "workloads": workloads}


def ports_of(labels: list[str], definition: Result) -> set[str]:
    ports = {label for label in labels if not label.startswith(("group ", "subnet "))}
    for name, given in definition["workloads"].items():
        groups = [*given.get("groups", ()), *definition["subnets"][given["subnet"]].get("groups", ())]
        if not {f"subnet {given['subnet']}", *(f"group {group}" for group in groups)}.isdisjoint(labels):
            ports.add(name)
    return ports


def connections(result: Result, before: Result, after: Result) -> set[tuple[Any, ...]]:
    """Return each listed pair with each service, whether it is confirmed or not."""
    found = set()
    for kind, definition in (("opened", after), ("closed", before)):
        for row in [*result[kind], *(row for row in result["unknown"] if kind in row["may_be"])]:
            service = service_of(row)
            services = [pair for pair in SERVICES if pair[0] in service.protocols and pair[1] in service.ports]
            pairs = product(ports_of(row["from"], definition), ports_of(row["to"], definition))
            found.update((kind, *pair, one) for pair in pairs if pair[0] != pair[1] for one in services)
    return found


@pytest.mark.nightly
@pytest.mark.parametrize("seed", range(15, 35))
def test_random_edits(monkeypatch: pytest.MonkeyPatch, omitted: set[str], seed: int) -> None:
    chance = random.Random(seed)
    before = with_copies(random_site(seed)[0], chance)
    for _attempt in range(10):  # most edits change nothing
        after = random_edit(before, chance)
        by_kind = connections(preview(before, after), before, after)
        if by_kind:
            break
    assert omitted
    monkeypatch.setattr(kinds, "REPRESENTATIVES", 1000)
    assert by_kind == connections(preview(before, after), before, after)


def switch(*matches: str, **sets: list[str]) -> Result:
    """Return a switch with ten ports that receive only what some matches allow."""
    entries = {name: [f"02:00:00:00:00:{name[1:]} 10.0.0.{name[1:]}"] for name in WORKLOADS}
    acls = [{"direction": "to-lport", "priority": 1000, "match": "ip", "action": "drop"}]
    acls += [{"direction": "to-lport", "priority": 1001, "match": match, "action": "allow"} for match in matches]
    ports = [{"name": name, "addresses": entry, "port_security": entry} for name, entry in entries.items()]
    return {
        "logical_switches": [{"name": "lan", "ports": ports, "acls": acls}],
        "address_sets": [{"name": name, "addresses": addresses} for name, addresses in sets.items()],
    }


@pytest.mark.parametrize(
    ("match", "receivers", "omits"),
    [
        ('outport == "w18"', ["w18"], True),
        ("ip4.dst == 10.0.0.18", ["w18"], True),
        ("ip4.dst == 0x0a000012", ["w18"], True),
        ("eth.dst == 02:00:00:00:00:18", ["w18"], True),
        ("ip4.dst == $chosen", ["w17", "w18", "w19"], True),
        ("ip4.dst == 10.0.0.16/28", WORKLOADS[6:], True),
        ("ip4.dst == 0.0.0.1/0.0.0.1", WORKLOADS[1::2], True),
        ("ip4.dst > 10.0.0.17", ["w18", "w19"], False),
        ("ip4.dst[0..3] == 2", ["w18"], False),
    ],
)
def test_rules_that_tell_workloads_apart(omitted: set[str], match: str, receivers: list[str], omits: bool) -> None:
    chosen = ["10.0.0.17", "10.0.0.18/31"]
    result = preview(switch(chosen=chosen), switch(f"ip4 && tcp.dst == 22 && {match}", chosen=chosen))
    assert sorted({name for row in result["opened"] for name in row["to"]}) == receivers
    assert bool(omitted) is omits


@pytest.mark.parametrize(
    ("to", "is_expected"),
    [(WORKLOADS, True), (WORKLOADS[:-1], False), (["10.0.0.10-10.0.0.19"], True), (["10.0.0.10-10.0.0.18"], False)],
)
def test_expected_receivers(omitted: set[str], to: list[str], is_expected: bool) -> None:
    options = {"fail_on": ["opened"], "expected": [{"to": to}]}
    preview(switch(), switch("ip4 && tcp.dst == 22"), "" if is_expected else "not expected", **options)
    assert omitted


def test_limit_counts_only_workloads_that_differ(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(size, "LIMIT", 80_000)
    before = team("red", workloads={"w[1:16]": {"groups": ["db"]}})
    opened = {"security_groups": {"db": [{"direction": "ingress"}]}}
    preview(before, {**before, **opened})
    before["workloads"]["w[1:16]"]["floating_ip"] = "auto"
    preview(before, {**before, **opened}, fails="tell apart 16 workloads in 1 subnets")


def listed(result: Result) -> set[str]:
    """Return the connections without their examples."""
    keys = ("from", "to", "protocol", "ports")
    return {f"{kind} {[row[key] for key in keys]}" for kind in ("opened", "closed", "unknown") for row in result[kind]}


def assert_same_as_in_full(monkeypatch: pytest.MonkeyPatch, before: Result, after: Result, result: Result) -> None:
    monkeypatch.setattr(kinds, "REPRESENTATIVES", 1000)
    assert listed(result)
    assert listed(result) == listed(preview(before, after))


@pytest.mark.nightly
@pytest.mark.parametrize("shape", [shapes.subnets, shapes.balancers])
def test_alike_subnets_and_load_balancers(monkeypatch: pytest.MonkeyPatch, omitted: set[str], shape: Any) -> None:
    before = shape(5)
    after = shapes.with_one_more_port(before)
    result = preview(before, after)
    assert omitted
    assert_same_as_in_full(monkeypatch, before, after, result)


def test_rule_that_names_one_of_many_subnets(omitted: set[str]) -> None:
    before = shapes.subnets(8)
    rule = {"direction": "ingress", "protocol": "tcp", "ports": [443], "from": "10.1.6.0/24"}
    after = {**before, "security_groups": {"base": [*before["security_groups"]["base"], rule]}}
    assert [row["from"] for row in preview(before, after)["opened"]] == [["w6"]]
    assert omitted
    assert "10.1.6.0/24" not in omitted


def test_change_that_spares_the_neighbors_in_a_subnet(monkeypatch: pytest.MonkeyPatch) -> None:
    """The workloads of all subnets are alike, but a router's policy only stops packets between subnets."""

    def routed(*policies: Result) -> Result:
        switches, ports = [], []
        for number in range(1, 6):
            entries = {f"w{number}{host}": [f"02:00:00:00:0{number}:0{host} 10.0.{number}.{host}"] for host in (2, 3)}
            link = {"name": f"s{number}-r", "type": "router", "addresses": ["router"]}
            link["options"] = {"router-port": f"r-s{number}"}
            hosts = [{"name": name, "addresses": entry, "port_security": entry} for name, entry in entries.items()]
            switches.append({"name": f"s{number}", "ports": [link, *hosts]})
            ports.append(
                {"name": f"r-s{number}", "mac": f"02:00:00:00:0{number}:01", "networks": [f"10.0.{number}.1/24"]}
            )
        return {
            "logical_switches": switches,
            "logical_routers": [{"name": "r", "ports": ports, "policies": [*policies]}],
        }

    after = routed({"priority": 100, "match": "tcp.dst == 22", "action": "drop"})
    assert_same_as_in_full(monkeypatch, routed(), after, preview(routed(), after))
