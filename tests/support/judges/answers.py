# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask whether packets arrive in three ways, and compare the answers: ovn-trace, the proofs for all packets, and real
packets.
"""

from __future__ import annotations

import random
import subprocess
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network, is_address
from ansible_collections.northbound.ovn.plugins.module_utils._verify.preview.packets import probe
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.source import FlowSource
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.ends import Ends
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.every_packet import (
    PROVEN,
    Proof,
    prove,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.delivery import deliver
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.hosts import Population
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.addressing import Request, resolve
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.limits import limits
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import Program, TracedServer
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.tracer import Tracer
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.verdict import (
    ANSWERED,
    DELIVERED,
    DROPPED,
    REJECTED,
    UNKNOWN,
    UNRESOLVED,
    Verdict,
)
from ansible_collections.northbound.ovn.tests.support.judges.faults import Disturbance, disturbed
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import running_sandbox
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT

Row = dict[str, Any]
Pair = tuple[str, str]  # a sender and a receiver


@dataclass(frozen=True)
class Case:
    """A packet, what `reachability` says about it after real packets, and what ovn-trace says in the site.

    :param port: the port through which the packet is sent, such as the parent of a virtual port.
    :param allowed: the check that expects `allow`.
    :param denied: the check that expects `deny`.
    :param verdicts: one for each backend and ECMP route.
    :param limits: what ovn-trace does not simulate.
    :param error: why ovn-trace cannot trace the packet.
    """

    request: Request
    port: str
    allowed: Row
    denied: Row
    verdicts: list[Verdict]
    limits: list[str]
    error: str

    @property
    def arrived(self) -> list[str]:
        """The ports at which the packet has arrived."""
        return sorted(self.denied["delivered_to"])

    def __str__(self) -> str:
        said = [f"{one.verdict} {[output.port for output in one.outputs]} {one.reason}" for one in self.verdicts] or [
            self.error
        ]
        seen = (
            f"allow {self.allowed['passed']}, deny {self.denied['passed']}, "
            f"{self.denied['verdict']} {self.arrived} ({self.denied['summary']})"
        )
        return (
            f"{self.denied['title']} IPv{self.request.ip_version} {self.request.source or ''}: {seen}, "
            f"and ovn-trace says {'; '.join(said)}"
        )


# Where OVN and its tools differ from each other, with the reason.
DIFFERENCES: dict[str, Callable[[Case], bool]] = {
    "ovn-trace does not know the connection of a host that reaches itself through NAT": lambda case: (
        case.arrived in ([], [case.port]) and any("reaches itself" in limit for limit in case.limits)
    ),
    "connection tracking marks the answer to an unknown packet as invalid, and ovn-trace does not": lambda case: (
        not case.allowed["passed"] and any("does not know the packet" in limit for limit in case.limits)
    ),
    (
        "ovn-trace does not exchange the ports of a reset, and changes its protocol for SCTP over IPv6, "
        "so other rules match on its way back"
    ): lambda case: (
        case.denied["passed"] and any({"tcp_reset", "sctp_abort"}.intersection(_forks(one)) for one in case.verdicts)
    ),
    "ovn-trace crashes at some packets to load balancers": lambda case: case.error.startswith("ovn-trace crashed"),
    "connection tracking takes a packet without ports to its own translated address for a reply": lambda case: (
        case.request.protocol == "ip" and case.arrived == [case.port]
    ),
}


def _forks(verdict: Verdict) -> list[str]:
    return verdict.step.forks if verdict.step else []


@dataclass
class Report:
    """The results of all networks.

    :param answers: how many packets have been answered by packets, by the simulation, or not at all.
    :param disturbances: how many tasks with a disturbed daemon have failed, and how many have given the same answers.
    """

    networks: int = 0
    answers: Counter[str] = field(default_factory=Counter)
    proofs: Counter[str] = field(default_factory=Counter)
    disturbances: Counter[str] = field(default_factory=Counter)
    known: Counter[str] = field(default_factory=Counter)
    faults: list[str] = field(default_factory=list, repr=False)

    def compare(self, case: Case) -> None:
        """Count a packet, and note if its answers differ."""
        allowed, denied = case.allowed, case.denied
        is_open = denied["verdict"] in (UNKNOWN, UNRESOLVED)
        self.answers[UNKNOWN if is_open else denied["answered_by"]] += 1
        if denied["passed"] and (allowed["passed"] or is_open or not denied["decided_by"]):
            self.faults.append(f"deny passes without evidence: {case}")
        elif (allowed["passed"] or not is_open) and not _agrees(case):
            reason = next((reason for reason, applies in DIFFERENCES.items() if applies(case)), None)
            if reason:
                self.known[reason] += 1
            else:
                self.faults.append(str(case))


def _agrees(case: Case) -> bool:
    """Return whether the checks are those that follow from ovn-trace.

    The site knows the MAC address of each host that exists.
    """
    verdicts = case.verdicts or [Verdict(DROPPED)]
    stopped = [one.verdict in (DROPPED, REJECTED, UNRESOLVED) for one in verdicts]
    if case.denied["passed"] != all(stopped) or (case.allowed["passed"] and any(stopped)):
        return False
    return any(_is_seen(one, case) for one in verdicts)


def _is_seen(verdict: Verdict, case: Case) -> bool:
    seen, ports = case.denied["verdict"], sorted(output.port for output in verdict.outputs)
    if verdict.verdict == UNRESOLVED:
        return bool(seen == DROPPED)
    return ports == case.arrived and (seen == verdict.verdict or {seen, verdict.verdict} == {ANSWERED, DELIVERED})


def _expectations(requests: Sequence[Request]) -> Iterator[Row]:
    for request in requests:
        ends = {
            "from": {"ports": [request.sender]},
            "to": {"addresses" if is_address(request.to or "") else "ports": [request.to]},
        }
        options = {
            name: value
            for name in ("protocol", "ip_version", "source", "source_mac")
            if (value := getattr(request, name))
        }
        ports = [request.destination_port] if request.destination_port else []
        yield from ({**ends, **options, "destination_ports": ports, "expect": expect} for expect in ("allow", "deny"))


class Trial:
    """Some packets in a site. The programs of its release must be in PATH.

    :ivar seconds: the time that `reachability` has needed.
    """

    def __init__(self, report: Report, site: Site, requests: Sequence[Request]) -> None:
        self._report, self._site, self._requests = report, site, requests
        begin = time.monotonic()
        result = self._ask(TASK_TIMEOUT)
        self.seconds = time.monotonic() - begin
        assert result.get("answered_by") == "packets", result.get("simulated_because") or result["msg"]
        self._checks = result["checks"]

    def _ask(self, timeout: int) -> Result:
        args = {
            "remotes": self._site.sb.remotes,
            "nb_remotes": self._site.nb.remotes,
            "timeout": timeout,
            "expectations": [*_expectations(self._requests)],
        }
        result = run_module(
            "reachability", args, fails=None, warnings=True
        )  # unmet, or a planted fault ends the sandbox
        assert result.get("failed"), "each packet is expected to pass and to be dropped"
        return result

    def compare(self, document: Row, pairs: Sequence[Pair]) -> list[Case]:
        """Compare the answers with those of ovn-trace, and with the proofs for all packets of some pairs of ports."""
        report, site = self._report, self._site
        report.networks += 1
        with ExitStack() as stack:
            northbound, southbound = (
                stack.enter_context(closing(Client(one.database, one.remotes, timeout=TASK_TIMEOUT)))
                for one in (site.nb, site.sb)
            )
            network, program = (
                Network(southbound, northbound),
                Program(run, ovn_trace(site.release), TracedServer((site.sb.unix,)), southbound),
            )
            daemon = stack.enter_context(closing(program.daemon(["new"])))
            tracer = stack.enter_context(closing(Tracer(southbound, network, program, ["new"], 1, daemon.trace)))
            cases = [
                Case(
                    request,
                    network.port(request.sender, "from")["virtual_parent"] or request.sender,
                    allowed,
                    denied,
                    *_trace(network, tracer, request),
                )
                for request, allowed, denied in zip(self._requests, self._checks[::2], self._checks[1::2], strict=True)
            ]
            expectations = [
                {"packets": "any", "expect": "deny", "from": {"ports": [sender]}, "to": {"ports": [receiver]}}
                for sender, receiver in pairs
            ]
            proofs = prove(FlowSource(southbound), Ends(network), tracer, enumerate(expectations), program.deadline)
        for case in cases:
            report.compare(case)
        for (sender, receiver), proof in zip(pairs, proofs):
            report.proofs[proof.result] += 1
            if proof.result == PROVEN:
                report.faults += [
                    f"{case}, although no packet can arrive"
                    for case in cases
                    if case.port == sender and receiver in case.arrived
                ]
        if examples := [(pair, proof) for pair, proof in zip(pairs, proofs) if proof.example]:
            # ovn-northd draws this MAC address, and its packets bypass the ACLs.
            options = {key: value for key, value in site.nb.row("NB_Global")["options"][1] if key == "svc_monitor_mac"}
            report.faults += _lost(site.release, {**document, "nb_global": {"options": options}}, examples)
        return cases

    def disturb(self, disturbance: Disturbance, directory: Path, dice: random.Random) -> None:
        """Ask again while a daemon of the sandbox is disturbed.

        The task must fail with an error, or give the same answers.

        :param directory: the value of TMPDIR.
        """
        with disturbed(disturbance, directory, dice):
            result = self._ask(int(6 * self.seconds + 2 * disturbance.stall) + 10)
        self._report.disturbances[
            "too late" if not disturbance.has_happened else "same answers" if "checks" in result else "error"
        ] += 1
        if "checks" not in result and not result.get("failure"):
            self._report.faults.append(f"{disturbance}: the error has no code: {result['msg']}")
        if result.get("answered_by") == "simulation":
            self._report.faults.append(f"{disturbance}: the simulation answers instead: {result['simulated_because']}")
        changed = [
            (old, new) for old, new in zip(self._checks, result.get("checks", ())) if _answer(old) != _answer(new)
        ]
        for old, new in changed[:1]:
            self._report.faults.append(
                f"{disturbance}: {len(changed)} answers change, such as {_answer(old)} to {_answer(new)}: "
                f"{new['summary']}"
            )


def _answer(check: Row) -> tuple[Any, ...]:
    return check["title"], check["expect"], check["passed"], check["verdict"] == UNKNOWN


def _lost(release: str, document: Row, examples: Sequence[tuple[Pair, Proof]]) -> Iterator[str]:
    """Send the packets that disprove isolation, and return those that do not arrive.

    No option of a module describes such a packet.
    """
    ports = [row["name"] for switch in document["logical_switches"] for row in switch["ports"] if "type" not in row]
    with ExitStack() as stack:
        running, databases, places = stack.enter_context(running_sandbox(release, document, ports))
        northbound, southbound = (
            stack.enter_context(closing(databases.client(name))) for name in ("OVN_Northbound", "OVN_Southbound")
        )
        hosts = Population(northbound, Network(southbound, northbound), places, []).hosts()
        running.ask(hosts, [])  # waits for the health checks
        for (sender, receiver), proof in examples:
            assert proof.example
            (answer,) = deliver(running.wire, hosts, [probe(proof.example, places, proof.number)])
            if receiver not in answer.arrived:
                yield f"{sender} to {receiver}: {proof.example.match} does not arrive"


def run(command: list[str], **options: Any) -> tuple[int, str, str]:
    """Run a command as AnsibleModule does."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    return done.returncode, done.stdout, done.stderr


def _trace(network: Network, tracer: Tracer, request: Request) -> tuple[list[Verdict], list[str], str]:
    """Return the verdicts of ovn-trace with their limits, or why it cannot trace the packet."""
    try:
        packet = resolve(network, request, tracer.neighbor)
        every = tracer.paths(packet)
    except TaskError as e:
        return [], [], str(e)
    return (
        [one.verdict for one in every],
        [limit for one in every for limit in limits(packet, one.path, one.verdict, tracer.places)],
        "",
    )
