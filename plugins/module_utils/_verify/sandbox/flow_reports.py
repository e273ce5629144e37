# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""See where OVN stops real packets: the OpenFlow flows that end a packet report it, with their logical flow."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack, closing
from enum import Enum
from functools import cache
from ipaddress import ip_address
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.packets.openflow import PacketIn
from ..._ovn.southbound.read import native_rows
from ..proof.actions import REFUSES, actions_of, is_rule, name_of
from .bridge import Bridge
from .chassis import SandboxChassis

Row = dict[str, Any]
Group = tuple[str, int]  # a chassis, and its OpenFlow group that chooses a backend or a route
_FLOWS = Select("Logical_Flow", (), ("_uuid", "pipeline", "table_id", "priority", "match", "actions", "external_ids"))
_DATAPATHS = Select("Datapath_Binding", (), ("_uuid", "tunnel_key"))
_PORTS = Select("Port_Binding", (), ("logical_port", "datapath", "tunnel_key"))
# Actions after which the packet itself does not continue. `None` stands for assignments.
_FINAL = {
    None,
    "drop",
    "log",
    "sample",
    "ct_commit",
    "trigger_event",
    "reject",
    "icmp4",
    "icmp6",
    "icmp4_error",
    "icmp6_error",
    "tcp_reset",
    "sctp_abort",
}
# registers
_INPORT = 14
_OUTPORT = 15


class Event(Enum):
    """What a flow does with a packet."""

    DROPS = "drops it"
    REFUSES = "stores that an ACL drops or rejects it"
    WAITS = "keeps it, and requests the MAC address of the next hop"
    FLOODS = "finds no port with its destination MAC address, and sends it to the ports that accept any"
    CHOOSES = "chooses a backend or a route"


class FlowReport(NamedTuple):
    """A frame at a logical flow.

    :param datapath: the uuid of its Datapath_Binding.
    :param next_hop: the address for whose MAC address the frame waits.
    :param choice: the group that chooses, and the number of its options.
    :param is_flooded: whether it is only one of the copies that a switch sends to several ports.
    """

    event: Event
    frame: bytes
    flow: Row
    datapath: str
    inport: str
    outport: str
    next_hop: str = ""
    choice: Optional[tuple[Group, int]] = None
    is_flooded: bool = False

    @property
    def stage(self) -> str:
        """The name of the table."""
        return str(self.flow["external_ids"].get("stage-name", ""))

    @property
    def port(self) -> str:
        """The port whose pipeline the flow is in."""
        return self.outport if self.flow["pipeline"] == "egress" else self.inport

    @property
    def is_decisive(self) -> bool:
        """Whether a rule stops the packet itself here, and not only one of its copies."""
        return is_rule(self.stage) and not self.is_flooded


@cache
def _event(stage: str, actions: str) -> Optional[Event]:
    """Return what a logical flow does, if that can be the end of a packet."""
    if "_acl" in stage and REFUSES.search(actions):
        return Event.REFUSES
    if stage == "ls_in_l2_unknown" and "_MC_unknown" in actions:
        return Event.FLOODS
    names = {name_of(f"{action.text};") for action in actions_of(actions)}
    if stage == "lr_in_arp_request" and names & {"arp", "nd_ns"}:
        return Event.WAITS
    return Event.DROPS if names <= _FINAL else None


def _options(actions: str) -> int:
    """Return the most backends or routes among which a logical flow can choose.

    Commas separate them, and also the fields of the hash, which follow.
    """
    return actions.partition("hash_fields")[0].count(",") + 1


