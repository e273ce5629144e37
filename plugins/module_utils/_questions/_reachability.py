# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check reachability expectations. One ovn-trace process reads the database once and traces all packets."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, field, replace
from typing import Any, Optional

from .._isolation._source import Source
from .._network._ports import Network
from .._ovsdb._client import Client
from .._ovsdb._errors import OvsdbError
from .._trace import _report as report
from .._trace._addressing import Request, resolve
from .._trace._limits import limits
from .._trace._packet import Packet
from .._trace._parse import Output, Step
from .._trace._program import Program
from .._trace._rows import hints, rows_of
from .._trace._tracer import Traced, Tracer
from .._trace._verdict import ANSWERED, DELIVERED, DROPPED, REJECTED, UNKNOWN, UNRESOLVED, Verdict
from ._every_packet import PROVEN, Proof, check_options, prove, summary
from ._expect import ANY, Check, expand, named

Row = dict[str, Any]
ALLOW, DENY = "allow", "deny"
_STOPPED = (DROPPED, REJECTED)
_DECIDING = ("ACL", "Logical_Router_Policy", "Logical_Router_Static_Route", "NAT", "Load_Balancer", "QoS")


@dataclass
class Outcome:
    """The result for one packet. C<backend> is the backend of a load balancer, if the packet met one."""

    check: Check
    passed: bool
    verdict: Verdict
    path: list[Step] = field(default_factory=list)
    backend: Optional[str] = None
    limits: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Observation:
    """What real packets have shown.

    :param connects: whether the sender has got a reply.
    :param arrived: the ports at which the request has arrived.
    :param answered_by: the port that has replied; C<None> for OVN itself.
    :param reason: why there was no reply.
    :param limits: what is different in the network itself.
    :param is_doubtful: whether only the copy of the network can have lost the packets.
    """

    connects: bool
    verdict: str
    arrived: list[str] = field(default_factory=list)
    answered_by: Optional[str] = None
    reason: str = ""
    limits: list[str] = field(default_factory=list)
    is_doubtful: bool = False

    def passes(self, entry: Check) -> bool:
        """Return whether an expectation is met.

        C<deny> requires that the request certainly arrives nowhere, C<allow> that the port replies, or any if an address is given.
        """
        if entry.expect == DENY:
            return not (self.arrived or self.connects or self.is_doubtful)
        return self.connects and entry.target in (None, self.answered_by)

    def contradicts(self, verdict: Verdict) -> bool:
        """Return whether packets arrive that ovn-trace stops, or the reverse."""
        return verdict.verdict == UNKNOWN or (self.verdict in _STOPPED) != (verdict.verdict in _STOPPED)

    def judge(self, network: Network) -> Verdict:
        """Return the verdict."""
        outputs = [Output(port, network.port(port, "to")["type"], (), False) for port in self.arrived]
        return Verdict(self.verdict, outputs, None, "" if self.connects else self.reason)


Observe = Callable[[list[Check]], list[Observation]]


def check(
    southbound: Client,
    northbound: Optional[Client],
    program: Program,
    expectations: list[Row],
    state: str,
    member: int = 1,
    observe: Optional[Observe] = None,
) -> tuple[list[Row], list[str], list[str]]:
    """Return the result for every packet, the ports that were left out, and the warnings of ovn-trace.

    :param observe: sends the packets. Their results are then those of the checks, and ovn-trace only explains them.
    """
    network = Network(southbound, northbound)
    every = [(number, entry) for number, entry in enumerate(expectations) if entry.get("packets") == ANY]
    for number, entry in every:
        check_options(entry, f"expectations[{number}]", state)
    checks, skipped = expand(network, expectations)
    observed = observe(checks) if observe and checks else []
    with closing(program.daemon([state], member)) as daemon, closing(Tracer(southbound, network, program, [state], member, daemon.trace)) as tracer:
        if observed:
            outcomes = [_explained(tracer, network, entry, seen) for entry, seen in zip(checks, observed)]
        else:
            packets = []
            for wanted in checks:
                with named(wanted):
                    packets.append(resolve(network, wanted.request, tracer.neighbor))
            outcomes = [_outcome(tracer, entry, packet) for entry, packet in zip(checks, packets)]
        proofs = prove(Source(southbound), network, tracer, every, program.deadline) if every else []
        complaints = tracer.complaints(daemon.complaints)
    reports = _reports(southbound, northbound, network, [*outcomes, *map(_proven, proofs)])
    for proof, report_ in zip(proofs, reports[len(outcomes) :]):
        report_.update(verdict=proof.result, summary=summary(proof, report_["rows"]), packet=proof.example.match if proof.example else None)
    return sorted(reports, key=lambda entry: entry["expectation"]), skipped, complaints


