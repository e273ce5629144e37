# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check reachability expectations. One ovn-trace process reads the database once and traces all packets."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from itertools import chain, islice
from typing import Any, NamedTuple, Optional

from ..._base.addresses import host
from ..._ovn.graph.ports import Network
from ..proof.offline_backends import OPEN_WHEN_BACK_ONLINE, OfflineBackend, read_offline_backends
from ..proof.source import FlowSource
from ..trace.addressing import Request
from ..trace.causes import BalancerBeyondSwitch, UnclaimedVirtualAddress
from ..trace.packet import Packet
from ..trace.rows import rows_met
from ..trace.verdict import ANSWERED, DELIVERED, DROPPED, UNKNOWN, UNRESOLVED, Verdict
from .ends import Ends
from .every_packet import PROVEN, Proof, check_options, is_isolated, prove, summary
from .expect import ANY, DENY, Check, expand, named
from .explanation import Explainer, allow_for_gateways
from .open_services import OpenServices, reaches_offline_backend
from .outcomes import Outcome, Simulation, Tools, combine, observe, simulate
from .returned import is_returned
from .rule import STOPPED, Observation
from .unmet import UnmetWords

Row = dict[str, Any]

_DECIDING = ("ACL", "Logical_Router_Policy", "Logical_Router_Static_Route", "NAT", "Load_Balancer", "QoS")


class _Result(NamedTuple):
    """The outcome of a packet, and whether it meets the expectation."""

    check: Check
    outcome: Outcome
    passed: bool
    is_returned: bool = False  # by a router that does not lead to the receiver
    sent: Optional[Packet] = None


def check(
    tools: Tools, expectations: Mapping[int, Row], state: str, member: int = 1
) -> tuple[list[Row], list[str], list[str]]:
    """Return the result for every packet, the ports that were left out, and the warnings of ovn-trace."""
    to_prove = [(number, entry) for number, entry in expectations.items() if entry.get("packets") == ANY]
    for number, entry in to_prove:
        check_options(entry, f"expectations[{number}]", state)

    with tools.tracer(state, member) as (network, tracer, complaints):
        ends = Ends(network, tools.network)
        source = cache(lambda: FlowSource(tools.southbound))
        connections = expand(ends, expectations, OpenServices(source, ends, tools.program.deadline).between)
        checks = [packet for packet in chain.from_iterable(connections) if not packet.no_path]
        simulations = [simulate(network, tracer, packet.request, bool(tools.observe)) for packet in checks]
        proofs = []
        if to_prove:
            proofs = prove(source(), ends, tracer, to_prove, tools.program.deadline)
        complaints = tracer.complaints(complaints)
    observed = _observe(tools, checks, simulations)

    explainer = Explainer(tools.southbound, network, tools.knows_learned)
    of_packets = (_result(network, explainer, *packet) for packet in zip(checks, simulations, observed))
    of_packets = (_or_proven(source, network, result, tools.program.deadline) for result in of_packets)
    offline = read_offline_backends(network.southbound, network.northbound)
    if offline:
        of_packets = (
            _if_back_online(source(), network, offline, result, tools.program.deadline) for result in of_packets
        )
    results = [_decisive(connection, of_packets) for connection in connections]
    reports = _reports(explainer, ends, results, proofs)
    return reports, list(ends.left_out), complaints


def _reports(explainer: Explainer, ends: Ends, results: list[_Result], proofs: list[Proof]) -> list[Row]:
    """Return the results of single packets and of proofs as data, in the order of the expectations."""
    of_proofs = [_proven(proof) for proof in proofs]
    outcomes = [result.outcome for result in results + of_proofs]
    failed = [result.outcome for result in results + of_proofs if not result.passed]
    explainer.read(outcomes, failed)

    words = UnmetWords(ends.network)
    reports = []
    for result in results:
        workloads = ends.names.of_ports if result.check.words else {}
        reports.append(_report(explainer, words, workloads, result))
    for proof, result in zip(proofs, of_proofs):
        report = _report(explainer, words, {}, result)
        report["verdict"] = proof.result
        report["summary"] = summary(proof, words.allowing_rule(report["rows"]))
        report["packet"] = proof.example.match if proof.example else None
        reports.append(report)
    return sorted(reports, key=lambda report: report["expectation"])


def _or_proven(source: Callable[[], FlowSource], network: Network, result: _Result, deadline: float) -> _Result:
    """Decide `deny` by a proof, if the simulation cannot follow the packet to another network."""
    entry = result.check
    if entry.expect != DENY or not entry.target or not result.outcome.is_unfollowed or result.is_returned:
        return result
    if not is_isolated(source(), network, entry, deadline):
        return result
    verdict = Verdict(DROPPED, reason="it is proven that no such packet arrives, even through the physical network")
    return _Result(entry, Outcome(verdict, simulated_because=result.outcome.simulated_because), passed=True)


def _if_back_online(
    source: FlowSource, network: Network, offline: list[OfflineBackend], result: _Result, deadline: float
) -> _Result:
    """Fail `deny` if the packet is only stopped because a backend is offline or drained."""
    entry = result.check
    if entry.expect != DENY or not result.passed or result.sent is None:
        return result
    if not reaches_offline_backend(source, network, offline, entry, result.sent, deadline):
        return result
    return _Result(entry, Outcome(Verdict(UNKNOWN, reason=OPEN_WHEN_BACK_ONLINE)), passed=False)


