# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rule that can treat a traced packet differently between chassis. For ovn-trace, all ports are on one."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import takewhile
from typing import NamedTuple, Optional

from ..._ovn.graph.ports import Network
from ..._ovn.match.locality import AT_RECEIVER, BOUND, Dependence
from ..proof.chassis import RULE_STAGES, refuses
from ..proof.model import LogicalFlow
from .balancers import balanced
from .chassis_rules import ChassisRules, Viewpoint, at_localnet, rank
from .packet import PORTED, Packet
from .parse import Step
from .places import PortLocations
from .verdict import translated

_ALLOWS = "reg8[16] = 1"  # in releases with tiers, where the action pass does not end the evaluation


class ChassisDoubt(NamedTuple):
    """A table whose result depends on whether two ports share a chassis.

    :param chassis: those of the two ports; `None` if a port can be on any.
    """

    step: Step
    dependence: Dependence
    ports: tuple[str, str]
    chassis: tuple[Optional[str], Optional[str]]

    @property
    def can_share_chassis(self) -> bool:
        """Whether there is a placement for which the trace is right."""
        return None in self.chassis

    @property
    def reason(self) -> str:
        """The doubt, for people."""
        first, second = self.ports
        if self.can_share_chassis:
            where = f"the result depends on whether {first} and {second} share a chassis"
        else:
            where = (
                f"only real packets show the result for {first} on {self.chassis[0]} and {second} on {self.chassis[1]}"
            )
        return f"{where}: {self.dependence.value}"


