# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulate packets and send them, and turn both results into one outcome for each path."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Optional

from ..._base.addresses import host
from ..._base.errors import Ambiguous, InvalidValue, NotFound, OvsdbError
from ..._base.ovsdb.client import Client
from ..._ovn.graph.ports import Network
from ..proof.actions import is_rule
from ..trace.addressing import Request, resolve
from ..trace.balancers import balanced
from ..trace.limits import limits
from ..trace.neighbors import STRANGER
from ..trace.packet import Packet
from ..trace.parse import Output, Step
from ..trace.program import Program, TraceFailed
from ..trace.tracer import Traced, Tracer
from ..trace.verdict import (
    ANSWERED,
    DELIVERED,
    DROPPED,
    REJECTED,
    UNKNOWN,
    UNRESOLVED,
    Verdict,
    drop_kind,
    drop_reason,
    translated,
)
from .expect import Check
from .rule import PACKETS, SIMULATION, STOPPED, Observation, who_is_right

Observe = Callable[[Sequence[Check]], list[list[Observation]]]
BEHIND = (
    "the Southbound of the site has other rules than ovn-northd compiles from its Northbound; "
    "check ovn-northd with northbound.ovn.health"
)


class Tools(NamedTuple):
    """What answers a question.

    :param observe: sends real packets; `None` if only a simulation is wanted.
    :param is_copy: whether the databases are those of the copy, which its chassis change.
    :param of_copy: returns the tools for the databases of the copy, if these are those of a site and packets have been
        sent.
    :param knows_learned: whether the routes that the site has learned are known.
    :param network: the name of the short form that the task has given, if there is one.
    """

    southbound: Client
    northbound: Optional[Client]
    program: Program
    observe: Optional[Observe] = None
    is_copy: bool = False
    of_copy: Optional[Callable[[], Tools]] = None
    knows_learned: bool = True
    network: Optional[str] = None

    @contextmanager
    def tracer(self, state: str = "new", member: int = 1) -> Iterator[tuple[Network, Tracer, list[str]]]:
        """Start ovn-trace for many packets. Return the network as it is now, the tracer, and its warnings."""
        network = Network(self.southbound, self.northbound)
        with ExitStack() as stack:
            daemon = stack.enter_context(closing(self.program.daemon([state], member)))
            tracer = stack.enter_context(
                closing(Tracer(self.southbound, network, self.program, [state], member, daemon.trace))
            )
            yield network, tracer, daemon.complaints


@dataclass(frozen=True)
class Outcome:
    """The answer for one path of a packet.

    :param path: the flows that the request meets, as far as they are known.
    :param end: flows among which one has decided, if they are not those of `path`.
    :param hints: the Northbound rows of flows that only the copy has.
    :param seen: what real packets have shown, if they are right.
    :param simulated_because: why they are not, if some were to be sent.
    """

    verdict: Verdict
    path: list[Step] = field(default_factory=list)
    backend: Optional[str] = None
    limits: list[str] = field(default_factory=list)
    end: list[Step] = field(default_factory=list)
    hints: dict[str, str] = field(default_factory=dict)
    seen: Optional[Observation] = None
    answered_by: str = SIMULATION
    simulated_because: Optional[str] = None


class Simulation(NamedTuple):
    """What ovn-trace says about a packet.

    :param error: why it has no answer. If no host has the destination, `outcomes` are those of a packet that is sent
        without ARP.
    """

    packet: Optional[Packet] = None
    outcomes: Sequence[Outcome] = ()
    error: Optional[OvsdbError] = None

    def guide(self, check: Check) -> Check:
        """Return a check that tells the copy which ports the packet needs."""
        steps = [step for outcome in self.outcomes for step in outcome.path if not step.generated]
        outputs = [
            output
            for outcome in self.outcomes
            if outcome.verdict.verdict == UNRESOLVED
            for output in outcome.verdict.outputs
            if output.type
        ]
        ports = [
            *(name for step in steps for name in (step.inport, step.outport) if name),
            *(output.port for output in outputs),
        ]
        return replace(check, via=tuple(dict.fromkeys(ports)), mac=self.packet.destination_mac if self.packet else None)


def simulated(tracer: Tracer, packet: Packet, traced: Traced) -> Outcome:
    """Return the outcome of a trace."""
    return Outcome(
        traced.verdict, traced.path, traced.backend, limits(packet, traced.path, traced.verdict, tracer.places)
    )


