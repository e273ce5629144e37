# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module reachability with `packets: any`: what it proves is true for every packet, and what it finds arrives."""

from __future__ import annotations

import shutil
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from itertools import product
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.parse import steps
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import Program, TracedServer
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.verdict import judge
from ansible_collections.northbound.ovn.tests.support.generators.rules import (
    RECEIVERS,
    SENDERS,
    SWITCHES,
    Document,
    ip,
    mac,
    networks,
    packets,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_accepting, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace, site_with
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT
from hypothesis import HealthCheck, Phase, given, settings

Result = dict[str, Any]


@pytest.fixture(name="site", scope="module", params=suites())
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, request.param)
    yield site
    site.stop()
    shutil.rmtree(directory)


def apply(site: Site, document: Document) -> None:
    """Make the network equal to the document."""
    run_accepting("topology", {"remotes": site.nb.remotes, "document": document, "owner": "test", "prune": True})
    site.settle()


def options(site: Site) -> dict[str, Any]:
    """Return the options with the databases and the path of ovn-trace."""
    return {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "executable": ovn_trace(site.release),
    }


def ask(site: Site, senders: Result, receivers: Result, **more: Any) -> Result:
    """Return the result for all packets."""
    expectation = {"packets": "any", "expect": "deny", "from": senders, "to": receivers, **more}
    result = run_module("reachability", {**options(site), "expectations": [expectation]}, fails=None)
    assert "checks" in result, result["msg"]
    (entry,) = result["checks"]
    assert entry["passed"] is (entry["verdict"] == "proven")
    assert bool(result["failures"]) is not entry["passed"]
    return dict(entry)


