# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expand reachability expectations into single packets."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from ipaddress import ip_address
from typing import Any, NamedTuple, Optional

from ..._base.errors import InvalidValue, NotFound, OvsdbError
from ..._ovn.graph.ports import Network, Row, is_address
from ..._ovn.values import InvalidPolicy, each_port
from ..trace.addressing import Request, destination_of
from ..trace.neighbors import STRANGER
from ..trace.packet import PORTED
from ..trace.verdict import DROPPED, NO_HOST, UNKNOWN, Verdict
from .ends import THE_INTERNET, End, Ends
from .internet import PublicEndpoint, WayIn

ALLOW, DENY = "allow", "deny"
ANY = "any"  # the value of packets for expectations about all packets


class ConnectionNames(NamedTuple):
    """A connection as its expectation names it."""

    sender: str
    to: str
    port: Optional[int]


@dataclass(frozen=True)
class Check:
    """One packet and its expected result.

    :param number: the index of the expectation.
    :param target: the port that must receive the packet.
    :param via: the ports that it meets in a simulation, and `mac` the MAC address to which it is sent there.
    :param words: set if the expectation has names of the module `network`.
    :param backends: the addresses of the target, if the packet can get there through a load balancer. Its other
        backends do not count.
    :param no_way: the verdict and its reason, if no packet can be sent.
    """

    number: int
    name: str
    request: Request
    expect: str
    target: Optional[str]
    via: tuple[str, ...] = ()
    mac: Optional[str] = None
    words: Optional[ConnectionNames] = None
    backends: tuple[str, ...] = ()
    no_way: Optional[Verdict] = None

    @property
    def connection(self) -> ConnectionNames:
        """The connection in reports."""
        return self.words or ConnectionNames(self.request.sender, self.request.to or "", self.request.destination_port)

    @property
    def title(self) -> str:
        """A short description of the packet."""
        sender, to, port = self.connection
        return f"{sender} to {to} {self.request.protocol}{f'/{port}' if port else ''}"

    @property
    def destination(self) -> str:
        """The receiver in a sentence, with the address that its name stands for."""
        request, (dummy, to, port) = self.request, self.connection
        if self.words and is_address(request.to or "") and request.to != to:
            return (
                f"{to} ({request.to}{f' port {request.destination_port}' if request.destination_port != port else ''})"
            )
        return f"{to} (IPv6)" if self.words and request.ip_version == 6 and not is_address(to) else to


@contextmanager
def named(check: Check) -> Iterator[None]:
    """Put the name of the expectation before an error about its packet."""
    try:
        yield
    except OvsdbError as e:
        e.add_context(check.name)
        raise


def expand(ends: Ends, expectations: list[Row]) -> list[list[Check]]:
    """Return the packets for each connection of all expectations.

    `deny` must hold for all of them, and `allow` for one.

    :raises InvalidValue: an expectation has no packets, or contradicts itself.
    :raises NotFound: a name or an address does not exist.
    """
    connections: list[list[Check]] = []
    for number, entry in enumerate(expectations):
        if entry.get("packets") == ANY:
            continue  # _every_packet handles it
        where = f"expectations[{number}]"
        senders, receivers = (
            ends.of(entry[end], f"{where}.{end}", entry.get("ip_version"), sending=end == "from")
            for end in ("from", "to")
        )
        pairs = [
            (sender, to)
            for sender in senders
            for to in receivers
            if sender != to and (not sender.port or sender.port != to.port or to.service)
        ]
        found = []
        for sender, receiver in pairs:
            for protocol, port in _services(entry, receiver, where):
                request = Request(
                    sender.port or "",
                    receiver.address or receiver.port or receiver.name,
                    protocol,
                    destination_port=port,
                    ip_version=entry.get("ip_version"),
                    source=entry.get("source") or sender.address,
                    source_mac=entry.get("source_mac"),
                    gateway=entry.get("gateway"),
                )
                has_host = receiver.port and ends.network.port(receiver.port, "to")["type"] not in NO_HOST
                check = Check(
                    number,
                    entry.get("name") or f"{where}: {entry['expect']}",
                    request,
                    entry["expect"],
                    receiver.port if has_host else None,
                )
                with named(check):
                    request.check()
                    checks = _in_words(ends, check, sender, receiver) if sender.name or receiver.name else [check]
                found += [[each for one in checks for each in with_each_address(ends.network, one)]] if checks else []
        if not found:
            raise InvalidValue(
                (
                    "there is nothing to check, since from and to contain no two different ports with addresses of "
                    "the same IP version"
                ),
                option=where,
            )
        connections += found
    return connections


