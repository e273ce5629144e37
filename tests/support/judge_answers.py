# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask whether packets arrive in three ways, and compare the answers: ovn-trace, the proofs for all packets, and real packets."""

from __future__ import annotations

import subprocess
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from threading import Event
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._isolation._source import Source
from ansible_collections.northbound.ovn.plugins.module_utils._network._ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._ovsdb._errors import OvsdbError
from ansible_collections.northbound.ovn.plugins.module_utils._preview._packets import probe
from ansible_collections.northbound.ovn.plugins.module_utils._questions._every_packet import PROVEN, prove
from ansible_collections.northbound.ovn.plugins.module_utils._questions._expect import Check
from ansible_collections.northbound.ovn.plugins.module_utils._questions._in_copy import ask
from ansible_collections.northbound.ovn.plugins.module_utils._trace._addressing import Request, resolve
from ansible_collections.northbound.ovn.plugins.module_utils._trace._limits import limits
from ansible_collections.northbound.ovn.plugins.module_utils._trace._program import Program, Server
from ansible_collections.northbound.ovn.plugins.module_utils._trace._tracer import Tracer
from ansible_collections.northbound.ovn.plugins.module_utils._trace._verdict import ANSWERED, DELIVERED, DROPPED, REJECTED, UNRESOLVED, Verdict
from ansible_collections.northbound.ovn.plugins.module_utils._twin._conversation import Answer, attend
from ansible_collections.northbound.ovn.plugins.module_utils._twin._delivery import deliver
from ansible_collections.northbound.ovn.plugins.module_utils._twin._hosts import Population
from ansible_collections.northbound.ovn.plugins.module_utils._twin._ip_stack import Host
from ansible_collections.northbound.ovn.plugins.module_utils._twin._twin import Twin
from ansible_collections.northbound.ovn.tests.support.judge_networks import OUTSIDE
from ansible_collections.northbound.ovn.tests.support.network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.twin import twin

Row = dict[str, Any]
Pair = tuple[str, str]  # a sender and a receiver
QUIET = 0.1  # seconds


@dataclass(frozen=True)
class Case:
    """A packet, what really happens to it, and what ovn-trace says.

    :param port: the port through which the packet is sent, such as the parent of a virtual port.
    :param verdicts: one for each backend that a load balancer can choose.
    :param limits: what ovn-trace does not simulate.
    :param error: why ovn-trace cannot trace the packet.
    """

    request: Request
    port: str
    answer: Answer
    verdicts: list[Verdict]
    limits: list[str]
    error: str

    def __str__(self) -> str:
        request, answer = self.request, self.answer
        port = f"/{request.destination_port}" if request.destination_port else ""
        said = [f"{one.verdict} {[output.port for output in one.outputs]} {one.reason}" for one in self.verdicts] or [self.error]
        return f"{request.sender} to {request.to} {request.protocol}{port}: {answer.reason} {answer.arrived}, and ovn-trace says {'; '.join(said)}"


# Where OVN and its tools differ from each other, with the reason.
DIFFERENCES: dict[str, Callable[[Case], bool]] = {
    "the userspace datapath drops a packet after eight recirculations, and the datapath of the kernel does not": lambda case: bool(case.answer.doubt),
    "ovn-trace does not know the connection of a host that reaches itself through NAT": lambda case: (
        case.answer.arrived in ([], [case.port]) and any("reaches itself" in limit for limit in case.limits)
    ),
    "connection tracking takes the answer to a packet that it does not know for invalid, and ovn-trace does not": lambda case: (
        not case.answer.connects and any("does not know the packet" in limit for limit in case.limits)
    ),
    "since 26.03, workloads on other chassis than the gateway get no ARP requests from a physical network": lambda case: (
        case.answer.reason == f"{OUTSIDE}: no reply to the request for the MAC address of 192.0.2.11" and case.request.to == "p-1"
    ),
    "ovn-trace does not exchange the ports of a reset, and changes its protocol for SCTP over IPv6, so other rules match on its way back": lambda case: (
        not case.answer.arrived and not case.answer.connects and any({"tcp_reset", "sctp_abort"}.intersection(_forks(one)) for one in case.verdicts)
    ),
    "ovn-trace crashes at some packets to load balancers": lambda case: case.error.startswith("ovn-trace crashed"),
    "connection tracking takes a packet without ports to its own translated address for a reply": lambda case: (
        case.request.protocol == "ip" and case.answer.arrived == [case.port]
    ),
}


def _forks(verdict: Verdict) -> list[str]:
    return verdict.step.forks if verdict.step else []


