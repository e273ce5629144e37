# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The barrier of the tests that send packets, and the pauses that expose their races."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from threading import Timer
from typing import NamedTuple

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site
from ansible_collections.northbound.ovn.tests.support.pauses import LONGEST_PAUSE, random_pauses
from ansible_collections.northbound.ovn.tests.support.process import Daemon, running_daemons, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.project.packet_tests import sends_packets
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import attempt, drain, wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.frames import answer, packet
from ansible_collections.northbound.ovn.tests.support.traffic.wire import Lines, Wire

SENDER, RECEIVER = "02:00:00:00:00:01", "02:00:00:00:00:02"
REJECTED_PORT = 23
NETWORK = f"""
    ls-add lan -- acl-add lan from-lport 1 tcp.dst=={REJECTED_PORT} reject
    -- lsp-add lan sender -- lsp-set-addresses sender {SENDER}
    -- lsp-add lan receiver -- lsp-set-addresses receiver {RECEIVER}
"""


class Network(NamedTuple):
    """A sender on h1 and a receiver on h2. The switch between these chassis has no recorded port."""

    site: Site
    wire: Wire

    def send(self, port: int, payload: bytes) -> None:
        ends = {"source": "10.0.0.1", "source_mac": SENDER, "destination": "10.0.0.2", "destination_mac": RECEIVER}
        self.wire.send("sender", packet({**ends, "protocol": "tcp", "destination_port": port, "ttl": 64}, payload))


@pytest.fixture(name="network")
def _network(directory: Path) -> Iterator[Network]:
    with ExitStack() as stack:
        site = Site(directory, max(suites()))
        stack.callback(site.stop)
        lines = Lines(directory)
        stack.callback(lines.stop)
        site.nb.ctl(*NETWORK.split())
        ports = {}
        for name, address, port in (("h1", "192.168.0.1", "sender"), ("h2", "192.168.0.2", "receiver")):
            site.chassis[name] = Chassis(directory, site.sb, name, address, suites()[site.release])
            lines.connect(site.chassis[name].ovs, address, "phys:br-phys")
            site.chassis[name].ovs.ctl("wait-until", "Bridge", "br-int")
            site.plug(name, port)
            ports[port] = site.chassis[name].ovs
        site.settle_ports(*ports)
        wire = stack.enter_context(closing(Wire(ports)))
        wait_for_flows()
        yield Network(site, wire)


@contextmanager
def paused_for_a_while(daemon: Daemon) -> Iterator[None]:
    daemon.pause()
    wait_for(lambda: is_paused(daemon), "the daemon is paused")
    timer = Timer(LONGEST_PAUSE, daemon.resume)
    timer.start()
    try:
        yield
    finally:
        timer.join()


def is_paused(daemon: Daemon) -> bool:
    return "State:\tT" in Path(f"/proc/{daemon.pid}/status").read_text()


def test_each_packet_has_arrived(network: Network) -> None:
    for number in range(100):
        payload = b"packet %d" % number
        network.send(80, payload)
        drain()
        assert [frame.endswith(payload) for frame in network.wire.take("receiver")] == [True]


@pytest.mark.parametrize("place", ["net", "h2"])
def test_paused_switch(network: Network, directory: Path, place: str) -> None:
    (switch,) = [daemon for daemon in running_daemons() if daemon.output == directory / place / "ovs-vswitchd.out"]
    with paused_for_a_while(switch):
        network.send(80, b"late")
        drain()
        assert [frame.endswith(b"late") for frame in network.wire.take("receiver")] == [True]


def test_paused_controller(network: Network) -> None:
    with paused_for_a_while(network.site.chassis["h1"].controller):
        network.send(REJECTED_PORT, b"")
        drain()
        assert [answer(frame) for frame in network.wire.take("sender")] == ["rejected"]


def test_attempt_ends_a_client_that_waits() -> None:
    assert attempt("sh", "-c", "echo request; sleep infinity; echo reply") == "request\n"


def test_random_pauses_end_and_keep_the_pause_of_a_test(directory: Path) -> None:
    with ExitStack() as stack:
        running, paused = (Daemon(["sleep", "infinity"], directory, name, lambda: True) for name in ("one", "two"))
        stack.callback(running.stop)
        stack.callback(paused.stop)
        paused.pause()
        wait_for(lambda: is_paused(paused), "the test's pause has begun")
        with paused.stalled():
            pass
        with random_pauses():
            wait_for(lambda: is_paused(running), "a random pause has begun")
        wait_for(lambda: not is_paused(running), "the random pause has ended")
        assert is_paused(paused)


@pytest.mark.usefixtures("network")
def test_fixture_that_sends_packets_selects_its_test(request: pytest.FixtureRequest) -> None:
    assert sends_packets(request.node)


@pytest.mark.usefixtures("nb")
def test_database_alone_does_not_select_a_test(request: pytest.FixtureRequest) -> None:
    assert not sends_packets(request.node)
