# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find packets that can go from some ports to others, and prove that there are none."""

from __future__ import annotations

import json
import socket
import sys
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from typing import Optional

from ..._base.addresses import link_local_number
from ..._ovn.match.lexer import NUMBER, NumberToken, tokens
from .bdd import ALL, NOTHING, Sets
from .conditions import PortNumbers
from .header import IN, OUT, PACKET, PORT, Bits, Header, is_sent, number, row, stored, width
from .model import OUTSIDE, LogicalFlow, Model, ends
from .propagate import Spread

# Neighbor discovery and multicast listener messages, which OVN lets pass in every switch.
_NEIGHBORS = "icmp6.type == {130, 131, 132, 133, 134, 135, 136, 143}"
PROTOCOLS = {6: "tcp", 17: "udp", 132: "sctp"}
RECEIVER = stored(OUT, copy=1)
SOURCE = {version: stored(f"ip{version}.src", copy=1) for version in (4, 6)}
_FRAMES = 20_000  # of recursive calls: a few for each bit of a packet
CLIENT_PORT = 49152
# Values of an ordinary packet, which the examples have if possible.
_ORDINARY = (
    *("!eth.mcast", "ip.ttl == 64", "ip6.label == 0"),
    *(
        "tcp",
        "tcp.flags == 2",
        "tcp.dst == 80",
        "tcp.dst != 0",
        "udp.dst != 0",
        f"tcp.src == {CLIENT_PORT}",
        "udp",
        f"udp.src == {CLIENT_PORT}",
        "icmp4.type == 8",
        "icmp6.type == 128",
    ),
)


@dataclass(frozen=True)
class Example:
    """A packet. `match` describes it as a match expression."""

    sender: str
    version: int
    values: dict[str, int]

    def __str__(self) -> str:
        protocol = self.values["ip.proto"]
        name = PROTOCOLS.get(protocol) or {1: "icmp", 58: "icmp6"}.get(protocol, f"ip protocol {protocol}")
        ends = [self.text(f"ip{self.version}.{end}") for end in ("src", "dst")]
        if protocol in PROTOCOLS:
            ends = [f"{address} port {self.values[f'l4.{end}']}" for address, end in zip(ends, ("src", "dst"))]
        return f"{name} from {ends[0]} to {ends[1]}"

    def text(self, root: str) -> str:
        """Return the value of a field as a match expression has it."""
        return text(root, self.values[root])

    @property
    def source(self) -> str:
        """The source IP address."""
        return self.text(f"ip{self.version}.src")

    @property
    def destination(self) -> str:
        """The destination IP address."""
        return self.text(f"ip{self.version}.dst")

    @property
    def match(self) -> str:
        """The packet as a match expression."""
        ip, protocol = f"ip{self.version}", PROTOCOLS.get(self.values["ip.proto"])
        names = {
            "eth.src": "eth.src",
            "eth.dst": "eth.dst",
            f"{ip}.src": f"{ip}.src",
            f"{ip}.dst": f"{ip}.dst",
            "ip.ttl": "ip.ttl",
            "ip.proto": "ip.proto",
        }
        if protocol:
            names.update({"l4.src": f"{protocol}.src", "l4.dst": f"{protocol}.dst"})
        elif self.values["ip.proto"] == (1 if self.version == 4 else 58):
            names.update({"icmp.type": f"icmp{self.version}.type", "icmp.code": f"icmp{self.version}.code"})
        rare = [
            name
            for name in ("ip6.label", "tcp.flags")
            if self.values.get(name) and (name != "tcp.flags" or protocol == "tcp")
        ]
        terms = [f"{name} == {self.text(root)}" for root, name in (*names.items(), *zip(rare, rare))]
        return " && ".join([f"inport == {json.dumps(self.sender, ensure_ascii=False)}", *terms])


def text(root: str, value: int) -> str:
    """Return the value of a field as a match expression has it."""
    if root.startswith("eth."):
        return ":".join(f"{value:012x}"[place : place + 2] for place in range(0, 12, 2))
    if root.startswith("ip4."):
        return ".".join(str(value >> shift & 255) for shift in (24, 16, 8, 0))
    if root.startswith("ip6.") and root != "ip6.label":
        return socket.inet_ntop(socket.AF_INET6, value.to_bytes(16, "big"))
    return str(value)


@contextmanager
def many_frames() -> Iterator[None]:
    """Allow as many recursive calls as a question needs."""
    before = sys.getrecursionlimit()
    sys.setrecursionlimit(max(_FRAMES, before))
    try:
        yield
    finally:
        sys.setrecursionlimit(before)


