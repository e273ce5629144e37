# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask questions about a network: each is a conversation between two hosts, and all take place at the same time."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from itertools import chain, count
from typing import Optional, Protocol

from ..._base.packets.formats import UNASSIGNED, read, write
from ..._base.packets.frames import UNKNOWN_MAC, Frame, group_mac, mac_bytes
from ..._base.packets.message import Message, Phase, Said
from ..._base.packets.services import dns_question
from .flow_reports import Event, FlowReport, Group, end_of
from .ip_stack import Host, PhysicalRouter

_NUMBERS = count()  # connection tracking remembers the ports of earlier conversations
_HANDSHAKES = ("tcp", "sctp", "dhcp", "dhcp6")
_DHCP = {"dhcp": (68, 67), "dhcp6": (546, 547)}  # the ports of client and server
# Connection tracking only knows the addresses of packets without ports. So each of these conversations has an IP
# protocol of its own.
PORTLESS = len(UNASSIGNED)
_FIRST_PORT = 49152  # Linux, Windows and macOS all use the client ports from here to 60999
CLIENT_PORTS = (61000 - _FIRST_PORT) // PORTLESS * PORTLESS
_ATTEMPTS = 8
_AHEAD = 16  # more than the bytes that a TCP client sends
_NOBODY = Host("02:00:00:00:00:00", ())  # at a port without a host
# conversations that begin together: an interface of Open vSwitch without a device queues 100 packets, and loses others
_AT_ONCE = 50
_QUIET = 0.1  # seconds without any message: longer than OVN delays packets on purpose
_GLANCE = 0.001  # seconds to read the frames that have already arrived


class PortCables(Protocol):
    """The cables to all ports."""

    def send(self, port: str, frame: bytes) -> None:
        """Send a frame from the hosts at a port."""

    def receive(self, deadline: float) -> Iterator[tuple[str, bytes]]:
        """Return the frames that arrive at ports until `time.monotonic()` has reached the deadline."""

    def is_busy(self) -> bool:
        """Return whether the network still processes packets."""

    def is_shared(self, port: str) -> bool:
        """Return whether a port also receives frames for others, as in a physical network."""

    def flow_reports(self) -> list[FlowReport]:
        """Wait until each switch responds, and return the frames that its flows have reported since the last call."""


@dataclass(frozen=True)
class Question:
    """Can a host talk to an address?

    :param source_mac: that of the sender, if its port has several hosts.
    :param forced_mac: where the sender sends its packets if it cannot resolve a MAC address. An attacker needs no ARP.
    """

    sender: str
    source: Optional[str]
    destination: str
    protocol: str
    destination_port: Optional[int] = None
    name: str = ""  # for DNS
    source_mac: Optional[str] = None
    forced_mac: Optional[str] = None


@dataclass
class ConversationResult:
    """What has happened to the packets."""

    connects: bool = False
    arrived: list[str] = field(default_factory=list)
    answered_by: Optional[str] = None
    seen: dict[str, str] = field(default_factory=dict)
    reason: str = ""
    unresolved: bool = False  # the sender has no MAC address for the destination or the next hop
    doubt: str = ""  # why the sandbox cannot tell
    is_rejected: bool = False
    was_sent: bool = True
    is_forwarded: bool = False  # the request ended at a next hop, which would send it on
    end: list[FlowReport] = field(default_factory=list)  # where the last message was lost, as `end_of` returns it
    left: list[str] = field(default_factory=list)  # physical networks in which no host accepted the request
    # the load balancers and ECMP routes on the path, with their numbers of options
    choices: dict[Group, int] = field(default_factory=dict)
    destinations: set[str] = field(default_factory=set)  # the addresses that requests had where they were seen

    @property
    def is_certain(self) -> bool:
        """Whether no daemon that was late can have caused the result."""
        if self.connects or self.is_rejected:
            return True
        if self.unresolved or not self.end:
            return False
        last = self.end[-1]
        return last.event is Event.DROPS and not last.is_flooded


