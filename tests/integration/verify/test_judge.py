# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the collection accepts works, and what it says about packets is true.

ovn-northd and ovn-controller process random documents without a complaint that the task did not tell. In random
networks, ovn-trace and the proofs for all packets say what real packets do. In networks from OVN's own tests, the
packets arrive that these tests expect.

`make judge` runs for longer. RELEASE selects the release, MINUTES the time of each test, and SEED the first seed.
"""

from __future__ import annotations

import os
import random
import time
from collections.abc import Iterator
from itertools import count
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base import diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.addressing import Request
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.packet import PORTED
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.verdict import (
    ANSWERED,
    DELIVERED,
    DROPPED,
    REJECTED,
)
from ansible_collections.northbound.ovn.tests.support.generators.document_coverage import reachable
from ansible_collections.northbound.ovn.tests.support.generators.topologies import OUTSIDE, Generator, outside
from ansible_collections.northbound.ovn.tests.support.generators.unusual_documents import later_version, unusual
from ansible_collections.northbound.ovn.tests.support.judges.answers import Report, Trial
from ansible_collections.northbound.ovn.tests.support.judges.daemon_complaints import kind_of
from ansible_collections.northbound.ovn.tests.support.judges.documents import Judge
from ansible_collections.northbound.ovn.tests.support.judges.faults import DAEMONS, Disturbance
from ansible_collections.northbound.ovn.tests.support.judges.site import running_site
from ansible_collections.northbound.ovn.tests.support.judges.upstream_cases import FILES, differences, networks
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from hypothesis import HealthCheck, Phase, given, seed, settings
from hypothesis import strategies as st

RELEASE = os.environ.get("RELEASE") or "25.03"
MINUTES = float(os.environ.get("MINUTES") or 0)
SEED = int(os.environ.get("SEED") or 1)
CASES = 20  # by seed
SEEDS = 1  # without MINUTES
NETWORKS = 1  # without MINUTES
PACKETS = 400 if MINUTES else 50  # by network
RELEASES = [os.environ["RELEASE"]] if os.environ.get("RELEASE") else list(suites())


@pytest.fixture(name="court")
def _court(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Judge]:
    monkeypatch.setattr(diagnostic, "SHOWN", 1000)  # a task only counts further warnings; the judge needs their texts
    court = Judge(directory, RELEASE)
    yield court
    court.stop()


@pytest.mark.nightly
def test_daemons_accept_what_the_collection_accepts(court: Judge) -> None:
    findings: dict[str, str] = {}
    begin = time.monotonic()
    for number in count(SEED):
        if time.monotonic() - begin > MINUTES * 60 if MINUTES else number >= SEED + SEEDS:
            break
        _run(court, number, findings)
    print(
        f"OVN {RELEASE}: {court.applied} documents in {time.monotonic() - begin:.0f} s, {len(findings)} findings",
        flush=True,
    )
    print("not reached:", *sorted(reachable(court.site.nb.schema) - court.reached.keys()), flush=True)
    assert not findings, "\n".join(findings.values())


def _run(court: Judge, number: int, findings: dict[str, str]) -> None:
    """Judge the documents of one seed, and add one finding of each new kind."""

    @seed(number)
    @settings(max_examples=CASES, database=None, phases=[Phase.generate], suppress_health_check=list(HealthCheck))
    @given(data=st.data())
    def cases(data: st.DataObject) -> None:
        schema = court.site.nb.schema
        first = unusual(data, court.network, schema)
        versions, complaints = court.judge([first, later_version(data, first, schema), {}, first], repair=True)
        for complaint in complaints:
            if kind_of(complaint) not in findings:
                findings[kind_of(complaint)] = complaint
                small = court.smallest(versions, complaint)
                court.judge(small)
                text = yaml.safe_dump(small, default_flow_style=None, width=160, sort_keys=False, allow_unicode=True)
                findings[kind_of(complaint)] = (
                    f"\nseed {number}, OVN {RELEASE}: {complaint}\n{text}warnings of the task: {court.told}"
                )
                print(findings[kind_of(complaint)], flush=True)

    cases()


# Answers that were once wrong.
NETWORK = yaml.safe_load("""
port_groups:
  - name: closed
    ports: [closed]
    acls:
      - {direction: from-lport, priority: 1, match: inport == @closed && ip, action: allow-related}
      - {direction: to-lport, priority: 1, match: outport == @closed && ip, action: drop}
  - name: guarded
    ports: [guarded]
    acls:
      - {direction: to-lport, priority: 2, match: outport == @guarded && ip4.src == 10.1.0.50, action: allow-related}
      - {direction: to-lport, priority: 1, match: outport == @guarded && ip, action: drop}
logical_switches:
  - name: s
    ports:
      - {name: s-r, type: router, addresses: [router], options: {router-port: r-s}}
      - {name: closed, addresses: ["02:00:00:00:01:11 10.1.0.11"]}
      - {name: open, addresses: ["02:00:00:00:01:12 10.1.0.12"],
         port_security: ["02:00:00:00:01:12 10.1.0.12 10.1.0.50"]}
      - {name: guarded, addresses: ["02:00:00:00:01:13 10.1.0.13"]}
      - {name: virtual, type: virtual, options: {virtual-ip: 10.1.0.50, virtual-parents: open}}
  - name: t
    ports:
      - {name: t-r, type: router, addresses: [router], options: {router-port: r-t}}
      - {name: diverted, addresses: ["02:00:00:00:02:11 10.2.0.11"]}
      - {name: other, addresses: ["02:00:00:00:02:12 10.2.0.12"]}
  - name: public
    ports:
      - {name: public-g, type: router, addresses: [router], options: {router-port: g-public}}
      - {name: outside, type: localnet, addresses: [unknown], options: {network_name: physical}}
  - name: u
    ports:
      - {name: u-g, type: router, addresses: [router], options: {router-port: g-u}}
      - {name: inside, addresses: ["02:00:00:00:04:11 10.4.0.11"]}