class IsolationQuestion:
    """Whether any IPv4 or IPv6 packet from one of the senders can reach one of the receivers. It needs `many_frames`.

    :param shared: what several questions have in common, with the only packets to follow.
    :raises TooLarge: the network is too large.
    """

    def __init__(
        self,
        model: Model,
        senders: Collection[str],
        receivers: Collection[str],
        version: int,
        deadline: float,
        shared: Optional[tuple[Sets, PortNumbers, int]] = None,
    ) -> None:
        self._model, self.version = model, version
        self._sets, self._ports, self._among = shared or (Sets(), PortNumbers(sorted(model.ports)), ALL)
        self._spread = Spread(model, self._sets, self._ports, senders, receivers, deadline, self._among)
        self._header = Header.sent(version)
        ends = [[name for name in names if name in model.ports] for names in (senders, receivers)]
        self._senders, self._receivers = ends
        if all(ends):
            self._spread.run(
                [
                    (datapath, self._header, self._sent(datapath))
                    for datapath in {model.ports[name].datapath for name in self._senders}
                ]
            )

    def _sent(self, datapath: str) -> int:
        """Return all packets that the senders of a datapath can send."""
        names = [name for name in self._senders if self._model.ports[name].datapath == datapath]
        some = self._sets.both(self._among, self._spread.at(self._header, IN, names))
        return self._sets.without(some, self._spread.conditions.of(_NEIGHBORS, self._header)[0])

    @property
    def obstacles(self) -> list[LogicalFlow]:
        """The flows with unknown actions that some packets reach. These packets could go anywhere."""
        return self._spread.obstacles

    @cached_property
    def arrivals(self) -> int:
        """The packets as they were sent, each with the ports where it seems to arrive, as the value of `RECEIVER`."""
        sets, own = self._sets, set(self._senders).intersection(self._receivers)
        found = [
            self._as_sent(header, packets, zip(header.read(OUT, 0, PORT), RECEIVER))
            for header, packets in self._spread.arrived
        ]
        same = [{**self._port(stored(IN), name), **self._port(RECEIVER, name)} for name in own]
        return sets.without(sets.any_of(found), sets.rows(same))

    @cached_property
    def sources(self) -> int:
        """The packets as in `arrivals` that leave to other networks, each with its source address there as the value of
        `SOURCE`: 0 if not translated.
        """
        root, found = f"ip{self.version}.src", []
        outside = [name for name in self._receivers if self._model.ports[name].type in OUTSIDE]
        for header, packets in self._spread.arrived:
            source = header.read(root, 0, width(root))
            source = (0,) * width(root) if any(bit > 1 and is_sent(bit) for bit in source) else source
            pairs = [*zip(header.read(OUT, 0, PORT), RECEIVER), *zip(source, SOURCE[self.version])]
            found.append(self._as_sent(header, self._sets.both(packets, self._spread.at(header, OUT, outside)), pairs))
        return self._sets.any_of(found)

    def _as_sent(self, header: Header, packets: int, kept: Iterable[tuple[int, int]]) -> int:
        """Return packets without the values that were written on their path.

        :param kept: the bits of values to keep, each with its new place.
        """
        pairs = list(kept)
        moved = {old: new for old, new in pairs if old > 1}
        some = self._sets.forget(packets, header.bits - self._header.bits - set(moved), moved)
        return self._sets.both(some, self._sets.where({new: old for old, new in pairs if old in (0, 1)}))

    def astray(self, models: Iterable[Model]) -> int:
        """Return the packets to an address of a port that other ports receive, because their sender uses a wrong MAC
        address or has learned one.
        """
        ip = f"ip{self.version}.dst"
        owners = {
            (name, address)
            for model in models
            for name in ends(model.ports.values())
            for _mac, address in self._addresses(name, model)
        }
        right = self._sets.rows({**row(stored(ip), address), **self._port(RECEIVER, name)} for name, address in owners)
        return self._sets.without(self._sets.rows(row(stored(ip), address) for _name, address in owners), right)

    def foreign(self) -> int:
        """Return the packets from other networks."""
        return self._spread.at(
            self._header, IN, [name for name in self._senders if self._model.ports[name].type in OUTSIDE]
        )

    def spoofed(self, own: Iterable[str]) -> int:
        """Return the packets from other networks whose source is one of the network's own addresses."""
        ip = f"ip{self.version}.src"
        numbers = [token.value for address in own if (token := tokens(address)[0]).kind == NUMBER]
        return self._sets.both(
            self.foreign(),
            self._sets.rows(row(stored(ip), number.value) for number in numbers if number.width == width(ip)),
        )

    def examples(self, among: Optional[int] = None) -> Iterator[Example]:
        """Return packets that seem to arrive, ordinary ones first; none if it is proven that no packet arrives.

        :param among: some of `arrivals`.
        """
        sets = self._sets
        every = sets.forget(self.arrivals if among is None else among, RECEIVER)
        preferred = [
            self._own_source(),
            self._own_destination(),
            self._known_neighbor(),
            self._own_destination("eth.dst"),
            *(self._spread.conditions.of(match, self._header)[0] for match in _ORDINARY),
        ]
        while every != NOTHING:
            some = every
            for wish in preferred:
                smaller = sets.both(some, wish)
                some = some if smaller == NOTHING else smaller
            bits = sets.example(some)
            values = {root: number(stored(root), bits) for root in PACKET if root != IN}
            yield Example(self._ports.name(number(stored(IN), bits)), self.version, values)
            alike = {bit for root in ("eth.dst", f"ip{self.version}.dst", "ip.proto") for bit in stored(root)}
            every = sets.without(every, sets.where({bit: bits.get(bit, 0) for bit in alike}))

    def receivers(self, example: Example, among: int) -> list[str]:
        """Return the ports where one of the packets seems to arrive."""
        sets = self._sets
        some = sets.forget(
            sets.both(among, sets.where(self._bits(example))), {bit for root in PACKET for bit in stored(root)}
        )
        return [
            self._ports.name(port)
            for ranges in sets.parts(some, sorted(RECEIVER)).values()
            for first, last in ranges
            for port in range(first, last + 1)
        ]

    def doubts(self, example: Example) -> Optional[list[LogicalFlow]]:
        """Return the flows on the path of a packet whose effect is not certain; `None` if it only arrives through
        networks that OVN does not control.
        """
        self._spread.arrived.clear()
        self._spread.closed = True
        flows = self._spread.doubts(
            self._model.ports[example.sender].datapath, self._header, self._sets.where(self._bits(example))
        )
        return flows if self._spread.arrived else None

    def _bits(self, example: Example) -> dict[int, int]:
        values = {
            bit: value >> place & 1
            for root, value in example.values.items()
            for place, bit in enumerate(stored(root))
            if bit in self._header.bits
        }
        return {**values, **self._port(stored(IN), example.sender)}

    def _port(self, bits: Bits, name: str) -> dict[int, int]:
        return row(bits, self._ports.number(name))

    def _own_source(self) -> int:
        """Return the packets with a source address of their sender."""
        ip = f"ip{self.version}.src"
        return self._sets.rows(
            {**self._port(stored(IN), name), **row(stored("eth.src"), mac), **row(stored(ip), address)}
            for name in self._senders
            for mac, address in self._reachable(name)
        )

    def _own_destination(self, *fields: str) -> int:
        """Return the packets to the IP address of a receiver, and to its MAC address if `fields` has `eth.dst`."""
        ip = f"ip{self.version}.dst"
        several = [{"eth.dst": mac, ip: address} for name in self._receivers for mac, address in self._reachable(name)]
        return self._sets.rows(
            {bit: value for root in (ip, *fields) for bit, value in row(stored(root), one[root]).items()}
            for one in several
        )

    def _known_neighbor(self) -> int:
        """Return the packets to the MAC address of a port of the same datapath, or of the router behind it."""
        macs: dict[str, set[int]] = {}
        for port in self._model.ports.values():
            for name in filter(None, (port.name, port.peer if port.peer in self._model.ports else None)):
                macs.setdefault(port.datapath, set()).update(mac for mac, _addresses in self._entries(name))
        return self._sets.any_of(
            self._sets.both(self._sent(datapath), self._sets.rows(row(stored("eth.dst"), mac) for mac in some))
            for datapath, some in macs.items()
        )

    def _addresses(self, name: str, model: Optional[Model] = None) -> Iterator[tuple[int, int]]:
        bits = width(f"ip{self.version}.src")
        yield from (
            (mac, address.value)
            for mac, addresses in self._entries(name, model)
            for address in addresses
            if address.width == bits
        )

    def _reachable(self, name: str) -> Iterator[tuple[int, int]]:
        """Return the addresses of a port, with those that every IPv6 host has."""
        yield from self._addresses(name)
        if self.version == 6:
            yield from ((mac, link_local_number(mac)) for mac, _addresses in self._entries(name))

    def _entries(self, name: str, model: Optional[Model] = None) -> Iterator[tuple[int, list[NumberToken]]]:
        """Return the MAC addresses of a port, each with its IP addresses."""
        for entry in (model or self._model).ports[name].addresses:
            found = [
                token.value for word in entry.split() if (token := tokens(word.partition("/")[0])[0]).kind == NUMBER
            ]
            if found and found[0].width == width("eth.src"):
                yield found[0].value, found[1:]
