# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a match as services and peers, as a rule of a security group has them.

A match with any other condition is not read at all.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import reduce
from ipaddress import IPv4Address, IPv6Address
from itertools import product
from typing import NamedTuple, Optional

from ..._ovn.match.lexer import NumberToken
from ..._ovn.match.tree import And, Cmp, Constant, Name, Node, Or, Truth
from .subnets import Range, merged

_MOST = 2000  # alternatives in one match
_ALL = (0, 65535)
_BOTH = frozenset({4, 6})
_PROTOCOLS = {2: "igmp", 6: "tcp", 17: "udp", 47: "gre", 50: "esp", 51: "ah", 89: "ospf", 112: "vrrp", 132: "sctp"}
_NAMED = {("udp", (68, 68), (67, 67)): "DHCP", ("udp", (546, 546), (547, 547)): "DHCPv6"}


class UnreadableMatch(Exception):
    """A match has a condition that the words of a security group cannot express."""


class _Packets(NamedTuple):
    """One alternative of a match. For ICMP, `ports` has the type and `sources` the code."""

    versions: frozenset[int] = _BOTH
    protocol: str = ""
    ports: Range = _ALL
    sources: Range = _ALL
    peer: str = ""


_PREDICATES = {
    "ip": _Packets(),
    **{f"ip{version}": _Packets(frozenset({version})) for version in _BOTH},
    **{f"icmp{version}": _Packets(frozenset({version}), "icmp") for version in _BOTH},
    **{name: _Packets(protocol=name) for name in ("tcp", "udp", "sctp", "icmp", "igmp")},
    "arp": _Packets(protocol="ARP"),
    "nd": _Packets(protocol="neighbor discovery"),
    "nd_rs": _Packets(protocol="router solicitation"),
    "nd_ra": _Packets(protocol="router advertisement"),
}


def traffic(terms: list[Node], end: str, name_of: Callable[[str, int], str]) -> list[dict[str, list[str]]]:
    """Return the services that some terms match, each with its peers.

    :param end: the end of the packet that is the peer, `src` or `dst`.
    :param name_of: returns the words for an address set of an IP version.
    :raises UnreadableMatch: the terms have another condition, or match no packet.
    """
    alternatives = _Reader(end, name_of).read(And(terms))
    if not alternatives:
        raise UnreadableMatch
    peers: dict[_Packets, dict[str, frozenset[int]]] = {}
    for packets in alternatives:
        known = peers.setdefault(packets._replace(versions=_BOTH, peer=""), {})
        known[packets.peer] = known.get(packets.peer, frozenset()) | packets.versions
    services: dict[tuple[str, ...], list[_Packets]] = {}
    for service, known in peers.items():
        services.setdefault(tuple(_peer(peer, versions) for peer, versions in known.items()), []).append(service)
    return [{"services": _services(packets), "peers": list(names)} for names, packets in services.items()]


class _Reader(NamedTuple):
    end: str
    name_of: Callable[[str, int], str]

    def read(self, node: Node) -> list[_Packets]:
        """Return the alternatives of a part of a match."""
        if isinstance(node, And):
            return reduce(_both, map(self.read, node.nodes), [_Packets()])
        if isinstance(node, Or):
            alternatives = []
            for part in node.nodes:
                alternatives += self.read(part)
            return alternatives
        if isinstance(node, Truth):
            return [_Packets()] if node.value else []
        if not isinstance(node, Cmp) or node.bits != node.field.width:
            raise UnreadableMatch
        if node.field.name in _PREDICATES and node.truth(node.relation):
            return [_PREDICATES[node.field.name]]
        return [self._compared(node.field.name, node.relation, constant) for constant in node.constants]

    def _compared(self, field: str, relation: str, constant: Constant) -> _Packets:
        protocol, _dot, part = field.partition(".")
        if protocol in ("ip4", "ip6") and part == self.end and relation == "==":
            version = int(protocol[-1])
            peer = self.name_of(constant.name, version) if isinstance(constant, Name) else _subnet(constant, version)
            return _PREDICATES[protocol]._replace(peer=peer)
        if not isinstance(constant, NumberToken) or constant.mask is not None or relation == "!=":
            raise UnreadableMatch
        value = constant.value
        if field == "ip.proto":
            return _Packets(protocol=_PROTOCOLS.get(value, f"protocol {value}"))
        if protocol not in ("tcp", "udp", "sctp", "icmp4", "icmp6") or part not in ("src", "dst", "type", "code"):
            raise UnreadableMatch
        last = 255 if protocol.startswith("icmp") else _ALL[1]
        values = {
            "==": (value, value),
            "<": (0, value - 1),
            "<=": (0, value),
            ">": (value + 1, last),
            ">=": (value, last),
        }[relation]
        if part in ("dst", "type"):
            return _PREDICATES[protocol]._replace(ports=values)
        return _PREDICATES[protocol]._replace(sources=values)