@dataclass
class Report:
    """The results of all networks."""

    networks: int = 0
    packets: int = 0
    proofs: Counter[str] = field(default_factory=Counter)
    known: Counter[str] = field(default_factory=Counter)
    faults: list[str] = field(default_factory=list)

    def compare(self, case: Case) -> None:
        """Count a packet, and note if its answers differ."""
        self.packets += 1
        if not any(_agrees(verdict, case.answer) for verdict in case.verdicts or [Verdict(DROPPED)]):
            reason = next((reason for reason, applies in DIFFERENCES.items() if applies(case)), None)
            if reason:
                self.known[reason] += 1
            else:
                self.faults.append(str(case))


def _agrees(verdict: Verdict, answer: Answer) -> bool:
    """Return whether packets behave as ovn-trace says. In a twin, every host that exists has replied to the requests of routers."""
    if verdict.verdict == REJECTED:
        return not answer.arrived and "rejected" in answer.reason
    if verdict.verdict in (DROPPED, UNRESOLVED):
        return not answer.arrived and not answer.connects and "rejected" not in answer.reason
    if verdict.verdict == ANSWERED and not verdict.outputs:
        return answer.connects and not answer.arrived
    return verdict.verdict in (ANSWERED, DELIVERED) and sorted(answer.arrived) == sorted(output.port for output in verdict.outputs)


def judge(report: Report, release: str, document: Row, requests: Sequence[Request], pairs: Sequence[Pair]) -> list[Case]:
    """Compare the answers for some packets of a network, and for all packets of some pairs of ports."""
    report.networks += 1
    ports = [row["name"] for switch in document["logical_switches"] for row in switch["ports"] if row.get("type") != "router"]
    with ExitStack() as stack:
        running, databases, places = stack.enter_context(twin(release, document, ports))
        northbound, southbound = (stack.enter_context(closing(databases.client(name))) for name in ("OVN_Northbound", "OVN_Southbound"))
        checks = [Check(0, "", request, "allow", None) for request in requests]
        answers = [ways[0] for ways in ask(running, northbound, southbound, places, checks)]
        network = Network(southbound, northbound)
        hosts = Population(northbound, network, places, []).hosts()
        program = Program(run, ovn_trace(release), Server((databases.remote,)), southbound)
        senders = [places.others.get(request.sender, request.sender) for request in requests]
        expectations = [{"packets": "any", "expect": "deny", "from": {"ports": [sender]}, "to": {"ports": [receiver]}} for sender, receiver in pairs]
        with _alive(running, hosts), closing(program.daemon(["new"])) as daemon:
            tracer = stack.enter_context(closing(Tracer(southbound, network, program, ["new"], 1, daemon.trace)))
            cases = [Case(request, port, answer, *_trace(network, tracer, request)) for request, port, answer in zip(requests, senders, answers)]
            proofs = prove(Source(southbound), network, tracer, enumerate(expectations), program.deadline)
        for case in cases:
            report.compare(case)
        for (sender, receiver), proof in zip(pairs, proofs):
            report.proofs[proof.result] += 1
            if proof.result == PROVEN:
                report.faults += [f"{case}, although no packet can arrive" for case in cases if case.port == sender and receiver in case.answer.arrived]
            elif proof.example:
                (answer,) = deliver(running.wire, hosts, [probe(proof.example, places, proof.number)])
                if receiver not in answer.arrived:
                    report.faults.append(f"{sender} to {receiver}: {proof.example.match} does not arrive")
    return cases


@contextmanager
def _alive(running: Twin, hosts: Mapping[str, Sequence[Host]]) -> Iterator[None]:
    """Let the hosts answer health checks in the meantime."""
    done = Event()

    def answer() -> None:
        while not done.is_set():
            for dummy in attend(running.wire, hosts, time.monotonic() + QUIET):
                pass

    with ThreadPoolExecutor(1) as pool:
        answering = pool.submit(answer)
        try:
            yield
        finally:
            done.set()
    answering.result()


def run(command: list[str], **options: Any) -> tuple[int, str, str]:
    """Run a command as AnsibleModule does."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    return done.returncode, done.stdout, done.stderr


def _trace(network: Network, tracer: Tracer, request: Request) -> tuple[list[Verdict], list[str], str]:
    """Return the verdicts of ovn-trace with their limits, or why it cannot trace the packet."""
    try:
        packet = resolve(network, request, tracer.neighbor)
        traced = tracer.trace(packet)
        every = [tracer.trace(packet, backend) for backend in traced.backends] if traced.any_backend else [traced]
    except OvsdbError as e:
        return [], [], str(e)
    return [one.verdict for one in every], [limit for one in every for limit in limits(packet, one.path, one.verdict, tracer.places)], ""
