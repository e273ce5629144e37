# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probe packets and their replies, and the filter of the kernel that selects them.

The lab sends them through real networks.
"""

from __future__ import annotations

import select
import socket
import struct

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.formats import tcp, udp
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import (
    ICMP,
    ICMPV6,
    TCP,
    UDP,
    Frame,
    IpPacket,
    request,
)
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.filter import (
    attach,
    for_frames,
    for_tunnels,
)
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import Passed, Probe, of_options
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    PacketKind,
    PacketRole,
    Unreachable,
)

MACS = ("02:00:00:00:00:01", "02:00:00:00:00:02")
IPV4, IPV6 = ("10.1.0.11", "10.2.0.11"), ("fd00::11", "fd01::11")
ENDS = pytest.mark.parametrize("ends", [IPV4, IPV6])
_SYN, _RST, _ACK = 2, 4, 16


@ENDS
@pytest.mark.parametrize(("protocol", "port"), [("tcp", 80), ("udp", 53), ("icmp", 0), ("sctp", 9)])
def test_requests(ends: tuple[str, str], protocol: str, port: int) -> None:
    probe = Probe(7, protocol, *ends, *MACS, port)
    assert probe.read(probe.packet(0)) == Passed(PacketRole.FIRST, 0, PacketKind.REQUEST)
    after_nat = probe.packet(20)._replace(source=ends[1], destination=ends[1] + "1")
    assert probe.read(after_nat) == Passed(PacketRole.SMALL, 20, PacketKind.REQUEST)
    assert len(probe.frame(0)) < 90
    assert probe._replace(number=1000).read(probe.packet(0)).role == PacketRole.ATTEMPT, "another test"
    if protocol != "sctp":
        assert probe.read(probe.packet(5, 1442)) == Passed(PacketRole.LARGE, 5, PacketKind.REQUEST)
        assert len(probe.frame(5, 1442)) == 1442 + 14


@ENDS
def test_replies_of_tcp(ends: tuple[str, str]) -> None:
    probe = Probe(7, "tcp", *ends, *MACS, 80)
    for role, index, size in ((PacketRole.FIRST, 0, 0), (PacketRole.LARGE, 5, 1442)):
        data, ports = len(probe.packet(index, size).payload) - 20, (80, probe.ports[index])
        accepted = bytearray(tcp(ports, 99, 7 + index + 1, _SYN | _ACK, struct.pack("!BBBH", 1, 2, 4, 1360)))
        accepted[12] = 7 << 4  # the length of the header with these options
        headers = 60 if ":" in ends[0] else 40
        assert probe.read(IpPacket(*ends[::-1], TCP, bytes(accepted))) == Passed(
            role, index, PacketKind.ANSWERED, 1360 + headers
        )
        assert probe.read(IpPacket(*ends[::-1], TCP, tcp(ports, 0, 7 + index + 1 + data, _RST | _ACK))) == Passed(
            role, index, PacketKind.REFUSED
        )
        assert probe.read(Frame.parse(probe.reset(index)).packet()) == Passed(role, index, PacketKind.RESET)


def test_connections_of_the_workload_and_of_others() -> None:
    probe = Probe(7, "tcp", *IPV4, *MACS, 80)
    assert probe.read(IpPacket(*IPV4, TCP, tcp((probe.ports[8], 80), 123456, 0, _SYN))) == Passed(
        PacketRole.OWN, 8, PacketKind.REQUEST
    )
    assert probe.read(IpPacket(*IPV4, TCP, tcp((probe.ports[20], 80), 123456, 0, _SYN))) == Passed(
        PacketRole.ATTEMPT, probe.ports[20], PacketKind.REQUEST
    )
    assert probe.read(IpPacket(*IPV4[::-1], TCP, tcp((80, 40000), 1, 123457, _SYN | _ACK))) == Passed(
        PacketRole.ATTEMPT, 40000, PacketKind.ANSWERED
    )
    assert probe.read(IpPacket(*IPV4, TCP, tcp((40000, 443), 123456, 0, _SYN))) is None


def test_errors_of_routers_and_hosts() -> None:
    for protocol, port in (("tcp", 80), ("udp", 5000), ("icmp", 0)):
        probe = Probe(7, protocol, *IPV4, *MACS, port)
        start = probe.packet(5, 1442).pack()[:28]
        for kind, code, reply in (
            (3, 4, (PacketKind.TOO_BIG, 1300)),
            (3, 3, (PacketKind.REFUSED,)),
            (3, 0, (PacketKind.REFUSED, 0, Unreachable.NETWORK)),
            (11, 0, (PacketKind.EXPIRED,)),
        ):
            error = IpPacket("10.1.0.1", IPV4[0], ICMP, struct.pack("!BBxxxxH", kind, code, 1300) + start)
            assert probe.read(error) == Passed(PacketRole.LARGE, 5, *reply)
    probe = Probe(7, "tcp", *IPV6, *MACS, 80)
    error = IpPacket("fd00::1", IPV6[0], ICMPV6, struct.pack("!BBxxI", 2, 0, 1280) + probe.packet(5, 1442).pack()[:80])
    assert probe.read(error) == Passed(PacketRole.LARGE, 5, PacketKind.TOO_BIG, 1280)


def test_datagram_that_returns_to_its_sender() -> None:
    probe = Probe(7, "udp", *IPV4, *MACS, 5000)
    assert probe.read(probe.packet(0)._replace(source=IPV4[1], destination=IPV4[0])) == Passed(
        PacketRole.FIRST, 0, PacketKind.REQUEST
    )


def test_service_that_answers_in_its_own_words() -> None:
    probe = Probe(7, "udp", *IPV4, *MACS, 5000)
    assert probe.read(IpPacket(*IPV4[::-1], UDP, udp((5000, probe.ports[0]), b"what?"))) == Passed(
        PacketRole.FIRST, 0, PacketKind.ANSWERED
    )
    assert probe.read(IpPacket(*IPV4[::-1], UDP, udp((5001, probe.ports[0] - 1), b"what?"))) is None


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"protocol": "gre"}, "protocol must be one of tcp, udp, icmp, sctp, not gre"),
        ({"destination_port": None}, "does not suit the protocol tcp"),
        ({"source": "fd00::1"}, "different IP versions"),
        ({"source_mac": "x,actions=drop"}, "x,actions=drop"),
        ({"destination": None}, "packet: "),
    ],
)
def test_packets_of_tasks(change: dict[str, str], words: str) -> None:
    packet = {
        "protocol": "tcp",
        "source": IPV4[0],
        "destination": IPV4[1],
        "source_mac": MACS[0],
        "destination_mac": MACS[1],
        "destination_port": 80,
    }
    assert of_options(7, packet) == Probe(7, "tcp", *IPV4, *MACS, 80)
    with pytest.raises(InvalidValue) as error:
        of_options(7, {**packet, **change})
    assert words in error.value.message


def is_kept(program: list, data: bytes) -> bool:
    """A socket between processes filters as one for a network device does."""
    here, there = socket.socketpair(socket.AF_UNIX, socket.SOCK_DGRAM)
    with here, there:
        attach(there, program)
        here.send(data)
        return bool(select.select([there], [], [], 0)[0])


@ENDS
@pytest.mark.parametrize("vlan", [None, 5])
def test_filter_of_the_kernel(ends: tuple[str, str], vlan: int | None) -> None:
    probe = Probe(7, "tcp", *ends, *MACS, 80, vlan)
    other = probe._replace(number=1000)
    for frame, is_wanted in (
        (probe.frame(0), True),
        (probe.frame(len(probe.ports) - 1), True),
        (probe._replace(destination_port=81).frame(12), True),
        (other.frame(0), True),
        (other._replace(destination_port=81).frame(0), False),
        (IpPacket(*ends[::-1], TCP, tcp((81, probe.ports[0]), 0, 1, _RST)).frame(*MACS, vlan).pack(), True),
        (IpPacket(*ends[::-1], TCP, tcp((80, probe.ports[0]), 0, 1, _ACK)).frame(*MACS, vlan).pack(), False),
        (other.ping.frame(0), True),
        (request(MACS[0], *ends).frame(vlan).pack(), True),
        (Frame(*MACS, 0x88CC, bytes(60), vlan).pack(), False),
    ):
        assert is_kept(for_frames(probe.ranges, 80), frame) is is_wanted, frame


@ENDS
@pytest.mark.parametrize("underlay", [IPV4, IPV6])
@pytest.mark.parametrize(("port", "header"), [(6081, 16), (4789, 8)])
def test_filter_for_tunnels(ends: tuple[str, str], underlay: tuple[str, str], port: int, header: int) -> None:
    probe = Probe(7, "tcp", *ends, *MACS, 80)
    for number, outer, is_wanted in ((7, port, True), (1000, port, False), (7, 53, False)):
        packet = IpPacket(*underlay, UDP, udp((50000, outer), bytes(header) + probe._replace(number=number).frame(0)))
        assert is_kept(for_tunnels(probe.ranges), packet.pack()) is is_wanted
