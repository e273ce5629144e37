# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why a packet does not get from one network to another: they are no peers, or their link does not carry it.

Two teams write the two sides of a link, so each remedy names the network whose task must change.
"""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network
from typing import NamedTuple, Optional

from ...._base.text import few
from ...._ovn.fault import Code, Fault
from ...._ovn.network.peer_consents import PeerConsent
from ..ends.internet import contains, is_internet
from ..path.connection import ConnectionPath
from ..path.crossing import NetworkCrossing, find_crossing
from ..path.networks import MarkedNetworks, NetworkSubnet
from .network_rules import deny_rule_of

_OUTSIDE_ADDRESS = "use a floating IP, or a load balancer in the uplink"


class _Link(NamedTuple):
    """A link to which both networks consent, and the subnet of the destination.

    :param backend: the address that the packet has on the link, after the load balancers of the sender's switch.
    """

    crossing: NetworkCrossing
    ours: PeerConsent
    theirs: PeerConsent
    end: NetworkSubnet
    backend: str


def networks_are_not_connected(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if no link carries the packet to the network of its receiver.

    It comes before the default deny, since a rule for a peer's group allows nothing that the link does not carry.
    """
    if deny_rule_of(path.answer.stopped_by):
        return
    crossing = find_crossing(path)
    if crossing and crossing.is_certain:
        yield from filter(None, [_cause(path, crossing)])


def address_is_of_another_network(path: ConnectionPath) -> Iterator[Fault]:
    """Yield a fault if the packet leaves by the uplink, although another network has its destination."""
    crossing = find_crossing(path) if path.exits else None
    if crossing is None or crossing.is_certain:
        return
    fault = _cause(path, crossing)
    if fault:
        text = f"The packet leaves by the uplink, and does not reach {crossing.destination} of {crossing.other}."
        yield Fault(fault.code, f"{text} {fault.text}", fault.seen, fault.remedy)


def address_is_behind_a_peer(path: ConnectionPath) -> Iterator[Fault]:
    """Yield a fault if the packet leaves by the uplink, although a peer's workload routes its destination."""
    own = path.sender.network
    destination = path.trace.packet.destination
    if not path.exits or own is None or path.network.northbound is None or is_internet(destination):
        return
    networks = MarkedNetworks(path.network.northbound)
    for network, peer in networks.consents:
        route = networks.route_to(peer, destination) if network == own else None
        if route and not route.cidr.endswith("/0"):
            yield Fault(
                Code.NO_TRANSIT,
                f"The packet leaves by the uplink. {route.cidr} is behind {peer}/{route.workload}, "
                "but a peer gives no transit to its routes.",
                "A link carries only the subnets of its two networks.",
                f"Connect to {route.workload} itself and let it forward the packets, or give {own} its own route.",
            )


def _cause(path: ConnectionPath, crossing: NetworkCrossing) -> Optional[Fault]:
    if crossing.end is None:
        return _waits(crossing) or _peer_lacks_the_subnet(crossing)
    fault = _isolated(crossing, crossing.end) or _same_addresses(crossing, crossing.end)
    fault = fault or _no_peers(crossing, crossing.end) or _waits(crossing)
    if fault:
        return fault
    ours = crossing.networks.consents[crossing.own, crossing.other]
    theirs = crossing.networks.consents[crossing.other, crossing.own]
    link = _Link(crossing, ours, theirs, crossing.end, path.trace.destination)
    for check in _CHECKS_OF_A_LINK:
        fault = check(link)
        if fault:
            return fault
    return None


def _isolated(crossing: NetworkCrossing, end: NetworkSubnet) -> Optional[Fault]:
    for subnet in (crossing.start, end):
        if not crossing.networks.is_at_router(subnet):
            return Fault(
                Code.NO_PEER,
                f"No link between networks can carry the subnet {subnet.name} of {subnet.network}.",
                "The router of its network has no port in it, since it is isolated or physical.",
                "Use a workload of another subnet.",
            )
    return None


def _same_addresses(crossing: NetworkCrossing, end: NetworkSubnet) -> Optional[Fault]:
    """Return the cause if each end of the connection looks for the other in its own network."""
    for network, address in ((crossing.own, crossing.destination), (end.network, crossing.source)):
        for subnet in crossing.networks.subnets(network):
            if subnet.cidr_of(address) and crossing.networks.is_at_router(subnet):
                return Fault(
                    Code.SAME_SUBNET,
                    f"Both {crossing.own} and {crossing.other} have a subnet with {address}, "
                    f"so the packets of {network} to it stay in {network}.",
                    f"The subnet {subnet.name} of {network} has {few(subnet.cidrs)}.",
                    f"To reach {crossing.other}, {_OUTSIDE_ADDRESS}. Or renumber one subnet, and connect the networks "
                    "with peers.",
                )
    return None


def _no_peers(crossing: NetworkCrossing, end: NetworkSubnet) -> Optional[Fault]:
    networks = crossing.networks
    own = crossing.own
    other = crossing.other
    if (own, other) in networks.consents or (other, own) in networks.consents:
        return None
    remedy = (
        f"Add {_entry(other, end.cidrs)} to the network {own}, and {_entry(own, crossing.start.cidrs)} to the network "
        f"{other}. Or {_OUTSIDE_ADDRESS}."
    )
    between = [peer for network, peer in networks.consents if network == own and networks.are_linked(peer, other)]
    if between:
        text = (
            f"The networks {own} and {other} are not peers, and their links to {few(sorted(between))} give no transit."
        )
        return Fault(Code.NO_TRANSIT, text, "A link carries only the subnets of its two networks.", remedy)
    text = f"The networks {own} and {other} are not peers, so they meet only at their external addresses."
    return Fault(Code.NO_PEER, text, "Neither has the other in peers.", remedy)


