# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare two networks: which packets arrive in one of them only, as connections between ports."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from ..proof.bdd import NOTHING, Range, Sets
from ..proof.conditions import PortNumbers
from ..proof.header import IN, PACKET, bits_of, row, stored
from ..proof.model import Model
from ..proof.question import RECEIVER, IsolationQuestion
from .affected import Affected
from .affected_packets import Relevant
from .ignored_packets import unlikely
from .senders import equivalent_senders

_PROTOCOLS = {1: "icmp", 58: "icmp", 6: "tcp", 17: "udp", 132: "sctp"}
# What a sender can choose for the same connection, such as another path through its switch or router.
_CHOSEN = bits_of(["eth.dst", "eth.src", "ip.ttl", "ip.dscp", "ip.ecn", "ip6.label", "tcp.flags", "l4.src"])
_SHOWN = ("ip.proto", "l4.dst", IN)  # the fields of packets that tell connections apart


class PortConnection(NamedTuple):
    """Packets from some ports to others, but never from a port to itself.

    :param ports: the destination ports; empty for any.
    :param packets: all packets of the connection, as in `Question.arrivals`.
    """

    senders: frozenset[str]
    receivers: frozenset[str]
    protocol: str
    ports: tuple[str, ...]
    packets: int


class PacketComparison:
    """The packets of one IP version that arrive only in one of two networks. It needs `many_frames`.

    :param ports: the senders and receivers to compare.
    :param addresses: those of the networks. Packets from other networks with such a source do not count.
    :raises TooLarge: a network is too large.
    """

    def __init__(
        self, before: Model, after: Model, ports: Affected, addresses: Collection[str], version: int, deadline: float
    ) -> None:
        self.version = version
        self.sets = Sets()
        self._ports = PortNumbers(sorted({*before.ports, *after.ports}))
        models = (before, after)
        relevant = Relevant(ports.rules, models, self.sets, self._ports, version)
        self._alike = equivalent_senders(models, ports.senders, relevant, version)
        senders = self.sets.rows(row(stored(IN), self._ports.number(name)) for name in self._alike)
        shared = (self.sets, self._ports, self.sets.both(relevant.packets, senders))
        # Neighbors could also reach each other through their router, with a MAC address that the proof must assume.
        # Each
        # change of a router would then be unknown for them.
        question = (list(self._alike), ports.receivers, version, deadline, shared)
        self.before = IsolationQuestion(before, *question, with_loopback=False)
        self.after = IsolationQuestion(after, *question, with_loopback=False)
        ignored = (
            self.before.astray(models),
            self.before.spoofed(addresses),
            self.after.spoofed(addresses),
            unlikely(self.sets, models, version, addresses),
        )
        self.ignored = self.sets.any_of(ignored)

    def opened(self) -> list[PortConnection]:
        """Return the connections that are only possible in the second network."""
        return self._only(self.after, self.before)

    def closed(self) -> list[PortConnection]:
        """Return the connections that are only possible in the first network."""
        return self._only(self.before, self.after)

    def _only(self, one: IsolationQuestion, other: IsolationQuestion) -> list[PortConnection]:
        sets = self.sets
        here = sets.without(one.arrivals, self.ignored)
        there = sets.without(other.arrivals, self.ignored)
        different = sets.forget(sets.without(here, there), _CHOSEN)
        new = sets.without(different, sets.forget(sets.both(there, different), _CHOSEN))
        return self._joined(self._connections(sets.both(here, new)))

    def _connections(self, packets: int) -> Iterator[PortConnection]:
        sets = self.sets
        shown = sets.forget(packets, bits_of(PACKET) - bits_of(_SHOWN))
        receiver = sorted(RECEIVER)
        protocol = sorted(stored("ip.proto"))
        port = sorted(stored("l4.dst"))
        sender = sorted(stored(IN))
        for for_receivers, receivers in sets.parts(shown, receiver).items():
            for of_protocols, protocols in sets.parts(for_receivers, protocol).items():
                for to_ports, ports in sets.parts(of_protocols, port).items():
                    # These are the last bits, so there is only one part.
                    _all, senders = sets.parts(to_ports, sender).popitem()
                    of_connection = packets
                    for bits, ranges in ((receiver, receivers), (protocol, protocols), (port, ports)):
                        of_connection = sets.both(of_connection, self.within(bits[::-1], ranges))
                    yield PortConnection(
                        self.senders(senders),
                        self.names(receivers),
                        _protocol(protocols),
                        _texts(ports, 65535),
                        of_connection,
                    )

    def _joined(self, connections: Iterable[PortConnection]) -> list[PortConnection]:
        """Join the connections between the members of a group, which differ only because no port sends to itself."""
        alike: dict[object, list[PortConnection]] = {}
        for connection in self._by_senders(connections):
            members = connection.senders
            if len(connection.receivers) == 1:
                members |= connection.receivers
            alike.setdefault((members, connection.protocol, connection.ports), []).append(connection)
        joined = []
        for group in alike.values():
            joined += self._within_group(group)
        return joined

    def _by_senders(self, connections: Iterable[PortConnection]) -> list[PortConnection]:
        """Join the connections that differ only in their receivers."""
        by_senders: dict[object, PortConnection] = {}
        for connection in connections:
            key = (connection.senders, connection.protocol, connection.ports)
            known = by_senders.get(key, connection)
            by_senders[key] = connection._replace(
                receivers=connection.receivers | known.receivers,
                packets=self.sets.either(connection.packets, known.packets),
            )
        return list(by_senders.values())

    def _within_group(self, group: list[PortConnection]) -> list[PortConnection]:
        """Return one connection for several if each single receiver gets packets from all other senders."""
        if len(group) == 1:
            return group
        senders = frozenset[str]().union(*(connection.senders for connection in group))
        receivers = frozenset[str]().union(*(connection.receivers for connection in group))
        for connection in group:
            if len(connection.receivers) == 1 and connection.senders != senders - connection.receivers:
                return group
        packets = self.sets.any_of(connection.packets for connection in group)
        return [group[0]._replace(senders=senders, receivers=receivers, packets=packets)]

    def within(self, bits: Sequence[int], ranges: Iterable[Range]) -> int:
        """Return the packets whose value is in one of the ranges."""
        in_ranges = []
        for first, last in ranges:
            up_to_last = self.sets.below(list(bits), last)
            before_first = self.sets.below(list(bits), first - 1) if first else NOTHING
            in_ranges.append(self.sets.without(up_to_last, before_first))
        return self.sets.any_of(in_ranges)

    def senders(self, ranges: Iterable[Range]) -> frozenset[str]:
        """Return all ports that send like those with these numbers."""
        return frozenset().union(*(self._alike[name] for name in self.names(ranges)))

    def names(self, ranges: Iterable[Range]) -> frozenset[str]:
        """Return the ports with these numbers."""
        names = []
        for first, last in ranges:
            names += [self._ports.name(number) for number in range(first, last + 1)]
        return frozenset(names)


def _protocol(ranges: list[Range]) -> str:
    if all(first == last and first in _PROTOCOLS for first, last in ranges):
        return ", ".join(_PROTOCOLS[first] for first, _last in ranges)
    numbers = ", ".join(_texts(ranges, 255))
    return f"ip {numbers}" if numbers else "ip"


def _texts(ranges: list[Range], highest: int) -> tuple[str, ...]:
    if ranges == [(0, highest)]:
        return ()
    return tuple(str(first) if first == last else f"{first}-{last}" for first, last in ranges)