logical_routers:
  - name: g
    ports:
      - {name: g-public, mac: "02:00:00:00:03:01", networks: [192.0.2.1/24, "2001:db8::1/64"],
         gateway_chassis: [{chassis_name: gateway, priority: 1}]}
      - {name: g-u, mac: "02:00:00:00:04:01", networks: [10.4.0.1/24]}
  - name: r
    ports:
      - {name: r-s, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24]}
      - {name: r-t, mac: "02:00:00:00:02:01", networks: [10.2.0.1/24]}
    policies: [{priority: 1, match: ip4.dst == 10.2.0.11, action: reroute, nexthops: [10.2.0.12]}]
""")
CORRECTED = {
    # Without ports, and for SCTP in old releases, connection tracking takes a packet for the reply to one in the other
    # direction.
    ("closed", "open", "ip"): (DELIVERED, ["open"]),
    ("open", "closed", "ip"): (DROPPED, []),
    ("closed", "open", "sctp"): (DELIVERED, ["open"]),
    ("open", "closed", "sctp"): (DROPPED, []),
    # Replies of routers to a port that accepts no connections arrive.
    ("closed", "10.1.0.1", "icmp"): (ANSWERED, []),
    ("closed", "10.1.0.1", "udp"): (REJECTED, []),
    # The answers of the router go to another host.
    ("diverted", "10.2.0.1", "icmp"): (DROPPED, []),
    ("diverted", "10.2.0.1", "udp"): (DROPPED, []),
    # The host of a virtual port has two addresses.
    ("open", "guarded", "tcp"): (DROPPED, []),
    ("virtual", "guarded", "tcp"): (DELIVERED, ["guarded"]),
    # A host outside has an address of each IP version, and is a sender and a receiver.
    ("outside", "192.0.2.1", "icmp"): (ANSWERED, []),
    ("outside", "2001:db8::1", "icmp"): (ANSWERED, []),
    ("inside", "192.0.2.200", "icmp"): (DELIVERED, ["outside"]),
}


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
def test_corrected_answers(release: str, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    install(release, monkeypatch)
    requests = [
        Request(
            sender,
            to,
            protocol,
            destination_port=80 if protocol in PORTED else None,
            **(outside(6 if ":" in to else 4) if sender == OUTSIDE else {}),
        )
        for sender, to, protocol in CORRECTED
    ]
    report = Report()
    with running_site(directory, release, NETWORK) as site:
        cases = Trial(report, site, requests).compare(NETWORK, [("open", "closed"), ("closed", "open")])
    said = [[(one.verdict, [output.port for output in one.outputs]) for one in case.verdicts] for case in cases]
    assert dict(zip(CORRECTED, said)) == {question: [answer] for question, answer in CORRECTED.items()}
    assert report.faults == []
    assert report.answers["unknown"] == 0
    assert report.proofs == {"proven": 1, "failed": 1}


@pytest.mark.nightly
@pytest.mark.generated
@pytest.mark.parametrize("release", RELEASES)
def test_answers_agree(release: str, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """In random networks, ovn-trace, the proofs and real packets give the same answers, and a killed or stalled daemon
    changes none of them.
    """
    install(release, monkeypatch)
    copies = directory / "copies"
    copies.mkdir()
    monkeypatch.setenv("TMPDIR", str(copies))
    report, begin = Report(), time.monotonic()
    for number in count(SEED):
        if time.monotonic() - begin > MINUTES * 60 if MINUTES else number >= SEED + NETWORKS:
            break
        network, dice, before = Generator(number, release), random.Random(number), len(report.faults)
        with running_site(directory, release, network.document, network.learned) as site:
            trial = Trial(report, site, network.requests(PACKETS))
            trial.compare(network.document, network.pairs(2 if MINUTES else 1))
            for stall in (0, dice.uniform(0.5, 3 if MINUTES else 1.5)):
                trial.disturb(
                    Disturbance(
                        dice.choice(DAEMONS), dice.uniform(0, trial.seconds * (0.9 if MINUTES else 0.5)), stall
                    ),
                    copies,
                    dice,
                )
        for fault in report.faults[before:]:
            print(f"seed {number}, OVN {release}: {fault}", flush=True)
    print(f"OVN {release}: {report}", flush=True)
    assert not report.faults, "\n".join(report.faults)
    assert report.answers["packets"] >= 0.8 * report.answers.total() > 0
    assert report.disturbances["too late"] < report.disturbances.total()


@pytest.mark.nightly
@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.parametrize("path", FILES, ids=lambda path: path.stem)
def test_packets_arrive_as_in_the_tests_of_ovn(
    path: Path, release: str, directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`reachability` agrees with the tests of OVN about which packets arrive, and the opposite expectations fail."""
    install(release, monkeypatch)
    every, found = networks(path, release), []
    for drops in {network.get("default_acl_drop") for network in every}:  # an option of the whole copy
        found += differences([network for network in every if network.get("default_acl_drop") == drops], directory)
    assert not found, "\n".join(found)