def _services(entry: Row, receiver: End, where: str) -> list[tuple[str, Optional[int]]]:
    """Return the protocols and ports to test. Those of a load balancer are the default for it."""
    protocol, ports = entry["protocol"], _ports(entry.get("destination_ports"), f"{where}.destination_ports")
    own: list[tuple[str, Optional[int]]] = [
        (protocol if protocol in PORTED else one.protocol or protocol, one.port) for one in receiver.service if one.port
    ]
    if protocol in PORTED and not ports and not own:
        raise InvalidValue(f"missing; {protocol} needs at least one", option=f"{where}.destination_ports")
    if ports:
        return [(protocol, port) for port in ports]
    return [*dict.fromkeys(own)] or [(protocol, None)]


def _ports(given: Any, place: str) -> list[int]:
    try:
        return each_port(given, place, "test some of them, or prove all with packets: any", least=0)
    except InvalidPolicy as e:
        raise InvalidValue(str(e)) from None


def _in_words(ends: Ends, check: Check, sender: End, receiver: End) -> list[Check]:
    """Return the packets between ends with the user's names: for `deny` those of each IP version, and for `allow` those
    of the first one.
    """
    request = check.request
    check = replace(check, words=ConnectionNames(sender.label, receiver.label, request.destination_port))
    own = {ip_address(request.source).version} if request.source else ends.versions(sender)
    versions = [version for version in sorted(own & ends.versions(receiver)) if request.ip_version in (None, version)]
    if not versions:
        ends.left_out[f"{sender.label} and {receiver.label} have no addresses of the same IP version"] = None
        return []
    make = _from_internet if sender == THE_INTERNET else _from_port
    packets = (
        make(ends, replace(check, request=replace(request, ip_version=version)), receiver) for version in versions
    )
    found = [one for some in packets for one in some] if check.expect == DENY else next(filter(None, packets), [])
    return found or [replace(check, no_way=_no_way(ends, check, receiver))]


