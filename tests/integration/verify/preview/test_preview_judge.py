# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real packets on two chassis judge topology_preview: it lists each pair whose packet only arrives in one network."""

from __future__ import annotations

import random
from contextlib import closing
from functools import cache
from itertools import product
from typing import NamedTuple

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.conversation import Question
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.hosts import ExternalHost, Population
from ansible_collections.northbound.ovn.tests.integration.verify.preview.test_topology_preview import (
    _in_ranges,
    preview,
)
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.samples.preview_networks import (
    FAR,
    FEATURES,
    FLOATING,
    FREE,
    ROUTED,
    WORKLOADS,
    Document,
    network,
    ports_of,
)
from ansible_collections.northbound.ovn.tests.support.sandboxes import running_sandbox

RELEASES = list(suites())
HOSTS = {**WORKLOADS, "world": "192.0.2.100"}
DESTINATIONS = (*HOSTS.values(), FREE, FAR, ROUTED, FLOATING)
TCP = 6


class Delivery(NamedTuple):
    sender: str
    destination: str
    port: int
    receiver: str


@cache
def deliveries(release: str, features: frozenset[str]) -> set[Delivery]:
    """Let each host connect to each address, and return the requests that a host has accepted."""
    requests = [request for request in product(HOSTS, DESTINATIONS, (22, 80)) if HOSTS[request[0]] != request[1]]
    questions = [Question(sender, HOSTS[sender], destination, "tcp", port) for sender, destination, port in requests]
    with running_sandbox(release, network(features), list(WORKLOADS)) as (copy, site, places):
        with closing(site.client("OVN_Northbound")) as northbound, closing(site.client("OVN_Southbound")) as southbound:
            outside = [ExternalHost(HOSTS["world"])]
            hosts = Population(northbound, Network(southbound, northbound), places, outside).hosts()
        answers = copy.ask(hosts, questions)
    delivered = set()
    for (sender, destination, port), answer in zip(requests, answers):
        for receiver in set(answer.arrived) - {sender}:
            if receiver != "world" or destination == HOSTS["world"]:
                delivered.add(Delivery(sender, destination, port, receiver))
    return delivered


def covers(row: Document, delivery: Delivery) -> bool:
    if delivery.sender not in ports_of(row["from"]) or delivery.receiver not in ports_of(row["to"]):
        return False
    if row["ip_version"] == 6:
        return False
    if row["ports"] and not _in_ranges(delivery.port, row["ports"]):
        return False
    if row["protocol"].startswith("ip "):
        return _in_ranges(TCP, row["protocol"].removeprefix("ip ").split(", "))
    return row["protocol"] == "ip" or "tcp" in row["protocol"]


def judge(release: str, before: frozenset[str], after: frozenset[str]) -> int:
    """Check the preview of a change, and return the number of deliveries that differ."""
    old = deliveries(release, before)
    new = deliveries(release, after)
    if old == new:
        return 0
    result = preview(release, network(after), base_document=network(before), exact=True)
    for kind, changed in (("opened", new - old), ("closed", old - new)):
        rows = result[kind] + [row for row in result["unknown"] if kind in row["may_be"]]
        missed = [delivery for delivery in sorted(changed) if not any(covers(row, delivery) for row in rows)]
        assert not missed, f"{kind} from {sorted(before)} to {sorted(after)}: {result['summary']}"
    return len(old ^ new)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", range(6))
def test_random_changes(seed: int) -> None:
    chance = random.Random(seed)
    release = RELEASES[seed % len(RELEASES)]
    features = frozenset(chance.sample(FEATURES, len(FEATURES) // 2))
    differences = 0
    for feature in chance.sample(FEATURES, 8):
        differences += judge(release, features, features ^ {feature})
        features ^= {feature}
    assert differences


@pytest.mark.slow
def test_drop_rule_that_only_works_within_one_chassis() -> None:
    assert judge(
        RELEASES[-1], frozenset({"allow replies", "drop by port"}), frozenset({"allow replies", "drop by group"})
    )