def simulate(network: Network, tracer: Tracer, request: Request, is_sent: bool = True) -> Simulation:
    """Trace a packet on each of its paths.

    :param is_sent: whether a host of the copy sends it as well. This host knows its neighbors in a physical network.
    """
    try:
        packet = resolve(network, request, tracer.neighbor)
        ways = tracer.ways(packet)
        if is_sent and not request.destination_mac and _stays_outside(network, packet, ways):
            return simulate(network, tracer, replace(request, destination_mac=STRANGER))
        return Simulation(packet, [simulated(tracer, packet, traced) for traced in ways])
    except NotFound as e:
        return (
            _forced(network, tracer, request) if is_sent and not request.destination_mac else Simulation()
        )._replace(error=e)
    except (Ambiguous, InvalidValue, TraceFailed) as e:
        return Simulation(error=e)


def _forced(network: Network, tracer: Tracer, request: Request) -> Simulation:
    """Trace a packet for whose destination no host answers ARP: to a router or backend if this delivers it, and
    otherwise to an unknown MAC address.
    """
    unknown = simulate(network, tracer, replace(request, destination_mac=STRANGER))
    if not unknown.packet:
        return unknown
    switch = network.port(request.sender, "from")["datapath"]
    macs = [own[0].mac for dummy, own in network.routers(switch) if own]
    macs += filter(
        None, (network.mac(switch, host(outcome.backend)) for outcome in unknown.outcomes if outcome.backend)
    )
    others = (simulate(network, tracer, replace(request, destination_mac=mac)) for mac in macs)
    return next((other for other in others if any(map(_reaches_workload, other.outcomes))), unknown)


def _reaches_workload(outcome: Outcome) -> bool:
    return outcome.verdict.verdict == DELIVERED and any(output.type != "localnet" for output in outcome.verdict.outputs)


def _stays_outside(network: Network, packet: Packet, ways: Sequence[Traced]) -> bool:
    """Return whether a packet from a physical network is for another host of this network, to which a router of OVN
    would only return it.
    """
    sender = network.port(packet.inport, "from")
    if sender["type"] != "localnet" or not all(
        any(output.port == packet.inport for output in traced.verdict.outputs) for traced in ways
    ):
        return False
    is_translated = any(translated(step) or balanced(step) for traced in ways for step in traced.path)
    is_neighbor = any(
        address.is_neighbor(packet.destination) for dummy, own in network.routers(sender["datapath"]) for address in own
    )
    return is_neighbor and not is_translated and all(traced.verdict.verdict != ANSWERED for traced in ways)


def observe(tools: Tools, checks: Sequence[Check], simulations: Sequence[Simulation]) -> list[list[Observation]]:
    """Return what real packets show on each path; nothing if none are to be sent.

    The copy is compiled from the Northbound. If its rules treat a packet differently from those in the Southbound of
    the site, it proves nothing.
    """
    if not tools.observe or not checks:
        return [[] for dummy in checks]
    observed = tools.observe([simulation.guide(check) for check, simulation in zip(checks, simulations)])
    disputed = [index for index, seen in enumerate(observed) if _disagree(seen, simulations[index])]
    if disputed and tools.of_copy:
        with tools.of_copy().tracer() as (network, tracer, dummy):
            for index in disputed:
                again = simulate(network, tracer, checks[index].request)
                if again.outcomes and not _disagree(observed[index], again):
                    observed[index] = [Observation(doubt=BEHIND)]
    return observed


def _disagree(seen: Sequence[Observation], simulation: Simulation) -> bool:
    """Return whether a rule stops all real packets and no simulated one, or the reverse."""
    outcomes = [] if simulation.error else simulation.outcomes
    verdicts, stops = (
        [outcome.verdict for outcome in outcomes],
        [one.stop for one in seen if one.stop and one.stop.is_rule and not (one.passes or one.doubt)],
    )
    if len(stops) == len(seen):
        return any(_gets_past(outcome, stop.steps[0]) for outcome in outcomes for stop in stops)
    by_rule = [verdict.verdict in STOPPED and verdict.step and is_rule(verdict.step.stage) for verdict in verdicts]
    return all(one.passes for one in seen) and bool(by_rule) and all(by_rule)


def _gets_past(outcome: Outcome, flow: Step) -> bool:
    """Return whether a simulated packet passes the pipeline of a flow without meeting this flow."""
    met = [
        step
        for step in outcome.path
        if not step.generated
        and (step.datapath, step.pipeline, step.inport) == (flow.datapath, flow.pipeline, flow.inport)
    ]
    return bool(met) and outcome.verdict.verdict not in STOPPED and _flow(flow) not in map(_flow, met)


