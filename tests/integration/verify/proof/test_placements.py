# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers hold for ports on one chassis and on two."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

import pytest
from ansible_collections.northbound.ovn.tests.support.judges.placements import (
    Row,
    acl,
    checks,
    expectation,
    judge,
    network,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site, late_chassis
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

TO_C = 'outport == "c" && ip'
BY_GROUP = [acl(f"inport == @senders && {TO_C}")]


@pytest.fixture(autouse=True)
def _programs(monkeypatch: pytest.MonkeyPatch) -> None:
    install(list(suites())[-1], monkeypatch)


def assert_no_faults(seeds: Iterable[int]) -> None:
    verdicts = Counter[str]()
    faults = []
    for seed in seeds:
        faults += judge(seed, verdicts)
    assert not faults, "\n".join(faults)
    assert {"proven", "failed", "delivered", "dropped", "unknown"} <= set(verdicts)


@pytest.mark.nightly
def test_no_packet_refutes_an_answer() -> None:
    assert_no_faults([0, 1])


@pytest.mark.nightly
@pytest.mark.parametrize("release", list(suites()))
def test_many_random_placements(release: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(release, monkeypatch)
    first = 10 + 8 * list(suites()).index(release)
    assert_no_faults(range(first, first + 8))


def test_simulation_and_proof_use_the_placement() -> None:
    asked = [expectation(sender, "c", packets=packets) for sender in "ab" for packets in ("", "any")]
    results = checks("simulation", asked, document=network(BY_GROUP, {"a": "hv1", "b": "hv2", "c": "hv2"}))
    assert [result["verdict"] for result in results] == ["unknown", "unknown", "dropped", "proven"]
    for result in results[:2]:
        assert "a on hv1 and c on hv2" in result["summary"]


def test_proof_fails_if_one_placement_is_open() -> None:
    acls = [acl(f"inport == @senders && {TO_C}", "allow-related"), acl(TO_C, priority=1)]
    (result,) = checks("simulation", [expectation("a", "c", packets="any")], document=network(acls, {}))
    assert result["verdict"] == "failed"
    assert "if a and c share a chassis" in result["summary"]


def assert_depends(document: Row, sender: str, is_open_apart: bool) -> None:
    """Assert that neither `allow` nor `deny` passes, and that real packets name the placement."""
    asked = [expectation(sender, "c", "allow"), expectation(sender, "c")]
    assert [result["verdict"] for result in checks("simulation", asked, document=document)] == ["unknown", "unknown"]
    allow, deny = checks("packets", asked, document=document)
    assert (allow["verdict"], deny["verdict"]) == ("dropped", "delivered")
    together, apart = (allow, deny) if is_open_apart else (deny, allow)
    assert "and c share a chassis" in together["limits"][-1]
    assert "and c are on different chassis" in apart["limits"][-1]


def test_unplaced_workloads_are_tested_together_and_apart() -> None:
    assert_depends(network(BY_GROUP, {}), "a", is_open_apart=True)


SENDING = acl("1", "allow-related", direction="from-lport")
CLOSED_SWITCH = [acl("outport == @everyone", "allow-related"), acl("ip", priority=1)]
DEPENDENT = {
    "half-placed": (network(BY_GROUP, {"c": "hv1"}), "a", True),
    "mark": (network([acl(f"pkt.mark == 7 && {TO_C}")], {}), "far", True),
    "resident": (network([acl(f'!is_chassis_resident("b") && {TO_C}')], {}), "a", False),
    "named-sender": (network([acl(f'inport == "a" && {TO_C}')], {}, is_physical=True), "a", True),
    "localnet-as-sender": (network([acl(f'inport == "wire" && {TO_C}')], {}, is_physical=True), "a", False),
    "to-localnet": (network(CLOSED_SWITCH, {}, is_physical=True), "a", False),
    "from-localnet": (
        network([acl('inport == "wire" && tcp', direction="from-lport")], {}, is_physical=True),
        "a",
        False,
    ),
    "default-drop": (
        {
            **network(
                [CLOSED_SWITCH[0], SENDING, {**SENDING, "priority": 2, "apply_after_lb": True}], {}, is_physical=True
            ),
            "nb_global": {"options": {"default_acl_drop": True}},
        },
        "a",
        False,
    ),
}


@pytest.mark.nightly
@pytest.mark.parametrize("case", DEPENDENT)
def test_each_dependence(case: str) -> None:
    assert_depends(*DEPENDENT[case])


INDEPENDENT = {
    "named-sender-with-geneve": (network([acl(f'inport == "a" && {TO_C}')], {}), "dropped"),
    "other-port": (network([acl("inport == @senders && tcp.dst == 22")], {}), "delivered"),
    "open-localnet": (
        network([*CLOSED_SWITCH, acl('outport == "wire"', "allow", 2)], {}, is_physical=True),
        "delivered",
    ),
}


@pytest.mark.parametrize("case", INDEPENDENT)
def test_no_doubt_where_the_chassis_does_not_matter(case: str) -> None:
    document, verdict = INDEPENDENT[case]
    (result,) = checks("simulation", [expectation("a", "c")], document=document)
    assert result["verdict"] == verdict


@pytest.mark.slow
def test_vxlan_loses_the_sender(tmp_path_factory: pytest.TempPathFactory) -> None:
    site = Site(tmp_path_factory.mktemp("vx"), list(suites())[-1])
    try:
        document = network([acl(f'inport == "a" && {TO_C}')], {"a": "hv1", "c": "hv2"})
        run_module("topology", {"remotes": site.nb.remotes, "document": document})
        late_chassis(site.sb, "hv1")
        site.sb.transact({"op": "update", "table": "Encap", "where": [], "row": {"type": "vxlan"}})
        site.settle("sb")
        source = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes}
        asked = [expectation("a", "c"), expectation("a", "c", packets="any")]
        assert [result["verdict"] for result in checks("packets", asked, **source)] == ["delivered", "unknown"]
        for change in ({}, {"with": {"logical_switches": [{"name": "other"}]}}):
            for result in checks("simulation", asked, **source, **change):
                assert result["verdict"] == "unknown"
                assert "VXLAN" in result["summary"]

        # With Geneve, the new rule opens nothing for the sender a, whose own rule drops first.
        site.nb.ctl("acl-add", document["logical_switches"][0]["name"], "to-lport", "1", TO_C, "drop")
        change = network([acl(f"tcp && {TO_C}", "allow", priority=2)], {"a": "hv1", "c": "hv2"})
        task = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "document": change}
        previews = [run_module("topology_preview", options) for options in (task, {**task, "sb_remotes": []})]
        assert [preview["opened"][0]["from"] for preview in previews] == [["lab", "far"], ["b", "c", "far"]]
    finally:
        site.stop()


def test_network_stops_queries_to_a_dns_server_on_another_chassis() -> None:
    """A group without egress rules may only resolve the names that OVN itself answers."""
    network_definition = {
        "name": "shop",
        "subnets": {"main": {"cidr": "10.1.0.0/24", "dns": ["10.1.0.53"]}},
        "workloads": {"closed": {"groups": ["quiet"]}, "resolver": {"address": "10.1.0.53"}},
        "security_groups": {"quiet": [{"direction": "ingress", "protocol": "icmp"}]},
    }
    query = {**expectation("closed", "resolver"), "protocol": "udp", "destination_ports": [53]}
    for answer_by in ("packets", "simulation"):
        (result,) = checks(answer_by, [query], document=network_definition)
        assert result["passed"], result["summary"]
