# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trace one packet and report the result."""

from __future__ import annotations

import shlex
from contextlib import closing
from typing import Any, Optional

from .._addresses import host
from .._network._ports import Network
from .._ovsdb._client import Client
from .._ovsdb._errors import InvalidValue
from .._trace import _report as report
from .._trace._addressing import Request, resolve
from .._trace._limits import limits
from .._trace._program import Program
from .._trace._rows import hints, rows_of
from .._trace._tracer import Tracer
from .._trace._verdict import ANSWERED, Verdict
from ._expect import Check
from ._reachability import ALLOW, Observation, Observe

_ANSWERS = {"icmp": "echo", "dhcp": "dhcp"}  # the types of OVN's answers to packets of these protocols


def trace(
    southbound: Client,
    northbound: Optional[Client],
    program: Program,
    request: Request,
    states: list[str],
    backend: Optional[str] = None,
    member: int = 1,
    observe: Optional[Observe] = None,
) -> dict[str, Any]:
    """Trace a packet and return the result of the module.

    :param northbound: the database with the rows behind the flows; C<None> to report flows only.
    :param states: connection tracking states, one for each time that the packet enters connection tracking.
    :param backend: the backend that a load balancer chooses; by default the first one.
    :param member: the number of the route or policy to select among equal ones.
    :param observe: sends real packets. Where ovn-trace contradicts them, they are right.
    """
    network = Network(southbound, northbound)
    complaints: list[str] = []

    def run(flow: str) -> str:
        text, found = program.run(program.command(flow, states, member=member))
        complaints.extend(found)
        return text

    with closing(Tracer(southbound, network, program, states, member, run)) as tracer:
        packet = resolve(network, request, tracer.neighbor)
        traced = tracer.trace(packet)
        if backend:
            backend = chosen(backend, traced.backends)
        elif traced.backends:
            backend = traced.backends[0]
        if traced.any_backend:
            traced = tracer.trace(packet, backend)
        chassis, limited = tracer.places.names, limits(packet, traced.path, traced.verdict, tracer.places)
        complaints = tracer.complaints(complaints)
    path, verdict = traced.path, traced.verdict
    seen = send(observe, request)
    if seen:
        limited = [*(limited if seen.is_doubtful else ()), *seen.limits]
    rows = rows_of(northbound, path, hints(southbound, path)) if northbound else {}
    names = network.datapath_names()
    shown = [report.shown(step, names, rows) for step in path]
    last = report.deciding_step(path, verdict.step, rows)
    by = shown[path.index(last)] if last else None
    report.explain_acl(verdict, by, northbound is not None)
    if seen and not seen.is_doubtful and _is_wrong(request, verdict, seen):
        verdict, by = seen.judge(network), None
        verdict.answer = _ANSWERS.get(request.protocol) if verdict.verdict == ANSWERED else None
    outputs = report.delivered(network, verdict)
    used: dict[str, Any] = {}
    for step in path:
        row = rows.get(step.flow or "")
        if row and not step.generated:
            used[row["uuid"]] = row
    return {
        "verdict": verdict.verdict,
        "summary": report.sentence(request.sender, request.to or packet.destination, verdict, outputs, by),
        "connects": seen.connects if seen and not seen.is_doubtful else None,
        "reason": verdict.reason or None,
        "answer": verdict.answer,
        "delivered_to": outputs,
        "decided_by": by,
        "limits": limited,
        "rows": list(used.values()),
        "load_balancing": report.balancing(path, backend, rows),
        "nat": report.nats(path, rows),
        "gateways": report.gateways(network, chassis, path),
        "selected": report.members(path),
        "steps": shown,
        "packet": {name: getattr(packet, name) for name in PACKET},
        "microflow": packet.microflow(),
        "command": shlex.join(program.command(packet.microflow(), states, member=member)),
        "text": traced.text,
        "complaints": complaints,
    }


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


def send(observe: Optional[Observe], request: Request) -> Optional[Observation]:
    """Return what a real packet shows; C<None> if none can be sent."""
    return next(iter(observe([Check(0, "", request, ALLOW, None)])), None) if observe else None


def _is_wrong(request: Request, verdict: Verdict, seen: Observation) -> bool:
    """Return whether packets contradict ovn-trace. The copy of the network lacks most receivers of a broadcast for DHCP servers."""
    if request.protocol == "dhcp":
        return seen.connects != (verdict.verdict == ANSWERED)
    return seen.contradicts(verdict) or bool(seen.arrived and not seen.connects)


def chosen(backend: str, choices: list[str]) -> str:
    """Return the backend that the option C<backend> names, with or without a port.

    :raises InvalidValue: the load balancer does not have it.
    """
    found = [entry for entry in choices if backend in (entry, host(entry))] or [entry for entry in choices if host(entry) == host(backend)]
    if choices and not found:
        raise InvalidValue(f"backend: the load balancer has no backend {backend}; set backend to one of {', '.join(choices)}")
    return found[0] if found else backend
