# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask questions about a network: each is a conversation between two hosts, and all take place at the same time."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain, count
from typing import Optional, Protocol

from .._packets._formats import UNASSIGNED, read, write
from .._packets._frames import Frame, group_mac, mac_bytes
from .._packets._message import Message, Said, Step
from .._packets._services import dns_question
from ._ip_stack import Host

_NUMBERS = count()  # connection tracking remembers the ports of earlier conversations
_HANDSHAKES = ("tcp", "sctp", "dhcp", "dhcp6")
_DHCP = {"dhcp": (68, 67), "dhcp6": (546, 547)}  # the ports of client and server
# Connection tracking only knows the addresses of packets without ports. So each of these conversations has an IP protocol of its own.
PORTLESS = len(UNASSIGNED)
_FIRST_PORT, _PORTS = 1024, 64512 // PORTLESS * PORTLESS
_NOBODY = Host("02:00:00:00:00:00", ())  # at a port without a host
_AT_ONCE = 50  # conversations that begin together: an interface of Open vSwitch without a device queues 100 packets, and loses others
_QUIET = 0.1  # seconds without any message: longer than OVN delays packets on purpose


class Wire(Protocol):
    """The cables to all ports."""

    def send(self, port: str, frame: bytes) -> None:
        """Send a frame from the hosts at a port."""

    def receive(self, deadline: float) -> Iterator[tuple[str, bytes]]:
        """Return the frames that arrive at ports until C<time.monotonic()> has reached the deadline."""

    def is_busy(self) -> bool:
        """Return whether the network still processes packets."""

    def is_shared(self, port: str) -> bool:
        """Return whether a port also receives frames for others, as in a physical network."""


@dataclass(frozen=True)
class Question:
    """Can a host talk to an address?"""

    sender: str
    source: Optional[str]
    destination: str
    protocol: str
    destination_port: Optional[int] = None
    name: str = ""  # for DNS


@dataclass
class Answer:
    """What has happened to the packets."""

    connects: bool = False
    arrived: list[str] = field(default_factory=list)
    answered_by: Optional[str] = None
    seen: dict[str, str] = field(default_factory=dict)
    reason: str = ""
    unresolved: bool = False  # the sender got no reply to its request for the MAC address of the destination
    doubt: str = ""  # why a real network can behave differently


def attend(wire: Wire, hosts: Mapping[str, Sequence[Host]], deadline: float) -> Iterator[tuple[str, bytes]]:
    """Let the hosts answer all frames until the deadline, and return each frame."""
    for port, data in wire.receive(deadline):
        for host in hosts[port]:
            for sent in host.receive(data):
                wire.send(port, sent)
        yield port, data


def finish(wire: Wire) -> None:
    """Wait until the network has processed all packets."""
    while [*wire.receive(time.monotonic() + _QUIET)] or wire.is_busy():
        pass


def ask(wire: Wire, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]) -> list[Answer]:
    """Answer questions by packets. What gets lost is sent again, as the first packet does while a router resolves a MAC address."""
    for host in chain.from_iterable(hosts.values()):
        host.forget()
    conversations = [_Conversation(question, hosts[question.sender]) for question in questions]
    pending = {conversation.number: conversation for conversation in conversations}
    for attempt in count(1):
        before = list(pending)
        for start in range(0, len(before), _AT_ONCE):
            some = [number for number in before[start : start + _AT_ONCE] if number in pending]
            for number in some:
                pending[number].send(wire)
            while pending.keys() & some and (_listen(wire, hosts, pending) or wire.is_busy()):
                pass
        if not pending or (attempt > 1 and len(pending) == len(before)):
            break
    return [conversation.result() for conversation in conversations]


def _listen(wire: Wire, hosts: Mapping[str, Sequence[Host]], pending: dict[int, _Conversation]) -> bool:
    """Continue the conversation to which the next message belongs. Return whether there was one before the network became quiet."""
    for port, data in attend(wire, hosts, time.monotonic() + _QUIET):
        frame = Frame.parse(data)
        message = read(frame.packet())
        receivers = [host for host in hosts[port] if host.accepts(frame)]  # several if a machine has several addresses
        conversation = pending.get(message.said.number) if message else None
        if message and conversation and (receivers or not wire.is_shared(port)):
            conversation.follow(wire, port, receivers, message)
            if conversation.is_over:
                del pending[conversation.number]
            return True
    return False


