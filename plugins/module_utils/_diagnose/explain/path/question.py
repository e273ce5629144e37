# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a question, whose ends have the names that people use, into a packet that can be traced."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Optional

from ...._base.errors import InvalidValue
from ...._base.ovsdb.client import Client
from ...._ovn.fault import Fault
from ...._ovn.graph.ports import Network, is_address
from ...._verify.reachability.internet import Internet
from ...._verify.trace.addressing import Request
from ...._verify.trace.neighbors import STRANGER
from ..ends.cluster_names import node_with
from ..ends.containers import Hosts, port_of
from ..ends.errors import UnknownAddress
from ..ends.internet import STAND_INS, version_of
from ..ends.resolve import receiver, sender
from .entrance import Entrance, enter
from .host_forwarding import Forwarded, find_forwarded, unused_target


@dataclass(frozen=True)
class PathQuestion:
    """A question in the terms of OVN.

    :param packet: its sender is a port; for a host outside OVN, that of a physical network.
    :param named: the port that the question names as the receiver; `None` if it has an address.
    :param faults: those of its names.
    :param forwarded: the chassis that has the address of the question, and forwards the port to OVN.
    :param named_network: the network of the load balancer that the question names.
    """

    packet: Request
    named: Optional[str]
    faults: Sequence[Fault]
    forwarded: Optional[Forwarded] = None
    named_network: Optional[str] = None


def read_question(southbound: Client, network: Network, request: Request, hosts: Hosts) -> PathQuestion:
    """Look up the ends of a request.

    :param hosts: those whose containers can be ends.
    """
    start = sender(southbound, network, port_of(hosts, network, "from", request.sender))
    source = start.address or request.source
    receiver_name = port_of(hosts, network, "to", str(request.to))
    to, faults, named_network = receiver(southbound, network, receiver_name, start._replace(address=source), request)
    named = None if is_address(to) else to
    if start.port:
        packet = replace(request, sender=start.port, to=to, source=source)
        return PathQuestion(packet, named, faults, named_network=named_network)

    packet, forwarded = _from_outside(southbound, network, replace(request, source=source), to)
    return PathQuestion(packet, named, faults, forwarded)


def _from_outside(
    southbound: Client, network: Network, request: Request, to: str
) -> tuple[Request, Optional[Forwarded]]:
    """Return the packet of a sender outside OVN as it enters OVN, and the chassis that has forwarded it, if any.

    :param to: the port or address of the receiver.
    """
    if node_with(southbound, to):
        raise InvalidValue(
            f"{request.to} is a Kubernetes node, which hosts outside reach without OVN",
            option="to",
            remedy="for a node port, ask for its Service with this port, which uses the address of the uplink",
            object=to,
        )
    try:
        return _entering(network, request, enter(network, to, str(request.to), request.source, request.gateway)), None
    except UnknownAddress:
        forwarded = find_forwarded(southbound, to, request)
        if forwarded is None:
            raise

    target = forwarded.forward.to
    try:
        entrance = enter(network, target, target, request.source, request.gateway)
    except UnknownAddress:
        raise unused_target(forwarded) from None
    return _entering(network, replace(request, destination_port=forwarded.forward.to_port), entrance), forwarded


def _entering(network: Network, request: Request, entrance: Entrance) -> Request:
    return replace(
        request,
        sender=entrance.port,
        to=entrance.to,
        source=request.source or Internet(network, STAND_INS).address(version_of(entrance.to)),
        source_mac=request.source_mac or STRANGER,
        destination_mac=entrance.mac,
        gateway=None,
    )
