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
from ..._ovn.graph.ports import Network
from ..trace import report
from ..trace.addressing import Request, resolve
from ..trace.tracer import Tracer
from ..trace.verdict import ANSWERED, Verdict
from .expect import ALLOW, Check
from .explanation import Explainer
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
        self._tools, self._request, self._states, self._backend, self._member = (
            tools,
            request,
            list(states),
            backend,
            member,
        )
        self._trace()

    def _trace(self) -> None:
        tools, complaints = self._tools, list[str]()

        def run(flow: str) -> str:
            text, found = tools.program.run(tools.program.command(flow, self._states, member=self._member))
            complaints.extend(found)
            return text

        self._network = Network(tools.southbound, tools.northbound)
        with closing(Tracer(tools.southbound, self._network, tools.program, self._states, self._member, run)) as tracer:
            self._packet = resolve(self._network, self._request, tracer.neighbor)
            traced = tracer.trace(self._packet)
            backend = chosen(self._backend, traced.backends) if self._backend else next(iter(traced.backends), None)
            if traced.any_backend:
                traced = tracer.trace(self._packet, backend)
            self._traced = replace(simulated(tracer, self._packet, traced), backend=backend)
            self._text, self._chassis, self._complaints = (
                traced.text,
                tracer.places.names,
                tracer.complaints(complaints),
            )

    def outcomes(self) -> list[Outcome]:
        """Send real packets if that is possible, and return the outcome of each path.

        The first one belongs to the trace.
        """
        (seen,) = observe(
            self._tools, [Check(0, "", self._request, ALLOW, None)], [Simulation(self._packet, [self._traced])]
        )
        if self._tools.is_copy and not all(one.is_evident for one in seen):
            self._trace()  # only now, the databases have chassis and what these have learned
        first = combine(self._network, Simulation(self._packet, [self._traced]), seen[:1])
        return [*first, *(combine(self._network, Simulation(), seen[1:]) if seen[1:] else ())]

    def worst(self, ignored: Collection[Optional[str]] = ()) -> Outcome:
        """Return the outcome of a path that does not connect, if there is one: a certain one first.

        :param ignored: backends whose paths do not count.
        """
        return min(
            self.outcomes(),
            key=lambda outcome: (
                outcome.backend in ignored,
                bool(outcome.seen and outcome.seen.connects),
                not outcome.seen,
            ),
        )

    def result(self, outcome: Optional[Outcome] = None) -> Row:
        """Return the result of the module: for an outcome, or else for the trace."""
        _verdict, result = self.explained(outcome)
        return result

    def explained(self, outcome: Optional[Outcome] = None) -> tuple[Verdict, Row]:
        """Return the final verdict, which has the kind of a drop, and the result of the module."""
        traced, packet, request = self._traced, self._packet, self._request
        explainer = Explainer(self._tools.southbound, self._network, self._tools.knows_learned)
        outcome = explainer.allow_for_learning(self._detailed(outcome) if outcome else traced)
        explainer.read([outcome], [traced])
        verdict, by, outputs, sentence = explainer.explain(outcome, request.sender, request.to or packet.destination)
        rows, path = explainer.rows, traced.path
        return verdict, {
            "verdict": verdict.verdict,
            "summary": sentence,
            "connects": outcome.seen.connects if outcome.seen else None,
            "answered_by": outcome.answered_by,
            "simulated_because": outcome.simulated_because,
            "reason": verdict.reason or None,
            "answer": verdict.answer,
            "delivered_to": outputs,
            "decided_by": by,
            "limits": outcome.limits,
            "rows": list(
                {
                    row["uuid"]: row
                    for step in (*path, *outcome.end)
                    if not step.generated and (row := rows.get(step.flow or ""))
                }.values()
            ),
            "load_balancing": report.balancing(path, traced.backend, rows),
            "nat": report.nats(path, rows),
            "gateways": report.gateways(self._network, self._chassis, path),
            "selected": report.members(path),
            "steps": [report.to_result(step, explainer.names, rows) for step in path],
            "packet": {name: getattr(packet, name) for name in PACKET},
            "microflow": packet.microflow(),
            "command": shlex.join(self._tools.program.command(packet.microflow(), self._states, member=self._member)),
            "text": self._text,
            "complaints": self._complaints,
        }

    def _detailed(self, outcome: Outcome) -> Outcome:
        """Return an outcome with the verdict of ovn-trace if the packets confirm it, since that tells more."""
        seen, verdict = outcome.seen, self._traced.verdict
        if outcome.answered_by != PACKETS or not seen or outcome.verdict.verdict in STOPPED:
            return outcome
        is_flood = int(self._packet.destination_mac[:2], 16) & 1  # it gets no reply
        if outcome.path is self._traced.path and (seen.connects or (is_flood and verdict.verdict != ANSWERED)):
            return replace(outcome, verdict=verdict, end=[])
        return replace(
            outcome,
            verdict=replace(outcome.verdict, answer=_ANSWERS.get(self._request.protocol) if not seen.arrived else None),
        )


def chosen(backend: str, choices: list[str]) -> str:
    """Return the backend that the option `backend` names, with or without a port.

    :raises InvalidValue: the load balancer does not have it.
    """
    found = [entry for entry in choices if backend in (entry, host(entry))] or [
        entry for entry in choices if host(entry) == host(backend)
    ]
    if choices and not found:
        raise InvalidValue(
            f"the load balancer has no backend {backend}",
            option="backend",
            remedy=f"set backend to one of {', '.join(choices)}",
        )
    return found[0] if found else backend
