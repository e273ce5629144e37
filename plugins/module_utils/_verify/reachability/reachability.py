# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check reachability expectations. One ovn-trace process reads the database once and traces all packets."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice
from typing import Any

from ..._base.addresses import host
from ..._ovn.graph.ports import Network
from ..proof.source import FlowSource
from ..trace.addressing import Request
from ..trace.verdict import ANSWERED, DELIVERED, DROPPED, UNKNOWN, UNRESOLVED, Verdict
from .ends import Ends
from .every_packet import PROVEN, Proof, check_options, prove, summary
from .expect import ANY, DENY, Check, expand, named
from .explanation import Explainer
from .outcomes import Outcome, Simulation, Tools, combine, observe, simulate
from .rule import STOPPED, Observation

Row = dict[str, Any]
Result = tuple[Check, Outcome, bool]  # with whether it meets the expectation
_DECIDING = ("ACL", "Logical_Router_Policy", "Logical_Router_Static_Route", "NAT", "Load_Balancer", "QoS")


def check(tools: Tools, expectations: list[Row], state: str, member: int = 1) -> tuple[list[Row], list[str], list[str]]:
    """Return the result for every packet, the ports that were left out, and the warnings of ovn-trace."""
    every = [(number, entry) for number, entry in enumerate(expectations) if entry.get("packets") == ANY]
    for number, entry in every:
        check_options(entry, f"expectations[{number}]", state)
    with tools.tracer(state, member) as (network, tracer, complaints):
        ends = Ends(network, tools.network)
        groups = expand(ends, expectations)
        checks = [entry for entry in chain.from_iterable(groups) if not entry.no_way]
        simulations = [simulate(network, tracer, entry.request, bool(tools.observe)) for entry in checks]
        proofs = prove(FlowSource(tools.southbound), ends, tracer, every, tools.program.deadline) if every else []
        complaints = tracer.complaints(complaints)
    observed = _observe(tools, checks, simulations)
    explainer = Explainer(tools.southbound, network, tools.knows_learned)
    single = (_result(network, explainer, *each) for each in zip(checks, simulations, observed))
    results = [*(_decisive(group, single) for group in groups), *map(_proven, proofs)]
    explainer.read(
        [outcome for _entry, outcome, _passed in results],
        [outcome for _entry, outcome, passed in results if not passed],
    )
    reports = [_report(explainer, ends.names.of_ports if result[0].words else {}, *result) for result in results]
    for proof, report in zip(proofs, reports[len(groups) :]):
        report.update(
            verdict=proof.result,
            summary=summary(proof, report["rows"]),
            packet=proof.example.match if proof.example else None,
        )
    return sorted(reports, key=lambda entry: entry["expectation"]), [*ends.left_out], complaints


def _decisive(group: Sequence[Check], results: Iterator[Result]) -> Result:
    """Take the results of the packets of one connection, and return the first one that fails `deny` or meets `allow`,
    or else the first one.
    """
    first = group[0]
    if first.no_way:
        return first, Outcome(first.no_way), first.expect == DENY and first.no_way.verdict in STOPPED
    return (min if first.expect == DENY else max)([*islice(results, len(group))], key=lambda result: result[2])


def _observe(tools: Tools, checks: Sequence[Check], simulations: list[Simulation]) -> list[list[Observation]]:
    """Send the packets.

    Simulate those again that ovn-trace must judge, if only now its databases have chassis and what these have learned.
    """
    observed = observe(tools, checks, simulations)
    again = [index for index, seen in enumerate(observed) if tools.is_copy and not all(one.is_evident for one in seen)]
    if again:
        with tools.tracer() as (network, tracer, dummy):
            for index in again:
                simulations[index] = simulate(network, tracer, checks[index].request)
    return observed


def _result(
    network: Network, explainer: Explainer, entry: Check, simulation: Simulation, seen: Sequence[Observation]
) -> Result:
    """Return the outcome that tells most about a packet, and whether all of its paths meet the expectation."""
    with named(entry):
        outcomes = [*map(explainer.allow_for_learning, combine(network, simulation, seen))]
    if entry.backends:
        outcomes = [
            outcome for outcome in outcomes if not outcome.backend or host(outcome.backend) in entry.backends
        ] or outcomes
    is_flood = bool(simulation.packet and int(simulation.packet.destination_mac[:2], 16) & 1)
    met = [(meets(entry, outcome, is_flood), outcome) for outcome in outcomes]
    passed, outcome = min(
        met, key=lambda one: (one[0], one[1].verdict.verdict == UNKNOWN, not one[1].simulated_because)
    )
    return entry, outcome, passed


def meets(entry: Check, outcome: Outcome, is_flood: bool = False) -> bool:
    """Return whether an outcome meets an expectation. The verdict `unknown` meets none.

    `deny` requires that OVN stops the request. `allow` requires a reply: from the port, or from anything if an address
    is given. A simulation has no replies, and a flood gets none, so there the request must arrive, or wait for a MAC
    address that only a host can provide.
    """
    verdict, seen = outcome.verdict, outcome.seen
    if entry.expect == DENY:
        return verdict.verdict in STOPPED
    if seen and not is_flood:
        return seen.connects and entry.target in (None, seen.answered_by)
    if entry.target and (entry.backends or not outcome.backend):
        return verdict.verdict == DELIVERED and entry.target in [output.port for output in verdict.outputs]
    return verdict.verdict in (DELIVERED, ANSWERED, UNRESOLVED)


def _proven(proof: Proof) -> Result:
    """Return the result for all packets in the form of a single one: that of the example, if there is one."""
    outcome = Outcome(proof.traced.verdict, proof.traced.path) if proof.traced else Outcome(Verdict(DROPPED))
    return (
        Check(proof.number, proof.name, Request(*proof.ends, protocol=ANY), DENY, None),
        outcome,
        proof.result == PROVEN,
    )


def _report(explainer: Explainer, workloads: Mapping[str, str], entry: Check, outcome: Outcome, passed: bool) -> Row:
    """Return a result as data.

    :param workloads: the names to use for ports.
    """
    verdict, by, outputs, sentence = explainer.explain(outcome, entry.connection.sender, entry.destination, workloads)
    steps = [] if passed else [step for step in (*outcome.path, *outcome.end) if not step.generated]
    met = {
        row["uuid"]: row for step in steps if (row := explainer.rows.get(step.flow or "")) and row["table"] in _DECIDING
    }
    return {
        "expectation": entry.number,
        "name": entry.name,
        "title": entry.title,
        "from": entry.connection.sender,
        "to": entry.connection.to,
        "sent_by": None if entry.no_way or entry.request.protocol == ANY else entry.request.sender,
        "sent_to": None if entry.no_way or entry.request.protocol == ANY else entry.request.to,
        "sent_to_port": entry.request.destination_port,
        "protocol": entry.request.protocol,
        "destination_port": entry.connection.port,
        "expect": entry.expect,
        "passed": passed,
        "verdict": verdict.verdict,
        "answered_by": outcome.answered_by,
        "simulated_because": outcome.simulated_because,
        "delivered_to": [output["port"] for output in outputs],
        "backend": outcome.backend,
        "summary": sentence if passed else f"{entry.expect} expected, but {sentence}",
        "decided_by": by,
        "limits": outcome.limits,
        "rows": list(met.values()),
        "packet": None,
    }