def _entry(peer: str, cidrs: list[str]) -> str:
    """Return the option `peers` with one entry."""
    quoted = [f'"{cidr}"' if ":" in cidr else cidr for cidr in cidrs]
    value = quoted[0] if len(quoted) == 1 else f"[{', '.join(quoted)}]"
    return f"peers: {{{peer}: {{cidr: {value}}}}}"


def _waits(crossing: NetworkCrossing) -> Optional[Fault]:
    if crossing.networks.are_linked(crossing.own, crossing.other):
        return None
    if crossing.end is None or (crossing.own, crossing.other) in crossing.networks.consents:
        waiting = crossing.start
        missing = crossing.other
    else:
        waiting = crossing.end
        missing = crossing.own
    remedy = f"If its team agrees, add {_entry(waiting.network, waiting.cidrs)} to the network {missing}."
    if not crossing.networks.subnets(missing):
        remedy = f"There is no network {missing}. Check the spelling in peers of {waiting.network}, or create it."
    return Fault(
        Code.PEER_WAITS,
        f"The link of {waiting.network} waits for {missing}, and carries nothing.",
        f"{waiting.network} has {missing} in peers, but {missing} does not have {waiting.network}.",
        remedy,
    )


def _peer_lacks_the_subnet(crossing: NetworkCrossing) -> Fault:
    ours = crossing.networks.consents[crossing.own, crossing.other]
    return Fault(
        Code.NO_TRANSIT,
        f"The packet takes the link to {crossing.other}, which has no subnet with {crossing.destination}. "
        "A peer gives no transit to its uplink, its routes or its other peers.",
        f"{ours.place('cidr')} has {few(ours.cidrs)}.",
        f"Check the address. If it is in a third network, make that a peer of {crossing.own}. If it is behind the "
        f"uplink of {crossing.own}, narrow this cidr.",
    )


def _source_is_behind_the_sender(link: _Link) -> Optional[Fault]:
    crossing = link.crossing
    route = (
        None if crossing.start.cidr_of(crossing.source) else crossing.networks.route_to(crossing.own, crossing.source)
    )
    if route is None:
        return None
    return Fault(
        Code.NO_TRANSIT,
        f"The link to {crossing.other} does not carry {route.cidr}, which is in routes of {route.workload}.",
        "A link carries only the subnets of its two networks.",
        f"Let {route.workload} masquerade these addresses.",
    )


def _subnet_is_not_listed(link: _Link) -> Optional[Fault]:
    for consent, subnet in ((link.ours, link.crossing.start), (link.theirs, link.end)):
        if subnet.name not in consent.subnets:
            return Fault(
                Code.PEER_SUBNET,
                f"{consent.network} does not let the link to {consent.peer} carry its subnet {subnet.name}.",
                f"It lists {few(consent.subnets)}.",
                f"If the packet should pass, add {subnet.name} to {consent.place('subnets')}.",
            )
    return None


def _balancer_is_not_shared(link: _Link) -> Optional[Fault]:
    own = link.crossing.own
    other = link.crossing.other
    name = link.crossing.networks.balancer_with(other, link.crossing.destination)
    if name is None:
        return None
    if name not in link.theirs.offered:
        return Fault(
            Code.PEER_BALANCER,
            f"{other} does not offer its load balancer {name} to {own}.",
            f"The link must carry the subnets of its address and of all its backends, and {other} lists "
            f"{few(link.theirs.subnets)}.",
            f"If {own} should use it, add these subnets to {link.theirs.place('subnets')}.",
        )
    if name not in link.ours.wanted:
        return Fault(
            Code.PEER_BALANCER,
            f"{own} does not list the load balancer {name} of its peer {other}.",
            f"{other} offers {few(link.theirs.offered)}.",
            f"Add {name} to {link.ours.place('load_balancers')}.",
        )
    return None


def _address_is_outside_of_cidr(link: _Link) -> Optional[Fault]:
    crossing = link.crossing
    for consent, address in ((link.ours, link.backend), (link.theirs, crossing.source)):
        seen = _why_not_of_peer(crossing.networks, consent, address)
        if seen is None:
            continue
        cidrs = filter(None, (subnet.cidr_of(address) for subnet in crossing.networks.subnets(consent.peer)))
        return Fault(
            Code.PEER_CIDR,
            f"{consent.network} does not accept {address} as an address of its peer {consent.peer}.",
            seen,
            f"If the packet should pass, add {next(cidrs, address)} to {consent.place('cidr')}.",
        )
    return None


def _why_not_of_peer(networks: MarkedNetworks, consent: PeerConsent, address: str) -> Optional[str]:
    """Return why a network does not route an address to a peer; `None` if it does. The longest prefix wins."""
    length = _longest_prefix(consent, address)
    if length is None:
        return f"Its cidr for {consent.peer} has {few(consent.cidrs)}."
    for rival in networks.consents.values():
        if rival.network == consent.network and (_longest_prefix(rival, address) or 0) > length:
            return f"Its narrower cidr for {rival.peer} has this address: {few(rival.cidrs)}."
    return None


def _longest_prefix(consent: PeerConsent, address: str) -> Optional[int]:
    lengths = [ip_network(cidr, strict=False).prefixlen for cidr in consent.cidrs if contains(cidr, address)]
    return max(lengths, default=None)


_CHECKS_OF_A_LINK = (
    _source_is_behind_the_sender,
    _subnet_is_not_listed,
    _balancer_is_not_shared,
    _address_is_outside_of_cidr,
)
