# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trace packets: with ovn-trace as it is, and again with a corrected view of the Southbound where its result can be wrong."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Optional

from .._network._ports import Network
from .._ovsdb._client import Client, Select
from ._balancers import balanced
from ._causes import without_session
from ._corrections import STATIC_MACS, Exact, omits
from ._packet import Packet
from ._parse import NotATrace, Step, steps
from ._places import Places
from ._program import Crashed, Program, TraceFailed
from ._verdict import DROPPED, UNRESOLVED, Verdict, judge, source_mac

_MATCHES = Select("Logical_Flow", (), ("match",))
UNFINISHED = re.compile(r"ct_snat;|commit_lb_aff\(.*")  # actions after which ovn-trace ends the path too early


@dataclass(frozen=True)
class Traced:
    """The path of a packet. C<backends> are those that the first load balancer can choose; C<any_backend> tells that ovn-trace has chosen one of several."""

    path: list[Step]
    text: str
    verdict: Verdict
    backends: list[str] = field(default_factory=list)
    any_backend: bool = False


class Tracer:
    """Traces packets that all have the same connection tracking states.

    :param states: connection tracking states, one for each time that the packet enters connection tracking.
    :param member: the number of the route or policy to select among equal ones.
    :param quick: returns the output for a microflow of an ovn-trace that reads the Southbound as it is.
    """

    def __init__(self, southbound: Client, network: Network, program: Program, states: list[str], member: int, quick: Callable[[str], str]) -> None:
        self.places = Places(southbound, network)
        self._southbound, self._network = southbound, network
        self._quick = quick
        self._neighbors: dict[tuple[str, str], Optional[str]] = {}
        self._exact = Exact(program, southbound, self.places, states, member)

    def neighbor(self, request: Packet) -> Optional[str]:
        """Return the MAC address in OVN's answer to an ARP request or neighbor solicitation; C<None> if there is no answer."""
        key = (request.inport, request.destination)
        if key not in self._neighbors:
            verdict = self.trace(request).verdict
            self._neighbors[key] = source_mac(verdict.step) if verdict.step and verdict.answer in ("arp", "nd") else None
        return self._neighbors[key]

    def trace(self, packet: Packet, backend: Optional[str] = None) -> Traced:
        """Trace a packet. C<backend> is the backend that load balancers choose; by default any."""
        flow, chassis = packet.microflow(), self.places.of(packet.inport) or self.places.with_variable(packet.destination)
        if not (backend or packet.protocol == "rs" or self.places.has_variable(chassis, packet.destination) or self._omits):
            try:
                found = self._read(self._quick(flow), packet, chassis)
            except Crashed:
                pass
            else:
                if not self._is_wrong(found, packet.inport):
                    return found
        found = self._read(self._exact.trace(flow, chassis, backend), packet, chassis)
        self._exact.restore(found.path)
        return found

    @cached_property
    def _omits(self) -> bool:
        """Whether ovn-controller omits a part of any match. A server cannot search for a part of a text."""
        return any(omits(row["match"]) for row in self._southbound.select(_MATCHES)[0])

    def _read(self, text: str, packet: Packet, chassis: Optional[str]) -> Traced:
        """Return the path and the verdict from the output of ovn-trace.

        :raises TraceFailed: the output is an error message.
        """
        try:
            path = steps(text)
        except NotATrace as e:
            flow = packet.microflow()
            raise TraceFailed(f"ovn-trace cannot trace the packet {flow}: {str(e) or 'it has written no output'}", object=flow, details=str(e)) from e
        choices = next((found for step in path if not step.generated and (found := balanced(step))), {})
        local = [backend for backend, port in choices.items() if not port or not chassis or self.places.of(port) == chassis]
        verdict = judge(path, packet.inport)
        if verdict.verdict == DROPPED and verdict.step and "ip_routing" in verdict.step.stage:
            verdict.reason = "; ".join(filter(None, [verdict.reason, without_session(self._network.northbound, verdict.step.datapath, packet)]))
        return Traced(path, text, verdict, local or list(choices), len(choices) > 1)

    def complaints(self, quick: list[str]) -> list[str]:
        """Return the warnings of all ovn-trace processes, each once."""
        return list(dict.fromkeys([*quick, *self._exact.complaints]))

    def _is_wrong(self, traced: Traced, inport: str) -> bool:
        """Return whether the packet meets something that ovn-trace does not simulate."""
        if self.places.contradict(traced.path, inport) or any("_snat_for_" in action for step in traced.path for action in step.actions):
            return True
        gateways = {step.outport for step in traced.path if step.pipeline == "egress" and step.outport.startswith("cr-")}
        if any(self.places.port_type(port) == "chassisredirect" for port in gateways):
            return True  # a multicast group has sent the packet there
        verdict = traced.verdict
        if verdict.verdict == UNRESOLVED:
            return bool(self._southbound.select(STATIC_MACS)[0])
        return verdict.verdict == DROPPED and verdict.step is not None and any(UNFINISHED.fullmatch(action) for action in verdict.step.actions)

    def close(self) -> None:
        """Stop all processes."""
        self._exact.close()