def attend(wire: PortCables, hosts: Mapping[str, Sequence[Host]], deadline: float) -> Iterator[tuple[str, bytes]]:
    """Let the hosts answer all frames until the deadline, and return each frame."""
    for port, data in wire.receive(deadline):
        for host in hosts[port]:
            for sent in host.receive(data):
                wire.send(port, sent)
        yield port, data


def finish(wire: PortCables) -> None:
    """Wait until the network has processed all packets."""
    while [*wire.receive(time.monotonic() + _QUIET)] or wire.is_busy():
        pass


def until_quiet(wire: PortCables, listen: Callable[[float], bool], is_done: Callable[[], bool]) -> list[FlowReport]:
    """Handle frames until the network has processed all, and return what its flows have reported.

    :param listen: handles the next frame, and returns whether there was one within some seconds.
    :param is_done: whether no other frame matters.
    """
    reports: list[FlowReport] = []
    while True:
        while not is_done() and (listen(_QUIET) or wire.is_busy()):
            pass
        reports += wire.flow_reports()
        # a switch that was stalled has only now begun
        if is_done() or not (wire.is_busy() or listen(_GLANCE) or wire.is_busy()):
            return reports


def ask(
    wire: PortCables, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]
) -> list[ConversationResult]:
    """Answer questions by packets.

    What gets lost is sent again, until the same happens twice: routers lose packets while they resolve MAC addresses.
    """
    for host in chain.from_iterable(hosts.values()):
        host.forget()
    conversations = [_Conversation(question, hosts[question.sender]) for question in questions]
    by_number = {conversation.number: conversation for conversation in conversations}
    pending = conversations
    for _number in range(_ATTEMPTS):
        for start in range(0, len(pending), _AT_ONCE):
            batch = [conversation for conversation in pending[start : start + _AT_ONCE] if not conversation.is_over]
            _attempt(wire, hosts, batch, by_number)
        pending = [conversation for conversation in pending if not conversation.is_over and conversation.has_changed()]
    return [conversation.result() for conversation in conversations]


def _attempt(
    wire: PortCables,
    hosts: Mapping[str, Sequence[Host]],
    batch: Sequence[_Conversation],
    by_number: Mapping[int, _Conversation],
) -> None:
    """Let some conversations send their messages, and give all conversations what the flows report about them."""
    for conversation in batch:
        conversation.begin(wire)
    for report in until_quiet(wire, partial(_listen, wire, hosts, by_number), partial(_are_over, batch)):
        frame = Frame.parse(report.frame)
        message = read(frame.packet())
        if not message or message.said.number not in by_number:
            continue
        # Some releases also send on a copy of a packet that waits for the MAC address of its next hop.
        if frame.destination != UNKNOWN_MAC or report.stage.startswith("lr_"):
            by_number[message.said.number].note(report, message)


def _are_over(conversations: Sequence[_Conversation]) -> bool:
    return all(conversation.is_over for conversation in conversations)


def _listen(
    wire: PortCables, hosts: Mapping[str, Sequence[Host]], conversations: Mapping[int, _Conversation], seconds: float
) -> bool:
    """Continue the conversation to which the next message belongs. Return whether there was one in time."""
    for port, data in attend(wire, hosts, time.monotonic() + seconds):
        frame = Frame.parse(data)
        message = read(frame.packet())
        conversation = conversations.get(_number_of(message)) if message else None
        if message and conversation and not conversation.is_over and frame.destination != UNKNOWN_MAC:
            # several if a machine has several addresses
            receivers = [host for host in hosts[port] if host.accepts(frame)]
            if receivers or not wire.is_shared(port) or group_mac(message.destination):
                conversation.follow(wire, port, receivers, message)
            elif message.is_question and port not in conversation.answer.left:
                conversation.answer.left.append(port)
            return True
    return False