def _proven(proof: Proof) -> Outcome:
    """Return the result for all packets in the form of a single one: that of the example, if there is one."""
    verdict, path = (proof.traced.verdict, proof.traced.path) if proof.traced else (Verdict(DROPPED), [])
    entry = Check(proof.number, proof.name, Request(*proof.ends, protocol=ANY), DENY, None)
    return Outcome(entry, proof.result == PROVEN, verdict, path)


def _explained(tracer: Tracer, network: Network, entry: Check, seen: Observation) -> Outcome:
    """Return what packets have shown. ovn-trace says why they were stopped, and decides in case of doubt and for the other backends of a load balancer."""
    found, passed = None, seen.passes(entry)
    with suppress(OvsdbError):
        found = _outcome(tracer, entry, resolve(network, entry.request, tracer.neighbor))
    if found and (seen.is_doubtful or (found.backend and passed and not found.passed)):
        return replace(found, limits=[*found.limits, *seen.limits])
    if not found or seen.contradicts(found.verdict):
        found = Outcome(entry, passed, seen.judge(network))
    elif seen.verdict not in _STOPPED:
        found.verdict = seen.judge(network)
    return replace(found, passed=passed, limits=seen.limits)


def _outcome(tracer: Tracer, entry: Check, packet: Packet) -> Outcome:
    """Trace a packet. The expectation must hold for each backend of a load balancer."""
    traced = tracer.trace(packet)
    choices = traced.backends
    if not traced.any_backend:
        outcomes = [_evaluate(entry, traced, choices[0] if choices else None)]
    else:
        outcomes = [_evaluate(entry, tracer.trace(packet, backend), backend) for backend in choices]
    outcome = next((outcome for outcome in outcomes if not outcome.passed), outcomes[0])
    outcome.limits = limits(packet, outcome.path, outcome.verdict, tracer.places)
    return outcome


def _evaluate(entry: Check, traced: Traced, backend: Optional[str]) -> Outcome:
    return Outcome(entry, passes(entry, traced.verdict, backend), traced.verdict, traced.path, backend)


def passes(entry: Check, verdict: Verdict, backend: Optional[str] = None) -> bool:
    """Return whether the verdict meets the expectation.

    C<deny> requires that the packet is dropped or rejected. C<allow> to a port requires that the packet arrives at this port. C<allow> to
    an address requires that the packet arrives at any port, is answered by OVN, or waits for the MAC address of the next hop, which only
    that host can provide.
    """
    if entry.expect == DENY:
        return verdict.verdict in _STOPPED
    if entry.target and not backend:
        return verdict.verdict == DELIVERED and entry.target in [output.port for output in verdict.outputs]
    return verdict.verdict in (DELIVERED, ANSWERED, UNRESOLVED)


def _reports(southbound: Client, northbound: Optional[Client], network: Network, outcomes: list[Outcome]) -> list[Row]:
    """Return the results as data. Northbound rows are only read for packets that fail."""
    failed = [outcome for outcome in outcomes if not outcome.passed]
    flows = {(step.datapath, step.flow): step for outcome in failed for step in outcome.path if not step.generated}
    steps = list(flows.values())
    rows = rows_of(northbound, steps, hints(southbound, steps)) if northbound and steps else None
    names = network.datapath_names()
    return [_report(network, names, None if outcome.passed else rows, outcome) for outcome in outcomes]


def _report(network: Network, names: dict[str, tuple[str, str]], read: Optional[dict[str, Row]], outcome: Outcome) -> Row:
    """Return a result as data. C<read> are the Northbound rows by their flows; C<None> if they are unknown."""
    entry, verdict, rows = outcome.check, outcome.verdict, read or {}
    last = report.deciding_step(outcome.path, verdict.step, rows)
    by = report.shown(last, names, rows) if last else None
    report.explain_acl(verdict, by, read is not None)
    outputs = report.delivered(network, verdict)
    met = {row["uuid"]: row for step in outcome.path if not step.generated and (row := rows.get(step.flow or "")) and row["table"] in _DECIDING}
    sentence = report.sentence(entry.request.sender, entry.request.to or "", verdict, outputs, by)
    return {
        "expectation": entry.number,
        "name": entry.name,
        "title": entry.title,
        "from": entry.request.sender,
        "to": entry.request.to,
        "protocol": entry.request.protocol,
        "destination_port": entry.request.destination_port,
        "expect": entry.expect,
        "passed": outcome.passed,
        "verdict": verdict.verdict,
        "delivered_to": [output["port"] for output in outputs],
        "backend": outcome.backend,
        "summary": sentence if outcome.passed else f"{entry.expect} expected, but {sentence}",
        "decided_by": by,
        "limits": outcome.limits,
        "rows": list(met.values()),
        "packet": None,
    }
