# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts of a sandbox talk to each other through a switch that can lose, reject and translate packets."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Optional

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.formats import read, tcp, write
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import (
    ICMP,
    ICMPV6,
    Frame,
    IpPacket,
    Resolution,
    crc32c,
)
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.message import Message, Phase
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.conversation import (
    ConversationResult,
    Question,
    ask,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.ip_stack import Host, PhysicalRouter

_MACS = {name: f"02:00:00:00:00:0{number}" for number, name in enumerate(("web", "db", "gateway"), 1)}
Filter = Callable[[Frame, Optional[Message]], Optional[Frame]]


class Switch:
    """Connects all ports. Time passes when no frame is in transit.

    :param change: returns each frame as it arrives, or `None` for a lost one. One that goes back to its sender is an
        answer of the network.
    """

    def __init__(self, hosts: Mapping[str, Sequence[Host]], change: Filter) -> None:
        self._hosts, self._change = hosts, change
        self._in_transit: deque[tuple[str, bytes]] = deque()

    def send(self, port: str, frame: bytes) -> None:
        sent = Frame.parse(frame)
        arriving = self._change(sent, read(sent.packet()))
        if arriving:
            back = arriving.destination == sent.source
            self._in_transit += [(other, arriving.pack()) for other in self._hosts if (other == port) == back]

    def is_busy(self) -> bool:
        return bool(self._in_transit)

    def flow_reports(self) -> list[object]:
        return []

    def is_shared(self, dummy: str) -> bool:
        return True

    def receive(self, deadline: float) -> Iterator[tuple[str, bytes]]:
        assert deadline > 0
        while self._in_transit:
            yield self._in_transit.popleft()


def _hosts() -> dict[str, Sequence[Host]]:
    return {
        "web": [Host(_MACS["web"], ["10.0.0.1/24", "fd00::1/64"], ["10.0.0.9", "fd00::9"])],
        "db": [Host(_MACS["db"], ["10.0.0.2/24", "fd00::2/64"])],
        "outside": [
            PhysicalRouter(_MACS["gateway"], ["10.0.0.9/24", "fd00::9/64"]),
            Host("02:00:00:00:00:04", ["10.0.0.4/24"], vlan=4),
        ],
    }


def _ask(
    destination: str, protocol: str = "tcp", change: Filter = lambda frame, message: frame, source: str | None = None
) -> ConversationResult:
    hosts = _hosts()
    return ask(Switch(hosts, change), hosts, [Question("web", source, destination, protocol, 80)])[0]


@pytest.mark.parametrize("protocol", ["tcp", "udp", "sctp", "icmp", "ip"])
@pytest.mark.parametrize(
    ("destination", "port"),
    [("10.0.0.2", "db"), ("fd00::2", "db"), ("198.51.100.7", "outside"), ("2001:db8::7", "outside")],
)
def test_hosts_converse(protocol: str, destination: str, port: str) -> None:
    source = "fd00::1" if ":" in destination else "10.0.0.1"
    answer = _ask(destination, protocol)
    assert (answer.connects, answer.arrived, answer.answered_by, answer.reason) == (
        True,
        [port],
        port,
        f"{port} replied",
    )
    assert answer.seen == {"source": source, "destination": destination}


def _lose(*steps: Phase, times: int = 99) -> Filter:
    """Lose the first messages of some steps."""
    left = [times]

    def change(frame: Frame, message: Message | None) -> Frame | None:
        if message and message.said.step in steps and left[0]:
            left[0] -= 1
            return None
        return frame

    return change


@pytest.mark.parametrize("step", [Phase.OPEN, Phase.OPENED, Phase.REQUEST, Phase.REPLY])
def test_one_lost_packet_is_sent_again(step: Phase) -> None:
    assert _ask("10.0.0.2", change=_lose(step, times=1)).connects


@pytest.mark.parametrize(
    ("change", "arrived", "reason"),
    [
        (_lose(Phase.OPEN), [], "the request arrived at no port"),
        (_lose(Phase.OPENED), ["db"], "the request arrived at db, but its reply was lost"),
        (_lose(Phase.REQUEST), ["db"], "the handshake succeeded, but the packets after it were lost"),
        (
            lambda frame, message: frame if message else None,
            [],
            "web: no reply to the request for the MAC address of 10.0.0.2",
        ),
    ],
)
def test_lost_packets_have_a_reason(change: Filter, arrived: list[str], reason: str) -> None:
    answer = _ask("10.0.0.2", change=change)
    assert (answer.connects, answer.arrived, answer.reason) == (False, arrived, reason)


@pytest.mark.parametrize(("destination", "source"), [("fd01::1", "10.0.0.2"), ("10.1.0.1", None)])
def test_hosts_need_a_route(destination: str, source: str | None) -> None:
    hosts = {"db": [Host(_MACS["db"], ["10.0.0.2/24"])]}
    (answer,) = ask(Switch(hosts, lambda frame, message: frame), hosts, [Question("db", source, destination, "icmp")])
    assert answer.reason == f"db: no route to {destination}"


@pytest.mark.parametrize("destination", ["10.0.0.2", "fd00::2"])
@pytest.mark.parametrize("protocol", ["tcp", "udp"])
def test_the_network_can_reject(destination: str, protocol: str) -> None:
    """As OVN does: with a reset, or an ICMP error that contains the packet."""

    def reject(frame: Frame, message: Message | None) -> Frame | None:
        packet = frame.packet()
        if not packet or not message:
            return frame
        if protocol == "tcp":
            answer = IpPacket(
                packet.destination,
                packet.source,
                packet.protocol,
                tcp(message.ports[::-1], 0, message.said.number + 1, 20),
            )
        else:
            error = bytes([1, 4] if ":" in destination else [3, 3]) + bytes(6)
            answer = IpPacket(
                packet.destination, packet.source, ICMPV6 if ":" in destination else ICMP, error + frame.payload
            )
        return answer.frame(frame.source, frame.destination)

    answer = _ask(destination, protocol, reject)
    assert (answer.connects, answer.arrived, answer.reason) == (False, [], "the request was rejected")


def test_reply_from_another_address_is_refused() -> None:
    """A load balancer of a router translates the request, and the backend replies to its neighbor directly."""

    def balance(frame: Frame, message: Message | None) -> Frame | None:
        if message and message.destination == "192.0.2.80":
            return write(message._replace(destination="10.0.0.2")).frame(_MACS["db"], _MACS["gateway"])
        return frame

    answer = _ask("192.0.2.80", change=balance)
    assert (answer.connects, answer.arrived, answer.seen) == (
        False,
        ["db"],
        {"source": "10.0.0.1", "destination": "10.0.0.2"},
    )
    assert answer.reason == "the reply came from 10.0.0.2 port 80 instead of 192.0.2.80 port 80"


def test_the_network_can_reply_itself() -> None:
    def echo(frame: Frame, message: Message | None) -> Frame | None:
        return write(message.answer()).frame(frame.source, frame.destination) if message else frame

    assert _ask("10.0.0.9", "icmp", echo) == ConversationResult(True, [], None, {}, "OVN replied")


def test_packet_for_an_address_that_the_host_does_not_have() -> None:
    def misdirect(frame: Frame, message: Message | None) -> Frame | None:
        return frame._replace(destination=_MACS["db"]) if message else frame

    answer = _ask("198.51.100.7", change=misdirect)
    assert (answer.arrived, answer.reason) == (
        ["db"],
        "the request arrived at db, which does not have the address 198.51.100.7",
    )


def test_many_conversations_take_place_at_once() -> None:
    hosts = _hosts()
    switch = Switch(hosts, lambda frame, message: None if message and message.destination == "10.0.0.7" else frame)
    questions = [
        Question("web", None, f"{net}.{last}", protocol, 80)
        for net in ("10.0.0", "198.51.100")
        for last in (2, 7)
        for protocol in ("tcp", "udp")
    ]
    answers = ask(switch, hosts, questions * 100)
    assert [answer.answered_by for answer in answers] == [
        "db",
        "db",
        None,
        None,
        "outside",
        "outside",
        "outside",
        "outside",
    ] * 100


def test_a_network_has_many_hosts() -> None:
    """The source selects the host, and a router sends for every network behind it."""
    hosts = _hosts()
    questions = [Question("outside", source, "10.0.0.1", "icmp") for source in ("10.0.0.9", "198.51.100.7", "10.0.0.4")]
    answers = ask(Switch(hosts, lambda frame, message: frame), hosts, questions)
    assert [answer.arrived for answer in answers] == [["web"], ["web"], []]
    assert answers[2].reason == "outside: no reply to the request for the MAC address of 10.0.0.1"


def test_far_client_gets_its_reply_through_any_router() -> None:
    hosts = {
        "web": _hosts()["web"],
        "outside": [
            PhysicalRouter("02:00:00:00:00:08", ["10.0.0.8/24"]),
            PhysicalRouter(_MACS["gateway"], ["10.0.0.9/24"]),
        ],
    }
    (answer,) = ask(
        Switch(hosts, lambda frame, message: frame), hosts, [Question("outside", "198.51.100.7", "10.0.0.1", "tcp", 80)]
    )
    assert answer.connects


def test_routers_of_a_physical_network_know_what_is_behind_others() -> None:
    routes = {"10.1.0.0/16": "10.0.0.1", "10.2.0.0/16": "10.0.0.2"}
    hosts = {
        "web": [Host(_MACS["web"], ["10.0.0.1/24", "10.1.0.1/16"], ["10.0.0.9"])],
        "db": [Host(_MACS["db"], ["10.0.0.2/24", "10.2.0.1/16"], ["10.0.0.9"])],
        "outside": [PhysicalRouter(_MACS["gateway"], ["10.0.0.9/24"], [], None, routes, "10.3.0.1".__eq__)],
    }
    asked = [("outside", "10.1.0.1"), ("outside", "10.2.0.1"), ("web", "10.3.0.1"), ("web", "10.3.0.2")]
    answers = ask(
        Switch(hosts, lambda frame, message: frame), hosts, [Question(sender, None, to, "icmp") for sender, to in asked]
    )
    assert [answer.answered_by for answer in answers] == ["web", "db", None, "outside"]


@pytest.mark.parametrize(
    "data",
    [
        "ffffffffffff 020000000001 88cc 0207",  # LLDP
        "020000000001 020000000002 0800 4500001c0001000040020000 0a000002 0a000001 1100ee9b00000000",  # IGMP
        # UDP with other contents
        "020000000001 020000000002 0800 450000210001000040110000 0a000002 0a000001 00010002000d0000 0900000001",
        # a part of a DNS query
        "020000000001 020000000002 0800 4500001d0001000040110000 0a000002 0a000001 0001003500090000 09",
    ],
)
def test_hosts_ignore_other_frames(data: str) -> None:
    assert Host(_MACS["web"], ["10.0.0.1/24"]).receive(bytes.fromhex(data)) == []


@pytest.mark.parametrize(("ip", "to"), [("10.0.0.1", "10.0.0.2"), ("fd00::1", "fd00::2")])
def test_resolution_is_read_as_written(ip: str, to: str) -> None:
    for resolution in (
        Resolution(True, _MACS["web"], ip, "00:00:00:00:00:00", to),
        Resolution(False, _MACS["web"], ip, _MACS["db"], to),
    ):
        assert Resolution.parse(Frame.parse(resolution.frame(5).pack())) == resolution


def test_checksum_of_sctp() -> None:
    assert crc32c(b"123456789") == 0xE3069283
