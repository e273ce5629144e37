# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trace packets with ovn-trace, and again with a corrected view of the Southbound where its result can be wrong."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import PORTS, Network, addresses
from ..._ovn.southbound.read import all_rows, native_rows, where
from ..proof.translated_acls import REASON, TAG, is_uncertain
from . import choices
from .balancers import balanced
from .causes import add_routes_down
from .chassis_doubts import ChassisDoubt, ChassisDoubts
from .chassis_rules import ChassisRules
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
_STATE = re.compile(r"(?<!!)\bct\.(?:new|est|rel|rpl|inv|dnat|snat)\b")
_ELSEWHERE = (
    "the destination is an address of a load balancer template, "
    "and the simulation does not know the chassis whose variables apply"
)
_MARKED = "a rule compares pkt.mark, which is not simulated on this path"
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
    :param chassis_doubt: why the verdict is `unknown`, if it depends on the chassis of ports.
    :param on_one_chassis: the verdict in that case if the ports share a chassis, provided that they can.
    """

    path: list[Step]
    text: str
    verdict: Verdict
    backends: list[str] = field(default_factory=list)
    any_backend: bool = False
    backend: Optional[str] = None
    chassis_doubt: Optional[ChassisDoubt] = None
    on_one_chassis: Optional[Verdict] = None


class _Fork(NamedTuple):
    """A step that chooses a backend or an ECMP member, and the number of its options."""

    step: Step
    options: int


class _Choice(NamedTuple):
    """The index of the option that a packet takes at a fork, and the number of options there."""

    option: int
    options: int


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
        self._southbound = southbound
        self._network = network
        self._member = member
        self._quick = quick
        self._states = states
        self._hosts = Neighbors(southbound, network)
        self._neighbors: dict[tuple[str, str], Optional[NeighborReply]] = {}
        self._rules = ChassisRules(southbound, network)
        self._exact = CorrectedTracers(program, southbound, self.places, states, member)

    def neighbor(self, request: Packet) -> Optional[NeighborReply]:
        """Return the answer of OVN, or else of hosts, to an ARP request or neighbor solicitation, if there is one."""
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
            return self._trace_to_backend(packet, chassis, backend)
        if self._needs_corrections(packet, chassis):
            return self._corrected(packet, chassis)
        try:
            traced = self._read(self._quick(packet.microflow()), packet, chassis)
        except Crashed:
            return self._corrected(packet, chassis)
        if self._is_wrong(traced, packet.inport):
            return self._corrected(packet, chassis)
        return self._across_chassis(traced, packet)

    def _across_chassis(self, traced: Traced, packet: Packet, is_corrected: bool = False) -> Traced:
        """Return a trace with the verdict `unknown` if it is only right for ports that share a chassis."""
        if traced.verdict.verdict == UNKNOWN:
            return traced
        of_packet = ChassisDoubts(self._rules, self._network, self.places, packet)
        if is_corrected and of_packet.reads_mark(traced.path):  # the corrections use this field
            return replace(traced, verdict=Verdict(UNKNOWN, reason=_MARKED))
        doubts = list(of_packet.of(traced.path))
        if not doubts:
            return traced
        doubt = min(doubts, key=lambda doubt: doubt.can_share_chassis)
        return replace(
            traced,
            verdict=Verdict(UNKNOWN, [], doubt.step if doubt.step.flow else None, doubt.reason),
            chassis_doubt=doubt,
            on_one_chassis=traced.verdict if doubt.can_share_chassis else None,
        )

    def _trace_to_backend(self, packet: Packet, chassis: Optional[str], backend: str) -> Traced:
        def pick(step: Step, _count: int) -> list[int]:
            backends = list(balanced(step))
            return [backends.index(backend)] if backend in backends else [0]

        return next(self._paths(packet, chassis, pick))

    def _needs_corrections(self, packet: Packet, chassis: Optional[str]) -> bool:
        """Return whether it is known in advance that ovn-trace alone can be wrong."""
        places = self.places
        if places.has_variable(chassis, packet.destination) or places.has_variable_backends(packet.destination):
            return True
        if packet.version == 6 and self._multiplies_solicitations:
            return True
        return packet.protocol == "rs" or self._omits

    @cached_property
    def _multiplies_solicitations(self) -> bool:
        """Whether more than two IPv6 routers share a switch.

        In ovn-trace, each one answers the neighbor solicitation of another with its own, until the memory is full.
        """
        links = all_rows(self._southbound, where(PORTS, "type", "patch"), where(PORTS, "type", "l3gateway"))
        with_ipv6 = set()
        for link in links:
            if any(address.version == 6 and not address.is_link_local for address in addresses(link)):
                with_ipv6.add(link["logical_port"])
        routers = Counter(link["datapath"] for link in links if link["options"].get("peer") in with_ipv6)
        return any(count > 2 for count in routers.values())

    def paths(self, packet: Packet) -> list[Traced]:
        """Return a trace for each combination of backends and ECMP members that a packet can meet.

        If they are too many, some have the verdict `unknown`.
        """
        if packet.other_macs:
            traces = []
            for mac in (packet.destination_mac, *packet.other_macs):
                traces += self.paths(replace(packet, destination_mac=mac, other_macs=()))
            return traces
        traced = self.trace(packet)
        if not self._forks(traced):
            return [traced]
        chassis = self._start(packet)

        def possible(step: Step, count: int) -> list[int]:
            backends = balanced(step)
            if len(backends) <= 1:
                return list(range(count))
            usable = self._usable(step, chassis)
            return [index for index, backend in enumerate(backends) if backend in usable]

        return list(self._paths(packet, chassis, possible))

    def _paths(
        self,
        packet: Packet,
        chassis: Optional[str],
        pick: Pick,
        made: tuple[_Choice, ...] = (),
        traced: Optional[Traced] = None,
    ) -> Iterator[Traced]:
        """Yield the traces that begin with the same choices.

        :param made: the choices so far.
        :param traced: the trace with these choices, if it is known.
        """
        chosen = used_bits = 0
        for choice in made:
            chosen |= choice.option << used_bits
            used_bits += choices.width(choice.options)
        traced = traced or self._corrected(packet, chassis, chosen)
        forks = self._forks(traced)
        if len(forks) <= len(made):
            yield replace(traced, any_backend=False, backend=_chosen_backend(traced.path, forks, made))
            return

        fork = forks[len(made)]
        if used_bits + choices.width(fork.options) > choices.BITS:
            yield _unknown_after(traced, fork.step, _TOO_MANY)
            return
        options = pick(fork.step, fork.options)
        if len(options) > _MOST_OPTIONS:
            yield _unknown_after(traced, fork.step, _TOO_LARGE)
            return
        for option in options:
            known = traced if option == 0 else None  # without a choice, the packet has taken the first option
            yield from self._paths(packet, chassis, pick, (*made, _Choice(option, fork.options)), known)

    def _forks(self, traced: Traced) -> list[_Fork]:
        """Return the steps that choose among several backends or members."""
        forks = []
        for step in traced.path:
            if step.changes and not step.generated:
                count = len(choices.options(" ".join(step.actions), self._member))
                if count > 1:
                    forks.append(_Fork(step, count))
        return forks

    def _start(self, packet: Packet) -> Optional[str]:
        """Return the chassis where a packet starts."""
        return self.places.of(packet.inport) or self.places.with_variable(packet.destination)

    def _corrected(self, packet: Packet, chassis: Optional[str], chosen: int = 0) -> Traced:
        traced = self._read(self._exact.trace(packet.microflow(), chassis, chosen), packet, chassis, is_corrected=True)
        return self._across_chassis(traced, packet, is_corrected=True)

    def _usable(self, step: Step, chassis: Optional[str]) -> list[str]:
        """Return the backends of a step that a chassis uses."""
        backends = balanced(step)
        if not chassis:
            return list(backends)
        local = [backend for backend, port in backends.items() if not port or self.places.of(port) == chassis]
        return local or list(backends)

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
        verdict = self._verdict(path, packet, chassis)
        balancer = _first_balancer(path)
        if not balancer:
            return Traced(path, text, verdict)
        backends = self._usable(balancer, chassis)
        if len(balanced(balancer)) > 1:
            return Traced(path, text, verdict, backends, any_backend=True)
        return Traced(path, text, verdict, backends, backend=backends[0])

    def _verdict(self, path: list[Step], packet: Packet, chassis: Optional[str]) -> Verdict:
        """Judge a path, and correct the verdict by what only the databases tell."""
        verdict = doubted(judge(path, packet.inport), path, self._states)
        if self._meets_translated_acl(path, verdict):
            return Verdict(UNKNOWN, [], verdict.step, REASON)
        if verdict.verdict in (DROPPED, REJECTED):
            sink = self._addressed_sink(path, packet)
            if sink:  # its host takes the copy for the packet itself
                return Verdict(DELIVERED, [Output(sink, "", (), False)])
        if verdict.verdict != DROPPED:
            return verdict

        if verdict.step and "ip_routing" in verdict.step.stage:
            add_routes_down(verdict, self._network.northbound, packet)
        is_lost = not _first_balancer(path) and not re.search("acl|port_sec", path[-1].stage)
        if is_lost and self.places.is_virtual_elsewhere(chassis, packet.destination):
            return Verdict(UNKNOWN, [], verdict.step, _ELSEWHERE)
        return verdict

    def _addressed_sink(self, path: list[Step], packet: Packet) -> Optional[str]:
        """Return the first port that gets a copy of the packet from a mirror, and has its destination address."""
        for step in path:
            for output in step.outputs:
                if output.type != "mirror":
                    continue
                sink = self._network.mirrors.get(output.port, "")
                row = self._network.find(sink)
                if row and any(address.ip == packet.destination for address in self._network.addresses(row)):
                    return sink
        return None

    @cached_property
    def _translated_acls(self) -> list[dict[str, Any]]:
        """The flows whose ports are not those of the packet."""
        return [*filter(is_uncertain, native_rows(self._southbound, _TRANSLATED)[0])]

    def _meets_translated_acl(self, path: list[Step], verdict: Verdict) -> bool:
        """Return whether such a flow can follow a switch's load balancer, or has stopped an untracked packet."""
        is_balanced = any(balanced(step) for step in path if step.stage.startswith("ls_"))
        if is_balanced and any("after_lb" in flow["external_ids"]["stage-name"] for flow in self._translated_acls):
            return True
        return verdict.step is not None and self._is_stopped_untracked(verdict.step)

    def _is_stopped_untracked(self, last: Step) -> bool:
        if "_acl" not in last.stage or not self._translated_acls:
            return False
        pipeline = [step for step in last.history() if (step.datapath, step.pipeline) == (last.datapath, last.pipeline)]
        if any(_tracks(step) for step in pipeline):
            return False
        matches = {flow["match"] for flow in self._translated_acls}
        return any(step.match in matches for step in pipeline)

    def complaints(self, quick: list[str]) -> list[str]:
        """Return the warnings of all ovn-trace processes, each once."""
        return list(dict.fromkeys([*quick, *self._exact.complaints]))

    def _is_wrong(self, traced: Traced, inport: str) -> bool:
        """Return whether the packet meets something that ovn-trace does not simulate."""
        if self.places.contradict(traced.path, inport):
            return True
        for step in traced.path:
            actions = " ".join(step.actions)
            if "_snat_for_" in actions or PORT_RANGE.search(actions):
                return True
            if _has_stale_state(step) or self._is_flooded_to_gateway(step):
                return True
        return self._ends_too_early(traced.verdict)

    def _is_flooded_to_gateway(self, step: Step) -> bool:
        """Return whether a multicast group has sent the packet to a chassisredirect port."""
        if step.pipeline != "egress" or not step.outport.startswith("cr-"):
            return False
        return self.places.port_type(step.outport) == "chassisredirect"

    def _ends_too_early(self, verdict: Verdict) -> bool:
        """Return whether ovn-trace can have ended a path that ovn-controller continues."""
        if verdict.verdict == UNRESOLVED:
            (static_macs,) = self._southbound.select(STATIC_MACS)
            if static_macs:
                return True
            return bool(verdict.outputs) and self._hosts.has_unlisted(verdict.outputs[0].port)
        if verdict.step is None or verdict.verdict not in (DROPPED, UNKNOWN):
            return False
        if verdict.verdict == DROPPED and "apply_port_sec" in verdict.step.stage:
            return True
        return any(UNFINISHED.fullmatch(action) for action in verdict.step.actions)

    def close(self) -> None:
        """Stop all processes."""
        self._exact.close()


