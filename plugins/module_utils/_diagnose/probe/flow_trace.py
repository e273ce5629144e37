# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask `ofproto/trace` what the flows of Open vSwitch do with a packet."""

from __future__ import annotations

import re
import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple, Optional

from ..._base.packets.frames import ICMP, ICMPV6, TCP, UDP
from ..._base.program.run import PATIENCE, Run
from ..._deploy.ovs.tunnels import peer
from .records import FlowTrace, SeenPacket, TunnelHeader

Row = Mapping[str, Any]
_TUNNEL_TYPES = {6081: "geneve", 4789: "vxlan"}
_PROTOCOLS = {TCP: "tcp", UDP: "udp", ICMP: "icmp", ICMPV6: "icmp"}
_REQUEST_FIELDS = {TCP: "tcp_flags=syn", ICMP: "icmp_type=8", ICMPV6: "icmpv6_type=128"}
_ANSWER_FIELDS = {TCP: "tcp_flags=syn|ack", ICMP: "icmp_type=0", ICMPV6: "icmpv6_type=129"}
_FLOW = re.compile(r" *(\d+)\. (.*)")
_REMARK = re.compile(r">>+ *(.*)|-+> (.*(?:failed|cache miss).*)")
_ZONE = re.compile(r"^Flow: recirc_id=\w+,ct_state=[^,]*,ct_zone=(\d+)", re.MULTILINE)
_EXPIRY = 25  # seconds for which connection tracking surely keeps a connection without packets
_CONNECTIONS = 12  # how often a packet can pass the connection tracking on one chassis


def trace(
    run: Run, interfaces: Sequence[Row], interface: Row, packet: SeenPacket, is_lost: bool
) -> Optional[FlowTrace]:
    """Return what the flows do with a packet that has passed a place; `None` if Open vSwitch does not tell.

    It changes no counter.

    :param interface: that of the place.
    :param is_lost: whether it has not left again. For an answer, connection tracking is then read instead of assumed.
    """
    if packet.tunnel:
        tunnel_interface = _interface_of(packet.tunnel, interfaces)
        if not tunnel_interface:
            return FlowTrace(drops=True, remark=f"no tunnel has remote_ip={packet.tunnel.source}")
        interface = tunnel_interface
    assumed_state = "trk,new" if packet.is_request else "trk,est,rpl"
    assumed_states = [assumed_state] * _CONNECTIONS
    output = _run_trace(run, interface, packet, assumed_states)
    assumed = read_trace(output, interfaces)
    if not assumed or assumed.drops or packet.is_request or not is_lost:
        return assumed

    zones = _ZONE.findall(output)
    index = _first_untracked(run, zones, packet)
    if index is None:
        return assumed
    real_state = "trk,new" if packet.protocol == UDP else "trk,inv"
    states = [assumed_state] * index + [real_state] + assumed_states
    real = read_trace(_run_trace(run, interface, packet, states), interfaces)
    if real and real.drops:
        return replace(real, untracked=int(zones[index]))
    return assumed


def _interface_of(tunnel: TunnelHeader, interfaces: Sequence[Row]) -> Optional[Row]:
    """Return the interface that receives an encapsulated packet."""
    for interface in interfaces:
        if interface["type"] == _TUNNEL_TYPES[tunnel.port] and interface["options"].get("remote_ip") == tunnel.source:
            return interface
    return None


def _run_trace(run: Run, interface: Row, packet: SeenPacket, states: Sequence[str]) -> str:
    """Return the output of `ofproto/trace`.

    :param states: what connection tracking answers each time the packet passes it.
    """
    fields = [f"in_port={interface['ofport']}", *_tunnel_fields(packet.tunnel), *_packet_fields(packet)]
    command = ["ovs-appctl", PATIENCE, "ofproto/trace", interface["bridge"], ",".join(fields)]
    for state in states:
        command += ["--ct-next", state]
    _code, output, _error = run(command)
    return output


def _tunnel_fields(tunnel: Optional[TunnelHeader]) -> list[str]:
    if not tunnel:
        return []
    fields = [f"tun_id={tunnel.key}"]
    if tunnel.option:
        fields.append(f"tun_metadata0=0x{tunnel.option}")
    return fields


