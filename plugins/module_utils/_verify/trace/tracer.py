# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trace packets: with ovn-trace as it is, and again with a corrected view of the Southbound where its result can be
wrong.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from typing import Any, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network
from ..._ovn.southbound.read import native_rows
from ..proof.translated_acls import REASON, TAG, is_uncertain
from . import choices
from .balancers import balanced
from .causes import add_routes_down
from .corrections import STATIC_MACS, CorrectedTracers, omits
from .doubts import PORT_RANGE, doubted
from .neighbors import NeighborReply, Neighbors
from .packet import Packet
from .parse import NotATrace, Output, Step, steps
from .places import PortLocations
from .program import Crashed, Program, TraceFailed
from .verdict import DELIVERED, DROPPED, REJECTED, UNKNOWN, UNRESOLVED, Verdict, judge, source_mac

# returns the indexes of the options to follow, for a step and the number of its options
Pick = Callable[[Step, int], list[int]]
_TRANSLATED = Select(
    "Logical_Flow", (("tags", "includes", ["map", [[TAG, "true"]]]),), ("match", "actions", "external_ids", "tags")
)
_MATCHES = Select("Logical_Flow", (), ("match",))
UNFINISHED = re.compile(r"ct_snat;|commit_lb_aff\(.*")  # actions after which ovn-trace ends the path too early
_STATE = re.compile(r"(?<!!)\bct\.(?:new|est|rel|rpl|inv)\b")
_ELSEWHERE = (
    "the destination is an address of a load balancer template, "
    "and the simulation does not know the chassis whose variables apply"
)
_TOO_MANY = (
    f"load balancers and ECMP routes give the packet more paths than the simulation follows (at most {2**choices.BITS})"
)
_MOST_OPTIONS = 512  # of one choice. Each trace has all of them, so the time grows with their square.
_TOO_LARGE = f"the simulation follows at most {_MOST_OPTIONS} backends of a load balancer, or routes of ECMP"


@dataclass(frozen=True)
class Traced:
    """The path of a packet.

    :param backends: those that the first load balancer can choose.
    :param any_backend: whether ovn-trace has chosen one of several.
    :param backend: the backend of the first load balancer on this path; `None` without a load balancer, and with
        `any_backend`.
    """

    path: list[Step]
    text: str
    verdict: Verdict
    backends: list[str] = field(default_factory=list)
    any_backend: bool = False
    backend: Optional[str] = None


