# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow one packet, and report the result."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Sequence
from contextlib import closing
from dataclasses import replace
from typing import Any, Optional

from ..._base.addresses import host
from ..._base.errors import InvalidValue
from ..._ovn.graph.names import WORKLOAD, Names
from ..._ovn.graph.ports import Network, is_address
from ..trace import report
from ..trace.addressing import Request, resolve
from ..trace.rows import rows_met
from ..trace.tracer import Tracer
from ..trace.verdict import ANSWERED, UNRESOLVED, Verdict
from .expect import ALLOW, Check
from .explanation import Explainer, allow_for_next_hops
from .outcomes import Outcome, Simulation, Tools, combine, observe, simulated
from .rule import PACKETS, STOPPED

Row = dict[str, Any]
PACKET = (
    "inport",
    "source_mac",
    "destination_mac",
    "source",
    "destination",
    "protocol",
    "source_port",
    "destination_port",
    "vlan",
    "ttl",
)
_ANSWERS = {"icmp": "echo", "dhcp": "dhcp"}  # the types of OVN's answers to packets of these protocols


class OnePacket:
    """A packet that ovn-trace has followed.

    :param states: connection tracking states, one for each time that the packet enters connection tracking.
    :param backend: the backend that a load balancer chooses; by default the first one.
    :param member: the number of the route or policy to select among equal ones.
    """

    def __init__(
        self,
        tools: Tools,
        request: Request,
        states: Sequence[str] = ("new",),
        backend: Optional[str] = None,
        member: int = 1,
    ) -> None:
        self._tools = tools
        self._request = request
        self._states = list(states)
        self._backend = backend
        self._member = member
        self._trace()

    def _trace(self) -> None:
        tools = self._tools
        complaints = list[str]()

        def run(flow: str) -> str:
            text, warnings = tools.program.run(tools.program.command(flow, self._states, member=self._member))
            complaints.extend(warnings)
            return text

        self._network = Network(tools.southbound, tools.northbound)
        with closing(Tracer(tools.southbound, self._network, tools.program, self._states, self._member, run)) as tracer:
            self._packet = resolve(self._network, self._request, tracer.neighbor)
            traced = tracer.trace(self._packet)
            backend = chosen(self._backend, traced.backends) if self._backend else next(iter(traced.backends), None)
            self._backends = traced.backends
            if traced.any_backend:
                traced = tracer.trace(self._packet, backend)
            self._traced = replace(simulated(tracer, self._packet, traced), backend=backend)
            self._text = traced.text
            self._chassis = tracer.places.names
            self._complaints = tracer.complaints(complaints)

    def outcomes(self) -> list[Outcome]:
        """Send real packets if that is possible, and return the outcome of each path.

        The first one belongs to the trace.
        """
        check = Check(0, "", self._request, ALLOW, None)
        (seen,) = observe(self._tools, [check], [Simulation(self._packet, [self._traced])])
        is_incomplete = self._traced.verdict.verdict == UNRESOLVED
        if self._tools.is_sandbox and (is_incomplete or not all(observation.is_evident for observation in seen)):
            self._trace()  # only now, the databases have chassis and what these have learned
        outcomes = combine(self._network, Simulation(self._packet, [self._traced]), seen[:1])
        if len(seen) > 1:
            outcomes += combine(self._network, Simulation(), seen[1:])
        return outcomes

    def worst(self, ignored: Collection[Optional[str]] = ()) -> Outcome:
        """Return the outcome of a path that does not connect, if there is one: a certain one first.

        Among equal outcomes, that of the traced backend comes first, since the result describes its path.

        :param ignored: backends whose paths do not count.
        """

        def rank(outcome: Outcome) -> tuple[bool, ...]:
            connects = outcome.seen is not None and outcome.seen.connects
            backend = self._backend_of(outcome)
            return backend in ignored, connects, outcome.seen is None, backend != self._traced.backend

        return min(self.outcomes(), key=rank)

    def _backend_of(self, outcome: Outcome) -> Optional[str]:
        """Return the backend to which real packets have gone, or else that of the trace."""
        addresses = outcome.seen.destinations if outcome.seen else ()
        for backend in (self._traced.backend, *self._backends):
            if backend and host(backend) in addresses:
                return backend
        return outcome.backend

    def result(self, outcome: Optional[Outcome] = None) -> Row:
        """Return the result of the module: for an outcome, or else for the trace."""
        _verdict, result = self.explained(outcome)
        return result

    def explained(self, outcome: Optional[Outcome] = None) -> tuple[Verdict, Row]:
        """Return the final verdict, which has the kind of a drop, and the result of the module."""
        traced = self._traced
        packet = self._packet
        request = self._request
        explainer = Explainer(self._tools.southbound, self._network, self._tools.knows_learned)
        outcome = explainer.allow_for_learning(self._detailed(outcome) if outcome else traced)
        outcome = allow_for_next_hops(outcome)
        explainer.read([outcome], [traced])
        explanation = explainer.explain(outcome)
        verdict = explanation.verdict
        rows = explainer.rows
        path = traced.path
        return verdict, {
            "verdict": verdict.verdict,
            "summary": explanation.sentence(request.sender, request.to or packet.destination),
            "connects": outcome.seen.connects if outcome.seen else None,
            "answered_by": outcome.answered_by,
            "simulated_because": outcome.simulated_because,
            "reason": verdict.reason or None,
            "answer": verdict.answer,
            "delivered_to": explanation.outputs,
            "decided_by": explanation.by,
            "limits": outcome.limits,
            "rows": rows_met([*path, *outcome.end], rows),
            "load_balancing": report.balancing(path, traced.backend, rows),
            "nat": report.nats(path, rows),
            "gateways": report.gateways(self._network, self._chassis, path),
            "selected": report.members(path),
            "steps": [report.to_result(step, explainer.names, rows) for step in path],
            "packet": {name: getattr(packet, name) for name in PACKET},
            "microflow": packet.microflow(),
            "command": shlex.join(
                self._tools.program.command(
                    packet.microflow(), self._states, member=self._member, server=self._tools.site_server
                )
            ),
            "text": self._text,
            "complaints": self._complaints,
        }

    def _detailed(self, outcome: Outcome) -> Outcome:
        """Return an outcome with the verdict of ovn-trace if the packets confirm it, since that tells more."""
        seen = outcome.seen
        verdict = self._traced.verdict
        if outcome.answered_by != PACKETS or not seen or outcome.verdict.verdict in STOPPED:
            return outcome
        expects_no_reply = self._packet.is_flooded and verdict.verdict != ANSWERED
        is_confirmed = outcome.path is self._traced.path and verdict.verdict != UNRESOLVED
        if is_confirmed and (seen.connects or expects_no_reply):
            return replace(outcome, verdict=verdict, end=[])
        answer = None if seen.arrived else _ANSWERS.get(self._request.protocol)
        return replace(outcome, verdict=replace(outcome.verdict, answer=answer))


def with_ports(tools: Tools, request: Request) -> Request:
    """Return a request with the port of each end that is named as a workload. The name of a port comes first."""
    network = Network(tools.southbound, tools.northbound)
    names = Names(tools.northbound, tools.network)

    def port_of(name: str, option: str) -> str:
        if is_address(name) or network.find(name):
            return name
        _network, _slash, short_name = name.rpartition("/")
        if short_name not in names.named(WORKLOAD):
            return name
        return str(names.find(WORKLOAD, name, option)[0]["name"])

    return replace(request, sender=port_of(request.sender, "from"), to=request.to and port_of(request.to, "to"))


def chosen(backend: str, choices: list[str]) -> str:
    """Return the backend that the option `backend` names, with or without a port.

    :raises InvalidValue: the load balancer does not have it.
    """
    for entry in choices:
        if backend in (entry, host(entry)):
            return entry
    for entry in choices:
        if host(entry) == host(backend):
            return entry
    if choices:
        raise InvalidValue(
            f"the load balancer has no backend {backend}",
            option="backend",
            remedy=f"set backend to one of {', '.join(choices)}",
        )
    return backend