def combine(network: Network, simulation: Simulation, seen: Sequence[Observation]) -> list[Outcome]:
    """Return the outcome of each path of a packet.

    :param seen: what real packets have shown on each path; empty if none were to be sent.
    :raises OvsdbError: only ovn-trace can answer, and it cannot.
    """
    if simulation.error and all(one.doubt and not one.passes for one in seen):
        if seen:
            simulation.error.notes.append(f"real packets cannot answer either: {seen[0].doubt}")
        raise simulation.error
    traced, found = simulation.outcomes, list[Outcome]()
    for one in seen:
        same = [
            outcome for outcome in traced if outcome.backend and host(outcome.backend) in one.destinations
        ] or traced
        right, why = who_is_right(one, [outcome.verdict for outcome in same])
        if right == SIMULATION:
            found += [
                replace(outcome, limits=[*outcome.limits, *one.limits], simulated_because=why) for outcome in same
            ]
        else:
            found.append(
                _observed(network, one, same)
                if right
                else Outcome(Verdict(UNKNOWN, reason=why), limits=one.limits, answered_by=PACKETS)
            )
    return [*found, *_untried(traced, seen)] if seen else [*traced]


def _untried(traced: Sequence[Outcome], seen: Sequence[Observation]) -> Iterator[Outcome]:
    """Return the outcomes for paths that ovn-trace knows, and the copy lacks."""
    tried = {address for one in seen for address in one.destinations}
    others = [outcome for outcome in traced if outcome.backend and host(outcome.backend) not in tried]
    if len(others) < sum(bool(outcome.backend) for outcome in traced):
        yield from (
            replace(outcome, simulated_because=f"no packet of the copy went to the backend {outcome.backend}")
            for outcome in others
        )
    elif (
        len(seen) < len(traced)
        and not any(one.is_evident or one.doubt for one in seen)
        and any(outcome.verdict.verdict not in STOPPED for outcome in traced)
    ):
        yield Outcome(
            Verdict(UNKNOWN, reason="ovn-trace lets the packet pass on a path that the copy lacks"), answered_by=PACKETS
        )


def _observed(network: Network, seen: Observation, traced: Sequence[Outcome]) -> Outcome:
    """Return what packets have shown, with the path of ovn-trace where it agrees."""
    end, hints = (seen.stop.steps, seen.stop.hints) if seen.stop and not seen.obstacle else ([], {})
    last = end[-1] if end else None
    if seen.passes:
        outputs = [Output(port, network.port(port, "to")["type"], (), False) for port in seen.arrived]
        verdict = Verdict(DELIVERED if seen.arrived else ANSWERED, outputs, last, "" if seen.connects else seen.reason)
        same = [outcome for outcome in traced if outcome.verdict.verdict not in (*STOPPED, UNKNOWN)]
        same.sort(key=lambda outcome: not any(output.port in seen.arrived for output in outcome.verdict.outputs))
    else:
        reasons = [*map(drop_reason, end[-1:]), *([seen.reason] if seen.is_forced else [])]
        verdict = Verdict(REJECTED if seen.is_rejected else DROPPED, [], last, seen.obstacle or "; ".join(reasons))
        verdict.drop = drop_kind(last) if last else None
        same = [outcome for outcome in traced if end and _ends_at(outcome, end)]
        # ovn-trace has more details
        if same and same[0].verdict.verdict == verdict.verdict and (seen.is_evident or not seen.is_forced):
            return replace(same[0], limits=seen.limits, seen=seen, answered_by=PACKETS)
    backend = next(
        (outcome.backend for outcome in traced if outcome.backend and host(outcome.backend) in seen.destinations), None
    )
    return Outcome(verdict, same[0].path if same else [], backend, seen.limits, end, hints, seen, PACKETS)


def _ends_at(outcome: Outcome, end: Sequence[Step]) -> bool:
    """Return whether ovn-trace ends a packet at the flows at which the real one has ended."""
    last = outcome.verdict.step
    return last is not None and _flow(last) == _flow(end[-1]) and {*map(_flow, end)} <= {*map(_flow, outcome.path)}


def _flow(step: Step) -> tuple[object, ...]:
    """Return what is equal for a logical flow in the site and in its copy."""
    return step.datapath, step.stage, step.priority, step.match