def _from_port(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return the packets of a port. It reaches a workload of another network on the same paths as the internet does."""
    request, network = check.request, ends.network
    is_workload = receiver.name and not receiver.service and receiver.port in ends.names.of_ports
    is_apart = is_workload and ends.internet.separates(
        network.port(request.sender, "from"), network.port(receiver.port or "", "to")
    )
    if is_workload and not is_apart and check.expect == DENY:
        return [check, *_indirect(ends, check, receiver)]
    if not is_apart:
        addresses = (
            [ends.internet.address(request.ip_version or 4)]
            if receiver == THE_INTERNET
            else _addresses(ends, receiver, request)
        )
        return (
            [replace(check, request=replace(request, to=address)) for address in addresses]
            if not receiver.port or receiver.service
            else [check]
        )
    check, ways = _ways_in(ends, check, receiver)
    public = dict.fromkeys(way.to for way in ways if not way.is_hidden)
    hidden = [
        _arriving(ends, replace(check, request=replace(request, source=None, source_mac=None)), way)
        for way in ways
        if way.is_hidden
    ]
    return [replace(check, request=replace(request, to=to.address, destination_port=to.port)) for to in public] + hidden


def _indirect(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return the packets to a workload of the same network that are not sent to its own address: rules see other
    addresses then.
    """
    port, own = ends.network.port(receiver.port or "", "to"), _addresses(ends, receiver, check.request)
    targets = _targets(ends, check, receiver)
    found = [
        *(to for to in targets if to.address not in own),
        *(outer for to in targets for outer in ends.internet.leading_to(port, to)),
    ]
    check = replace(check, backends=tuple(to.address for to in targets))
    return [
        replace(check, request=replace(check.request, to=to.address, destination_port=to.port))
        for to in dict.fromkeys(found)
    ]


def _targets(ends: Ends, check: Check, receiver: End) -> list[PublicEndpoint]:
    """Return where a receiver listens. For `deny`, a workload also counts with the addresses that it may take."""
    request = check.request
    is_port = check.expect == DENY and receiver.port and not receiver.service and not receiver.address
    shared = ends.internet.shared_addresses(ends.network.port(receiver.port or "", "to")) if is_port else []
    found = [
        PublicEndpoint(address, request.protocol, request.destination_port)
        for address in (*_addresses(ends, receiver, request), *shared)
    ]
    return [to for to in found if to.address not in shared or to.version == request.ip_version]


def _from_internet(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return a packet for each path from the internet."""
    check, ways = _ways_in(ends, check, receiver)
    gateway = check.request.gateway
    chosen = [way for way in ways if gateway in (None, way.gateway)]
    if ways and not chosen:
        raise NotFound(
            f"{gateway} is not the router port of an uplink that leads to {receiver.label}",
            option="gateway",
            object=gateway,
        )
    return [_arriving(ends, check, way) for way in chosen]


def _ways_in(ends: Ends, check: Check, receiver: End) -> tuple[Check, list[WayIn]]:
    """Return the check with its backends, and the paths from the internet.

    `allow` uses no address behind SNAT, but `deny` does not rely on other routers.
    """
    internet, targets = ends.internet, _targets(ends, check, receiver)
    if receiver.port and not receiver.service:
        check = replace(check, backends=tuple(to.address for to in targets))
        ways = [way for to in targets for way in internet.ways_to_port(ends.network.port(receiver.port, "to"), to)]
    else:
        ways = [way for to in targets for way in internet.ways_to_address(to, receiver.balancer)]
    return check, [way for way in dict.fromkeys(ways) if check.expect == DENY or not way.is_hidden]


def _addresses(ends: Ends, receiver: End, request: Request) -> list[str]:
    """Return the addresses of a receiver with the IP version of a packet."""
    if receiver.address:
        if not is_address(receiver.address):
            raise InvalidValue(f"{receiver.address!r} is not a valid IP address", option="to.addresses")
        return [str(ip_address(receiver.address))]
    if receiver.service:
        return [*dict.fromkeys(one.address for one in receiver.service if one.version == request.ip_version)]
    own = ends.network.addresses(ends.network.port(receiver.port or "", "to"))
    return [one.ip for one in own if one.ip and one.version == request.ip_version and not one.is_link_local]


def _arriving(ends: Ends, check: Check, way: WayIn) -> Check:
    """Return the packet as it arrives from the physical network."""
    request = replace(
        check.request, sender=way.localnet, to=way.to.address, destination_port=way.to.port, gateway=way.gateway
    )
    return replace(
        check,
        request=replace(
            request,
            source=request.source or ends.internet.address(way.to.version),
            source_mac=request.source_mac or STRANGER,
        ),
    )


def _no_way(ends: Ends, check: Check, receiver: End) -> Verdict:
    """Return why no path leads to a receiver from outside its network."""
    if receiver.port and ends.internet.may_have_other_uplinks(ends.network.port(receiver.port, "to")):
        return Verdict(
            UNKNOWN, reason="no uplink of this site leads to it, but one of another zone or of a hardware switch can"
        )
    versions = [version for version in ends.versions(receiver) if check.request.ip_version in (None, version)]
    if any(
        _ways_in(ends, replace(check, expect=DENY, request=replace(check.request, ip_version=version)), receiver)[1]
        for version in versions
    ):
        return Verdict(
            DROPPED,
            reason=(
                "its address is behind NAT, and no floating IP, "
                "forward or load balancer leads to it for this protocol and port"
            ),
        )
    return Verdict(
        DROPPED,
        reason=f"no uplink with an {' or '.join(f'IPv{version}' for version in sorted(versions))} address leads to it",
    )


def with_each_address(network: Network, check: Check) -> list[Check]:
    """Return a check, and for `deny` also one for each further address of its ports, with the same IP version."""
    request = check.request
    if check.expect != DENY or check.no_way:
        return [check]
    own = network.addresses(network.port(request.sender, "from"))
    try:
        first, version = destination_of(network, request, own)
    except (InvalidValue, NotFound):  # the first packet reports this
        return [check]
    target = [] if is_address(request.to or "") else network.addresses(network.port(request.to or "", "to"))
    sources = (
        []
        if request.source or request.source_mac
        else [address for address in own if address.version == version and not address.is_link_local][1:]
    )
    requests = [request, *(replace(request, source=address.ip, source_mac=address.mac) for address in sources)]
    further = [
        address.ip
        for address in target
        if address.version == version and address.ip != first and not address.is_link_local
    ]
    return [replace(check, request=replace(one, to=to)) for one in requests for to in (request.to, *further)]
