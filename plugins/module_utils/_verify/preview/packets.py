# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the examples of a comparison as real packets through a sandbox."""

from __future__ import annotations

import struct
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing
from itertools import chain
from typing import NamedTuple

from ..._base.errors import TaskError
from ..._base.packets.formats import sctp, tcp, udp
from ..._base.packets.frames import ICMP, ICMPV6, SCTP, TCP, UDP, IpPacket
from ..._base.program.daemons import Daemons
from ..._ovn.graph.ports import Network
from ..proof.question import CLIENT_PORT, PROTOCOLS, Example, IsolationQuestion
from ..reachability.in_sandbox import claim
from ..reachability.observation import observation
from ..reachability.rule import Observation, is_unavailable
from ..sandbox.delivery import FrameQuestion, deliver
from ..sandbox.hosts import ExternalHost, Population
from ..sandbox.placement import Layout, layout
from ..sandbox.sandbox import Sandbox
from ..sandbox.site import CompiledSite
from .virtual_ports import VirtualPort, read_virtual_ports

_INIT = 1  # of SCTP
_ENDS = ("", "localport", "localnet", "l2gateway")  # types of ports behind which a sandbox has hosts
_NO_HOST = "the sandbox has no hosts at ports of other zones and hardware switches"


class Sample(NamedTuple):
    """An example, with the ports where it seems to arrive."""

    question: IsolationQuestion
    example: Example
    receivers: Sequence[str]

    @property
    def ports(self) -> list[str]:
        """The ports that the packet needs."""
        return [self.example.sender, *self.receivers]


class Packets:
    """Sends packets through networks.

    :param programs: the paths of the programs of databases and chassis, by name.
    :param schema: the schema file of Open vSwitch.
    :param daemons: those that have compiled the networks.
    """

    def __init__(self, programs: Mapping[str, str], schema: str, daemons: Daemons) -> None:
        self._programs = programs
        self._schema = schema
        self._daemons = daemons

    def send(
        self, sites: Sequence[CompiledSite], samples: Sequence[Sample], known: Collection[str]
    ) -> list[dict[str, list[Observation]]]:
        """Return for each network what happens to the examples on each of their paths, by their matches.

        :param known: the addresses of all ports, load balancers and NAT rules. Any other address belongs to a receiver.
        """
        deadline = self._daemons.deadline
        self._daemons.deadline -= self._daemons.left / 2  # the rest is for ovn-trace
        try:
            return [self._send(site, samples, known) for site in sites]
        except TaskError as e:
            if not is_unavailable(e, self._daemons.deadline):
                raise
            return [{sample.example.match: [Observation(doubt=e.message)] for sample in samples} for dummy in sites]
        finally:
            self._daemons.deadline = deadline

    def _send(
        self, site: CompiledSite, samples: Sequence[Sample], known: Collection[str]
    ) -> dict[str, list[Observation]]:
        with closing(site.client("OVN_Northbound")) as northbound, closing(site.client("OVN_Southbound")) as southbound:
            network = Network(southbound, northbound)
            types = {row["logical_port"]: row["type"] for row in network.load()}
            sendable = [sample for sample in samples if _has_hosts(sample, types)]
            ports = set(chain.from_iterable(sample.ports for sample in sendable))
            ports.update(_claimed(read_virtual_ports(southbound), network, ports.intersection(types)))
            places = layout(southbound, network, sorted(ports.intersection(types)))
            with (
                self._daemons.inner() as daemons,
                closing(Sandbox(daemons, self._programs, self._schema, site, places, deliver)) as sandbox,
            ):
                hosts = Population(northbound, network, places, _unknown_receivers(sendable, known)).hosts()
                probes = [probe(sample.example, places, number) for number, sample in enumerate(sendable)]
                claim(sandbox, network, places)
                answers = sandbox.examine(hosts, probes)

            for answer in chain.from_iterable(answers):
                answer.arrived += [name for name, host_port in places.others.items() if host_port in answer.arrived]
            observations = {sample.example.match: [Observation(doubt=_NO_HOST)] for sample in samples}
            for sample, of_sample in zip(sendable, answers):
                observations[sample.example.match] = [observation(network, answer) for answer in of_sample]
            return observations


def _claimed(virtual_ports: Sequence[VirtualPort], network: Network, plugged: Collection[str]) -> list[str]:
    """Return the virtual ports whose first parent has a host in the sandbox. This host claims their address."""
    names = []
    for port in virtual_ports:
        parent = port.parents[0]
        if parent in plugged and network.addresses(network.port(parent, "to")):
            names.append(port.name)
    return names


def _has_hosts(sample: Sample, types: Mapping[str, str]) -> bool:
    """Return whether a network has the sender of an example, and its sandbox a host at each port that it needs.

    :param types: those of the ports of the network.
    """
    return sample.example.sender in types and all(types.get(name, "") in _ENDS for name in sample.ports)


def _unknown_receivers(samples: Sequence[Sample], known: Collection[str]) -> list[ExternalHost]:
    """Return a host at the first receiver of each example whose destination OVN does not know."""
    hosts = []
    for sample in samples:
        if sample.example.destination not in known:
            hosts.append(ExternalHost(sample.example.destination, None, sample.receivers[0]))
    return hosts


def probe(example: Example, places: Layout, number: int) -> FrameQuestion:
    """Return the frame of an example.

    Its number is where connection tracking distinguishes connections, if the example does not need another value there.
    """
    port = places.host_port(example.sender)
    link = places.networks.get(port) or places.parents.get(port)
    vlan = link.vlan if link else None
    values = example.values
    protocol = example.values["ip.proto"]
    mark = b"example%08d" % number
    ports = values["l4.src"] + (number if values["l4.src"] == CLIENT_PORT else 0), values["l4.dst"]
    if protocol == TCP:
        payload = tcp(ports, number, 0, values["tcp.flags"], mark)
    elif protocol == UDP:
        payload = udp(ports, mark)
    elif protocol == SCTP:
        payload = sctp(ports, 0, _INIT, struct.pack("!IIHHI", 1, 65535, 1, 1, number) + mark)
    elif protocol in (ICMP, ICMPV6):
        payload = struct.pack("!BBxxHH", values["icmp.type"], values["icmp.code"], number, 1) + mark
    else:
        payload = mark
    packet = IpPacket(example.source, example.destination, protocol, payload, values["ip.ttl"])
    frame = packet.frame(example.text("eth.dst"), example.text("eth.src"), vlan)
    return FrameQuestion(
        port,
        packet.source,
        packet.destination,
        {**PROTOCOLS, ICMP: "icmp", ICMPV6: "icmp"}.get(protocol, "ip"),
        frame=frame.pack(),
        mark=mark,
    )
