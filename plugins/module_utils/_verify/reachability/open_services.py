# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what a single packet would overlook in a `deny` expectation: open ports, and backends that are offline."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

from ..._base.address_ranges import AddressRanges
from ..._base.errors import InvalidValue
from ..._ovn.graph.ports import Network, Row
from ..proof.bdd import NOTHING, TooLarge
from ..proof.model import OUTSIDE
from ..proof.offline_backends import OfflineBackend
from ..proof.question import PROTOCOLS, Example, many_frames
from ..proof.source import FlowSource
from ..trace.packet import Packet
from .arrivals import (
    Packets,
    Service,
    all_of,
    carriers,
    from_addresses,
    model_for,
    questions,
    to_addresses,
    with_ports,
)
from .ends import THE_INTERNET, End, Ends
from .expect import Check, ServicePort

_EXAMPLES = 4  # of each question; they differ in their protocol or destination address
_HAVE_HOSTS = ("", *OUTSIDE)  # types of ports


class OpenServices(NamedTuple):
    """Follows all TCP, UDP and SCTP packets through the logical flows, to choose the ones that a test must send."""

    source: Callable[[], FlowSource]
    ends: Ends
    deadline: float

    def between(self, entry: Row, senders: list[End], receivers: list[End]) -> list[ServicePort]:
        """Return some protocols and ports at which a sender seems to reach a receiver; none if there are none.

        :raises InvalidValue: the network is too large.
        """
        versions = self._versions(senders) & self._versions(receivers)
        if entry.get("ip_version"):
            versions &= {entry["ip_version"]}
        sources = [entry["source"]] if entry.get("source") else self._addresses(senders, versions)
        packets = all_of(with_ports, from_addresses(AddressRanges.of_texts(sources)))

        services: list[ServicePort] = []
        ports = [end for end in receivers if end.port and not end.service]
        if ports:  # at any address
            services += self._arriving(senders, self._ports(ports), versions, packets)
        addressed = [end for end in receivers if end not in ports]
        if addressed:  # at any port
            destinations = to_addresses(AddressRanges.of_texts(self._addresses(addressed, versions)))
            every_port = {port["logical_port"] for port in self.ends.network.load() if port["type"] in _HAVE_HOSTS}
            services += self._arriving(senders, every_port, versions, all_of(packets, destinations))
        return list(dict.fromkeys(services))

    def _arriving(
        self, senders: list[End], receivers: set[str], versions: set[int], packets: Packets
    ) -> list[ServicePort]:
        sending = self._ports(senders)
        if THE_INTERNET in senders:
            sending |= self.ends.internet.localnets(receivers)
        model = model_for(self.source(), self.ends.network, sending, receivers)
        services: list[ServicePort] = []
        try:
            with many_frames():
                for question in questions(model, sending, receivers, sorted(versions), self.deadline, packets):
                    services += map(_service_of, islice(question.examples(), _EXAMPLES))
        except TooLarge as e:
            problem = f"is not set, and the open ports could not be found: {e}"
            raise InvalidValue(problem, option="protocol", remedy="set protocol and destination_ports") from None
        return services

    def _versions(self, ends: list[End]) -> set[int]:
        return {version for end in ends for version in self.ends.versions(end)}

    def _ports(self, ends: list[End]) -> set[str]:
        network = self.ends.network
        return _carriers_of(network, [network.port(end.port, "to") for end in ends if end.port])

    def _addresses(self, ends: list[End], versions: set[int]) -> Iterator[str]:
        network = self.ends.network
        for end in ends:
            if end == THE_INTERNET:
                yield from map(self.ends.internet.address, versions)
            elif end.address:
                yield end.address
            elif end.service:
                yield from (endpoint.address for endpoint in end.service)
            else:
                addresses = network.addresses(network.port(end.port or "", "from"))
                yield from (address.ip for address in addresses if address.ip)


def _service_of(example: Example) -> ServicePort:
    return ServicePort(PROTOCOLS[example.values["ip.proto"]], example.values["l4.dst"])


def reaches_offline_backend(
    source: FlowSource, network: Network, backends: list[OfflineBackend], check: Check, sent: Packet, deadline: float
) -> bool:
    """Return whether a packet to a load balancer could arrive if these backends were online."""
    ports = []
    for offline in backends:
        is_receiver = not check.backends or offline.backend.address in check.backends
        if is_receiver and offline.vip == (sent.destination, str(check.request.destination_port)):
            ports += network.with_address(offline.backend.address)
    if not ports:
        return False
    senders = _carriers_of(network, [network.port(check.request.sender, "from")])
    receivers = _carriers_of(network, ports)
    packets = all_of(
        Service(check.request.protocol, [check.request.destination_port or 0]).packets,
        from_addresses(AddressRanges.of_texts([sent.source])),
        to_addresses(AddressRanges.of_texts([sent.destination])),
    )
    model = model_for(source, network, senders, receivers)
    with many_frames(), suppress(TooLarge):
        asked = questions(model, senders, receivers, [sent.version], deadline, packets)
        return any(question.arrivals != NOTHING for question in asked)
    return True


def _carriers_of(network: Network, ports: Iterable[Row]) -> set[str]:
    return {name for port in ports for name in carriers(network, port)}