def _decisive(connection: Sequence[Check], of_packets: Iterator[_Result]) -> _Result:
    """Return the first result of a connection's packets that fails `deny` or meets `allow`, or else the first one.

    :param of_packets: begins with the results of these packets, which this function consumes.
    """
    first = connection[0]
    if first.no_path:
        passed = first.expect == DENY and first.no_path.verdict in STOPPED
        return _Result(first, Outcome(first.no_path), passed)
    results = [result for result in islice(of_packets, len(connection)) if not result.is_returned]
    if not results:
        reason = "each router sends the packet back to the physical network, where it cannot be followed"
        return _Result(first, Outcome(Verdict(UNKNOWN, reason=reason)), passed=False)
    if first.expect == DENY:
        return min(results, key=lambda result: result.passed)
    return max(results, key=lambda result: result.passed)


def _observe(tools: Tools, checks: Sequence[Check], simulations: list[Simulation]) -> list[list[Observation]]:
    """Send the packets.

    Simulate those again that ovn-trace must judge, if only now its databases have chassis and what these have learned.
    """
    observed = observe(tools, checks, simulations)
    if not tools.is_sandbox:
        return observed
    again = [index for index, seen in enumerate(observed) if not all(path.is_evident for path in seen)]
    if again:
        with tools.tracer() as (network, tracer, _warnings):
            for index in again:
                simulations[index] = simulate(network, tracer, checks[index].request)
    return observed


def _result(
    network: Network, explainer: Explainer, entry: Check, simulation: Simulation, seen: Sequence[Observation]
) -> _Result:
    """Return the outcome that tells most about a packet, and whether all of its paths meet the expectation."""
    with named(entry):
        outcomes = [*map(explainer.allow_for_learning, _outcomes(network, simulation, seen))]
    if entry.backends:
        to_target = [outcome for outcome in outcomes if not outcome.backend or host(outcome.backend) in entry.backends]
        outcomes = to_target or outcomes
    returned = is_returned(network, entry, outcomes)
    outcomes = [explainer.allow_for_other_routers(outcome, simulation.packet) for outcome in outcomes]
    if entry.to_internet:
        outcomes = [*map(allow_for_gateways, outcomes)]
    is_flood = simulation.packet is not None and simulation.packet.is_flooded
    results = [_Result(entry, outcome, meets(entry, outcome, is_flood)) for outcome in outcomes]
    return min(results, key=_rank)._replace(is_returned=returned, sent=simulation.packet)


def _outcomes(network: Network, simulation: Simulation, seen: Sequence[Observation]) -> list[Outcome]:
    """Return the outcome of each path. A destination that the simulation cannot find is no mistake of the task."""
    try:
        return combine(network, simulation, seen)
    except (UnclaimedVirtualAddress, BalancerBeyondSwitch) as e:
        return [Outcome(Verdict(UNKNOWN, reason=e.problem))]


def _rank(result: _Result) -> tuple[bool, bool, bool]:
    """Order failures first, among them certain verdicts, and then those that real packets could not confirm."""
    return result.passed, result.outcome.verdict.verdict == UNKNOWN, not result.outcome.simulated_because


def meets(entry: Check, outcome: Outcome, is_flood: bool = False) -> bool:
    """Return whether an outcome meets an expectation. The verdict `unknown` meets none.

    `deny` requires that OVN stops the request. `allow` requires a reply: from the port, or from anything if an address
    is given. A simulation has no replies, and a flood gets none, so there the request must arrive, or wait for a MAC
    address that only a host can provide.
    """
    verdict = outcome.verdict
    seen = outcome.seen
    if entry.expect == DENY:
        return verdict.verdict in STOPPED
    if seen and not is_flood:
        return seen.connects and entry.target in (None, seen.answered_by)
    if entry.target and (entry.backends or not outcome.backend):
        return verdict.verdict == DELIVERED and entry.target in [output.port for output in verdict.outputs]
    return verdict.verdict in (DELIVERED, ANSWERED, UNRESOLVED)


def _proven(proof: Proof) -> _Result:
    """Return the result for all packets in the form of a single one: that of the example, if there is one."""
    outcome = Outcome(proof.traced.verdict, proof.traced.path) if proof.traced else Outcome(Verdict(DROPPED))
    sender, to = proof.ends
    entry = Check(proof.number, proof.name, Request(sender, to, protocol=ANY), DENY, None)
    return _Result(entry, outcome, proof.result == PROVEN)


def _report(explainer: Explainer, words: UnmetWords, workloads: Mapping[str, str], result: _Result) -> Row:
    """Return a result as data.

    :param workloads: the names to use for ports.
    """
    entry, outcome, passed = result.check, result.outcome, result.passed
    explanation = explainer.explain(outcome, workloads)
    rows: list[Row] = []
    if passed:
        sentence = explanation.sentence(entry.connection.sender, entry.destination)
    else:
        rows = rows_met([*outcome.path, *outcome.end], explainer.rows)
        sentence = words.summary(entry, result.sent, outcome, explanation, rows)
    was_sent = not entry.no_path and entry.request.protocol != ANY
    return {
        "expectation": entry.number,
        "name": entry.name,
        "title": entry.title,
        "from": entry.connection.sender,
        "to": entry.connection.to,
        "sent_by": entry.request.sender if was_sent else None,
        "sent_to": entry.request.to if was_sent else None,
        "sent_to_port": entry.request.destination_port,
        "protocol": entry.request.protocol,
        "destination_port": entry.connection.port,
        "expect": entry.expect,
        "passed": passed,
        "verdict": explanation.verdict.verdict,
        "answered_by": outcome.answered_by,
        "simulated_because": outcome.simulated_because,
        "delivered_to": [output["port"] for output in explanation.outputs],
        "backend": outcome.backend,
        "summary": sentence,
        "decided_by": explanation.by,
        "limits": outcome.limits,
        "rows": [row for row in rows if row["table"] in _DECIDING],
        "packet": None,
    }