def run(command: list[str], **more: Any) -> tuple[int, str, str]:
    """Run a command as AnsibleModule does."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, **more)
    return done.returncode, done.stdout, done.stderr


def arrivals(site: Site, flows: list[str]) -> set[tuple[str, str, str]]:
    """Return which packets ovn-trace delivers: the packet, its sender and its receiver."""
    southbound = Client("OVN_Southbound", [site.sb.unix], timeout=TASK_TIMEOUT)
    with (
        closing(southbound),
        closing(
            Program(run, ovn_trace(site.release), TracedServer((site.sb.unix,)), southbound).daemon(["new"])
        ) as daemon,
    ):
        verdicts = [
            (flow, sender, judge(steps(daemon.trace(flow)), sender))
            for flow in flows
            for sender in [flow.split('"')[1]]
        ]
    return {(flow, sender, output.port) for flow, sender, verdict in verdicts for output in verdict.outputs}


def network(
    *acls: Document, joined: bool = True, secured: bool = True, localnet: bool = False, relay: bool = False
) -> Document:
    """Two switches with two ports each, whose receivers are in a port group with these ACLs.

    `relay`: multicast leaves through a gateway port.
    """
    switches = []
    for name, ports in (("a", SENDERS), ("b", RECEIVERS)):
        rows: list[Document] = []
        for port in ports:
            addresses = [f"{mac(port)} {ip(port)}"]
            rows.append({"name": port, "addresses": addresses, "port_security": addresses if secured else []})
        if joined:
            rows.append(
                {
                    "name": f"{name}-up",
                    "type": "router",
                    "addresses": ["router"],
                    "options": {"router-port": f"r-{name}"},
                }
            )
        if localnet:
            rows.append(
                {
                    "name": f"{name}-net",
                    "type": "localnet",
                    "addresses": ["unknown"],
                    "options": {"network_name": "physnet"},
                }
            )
        switches.append({"name": name, "ports": rows})
    groups = [{"name": "prod", "ports": list(RECEIVERS), "acls": list(acls)}, {"name": "trusted", "ports": ["a1"]}]
    router: Document = {
        "name": "r",
        "ports": [
            {"name": f"r-{name}", "mac": mac(f"{name}9"), "networks": [f"10.{SWITCHES[name]}.0.1/24"]}
            for name in SWITCHES
        ],
    }
    if relay:
        router["options"] = {"mcast_relay": "true"}
        router["ports"][1].update(
            options={"mcast_flood": "true"}, gateway_chassis=[{"chassis_name": "gw1", "priority": 1}]
        )
    return {"logical_switches": switches, "port_groups": groups, "logical_routers": [router] if joined else []}


def acl(priority: int, match: str, action: str) -> Document:
    return {"direction": "to-lport", "priority": priority, "match": f"outport == @prod && {match}", "action": action}


DROP = acl(1, "ip", "drop")
TRUSTED = acl(2, "ip4.src == $trusted_ip4 && tcp.dst == 5432", "allow-related")


@pytest.mark.parametrize(
    ("document", "sender", "verdict", "words"),
    [
        (network(joined=False), "a1", "proven", "a1 to b: proven"),
        (
            network(),
            "a1",
            "failed",
            "b1 receives tcp from 10.1.0.11 port 49152 to 10.2.0.11 port 80, which a1 sends; no ACL stops it",
        ),
        (network(DROP), "a1", "proven", "no packet can open a connection"),
        (network(DROP, TRUSTED), "a1", "failed", "port 5432, which a1 sends; the ACL to-lport 2 "),
        (network(DROP, TRUSTED), "a2", "proven", ""),
        (
            network(DROP, TRUSTED, secured=False),
            "a2",
            "failed",
            "a2 has no port_security, so it can send from any address",
        ),
        (network(joined=False, localnet=True), "a1", "unknown", "the networks behind a-net, b-net can return packets"),
        (network(DROP, joined=False, localnet=True), "a1", "proven", ""),
        (network(acl(1, "ip && (!ip4.mcast || ip.proto == 2)", "drop"), relay=True), "a1", "failed", "to 224."),
        (network(acl(2, "ip4.src == {10.1.0.0/25, 10.1.0.128/25}", "drop")), "a1", "proven", ""),
    ],
)
@pytest.mark.slow
def test_constructs(site: Site, document: Document, sender: str, verdict: str, words: str) -> None:
    apply(site, document)
    found = ask(site, {"ports": [sender]}, {"switches": ["b"]}, ip_version=4)
    assert (found["verdict"], words in found["summary"]) == (verdict, True), found["summary"]
    assert (found["packet"] is not None) is (verdict == "failed")


@pytest.mark.parametrize(
    ("document", "switches", "verdict", "words"),
    [
        (network(DROP), "ab", "proven", ""),
        (network(), "a", "failed", "no ACL stops it"),
        (network(joined=False), "a", "proven", ""),
        (network(joined=False), "ab", "unknown", "the networks behind EVPN can return packets"),
    ],
)
@pytest.mark.needs_sid
@pytest.mark.slow
def test_evpn(document: Document, switches: str, verdict: str, words: str) -> None:
    """The fabric can route packets from one VNI to another."""
    rows = [
        {**row, "other_config": {"dynamic-routing-vni": vni}} if row["name"] in switches else row
        for vni, row in enumerate(document["logical_switches"], 10)
    ]
    with site_with(list(suites())[-1], {**document, "logical_switches": rows}) as site:
        found = ask(site, {"ports": ["a1"]}, {"switches": ["b"]}, ip_version=4)
    assert (found["verdict"], words in found["summary"]) == (verdict, True), found["summary"]


def test_security_for_one_ip_version(site: Site) -> None:
    """A port whose port_security has only IPv4 addresses sends no IPv6.

    ovn-trace delivers packets from its link-local address, real networks do not.
    """
    document = network(joined=False)
    document["logical_switches"][0]["ports"][1]["port_security"] = []
    apply(site, document)
    assert ask(site, {"ports": ["a1"]}, {"ports": ["a2"]}, ip_version=6)["verdict"] == "proven"
    assert ask(site, {"ports": ["a1"]}, {"ports": ["a2"]}, ip_version=4)["verdict"] == "failed"


def test_with_other_expectations(site: Site) -> None:
    """Both kinds of expectations can be in one task, and in its report."""
    apply(site, network(DROP, TRUSTED))
    report = site.directory / "report.xml"
    ends = {"from": {"switches": ["a"]}, "to": {"port_groups": ["prod"]}}
    every = {**ends, "name": "isolated", "packets": "any", "expect": "deny"}
    one = {**ends, "name": "closed", "expect": "deny", "protocol": "tcp", "destination_ports": [22]}
    result = run_module(
        "reachability",
        {**options(site), "expectations": [every, one], "junit": str(report), "answer_by": "simulation"},
        fails=UNMET,
    )
    assert [(entry["name"], entry["verdict"]) for entry in result["checks"]] == [
        ("isolated", "failed"),
        *[("closed", "dropped")] * 4,
    ]
    assert "1 of 5 expectations were not met" in result["msg"]
    assert [row["row"]["priority"] for row in result["failures"][0]["rows"] if row["table"] == "ACL"] == [2]
    (failure,) = ElementTree.parse(report).getroot().iter("failure")
    assert "which a1 sends" in str(failure.text)


@pytest.mark.parametrize(
    ("more", "words"),
    [
        ({"expect": "allow"}, "expectations[0].expect: must be deny"),
        ({"protocol": "tcp"}, "expectations[0].protocol: describes a single packet"),
        ({"destination_ports": [80]}, "expectations[0].destination_ports: describes a single packet"),
        ({"to": {"addresses": ["198.51.100.9"]}}, "expectations[0].to.addresses: no port has the address 198.51.100.9"),
        ({"to": {"ports": ["a1"]}}, "there is nothing to check"),
        ({"to": {}}, "expectations[0].to: empty"),
    ],
)
def test_wrong_options(site: Site, more: Result, words: str) -> None:
    apply(site, network())
    expectation = {"packets": "any", "expect": "deny", "from": {"ports": ["a1"]}, "to": {"switches": ["b"]}, **more}
    run_module("reachability", {**options(site), "expectations": [expectation]}, fails=words)


def compare(site: Site, document: Document, seen: Counter[str]) -> None:
    """Compare the result for each pair of a sender and a receiver with ovn-trace."""
    apply(site, document)
    pairs = list(product(SENDERS, RECEIVERS))
    expectations = [
        {"packets": "any", "expect": "deny", "from": {"ports": [one]}, "to": {"ports": [other]}, "ip_version": 4}
        for one, other in pairs
    ]
    found = run_module("reachability", {**options(site), "expectations": expectations}, fails=None)["checks"]
    reported = {entry["packet"] for entry in found if entry["packet"]}
    arrived = arrivals(site, [*packets(), *reported])
    for pair, entry in zip(pairs, found):
        seen[entry["verdict"]] += 1
        if entry["verdict"] == "proven":
            assert [flow for flow, *ends in arrived if tuple(ends) == pair] == [], entry["summary"]
        elif entry["verdict"] == "failed":
            assert (entry["packet"], *pair) in arrived, entry["summary"]


@pytest.mark.nightly
@pytest.mark.generated
def test_random_networks(site: Site) -> None:
    """The result agrees with ovn-trace for every packet of a small header space.

    The profile sets the number of networks.
    """
    seen: Counter[str] = Counter()

    @settings(
        max_examples=max(8, settings.default.max_examples // 20),
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(networks(tiers=site.release >= "25.03"))
    def compare_one(document: Document) -> None:
        compare(site, document, seen)

    compare_one()
    assert seen["failed"], "some networks deliver packets"
    assert seen["proven"], "some networks do not"
    assert seen["unknown"] <= seen.total() // 10, f"most questions have a definite answer: {seen}"
