# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the packets that arrive at a port although their destination address belongs to something else."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from ipaddress import ip_address, ip_interface
from itertools import chain

from ..._base.addresses import ips_of, parse_entry
from ..proof.bdd import NOTHING, Sets
from ..proof.conditions import PortNumbers
from ..proof.header import OUT, PORT, UNKNOWN, Bits, Header, row, width
from ..proof.model import OUTSIDE, Model, ends
from .certain_flows import next_hops
from .ignored_packets import Network
from .virtual_ports import VirtualPort


class Owners:
    """The addresses at which each port of a network accepts connections."""

    def __init__(self, model: Model, virtual_ports: Collection[VirtualPort]) -> None:
        self.model = model
        self.of_port: dict[str, set[str]] = {}
        self.claimed: set[str] = set()  # the addresses that are known to be at one of these ports
        self.with_unknown: set[str] = set()  # ports that can have further addresses
        self.forwarding: set[str] = set()  # ports that lead on: next hops and other networks
        hops = set(chain.from_iterable(next_hops(model).values()))
        for name in ends(model.ports.values()):
            port = model.ports[name]
            addresses = ips_of(port.addresses)
            addresses += [virtual.address for virtual in virtual_ports if name in virtual.parents]
            self.claimed.update(addresses)
            self.of_port[name] = {*addresses, *ips_of(port.security)}
            if not addresses or "unknown" in port.addresses:
                self.with_unknown.add(name)
            if port.type in OUTSIDE or not hops.isdisjoint(self.of_port[name]):
                self.forwarding.add(name)

    def transit_subnets(self) -> set[Network]:
        """Return the subnets of the ports that lead on. Their addresses are beside these ports, not behind them."""
        ports = self.model.ports
        switches = {ports[name].datapath for name in self.forwarding}
        subnets: set[Network] = set()
        for port in ports.values():
            if port.peer in ports and ports[port.peer].datapath in switches:
                for entry in map(parse_entry, port.addresses):
                    subnets.update(ip_interface(ip.interface).network for ip in entry.ips)
        return subnets

    def accepted(self, other: Owners) -> Mapping[str, set[str]]:
        """Return the addresses of each port, with those that only the other network knows of it."""
        addresses = dict(self.of_port)
        for name in self.with_unknown:
            addresses[name] = addresses[name] | other.of_port.get(name, set())
        return addresses


class Astray:
    """Judges packets by the address with which they arrive. A wrong or learned MAC address leads them to any port.

    :param owners: those of the network, and `other` those of the one with which it is compared.
    :param taken: all addresses of ports, load balancers and NAT rules in both.
    """

    def __init__(
        self, sets: Sets, ports: PortNumbers, version: int, owners: Owners, other: Owners, taken: Collection[str]
    ) -> None:
        self._sets = sets
        self._version = version
        self._claimed = self._numbers(owners.claimed | other.claimed)
        self._taken = self._claimed | self._numbers(ips_of(taken))
        subnets = owners.transit_subnets() | other.transit_subnets()
        self._subnets = {network for network in subnets if network.version == version}
        self._accepted = {ports.number(name): self._numbers(ips) for name, ips in owners.accepted(other).items()}
        self._forwarding = [ports.number(name) for name in owners.forwarding]
        self._known: dict[tuple[Bits, Bits], tuple[int, int]] = {}

    def possibly(self, header: Header) -> int:
        """Return the packets to an address of the network that their port does not have."""
        return self._judged(header)[0]

    def certainly(self, header: Header) -> int:
        """Return these packets, unless the port leads on, and the address can be behind it."""
        return self._judged(header)[1]

    def _judged(self, header: Header) -> tuple[int, int]:
        root = f"ip{self._version}.dst"
        address = header.read(root, 0, width(root))
        port = header.read(OUT, 0, PORT)
        if UNKNOWN in address:
            return NOTHING, NOTHING
        if (address, port) not in self._known:
            self._known[address, port] = self._judge(address, port)
        return self._known[address, port]

    def _judge(self, address: Bits, port: Bits) -> tuple[int, int]:
        sets = self._sets
        right = []
        for number, values in self._accepted.items():
            right += [{**row(port, number), **row(address, value)} for value in values]
        possibly = sets.without(self._among(address, self._taken), sets.rows(right))
        in_subnets = sets.rows(row(address, int(net.network_address), int(net.netmask)) for net in self._subnets)
        near = sets.either(in_subnets, self._among(address, self._claimed))
        forwarded = sets.without(self._among(port, self._forwarding), near)
        return possibly, sets.without(possibly, forwarded)

    def _among(self, bits: Bits, values: Iterable[int]) -> int:
        return self._sets.rows(row(bits, value) for value in values)

    def _numbers(self, addresses: Iterable[str]) -> set[int]:
        return {int(ip_address(text)) for text in addresses if (":" in text) == (self._version == 6)}
