# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask where packets arrive, in parts that fit into the memory."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import reduce
from ipaddress import ip_network
from itertools import chain, product
from typing import NamedTuple

from ..._base.address_ranges import AddressRanges
from ..._ovn.graph.ports import Network, Row
from ..._ovn.southbound.read import items
from ..proof.bdd import ALL, Sets
from ..proof.conditions import PortNumbers
from ..proof.header import row, stored
from ..proof.model import Model
from ..proof.offline_backends import read_offline_backends, with_offline_backends
from ..proof.question import PROTOCOLS, IsolationQuestion, in_subnets
from ..proof.source import FlowSource
from ..proof.unicast_hops import with_unicast_hops

_SUBNETS = 100  # on each side of one question; they need a third of the nodes that `Sets` allows
PROTOCOL_NUMBERS = {name: number for number, name in PROTOCOLS.items()}
Packets = Callable[[Sets, int], int]  # chooses some of an IP version


def model_for(source: FlowSource, network: Network, senders: Collection[str], receivers: Collection[str]) -> Model:
    """Return the flows between some ports, with the backends that can come back online."""
    model = with_unicast_hops(source.model(senders, receivers), source.multicast_hops)
    return with_offline_backends(model, read_offline_backends(network.southbound, network.northbound))


def questions(
    model: Model,
    senders: Iterable[str],
    receivers: Iterable[str],
    versions: Iterable[int],
    deadline: float,
    packets: Packets = lambda _sets, _version: ALL,
) -> Iterator[IsolationQuestion]:
    """Yield questions that together follow the packets from all senders to all receivers. It needs `many_frames`.

    :raises TooLarge: a part is too large.
    """
    numbers = PortNumbers(sorted(model.ports))
    for version, sending, receiving in product(versions, _parts(model, senders), _parts(model, receivers)):
        sets = Sets()
        yield IsolationQuestion(model, sending, receiving, version, deadline, (sets, numbers, packets(sets, version)))


def _parts(model: Model, names: Iterable[str]) -> list[list[str]]:
    by_datapath = defaultdict(list)
    for name in sorted(model.ports.keys() & names):
        by_datapath[model.ports[name].datapath].append(name)
    subnets = list(by_datapath.values())
    return [sorted(chain(*subnets[first : first + _SUBNETS])) for first in range(0, len(subnets), _SUBNETS)]


def to_addresses(addresses: AddressRanges) -> Packets:
    """Choose the packets that are sent to some addresses."""
    return lambda sets, version: in_subnets(sets, "dst", map(ip_network, addresses.of_version(version).cidrs()))


def from_addresses(addresses: AddressRanges) -> Packets:
    """Choose the packets that are sent from some addresses."""
    return lambda sets, version: in_subnets(sets, "src", map(ip_network, addresses.of_version(version).cidrs()))


def with_ports(sets: Sets, _version: int) -> int:
    """Choose the packets of TCP, UDP and SCTP, except those to port 0."""
    ported = sets.rows(row(stored("ip.proto"), number) for number in PROTOCOLS)
    return sets.without(ported, sets.rows([row(stored("l4.dst"), 0)]))


def all_of(*choices: Packets) -> Packets:
    """Choose the packets that each of some choices has."""
    return lambda sets, version: reduce(sets.both, [choose(sets, version) for choose in choices])


def carriers(network: Network, port: Row) -> Iterable[str]:
    """Return the ports that send and receive the packets of a port."""
    if port["type"] == "virtual":
        return [name for name in items(port["options"].get("virtual-parents")) if network.find(name)]
    if port["type"] == "external":
        return [other["logical_port"] for other in network.members(port["datapath"]) if other["type"] == "localnet"]
    return [port["logical_port"]]


class Service(NamedTuple):
    """A protocol and destination ports; no ports for all."""

    protocol: str
    ports: Sequence[int] = ()

    def packets(self, sets: Sets, version: int) -> int:
        """Choose the packets to it."""
        icmp = 1 if version == 4 else 58
        protocol = row(stored("ip.proto"), PROTOCOL_NUMBERS.get(self.protocol, icmp))
        return sets.rows([{**protocol, **row(stored("l4.dst"), port)} for port in self.ports] or [protocol])