def _packet_fields(packet: SeenPacket) -> list[str]:
    protocol = _PROTOCOLS.get(packet.protocol, "sctp")
    is_ipv6 = ":" in packet.source
    network = "ipv6" if is_ipv6 else "nw"
    fields = [
        f"{protocol}6" if is_ipv6 else protocol,
        f"dl_src={packet.source_mac}",
        f"dl_dst={packet.destination_mac}",
        f"{network}_src={packet.source}",
        f"{network}_dst={packet.destination}",
        "nw_ttl=64",
    ]
    if packet.vlan is not None:
        fields.append(f"dl_vlan={packet.vlan}")
    if packet.ports:
        source_port, destination_port = packet.ports
        fields += [f"{protocol}_src={source_port}", f"{protocol}_dst={destination_port}"]
    of_direction = _REQUEST_FIELDS if packet.is_request else _ANSWER_FIELDS
    if packet.protocol in of_direction:
        fields.append(of_direction[packet.protocol])
    return fields


def _first_untracked(run: Run, zones: Sequence[str], answer: SeenPacket) -> Optional[int]:
    """Return the index of the first zone that has no entry for the connection of an answer.

    It is `None` if all have one, or if that is unknown.
    """
    if time.time() - answer.time > _EXPIRY:
        return None
    reply = f"reply=(src={answer.source},dst={answer.destination},"
    if answer.ports:
        source_port, destination_port = answer.ports
        reply += f"sport={source_port},dport={destination_port})"
    else:
        reply += "id="
    for index, zone in enumerate(zones):
        code, table, _error = run(["ovs-appctl", PATIENCE, "dpctl/dump-conntrack", f"zone={zone}"])
        if code:
            return None
        entries = [line for line in table.splitlines() if reply in line]
        if not entries:
            return index
        # after NAT, the trace has the wrong addresses
        if f"orig=(src={answer.destination},dst={answer.source}," not in entries[0]:
            return None
    return None


def read_trace(text: str, interfaces: Iterable[Row]) -> Optional[FlowTrace]:
    """Return the facts in the output of `ofproto/trace`; `None` if it has no result."""
    reader = _TraceReader(interfaces)
    for line in text.splitlines():
        if line.strip():
            reader.read(line)
    return reader.trace if reader.has_result else None


class _EnteredBridge(NamedTuple):
    """A bridge whose flows are indented this far."""

    name: str
    indent: int


class _TraceReader:
    """Reads the output of `ofproto/trace` line by line."""

    def __init__(self, interfaces: Iterable[Row]) -> None:
        self.trace = FlowTrace()
        self.has_result = False
        self._outputs = {(interface["bridge"], f"output:{interface['ofport']}"): interface for interface in interfaces}
        self._bridges: list[_EnteredBridge] = []  # a packet can enter one from another

    def read(self, line: str) -> None:
        """Read the next line that is not empty."""
        words = line.strip()
        indent = len(line) - len(line.lstrip())
        self._bridges = [bridge for bridge in self._bridges if bridge.indent <= indent]
        flow = _FLOW.fullmatch(line)
        remark = _REMARK.search(line)
        self._note_assumed_action(words)
        if words.startswith('bridge("'):
            self._enter(words.removeprefix('bridge("').removesuffix('")'), indent)
        elif flow and self._bridges:
            self.trace.bridge = self._bridges[-1].name
            self.trace.table = int(flow[1])
            self.trace.flow = flow[2]
        elif remark:
            self.trace.remark = remark[1] or remark[2]
            self.trace.underlay_drops = False
        elif words == "drop" and self._is_in_underlay():
            self.trace.remark = f"{self.trace.bridge} drops it with the flow {self.trace.flow}"
            self.trace.underlay_drops = True
        elif words.startswith("Datapath actions: "):
            self.trace.drops = words.startswith("Datapath actions: drop")
            self.has_result = True
        elif self._bridges:
            self._note_output(words)

    def _enter(self, name: str, indent: int) -> None:
        self._bridges = [bridge for bridge in self._bridges if bridge.indent < indent]
        self._bridges.append(_EnteredBridge(name, indent))

    def _is_in_underlay(self) -> bool:
        """Return whether the last flow is one of the bridge that transports the encapsulated packet."""
        if not self.trace.tunnel or len(self._bridges) < 2:
            return False
        return self.trace.bridge != self._bridges[0].name and self.trace.table == 0

    def _note_assumed_action(self, action: str) -> None:
        for name in ("ct", "group"):
            if action.startswith((f"{name}(", f"{name}:")) and name not in self.trace.passes:
                self.trace.passes.append(name)

    def _note_output(self, action: str) -> None:
        interface = self._outputs.get((self._bridges[-1].name, action))
        if not interface:
            return
        self.trace.tunnel = peer(interface["port"]) or self.trace.tunnel
        if "iface-id" in interface["external_ids"]:
            self.trace.workloads[interface["external_ids"]["iface-id"]] = interface["name"]
