# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edit one key while guests hold leases and connections. Each loss must be announced, and each announcement true.

GUEST_EDITS is the size of the sample, and GUEST_SEED selects it.
"""

from __future__ import annotations

import os
import random
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, closing
from copy import deepcopy
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.tests.support.generators.network_edits import RUNNING, Edit, edits
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import TUNNEL_MTU, WORLD, Lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import System

EDITS = list(edits())
random.Random(int(os.environ.get("GUEST_SEED", "0"))).shuffle(EDITS)
SAMPLE = EDITS[: int(os.environ.get("GUEST_EDITS", "10"))]
KEEPS_ITS_LEASE = System(
    "ip link set eth0 up; busybox udhcpc -f -q; touch /run/leased; sleep infinity",
    {"etc/show-router": '#!/bin/sh\nprintf %s "$router"\n'},
)
ASK_FOR_A_LEASE = "chmod +x /etc/show-router; busybox udhcpc -f -q -n -t 1 -T 600 -s /etc/show-router 2>/dev/null"
INTERNET = "172.29.200.1"  # an address of the world beyond the uplink's subnet


class Probe(NamedTuple):
    sender: str
    receiver: str
    call: tuple[Any, ...]


PATHS = [
    ("client", "web-1", "172.29.1.11", 7000),
    ("client", "web-1", "172.29.1.100", 7000),
    ("client", "web-1", "172.29.50.1", 7000),
    ("client", "db-1", "172.29.1.12", 7000),
    ("client", "world", INTERNET, 7000),
    ("web-1", "world", INTERNET, 7000),
    ("world", "web-1", "172.29.99.11", 7000),
    ("world", "web-1", "172.29.99.10", 2222),
    ("world", "web-1", "172.29.99.80", 80),
]
LOOKUPS = [Probe(name, "web-1", ("resolve", WORLD[0], "web-1.shop.internal")) for name in RUNNING["workloads"]]
LEASES = [Probe(name, name, ()) for name in RUNNING["workloads"]]
# Path MTU discovery can also stop this packet, so only its loss counts.
LARGE = Probe("client", "world", ("send_large", WORLD[0], TUNNEL_MTU))


def connections(verb: str) -> list[Probe]:
    return [Probe(sender, receiver, (verb, address, port)) for sender, receiver, address, port in PATHS]


class RunningNetwork:
    def __init__(self, stack: ExitStack) -> None:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
        self.lab = Lab(directory, max(suites()), stack)
        self._guests = {"world": self.lab.boot_world()}
        for name, workload in self.lab.apply(RUNNING)["workloads"].items():
            guest = self._guests[name] = self.lab.boot(name, KEEPS_ITS_LEASE, workload["mac"])
            guest.until((guest.root / "run/leased").exists, "has a lease")

        further = {"world": ["172.29.99.253", INTERNET], "web-1": ["172.29.1.100", "172.29.50.1"]}
        for name, addresses in further.items():
            for address in addresses:
                self._guests[name].run("ip", "address", "add", f"{address}/32", "dev", "eth0")
        self._agents = {name: stack.enter_context(closing(guest.start_agent())) for name, guest in self._guests.items()}

    def apply(self, definition: dict[str, Any]) -> dict[str, Any]:
        result = self.lab.apply({**definition, "protect_running": False})
        for guest in self._guests.values():
            guest.run("ip", "neighbor", "flush", "all")
        return result

    def failing(self, probes: list[Probe]) -> list[Probe]:
        failed = []
        for name, agent in self._agents.items():
            calls = [probe for probe in probes if probe.sender == name and probe.call]
            outcomes = agent.probe(*(probe.call for probe in calls))
            failed += [probe for probe, works in zip(calls, outcomes, strict=True) if not works]
        for probe in probes:
            if not probe.call and not self._guests[probe.sender].attempt("sh", "-c", ASK_FOR_A_LEASE):
                failed.append(probe)
        return failed

    def wait_until_working(self, probes: list[Probe]) -> None:
        def all_work() -> bool:
            probes[:] = self.failing(probes)
            return not probes

        try:
            wait_for(all_work, "the probes pass", pause=0.3)
        except TimeoutError:
            pytest.fail(f"lost: {probes}")


@pytest.fixture(name="network", scope="module")
def _network() -> Iterator[RunningNetwork]:
    with ExitStack() as stack:
        yield RunningNetwork(stack)


def test_each_key_has_a_valid_edit() -> None:
    for edit in EDITS:
        assert edit.definition != RUNNING, edit.title
        read_network(edit.definition)


@pytest.mark.slow
@pytest.mark.parametrize("edit", SAMPLE, ids=lambda edit: edit.title)
def test_announcements_match_losses(network: RunningNetwork, edit: Edit) -> None:
    network.apply(RUNNING)
    network.wait_until_working([*connections("hold"), *LOOKUPS, LARGE])

    interruptions = network.apply(edit.definition)["interruptions"]
    print("announced:", [(entry["workload"], entry["code"]) for entry in interruptions])
    announced = {entry["workload"] for entry in interruptions}
    probes = [*connections("use"), *connections("connect"), *LOOKUPS, *LEASES]
    lost = network.failing(network.failing([*probes, LARGE]))  # a single lost packet is no interruption

    assert announced <= {name for probe in lost for name in (probe.sender, probe.receiver)}, interruptions
    unannounced = [probe for probe in lost if announced.isdisjoint([probe.sender, probe.receiver])]
    network.wait_until_working([probe for probe in unannounced if probe != LARGE])


def with_backends(*backends: str, **keys: Any) -> dict[str, Any]:
    website = {**RUNNING["load_balancers"]["website"], "to": {"workloads": list(backends), "port": 7000}, **keys}
    return {**RUNNING, "load_balancers": {"website": website}}


@pytest.mark.slow
def test_udp_streams_follow_a_forward_and_a_backend(network: RunningNetwork) -> None:
    for receiver in ("web-1", "db-1"):
        definition = deepcopy(with_backends(receiver, protocol="udp"))
        definition["workloads"][receiver].setdefault("forward", {})["514/udp"] = 7000
        network.apply(definition)
        ends = [("world", "172.29.99.10", 514), ("world", "172.29.99.80", 80), ("client", "172.29.99.80", 80)]
        network.wait_until_working([Probe(sender, receiver, ("stream", *end, receiver)) for sender, *end in ends])


@pytest.mark.slow
def test_backend_that_leaves_is_announced(network: RunningNetwork) -> None:
    hold, use = (Probe("world", "db-1", (verb, "172.29.99.80", 80)) for verb in ("hold", "use"))
    network.apply(with_backends("db-1"))
    network.wait_until_working([hold])
    assert not network.apply(with_backends("db-1", "web-1"))["interruptions"]
    network.wait_until_working([use])

    (interruption,) = network.apply(with_backends("web-1"))["interruptions"]
    assert (interruption["workload"], interruption["code"]) == ("db-1", "backend")
    assert network.failing([use])


@pytest.mark.slow
def test_drained_backend_keeps_its_connections(network: RunningNetwork) -> None:
    hold, use, connect = (Probe("world", "db-1", (verb, "172.29.99.80", 80)) for verb in ("hold", "use", "connect"))
    network.apply(with_backends("db-1", health_check=True))
    network.wait_until_working([hold])
    network.apply(with_backends("db-1", "web-1", health_check=True))

    def states() -> dict[str, Any]:
        return {row["logical_port"]: row["status"] for row in network.lab.site.sb.rows("Service_Monitor")}

    network.wait_until_working([Probe("db-1", "db-1", ("listen", False))])
    try:
        wait_for(lambda: states() == {"db-1": "offline", "web-1": "online"}, "OVN notices the drain")
        network.apply(with_backends("db-1", "web-1", health_check=True))
        network.wait_until_working([use, connect])
    finally:
        network.wait_until_working([Probe("db-1", "db-1", ("listen", True))])