class Tracer:
    """Traces packets that all have the same connection tracking states.

    :param states: connection tracking states, one for each time that the packet enters connection tracking.
    :param member: the number of the route or policy to select among equal ones.
    :param quick: returns the output for a microflow of an ovn-trace that reads the Southbound as it is.
    """

    def __init__(
        self,
        southbound: Client,
        network: Network,
        program: Program,
        states: list[str],
        member: int,
        quick: Callable[[str], str],
    ) -> None:
        self.places = PortLocations(southbound, network)
        self._southbound, self._network, self._member = southbound, network, member
        self._quick, self._states, self._hosts = quick, states, Neighbors(southbound, network)
        self._neighbors: dict[tuple[str, str], Optional[NeighborReply]] = {}
        self._exact = CorrectedTracers(program, southbound, self.places, states, member)

    def neighbor(self, request: Packet) -> Optional[NeighborReply]:
        """Return the answer of OVN, or else of hosts, to an ARP request or neighbor solicitation; `None` if there is no
        answer.
        """
        key = (request.inport, request.destination)
        if key not in self._neighbors:
            verdict = self.trace(request).verdict
            mac = source_mac(verdict.step) if verdict.step and verdict.answer in ("arp", "nd") else None
            self._neighbors[key] = NeighborReply((mac,)) if mac else self._hosts.answer(request)
        return self._neighbors[key]

    def trace(self, packet: Packet, backend: Optional[str] = None) -> Traced:
        """Trace a packet. `backend` is the backend that load balancers choose; by default any."""
        chassis = self._start(packet)
        if backend:
            return next(
                self._ways(
                    packet,
                    chassis,
                    lambda step, count: [[*balanced(step)].index(backend) if backend in balanced(step) else 0],
                )
            )
        is_template = self.places.has_variable(chassis, packet.destination) or self.places.has_variable_backends(
            packet.destination
        )
        if not (packet.protocol == "rs" or is_template or self._omits):
            try:
                found = self._read(self._quick(packet.microflow()), packet, chassis)
            except Crashed:
                pass
            else:
                if not self._is_wrong(found, packet.inport):
                    return found
        return self._corrected(packet, chassis)

    def ways(self, packet: Packet) -> list[Traced]:
        """Return a trace for each combination of backends and ECMP members that a packet can meet.

        If they are too many, some have the verdict `unknown`.
        """
        if packet.other_macs:
            return [
                way
                for mac in (packet.destination_mac, *packet.other_macs)
                for way in self.ways(replace(packet, destination_mac=mac, other_macs=()))
            ]
        traced = self.trace(packet)
        if not self._forks(traced):
            return [traced]
        chassis = self._start(packet)

        def possible(step: Step, count: int) -> list[int]:
            usable = self._usable(step, chassis)
            return (
                [index for index, backend in enumerate(balanced(step)) if backend in usable]
                if len(balanced(step)) > 1
                else list(range(count))
            )

        return list(self._ways(packet, chassis, possible))

    def _ways(
        self,
        packet: Packet,
        chassis: Optional[str],
        wanted: Pick,
        made: tuple[tuple[int, int], ...] = (),
        traced: Optional[Traced] = None,
    ) -> Iterator[Traced]:
        """Yield the traces that begin with the same choices.

        :param made: the index of the option, and the number of options, of each choice so far.
        :param traced: the trace with these choices, if it is known.
        """
        chosen = used = 0
        for index, count in made:
            chosen, used = chosen | index << used, used + choices.width(count)
        traced = traced or self._corrected(packet, chassis, chosen)
        forks = self._forks(traced)
        if len(forks) <= len(made):
            first = next((step for step in traced.path if not step.generated and balanced(step)), None)
            index = next((index for (step, dummy), (index, dummy) in zip(forks, made) if step is first), 0)
            yield replace(traced, any_backend=False, backend=[*balanced(first)][index] if first else None)
            return
        step, count = forks[len(made)]
        if used + choices.width(count) > choices.BITS:
            yield Traced(
                traced.path[: traced.path.index(step) + 1],
                traced.text,
                Verdict(UNKNOWN, [], step, _TOO_MANY),
                traced.backends,
            )
            return
        indexes = wanted(step, count)
        if len(indexes) > _MOST_OPTIONS:
            yield Traced(
                traced.path[: traced.path.index(step) + 1],
                traced.text,
                Verdict(UNKNOWN, [], step, _TOO_LARGE),
                traced.backends,
            )
            return
        for index in indexes:
            yield from self._ways(packet, chassis, wanted, (*made, (index, count)), None if index else traced)

    def _forks(self, traced: Traced) -> list[tuple[Step, int]]:
        """Return the steps that choose a backend or member, with the number of their options."""
        counts = (
            (step, len(choices.options(" ".join(step.actions), self._member)))
            for step in traced.path
            if step.changes and not step.generated
        )
        return [(step, count) for step, count in counts if count > 1]

    def _start(self, packet: Packet) -> Optional[str]:
        """Return the chassis where a packet starts."""
        return self.places.of(packet.inport) or self.places.with_variable(packet.destination)

    def _corrected(self, packet: Packet, chassis: Optional[str], chosen: int = 0) -> Traced:
        return self._read(self._exact.trace(packet.microflow(), chassis, chosen), packet, chassis, is_corrected=True)

    def _usable(self, step: Step, chassis: Optional[str]) -> list[str]:
        """Return the backends of a step that a chassis uses."""
        backends = balanced(step)
        return [
            backend for backend, port in backends.items() if not port or not chassis or self.places.of(port) == chassis
        ] or list(backends)

    @cached_property
    def _omits(self) -> bool:
        """Whether ovn-controller omits a part of any match. A server cannot search for a part of a text."""
        return any(omits(row["match"]) for row in self._southbound.select(_MATCHES)[0])

    def _read(self, text: str, packet: Packet, chassis: Optional[str], is_corrected: bool = False) -> Traced:
        """Return the path and the verdict from the output of ovn-trace.

        :raises TraceFailed: the output is an error message.
        """
        try:
            path = steps(text)
        except NotATrace as e:
            flow = packet.microflow()
            raise TraceFailed(
                f"ovn-trace cannot trace the packet {flow}: {str(e) or 'it has written no output'}",
                object=flow,
                details=str(e),
            ) from e
        if is_corrected:
            self._exact.restore(path, chassis)
        verdict = doubted(judge(path, packet.inport), path, self._states)
        if self._meets_translated_acl(path, verdict):
            verdict = Verdict(UNKNOWN, [], verdict.step, REASON)
        copies = [output for step in path for output in step.outputs if output.type == "mirror"]
        sinks = [self._network.mirrors.get(output.port, "") for output in copies]
        addressed = [
            sink
            for sink in sinks
            if (row := self._network.find(sink))
            and any(own.ip == packet.destination for own in self._network.addresses(row))
        ]
        # the host at the sink takes the copy for the packet itself
        if addressed and verdict.verdict in (DROPPED, REJECTED):
            verdict = Verdict(DELIVERED, [Output(addressed[0], "", (), False)])
        if verdict.verdict == DROPPED and verdict.step and "ip_routing" in verdict.step.stage:
            add_routes_down(verdict, self._network.northbound, packet)
        first = next((step for step in path if not step.generated and balanced(step)), None)
        is_lost = verdict.verdict == DROPPED and not first and not re.search("acl|port_sec", path[-1].stage)
        if is_lost and self.places.is_virtual_elsewhere(chassis, packet.destination):
            verdict = Verdict(UNKNOWN, [], verdict.step, _ELSEWHERE)
        backends, several = (self._usable(first, chassis), len(balanced(first)) > 1) if first else ([], False)
        return Traced(path, text, verdict, backends, several, None if several else next(iter(backends), None))

    @cached_property
    def _translated_acls(self) -> list[dict[str, Any]]:
        """The flows whose ports are not those of the packet."""
        return [*filter(is_uncertain, native_rows(self._southbound, _TRANSLATED)[0])]

    def _meets_translated_acl(self, path: list[Step], verdict: Verdict) -> bool:
        """Return whether such a flow can follow a load balancer of a switch, or has stopped a packet that is not
        tracked.
        """
        is_balanced = any(balanced(step) for step in path if step.stage.startswith("ls_"))
        if is_balanced and any("after_lb" in flow["external_ids"]["stage-name"] for flow in self._translated_acls):
            return True
        last = verdict.step
        if not last or "_acl" not in last.stage or not self._translated_acls:
            return False
        here = [step for step in last.history() if (step.datapath, step.pipeline) == (last.datapath, last.pipeline)]
        is_tracked = any(change.startswith("ct_") for step in here for change in step.changes)
        return not is_tracked and any(step.match == flow["match"] for step in here for flow in self._translated_acls)

    def complaints(self, quick: list[str]) -> list[str]:
        """Return the warnings of all ovn-trace processes, each once."""
        return list(dict.fromkeys([*quick, *self._exact.complaints]))

    def _is_wrong(self, traced: Traced, inport: str) -> bool:
        """Return whether the packet meets something that ovn-trace does not simulate."""
        actions = " ".join(action for step in traced.path for action in step.actions)
        if (
            self.places.contradict(traced.path, inport)
            or "_snat_for_" in actions
            or PORT_RANGE.search(actions)
            or any(map(_has_stale_state, traced.path))
        ):
            return True
        gateways = {
            step.outport for step in traced.path if step.pipeline == "egress" and step.outport.startswith("cr-")
        }
        if any(self.places.port_type(port) == "chassisredirect" for port in gateways):
            return True  # a multicast group has sent the packet there
        verdict = traced.verdict
        if verdict.verdict == UNRESOLVED:
            return bool(self._southbound.select(STATIC_MACS)[0]) or any(
                self._hosts.has_unlisted(output.port) for output in verdict.outputs[:1]
            )
        if verdict.verdict == DROPPED and verdict.step and "apply_port_sec" in verdict.step.stage:
            return True
        return (
            verdict.verdict in (DROPPED, UNKNOWN)
            and verdict.step is not None
            and any(UNFINISHED.fullmatch(action) for action in verdict.step.actions)
        )

    def close(self) -> None:
        """Stop all processes."""
        self._exact.close()


def _has_stale_state(step: Step) -> bool:
    """Return whether a flow matches only because ovn-trace has kept the connection tracking state of the previous
    switch or router.
    """
    if step.stage.endswith(("_hint", "_ct_extract")) or not _STATE.search(step.match):  # these tables decide nothing
        return False
    before = takewhile(lambda earlier: earlier.datapath == step.datapath, step.history())
    return not any(change.startswith("ct_") for earlier in before if earlier is not step for change in earlier.changes)