class FlowWatcher:
    """Watches the flows of all running chassis."""

    def __init__(self, running: Iterable[SandboxChassis]) -> None:
        self._stack = ExitStack()
        self._bridges = {chassis.name: self._stack.enter_context(closing(Bridge(chassis))) for chassis in running}

    def watch(self, southbound: Client) -> None:
        """Begin to watch, or continue with the flows that ovn-controller has changed since the last call."""
        flows, datapaths, ports = native_rows(southbound, _FLOWS, _DATAPATHS, _PORTS)
        self._flows = {int(row["_uuid"][:8], 16): row for row in flows}
        self._events: dict[int, Event] = {}
        options = {}
        for cookie, row in self._flows.items():
            event = _event(row["external_ids"].get("stage-name", ""), row["actions"])
            if event:
                self._events[cookie] = event
            count = _options(row["actions"])
            if count > 1:
                options[cookie] = count
        self._datapaths = {row["tunnel_key"]: row["_uuid"] for row in datapaths}
        self._ports = {(row["datapath"], row["tunnel_key"]): row["logical_port"] for row in ports}
        for bridge in self._bridges.values():
            bridge.watch(self._events, options)

    def select(self, choices: Mapping[Group, int]) -> None:
        """Let each load balancer and ECMP route use one option: the one with the given index, or else the first."""
        for name, bridge in self._bridges.items():
            bridge.select({group: index for (chassis, group), index in choices.items() if chassis == name})

    def release(self) -> None:
        """Let OVN choose again."""
        for bridge in self._bridges.values():
            bridge.release()

    def flow_reports(self) -> list[FlowReport]:
        """Wait until each chassis responds, and return the frames that flows have reported since the last call."""
        reports = []
        for chassis, bridge in self._bridges.items():
            reports += [
                self._flow_report(chassis, packet) for packet in bridge.reports() if packet.cookie in self._flows
            ]
        return reports

    def _flow_report(self, chassis: str, packet: PacketIn) -> FlowReport:
        datapath = self._datapaths.get(packet.metadata, "")
        event = self._events.get(packet.cookie, Event.CHOOSES)
        flow = self._flows[packet.cookie]
        choice = None
        if event is Event.CHOOSES:
            choice = ((chassis, packet.group), self._bridges[chassis].options(packet.group))
        return FlowReport(
            event=event,
            frame=packet.frame,
            flow=flow,
            datapath=datapath,
            inport=self._ports.get((datapath, packet.registers[_INPORT]), ""),
            outport=self._ports.get((datapath, packet.registers[_OUTPORT]), ""),
            next_hop=_next_hop(flow, packet) if event is Event.WAITS else "",
            choice=choice,
        )

    def close(self) -> None:
        """Stop watching."""
        self._stack.close()


def _next_hop(flow: Row, report: PacketIn) -> str:
    """Return the next hop, which a router has in `reg0` or `xxreg0`."""
    data = b"".join(value.to_bytes(4, "big") for value in report.registers[:4])
    return str(ip_address(data if "nd_ns" in flow["actions"] else data[:4]))


def _weight(end: FlowReport) -> tuple[bool, ...]:
    """Return how much the end of one copy of a packet tells.

    A copy that waits counts most, since it can still arrive.
    """
    is_routed = end.stage.startswith("lr_") and "admission" not in end.stage
    return end.event is Event.WAITS, end.is_decisive, is_routed, is_rule(end.stage), end.event is Event.DROPS


def end_of(reports: Sequence[FlowReport]) -> list[FlowReport]:
    """Return the flow at which a packet ended, after that of the ACL which caused this.

    The list is empty if no flow has reported its end. Several chassis and ports can get copies of one packet.
    """
    flooding = {report.datapath for report in reports if report.event is Event.FLOODS or report.frame[0] & 1}
    ends = []
    for report in reports:
        if report.event in (Event.WAITS, Event.DROPS, Event.FLOODS):
            is_flooded = report.datapath in flooding and report.flow["pipeline"] == "egress"
            ends.append(report._replace(is_flooded=is_flooded))
    if not ends:
        return []
    last = max(ends, key=_weight)
    evaluation = (f"{last.stage.removesuffix('_action')}_eval", last.datapath, last.inport, last.outport)
    for report in reversed(reports):
        if (report.stage, report.datapath, report.inport, report.outport) == evaluation:
            return [report, last]
    return [last]