def _number_of(message: Message) -> int:
    """Return the number of the conversation to which a message at a port belongs.

    After the handshake, the sequence numbers of a TCP reset are those of a later conversation.
    """
    if message.protocol == "tcp" and message.said.step == Phase.REJECTED:
        return next((port for port in message.ports[::-1] if 0 <= message.said.number - port < _AHEAD), 0)
    return message.said.number


class _Conversation:
    """A conversation as its client sees it, and what the other ports see."""

    def __init__(self, question: Question, hosts: Sequence[Host]) -> None:
        self.question = question
        self.answer = ConversationResult()
        self.is_over = False
        self.number = _FIRST_PORT + next(_NUMBERS) % CLIENT_PORTS
        self._client = max(hosts, key=lambda host: _fitness(host, question), default=_NOBODY)
        self._server: Optional[Host] = None
        self._is_at_next_hop = False
        self._is_closed = False  # the port of the server
        self._wrong_responder = ""  # replied instead of the destination
        self._message = _first(question, self._client, self.number)
        self._reports: dict[Phase, list[FlowReport]] = {}  # of this attempt
        self._state: Optional[tuple[object, ...]] = None  # after the last attempt

    def begin(self, wire: PortCables) -> None:
        """Begin an attempt."""
        self._reports = {}
        self._send(wire)

    def _send(self, wire: PortCables) -> None:
        """Send the current message of the client."""
        if self._message.source:
            packet = write(self._message)
            mac = self.question.forced_mac
            frames = self._client.send(packet)
            if mac and self._state and self._client.obstacle(packet.destination):
                frames.append(packet.frame(mac, self._client.mac, self._client.vlan).pack())
            for frame in frames:
                wire.send(self.question.sender, frame)

    def note(self, report: FlowReport, message: Message) -> None:
        """Note that a flow has reported a message."""
        if report.choice:
            self.answer.choices.setdefault(*report.choice)
        elif message.said.step != Phase.REJECTED:
            self._reports.setdefault(message.said.step, []).append(report)
            if message.is_question:
                self.answer.destinations.add(message.destination)

    def has_changed(self) -> bool:
        """Return whether this attempt had another result than the one before."""
        flows = {report.flow["_uuid"] + report.datapath for report in chain.from_iterable(self._reports.values())}
        before = self._state
        self._state = (self._message.said.step, len(self.answer.arrived), flows)
        return before != self._state

    def follow(self, wire: PortCables, port: str, receivers: Sequence[Host], message: Message) -> None:
        """Note that a message has arrived, and let the client continue."""
        if message.is_question:
            self._note_request(port, receivers, message)
        elif any(self._is_client(receiver) for receiver in receivers):
            self._handle_reply(wire, message)

    def _note_request(self, port: str, receivers: Sequence[Host], message: Message) -> None:
        if port not in self.answer.arrived:
            self.answer.arrived.append(port)
        self.answer.seen = {"source": message.source, "destination": message.destination}
        self.answer.destinations.add(message.destination)
        if any(isinstance(receiver, PhysicalRouter) for receiver in receivers):
            self._is_at_next_hop = True
        for receiver in receivers:
            if receiver.has(message.destination):
                self.answer.answered_by = port
                self._server = receiver
                self._is_closed = not receiver.is_open(message.destination, message.ports[1])

    def _is_client(self, host: Host) -> bool:
        """Return whether a host gets the client's replies. A client behind routers gets them through any of them."""
        source = self._message.source
        return host is self._client or (source not in self._client.ips and host.has(source))

    def _handle_reply(self, wire: PortCables, reply: Message) -> None:
        request = self._message
        if reply.said.step == Phase.REJECTED:
            self.answer.is_rejected = self.is_over = True
            return
        if request.protocol not in _DHCP:
            if reply.destination != request.source:
                return
            if (reply.source, reply.ports[0]) != (request.destination, request.ports[1]):
                self._wrong_responder = _end(reply.source, reply.ports[0])
                return
        if reply.said.step == Phase.REPLY:
            self.answer.connects = self.is_over = True
        elif request.said.step == Phase.OPEN:
            self._message = request._replace(said=reply.answer().said)
            self._send(wire)

    def result(self) -> ConversationResult:
        """Return the answer."""
        answer = self.answer
        request = self._message
        answer.unresolved = bool(request.source and self._client.obstacle(request.destination))
        answer.was_sent = bool(request.source) and (not answer.unresolved or bool(self.question.forced_mac))
        answer.connects &= not answer.unresolved  # an ordinary host would not have sent the packets
        if not answer.connects:
            step = request.said.step
            replies = end_of(self._reports.get(Phase(step + 1), ()))
            answer.end = replies or end_of(self._reports.get(step, ()))
            is_unicast = not self._client.group(request.destination)
            answer.is_forwarded = self._is_at_next_hop and is_unicast and not self._server
        answer.reason = self._reason()
        return answer

    def _reason(self) -> str:
        answer = self.answer
        request = self._message
        if answer.connects:
            return f"{answer.answered_by or 'OVN'} replied"
        is_after_handshake = request.protocol in _HANDSHAKES and request.said.step == Phase.REQUEST
        if answer.is_rejected and is_after_handshake:
            return "the handshake succeeded, but the packets after it were rejected"
        if answer.is_rejected:
            return "the request was rejected"
        if not request.source:
            return f"{self.question.sender}: no address from which it can reach {request.destination}"
        if answer.unresolved:
            anyway = f", but a packet that it sent anyway arrived at {answer.arrived[0]}" if answer.arrived else ""
            return f"{self.question.sender}: {self._client.obstacle(request.destination)}{anyway}"
        if self._wrong_responder:
            return (
                f"the reply came from {self._wrong_responder} instead of {_end(request.destination, request.ports[1])}"
            )
        if is_after_handshake:
            return "the handshake succeeded, but the packets after it were lost"
        if not answer.arrived:
            return "the request arrived at no port"
        return self._why_no_reply()

    def _why_no_reply(self) -> str:
        """Return why a request that has arrived at a port got no reply."""
        answer = self.answer
        if self._client.group(self._message.destination):
            return "no reply"
        if answer.is_forwarded:
            return (
                f"the request arrived at a next hop at {answer.arrived[-1]}, "
                f"and the sandbox cannot follow it from there to {answer.seen['destination']}"
            )
        if not self._server:
            return (
                f"the request arrived at {answer.arrived[0]}, "
                f"which does not have the address {answer.seen['destination']}"
            )
        if self._is_closed:
            return f"the request arrived at {answer.answered_by}, where OVN's health check has found no service"
        obstacle = self._server.obstacle(answer.seen["source"])
        return f"the request arrived at {answer.answered_by}, {obstacle or 'but its reply was lost'}"