class ChassisDoubts:
    """Compares the rules on the path of a packet with what other chassis make of them."""

    def __init__(self, rules: ChassisRules, network: Network, places: PortLocations, packet: Packet) -> None:
        self._rules = rules
        self._network = network
        self._places = places
        self._packet = packet

    def of(self, path: list[Step]) -> Iterator[ChassisDoubt]:
        """Return the doubts about a path."""
        for datapath, step in self._rule_steps(path):
            for flow, reasons in self._rules.dependent(datapath).items():
                if flow.stage == step.stage and flow.priority >= (step.priority or 0):
                    yield from self._of_rule(step, datapath, flow, reasons)
        for step in path:
            if step.outputs and not step.generated:
                yield from self._of_localnet(step)

    def _rule_steps(self, steps: Iterable[Step]) -> Iterator[tuple[str, Step]]:
        """Return the tables with rules that the packet itself has met up to these steps, each with its datapath."""
        for step in steps:
            port = None if step.generated else self._network.find(step.inport)
            if not port:
                continue
            if step.stage in RULE_STAGES:
                yield port["datapath"], step
            for stage, table in self._rules.tables.items():
                if _is_omitted(stage, table, step):
                    place = (step.datapath, step.pipeline, step.inport, step.outport, step.within)
                    yield port["datapath"], Step(*place, table, stage, before=step.before)

    def reads_mark(self, path: list[Step]) -> bool:
        """Return whether the packet meets a rule that compares `pkt.mark`, after another rule has set it."""
        for datapath, step in self._rule_steps(path):
            rules = self._rules.dependent(datapath)
            is_read = any(flow.stage == step.stage and Dependence.PACKET_MARK in rules[flow] for flow in rules)
            if is_read and any(
                earlier.flow in self._rules.marking for earlier in step.history() if earlier is not step
            ):
                return True
        return False

    def _of_rule(
        self, step: Step, datapath: str, flow: LogicalFlow, reasons: list[Dependence]
    ) -> Iterator[ChassisDoubt]:
        """Return the doubts about a rule that the packet has matched, or that comes before that one."""
        local = Viewpoint(step.inport, step.outport)
        here = self._location(step)
        is_by_group = Dependence.SENDER_GROUP in reasons and self._places.port_type(step.inport) in BOUND
        if is_by_group and self._differs(step, flow, local._replace(has_sender=False)):
            yield from self._between(step, Dependence.SENDER_GROUP, step.inport, here)
        if Dependence.SENDER_PORT in reasons and self._places.port_type(step.inport) not in AT_RECEIVER:
            substitutes = self._rules.localnets(datapath) or [""]
            if any(self._differs(step, flow, local._replace(inport=port)) for port in substitutes):
                yield from self._between(step, Dependence.SENDER_PORT, self._origin(step), here)
        if Dependence.RESIDENT in reasons:
            absent = [port for port in self._rules.residents(datapath) if self._can_be_apart(here, port)]
            for ports in (*([port] for port in absent), absent):
                if self._differs(step, flow, local._replace(absent=ports)):
                    yield from self._between(step, Dependence.RESIDENT, here, ports[0])
        if Dependence.PACKET_MARK in reasons and self._rules.can_match(
            self._rules.rest(flow, local), self._fields(step)
        ):
            for earlier in step.history():
                if earlier.flow in self._rules.marking:
                    yield from self._between(step, Dependence.PACKET_MARK, self._location(earlier), here)

    def _differs(self, step: Step, flow: LogicalFlow, remote: Viewpoint) -> bool:
        """Return whether a rule can match only in the trace, or only on another chassis."""
        rest = self._rules.rest(flow, remote)
        if rest == self._rules.rest(flow, Viewpoint(step.inport, step.outport)):
            return False
        return self._rules.can_match(rest, self._fields(step), opposite=flow.key == step.flow)

    def _of_localnet(self, delivery: Step) -> Iterator[ChassisDoubt]:
        """Return the tables that can stop a delivered packet if it has to pass the physical network."""
        receiver = self._network.find(delivery.outport)
        if not receiver or receiver["type"] != "":
            return
        datapath = receiver["datapath"]
        localnets = self._rules.localnets(datapath)
        if not localnets or self._places.port_type(delivery.inport) in AT_RECEIVER:
            return
        by_stage: dict[str, list[Step]] = {}
        in_switch = takewhile(lambda earlier: earlier.datapath == delivery.datapath, delivery.history())
        for _datapath, step in self._rule_steps(in_switch):
            by_stage.setdefault(step.stage, []).append(step)
        for steps in by_stage.values():
            if any(self._can_stop(steps, datapath, localnet) for localnet in localnets):
                yield from self._between(steps[0], Dependence.LOCALNET, self._origin(delivery), delivery.outport)

    def _can_stop(self, steps: list[Step], datapath: str, localnet: str) -> bool:
        """Return whether the ACLs of a table, which the packet has passed, can stop it at a localnet port.

        :param steps: one for each tier, the last one first.
        """
        last = steps[0]
        rules = self._rules
        local = Viewpoint(last.inport, last.outport)
        fields = self._fields(last)
        flows = [flow for flow in rules.acls(datapath) if flow.stage == last.stage]
        keys = {step.flow for step in steps}
        matched = [flow for flow in flows if flow.key in keys]
        fulfilled = [rules.rest(flow, local) for flow in matched]
        for flow in flows:
            rest = rules.rest(flow, at_localnet(flow, last.inport, localnet))
            if refuses(flow):
                was_tried = not matched or rank(flow) < rank(matched[0])
                has_failed = was_tried and rest == rules.rest(flow, local)
                if not has_failed and rules.can_match(rest, fields):
                    return True
            elif _allows(flow) and (rest in fulfilled or not rules.can_match(rest, fields, opposite=True)):
                return False
        return False

    def _fields(self, step: Step) -> str:
        """Return what is known about the packet at a step, as a match."""
        packet = self._packet
        history = list(step.history())
        if any(translated(earlier) or balanced(earlier) for earlier in history):
            protocol = packet.protocol if packet.protocol in (*PORTED, "icmp") else "ip"
            terms = [f"ip{packet.version}", protocol]
        else:
            terms = [term for term in packet.microflow().split(" && ") if not term.startswith(("eth.", "ip.ttl"))]
        # Each router writes its own MAC address.
        routers = [self._network.find(earlier.outport) for earlier in history if earlier.stage == "lr_out_delivery"]
        if not routers:
            terms.append(f"eth.src == {packet.source_mac}")
        elif routers[0]:
            terms += [f"eth.src == {address.mac}" for address in self._network.addresses(routers[0])[:1]]
        return " && ".join(terms)

    def _location(self, step: Step) -> str:
        """Return the port on whose chassis a table runs."""
        if step.pipeline == "egress" and self._places.port_type(step.outport) in BOUND:
            return step.outport
        return self._origin(step)

    def _origin(self, step: Step) -> str:
        """Return the last gateway that the packet has passed before a step, or else its sender."""
        for earlier in step.history():
            gateways = [redirect_port for redirect_port, _router_port in earlier.redirects]
            gateways += [output.port for output in earlier.outputs if output.type == "l3gateway"]
            if gateways:
                return gateways[-1]
        return self._packet.inport

    def _can_be_apart(self, first: str, second: str) -> bool:
        if first == second:
            return False
        chassis = self._places.planned(first)
        return chassis is None or chassis != self._places.planned(second)

    def _between(self, step: Step, dependence: Dependence, first: str, second: str) -> Iterator[ChassisDoubt]:
        if self._can_be_apart(first, second):
            chassis = (self._places.planned(first), self._places.planned(second))
            yield ChassisDoubt(step, dependence, (first, second), chassis)


def _is_omitted(stage: str, table: int, step: Step) -> bool:
    """Return whether the packet has passed a table just before a step. ovn-trace omits those where no rule matches."""
    if table >= step.table or not step.stage.startswith(stage[: len("ls_in")]):
        return False
    before = step.before
    if not before or (before.datapath, before.pipeline) != (step.datapath, step.pipeline):
        return True
    is_next_tier = before.stage == step.stage == stage.replace("_eval", "_action")
    return before.table < table or is_next_tier


def _allows(flow: LogicalFlow) -> bool:
    return _ALLOWS in flow.actions or not flow.stage.endswith("_eval")