def _subnet(constant: Constant, version: int) -> str:
    """Return an address or a subnet as text; an empty text for all addresses."""
    if not isinstance(constant, NumberToken):
        raise UnreadableMatch
    bits, address = (32, IPv4Address) if version == 4 else (128, IPv6Address)
    hosts = 0 if constant.mask is None else ~constant.mask & ((1 << bits) - 1)
    if hosts & (hosts + 1):
        raise UnreadableMatch
    length = bits - hosts.bit_length()
    if not length:
        return ""
    first = address(constant.value & ~hosts)
    return f"{first}/{length}" if hosts else str(first)


def _both(first: list[_Packets], second: list[_Packets]) -> list[_Packets]:
    """Return the alternatives of two terms that must both be true."""
    if len(first) * len(second) > _MOST:
        raise UnreadableMatch
    return [packets for one, other in product(first, second) if (packets := _common(one, other))]


def _common(one: _Packets, other: _Packets) -> Optional[_Packets]:
    """Return the packets that two alternatives have in common.

    Two different protocols or peers can overlap in ways that words do not tell.
    """
    versions = one.versions & other.versions
    if not versions:
        return None
    if len({one.protocol, other.protocol} - {""}) > 1 or len({one.peer, other.peer} - {""}) > 1:
        raise UnreadableMatch
    ports = _overlap(one.ports, other.ports)
    sources = _overlap(one.sources, other.sources)
    if ports is None or sources is None:
        return None
    return _Packets(versions, one.protocol or other.protocol, ports, sources, one.peer or other.peer)


def _overlap(one: Range, other: Range) -> Optional[Range]:
    first = max(one[0], other[0])
    last = min(one[1], other[1])
    return (first, last) if first <= last else None


def _peer(peer: str, versions: frozenset[int]) -> str:
    if versions == _BOTH:
        return peer or "anywhere"
    if not peer:
        return f"any IPv{min(versions)} address"
    if " " in peer:  # a set or a group; an address shows its version by itself
        return f"{peer} (IPv{min(versions)})"
    return peer


def _services(services: Iterable[_Packets]) -> list[str]:
    ports: dict[tuple[str, Range], list[Range]] = {}
    for service in services:
        name = _NAMED.get((service.protocol, service.sources, service.ports))
        if name:
            ports.setdefault((name, _ALL), []).append(_ALL)
        else:
            ports.setdefault((service.protocol, service.sources), []).append(service.ports)
    texts = []
    for (protocol, sources), ranges in ports.items():
        first, second = (" type ", " code ") if protocol == "icmp" else (" ", " with source port ")
        texts.append(f"{protocol or 'any protocol'}{_numbers(first, ranges)}{_numbers(second, [sources])}")
    return texts


def _numbers(prefix: str, ranges: list[Range]) -> str:
    if merged(ranges) == [_ALL]:
        return ""
    return prefix + ", ".join(str(first) if first == last else f"{first}-{last}" for first, last in sorted(set(ranges)))