def _fitness(host: Host, question: Question) -> tuple[bool, ...]:
    """Return how well one of the hosts at a port fits the sender of a question."""
    source = question.source
    to = question.destination
    return (
        source in host.ips,
        bool(source and host.has(source)),
        host.mac == question.source_mac,
        host.is_near(to),
        bool(host.address(to)),
    )


def _end(address: str, port: int) -> str:
    return f"{address} port {port}" if port else address


def _first(question: Question, client: Host, number: int) -> Message:
    """Return the first message of a client."""
    protocol = question.protocol
    if protocol in ("icmp", "dhcp") and ":" in question.destination:
        protocol += "6"
    source = question.source or client.address(question.destination) or ""
    ports = (0, 0)
    data = b""
    if protocol in _DHCP:
        ports = _DHCP[protocol]
        data = mac_bytes(client.mac)
        if protocol == "dhcp":
            source = "0.0.0.0"
    elif protocol == "dns":
        ports = (number, 53)
        data = dns_question(question.name)
    elif protocol in ("tcp", "udp", "sctp"):
        ports = (number, question.destination_port or 0)
    elif protocol == "ip":
        data = bytes([UNASSIGNED[number % PORTLESS]])
    step = Phase.OPEN if protocol in _HANDSHAKES else Phase.REQUEST
    return Message(protocol, source, question.destination, ports, Said(step, number, data))