class _Conversation:
    """A conversation as its client sees it, and what the other ports see."""

    def __init__(self, question: Question, hosts: Sequence[Host]) -> None:
        self.question, self.answer, self.is_over = question, Answer(), False
        self.number = _FIRST_PORT + next(_NUMBERS) % _PORTS
        clients = [host for host in hosts if (host.has(question.source) if question.source else host.address(question.destination))]
        self._client = (*clients, *hosts, _NOBODY)[0]
        self._server: Optional[Host] = None
        self._is_closed = False  # the port of the server
        self._stranger = ""  # replied instead of the destination
        self._message = _first(question, self._client, self.number)

    def send(self, wire: Wire) -> None:
        """Send the current message of the client."""
        if self._message.source:
            for sent in self._client.send(write(self._message)):
                wire.send(self.question.sender, sent)

    def follow(self, wire: Wire, port: str, receivers: Sequence[Host], message: Message) -> None:
        """Note that a message has arrived, and let the client continue."""
        step, own = message.said.step, self._message
        if message.is_question:
            if port not in self.answer.arrived:
                self.answer.arrived.append(port)
            self.answer.seen = {"source": message.source, "destination": message.destination}
            for receiver in receivers:
                if receiver.has(message.destination):
                    self.answer.answered_by, self._server = port, receiver
                    self._is_closed = not receiver.is_open(message.destination, message.ports[1])
        elif self._client not in receivers:
            return
        elif step == Step.REJECTED:
            self.answer.reason, self.is_over = "the request was rejected", True
        elif own.protocol not in _DHCP and message.destination != own.source:
            return
        elif own.protocol not in _DHCP and (message.source, message.ports[0]) != (own.destination, own.ports[1]):
            self._stranger = _end(message.source, message.ports[0])
        elif step == Step.REPLY:
            self.answer.connects = self.is_over = True
        elif own.said.step == Step.OPEN:
            self._message = own._replace(said=message.answer().said)
            self.send(wire)

    def result(self) -> Answer:
        """Return the answer."""
        self.answer.reason = self.answer.reason or self._reason()
        return self.answer

    def _reason(self) -> str:
        answer, own = self.answer, self._message
        if answer.connects:
            return f"{answer.answered_by or 'OVN'} replied"
        if not own.source:
            return f"{self.question.sender}: no address from which it can reach {own.destination}"
        obstacle = self._client.obstacle(own.destination)
        if obstacle:
            answer.unresolved = own.destination in obstacle
            return f"{self.question.sender}: {obstacle}"
        if self._stranger:
            return f"the reply came from {self._stranger} instead of {_end(own.destination, own.ports[1])}"
        if own.protocol in _HANDSHAKES and own.said.step == Step.REQUEST:
            return "the handshake succeeded, but the packets after it were lost"
        if not answer.arrived:
            return "the request arrived at no port"
        if group_mac(own.destination):
            return "no reply"
        if not self._server:
            return f"the request arrived at {answer.arrived[0]}, which does not have the address {answer.seen['destination']}"
        if self._is_closed:
            return f"the request arrived at {answer.answered_by}, where OVN's health check has found no service"
        obstacle = self._server.obstacle(answer.seen["source"])
        return f"the request arrived at {answer.answered_by}, {obstacle or 'but its reply was lost'}"


def _end(address: str, port: int) -> str:
    return f"{address} port {port}" if port else address


def _first(question: Question, client: Host, number: int) -> Message:
    """Return the first message of a client."""
    protocol = question.protocol + ("6" if ":" in question.destination and question.protocol in ("icmp", "dhcp") else "")
    source, ports, data = question.source or client.address(question.destination) or "", (0, 0), b""
    if protocol in _DHCP:
        source, ports, data = source if protocol == "dhcp6" else "0.0.0.0", _DHCP[protocol], mac_bytes(client.mac)
    elif protocol == "dns":
        ports, data = (number, 53), dns_question(question.name)
    elif protocol in ("tcp", "udp", "sctp"):
        ports = (number, question.destination_port or 0)
    elif protocol == "ip":
        data = bytes([UNASSIGNED[number % PORTLESS]])
    step = Step.OPEN if protocol in _HANDSHAKES else Step.REQUEST
    return Message(protocol, source, question.destination, ports, Said(step, number, data))
