# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the links between peers mean for a packet: whether it takes one, and why it ends there."""

from __future__ import annotations

import json
from typing import Optional

from ..._ovn.graph.ports import Network, Row
from ..._ovn.network.peer_consents import PeerConsent
from ..trace.parse import Output, Step
from ..trace.verdict import DELIVERED, DROPPED, UNRESOLVED, DropKind, Verdict


class Links:
    """The links of the router of a sender, also those that wait."""

    def __init__(self, network: Network, sender: Row) -> None:
        self._network = network
        self._ports: list[PeerConsent] = []
        self._own = []  # the addresses of the router
        for router_port, _addresses in network.routers(sender["datapath"]):
            for row in network.members(router_port["datapath"]):
                self._own += network.addresses(row)
                if row["logical_port"] in network.peer_ports:
                    self._ports.append(network.peer_ports[row["logical_port"]])

    def to(self, peer: str) -> Optional[PeerConsent]:
        """Return the link to a network."""
        return next((port for port in self._ports if port.peer == peer), None)

    def lead_to(self, address: str, owner: str) -> bool:
        """Return whether a packet to an address of another network enters a link, and can only be meant for that
        one.
        """
        if any(own.is_neighbor(address) for own in self._own):
            return False
        peers = [port.peer for port in self._ports if port.leads_to(address)]
        if not peers:
            return False
        return owner in peers or len(self._network.with_address(address)) <= 1


def at_dead_end(network: Network, verdict: Verdict, path: list[Step]) -> Verdict:
    """Return a verdict, or a drop if the packet or the request for its next hop only reaches ports without a peer."""
    if verdict.verdict not in (DELIVERED, UNRESOLVED) or not verdict.outputs:
        return verdict
    if not all(_has_no_peer(network, output) for output in verdict.outputs):
        return verdict
    output = verdict.outputs[0]
    step = verdict.step or next(step for step in path if output in step.outputs)
    link = network.peer_ports.get(output.port)
    if link:
        reason = f"{link.network} waits for {link.peer}, which does not have it in peers"
        return Verdict(DROPPED, [], step, reason, drop=DropKind.UNKNOWN_NEXT_HOP)
    reason = f"the port {output.port} has no peer, so it is connected to nothing"
    return Verdict(DROPPED, [], step, reason, drop=DropKind.NO_PEER)


def _has_no_peer(network: Network, output: Output) -> bool:
    if output.type not in ("patch", "l3gateway"):
        return False
    port = network.find(output.port)
    return port is not None and not network.find(port["options"].get("peer", ""))


def reason_of_policy(network: Network, match: str) -> Optional[str]:
    """Return why a policy drops a packet if it is the filter of a link."""
    for name, port in network.peer_ports.items():
        if json.dumps(name) in match:
            return f"the link carries only what both networks list, and peers.{port.peer} of {port.network} does not"
    return None


def missing_consent(network: Network, sender: str, receiver: str) -> Optional[str]:
    """Return why the network of a sender has no route to one that it, or that one, has in `peers`."""
    consents = {(port.network, port.peer) for port in network.peer_ports.values()}
    if (sender, receiver) in consents:
        return f"peers.{receiver}.cidr of {sender} does not lead to its address"
    if (receiver, sender) in consents:
        return f"{receiver} waits for {sender}, which does not have it in peers"
    return None