def _first_balancer(path: list[Step]) -> Optional[Step]:
    """Return the first step at which the packet itself meets a load balancer."""
    for step in path:
        if not step.generated and balanced(step):
            return step
    return None


def _chosen_backend(path: list[Step], forks: list[_Fork], made: tuple[_Choice, ...]) -> Optional[str]:
    """Return the backend that the first load balancer of a path has chosen."""
    balancer = _first_balancer(path)
    if not balancer:
        return None
    backends = list(balanced(balancer))
    for fork, choice in zip(forks, made):
        if fork.step is balancer:
            return backends[choice.option]
    return backends[0]


def _unknown_after(traced: Traced, step: Step, reason: str) -> Traced:
    """Return a trace that ends at a step with the verdict `unknown`."""
    path = traced.path[: traced.path.index(step) + 1]
    return Traced(path, traced.text, Verdict(UNKNOWN, [], step, reason), traced.backends)


def _tracks(step: Step) -> bool:
    """Return whether a step sends the packet through connection tracking."""
    return any(change.startswith("ct_") for change in step.changes)


def _has_stale_state(step: Step) -> bool:
    """Return whether a flow matches only since ovn-trace keeps the connection state of the previous datapath."""
    if step.stage.endswith(("_hint", "_ct_extract")) or not _STATE.search(step.match):  # these tables decide nothing
        return False
    before = takewhile(lambda earlier: earlier.datapath == step.datapath, step.history())
    return not any(_tracks(earlier) for earlier in before if earlier is not step)
