# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expand reachability expectations into single packets."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cache
from ipaddress import ip_address
from itertools import product
from typing import Any, NamedTuple, Optional

from ..._base.addresses import host
from ..._base.errors import InvalidValue, NotFound, TaskError
from ..._ovn.graph.names import LOAD_BALANCER, network_of
from ..._ovn.graph.ports import Address, Network, Row, is_address
from ..._ovn.values import InvalidPolicy, each_port
from ..trace.addressing import Request, destination_of
from ..trace.neighbors import STRANGER
from ..trace.packet import PORTED
from ..trace.verdict import DROPPED, NO_HOST, UNKNOWN, Verdict
from .ends import THE_INTERNET, End, Ends
from .internet import InboundPath, PublicEndpoint
from .peers import Links, missing_consent

ALLOW = "allow"
DENY = "deny"
ONLY = "only"
ANY = "any"  # the value of packets for expectations about all packets


class ServicePort(NamedTuple):
    """A protocol and its destination port, if it has ports."""

    protocol: str
    port: Optional[int] = None


# Returns services that are open between the senders and the receivers of an expectation.
FindOpen = Callable[[Row, list[End], list[End]], list[ServicePort]]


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
    :param no_path: the verdict and its reason, if no packet can be sent.
    :param has_found_port: the expectation names no port, so messages must.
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
    no_path: Optional[Verdict] = None
    to_internet: bool = False
    has_found_port: bool = False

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
        request = self.request
        to = self.connection.to
        if self.has_found_port:
            to += f" at {request.protocol} {self.connection.port}"
        if self.words and is_address(request.to or "") and request.to != self.words.to:
            if request.destination_port == self.words.port:
                return f"{to} ({request.to})"
            return f"{to} ({request.to} port {request.destination_port})"
        if request.ip_version == 6 and not is_address(self.connection.to):
            return f"{to} (IPv6)"
        return to

    def with_request(self, **changes: Any) -> Check:
        """Return the check with other values in its request."""
        return replace(self, request=replace(self.request, **changes))

    def sent_to(self, endpoint: PublicEndpoint) -> Check:
        """Return the check with another destination address and port."""
        return self.with_request(to=endpoint.address, destination_port=endpoint.port)


@contextmanager
def named(check: Check) -> Iterator[None]:
    """Put the name of the expectation before an error about its packet."""
    try:
        yield
    except TaskError as e:
        e.add_context(check.name)
        raise


def expand(ends: Ends, expectations: Mapping[int, Row], find_open: FindOpen) -> list[list[Check]]:
    """Return the packets for each connection of all expectations.

    `deny` must hold for all of them, and `allow` for one.

    :raises InvalidValue: an expectation has no packets, or contradicts itself.
    :raises NotFound: a name or an address does not exist.
    """
    connections: list[list[Check]] = []
    for number, entry in expectations.items():
        if entry.get("packets") == ANY:
            continue  # every_packet.py handles it
        try:
            of_expectation = list(_connections(ends, entry, number, find_open))
        except NotFound as e:
            if entry.get("name"):
                e.add_context(entry["name"])
            raise
        if not of_expectation:
            raise InvalidValue(
                "there is nothing to check, since from and to contain no two different ports with addresses of "
                "the same IP version",
                option=f"expectations[{number}]",
            )
        connections += of_expectation
    return connections


def _connections(ends: Ends, entry: Row, number: int, find_open: FindOpen) -> Iterator[list[Check]]:
    """Yield the packets for each sender, receiver, protocol and port of one expectation."""
    where = f"expectations[{number}]"
    senders = ends.of(entry["from"], f"{where}.from", entry.get("ip_version"), sending=True)
    receivers = ends.of(entry["to"], f"{where}.to", entry.get("ip_version"), sending=False)
    hosts = [receiver for receiver in receivers if not receiver.balancer]
    denies_all_services = entry["expect"] == DENY and not entry.get("protocol")
    open_services = cache(lambda: find_open(entry, senders, hosts))
    for sender, receiver in product(senders, receivers):
        if _is_same(sender, receiver):
            continue
        for service in _services(entry, receiver, where):
            request = Request(
                sender.port or "",
                receiver.address or receiver.port or receiver.name,
                service.protocol,
                destination_port=service.port,
                ip_version=entry.get("ip_version"),
                source=entry.get("source") or sender.address,
                source_mac=entry.get("source_mac"),
                gateway=entry.get("gateway"),
            )
            name = entry.get("name") or f"{where}: {entry['expect']}"
            check = Check(number, name, request, entry["expect"], _port_with_host(ends.network, receiver))
            packets = _packets(ends, check, sender, receiver)
            if not packets:
                continue
            if denies_all_services and not receiver.balancer:
                for protocol, port in open_services():
                    found = replace(check, has_found_port=True).with_request(protocol=protocol, destination_port=port)
                    packets += _packets(ends, found, sender, receiver)
            yield [packet for packet in packets if not packet.no_path] or packets[:1]


def _is_same(sender: End, receiver: End) -> bool:
    """Return whether a port would send to itself. It may send to its own floating IP."""
    if sender == receiver:
        return True
    return bool(sender.port) and sender.port == receiver.port and not receiver.service


def _port_with_host(network: Network, receiver: End) -> Optional[str]:
    """Return the port of a receiver, unless its packets arrive through another one."""
    if receiver.port and network.port(receiver.port, "to")["type"] not in NO_HOST:
        return receiver.port
    return None


def _packets(ends: Ends, check: Check, sender: End, receiver: End) -> list[Check]:
    """Return the packets of one connection."""
    with named(check):
        check.request.check()
        if sender.name or receiver.name:
            checks = _in_words(ends, check, sender, receiver)
        else:
            checks = _between_ports(ends.network, check)
    packets = []
    for each in checks:
        packets += with_each_address(ends.network, each)
    return packets


def _between_ports(network: Network, check: Check) -> list[Check]:
    """Return the packets between ends that have OVN's names. `deny` also gets one with IPv6 if both have both."""
    request = check.request
    if check.expect != DENY or request.ip_version or request.source or is_address(request.to or ""):
        return [check]
    for port in (network.port(request.sender, "from"), network.port(request.to or "", "to")):
        if not all(_routable(network.addresses(port), version) for version in (4, 6)):
            return [check]
    return [check, check.with_request(ip_version=6)]


def _services(entry: Row, receiver: End, where: str) -> list[ServicePort]:
    """Return the protocols and ports to test. Those of a load balancer are the default for it."""
    protocol = entry.get("protocol") or "icmp"
    ports = _ports(entry.get("destination_ports"), f"{where}.destination_ports")
    if ports:
        return [ServicePort(protocol, port) for port in ports]
    services = []
    for endpoint in receiver.service:
        if endpoint.port and protocol in PORTED:
            services.append(ServicePort(protocol, endpoint.port))
        elif endpoint.port:
            services.append(ServicePort(endpoint.protocol or protocol, endpoint.port))
    if services:
        return list(dict.fromkeys(services))
    if protocol in PORTED:
        raise InvalidValue(f"missing; {protocol} needs at least one", option=f"{where}.destination_ports")
    return [ServicePort(protocol)]


def _ports(given: Any, place: str) -> list[int]:
    try:
        return each_port(given, place, "test some of them, or prove all with packets: any", least=0)
    except InvalidPolicy as e:
        raise e.for_task() from None


def _in_words(ends: Ends, check: Check, sender: End, receiver: End) -> list[Check]:
    """Return the packets between ends that have the user's names.

    `deny` gets those of each IP version, and `allow` those of the first version that has some.
    """
    request = check.request
    check = replace(check, words=ConnectionNames(sender.label, receiver.label, request.destination_port))
    of_sender = {ip_address(request.source).version} if request.source else ends.versions(sender)
    common = sorted(of_sender & ends.versions(receiver))
    versions = [version for version in common if request.ip_version in (None, version)]
    if not versions:
        ends.leave_out(f"{sender.label} and {receiver.label} have no addresses of the same IP version")
        return []

    make = _from_internet if sender == THE_INTERNET else _from_port
    packets = []
    for version in versions:
        packets += make(ends, check.with_request(ip_version=version), receiver)
        if packets and check.expect != DENY:
            break
    return packets or [replace(check, no_path=_no_path(ends, check, receiver))]


def _from_port(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return the packets of a port."""
    request = check.request
    is_workload = receiver.name and not receiver.service and receiver.port in ends.names.of_ports
    if is_workload:
        sender_port = ends.network.port(request.sender, "from")
        receiver_port = ends.network.port(receiver.port or "", "to")
        if ends.internet.separates(sender_port, receiver_port):
            return _to_other_network(ends, check, receiver)
        if check.expect == DENY:
            return [check, *_indirect(ends, check, receiver)]

    if receiver == THE_INTERNET:
        return [replace(check, to_internet=True).with_request(to=ends.internet.address(request.ip_version or 4))]
    if receiver.port and not receiver.service:
        return [check]
    return [check.with_request(to=address) for address in _addresses(ends, receiver, request)]


def _to_other_network(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return the packets to a workload of another network. `allow` means the link to a peer if it leads there."""
    links = Links(ends.network, ends.network.port(check.request.sender, "from"))
    owner = ends.names.network_of_port(receiver.port or "")
    direct = [check] if _takes_link(ends, links, check, receiver) else []
    if check.expect == DENY:
        balanced = _balancers_of_peer(ends, links, owner)
        inside = []
        for packet in _indirect(ends, check, receiver):
            address = packet.request.to or ""
            if address in balanced or links.lead_to(address, owner):
                inside.append(packet)
        return [*direct, *inside, *_from_outside(ends, check, receiver)]
    if links.to(owner):
        return direct or _from_outside(ends, check, receiver)
    return _from_outside(ends, check, receiver) or direct


def _takes_link(ends: Ends, links: Links, check: Check, receiver: End) -> bool:
    """Return whether the packet to the own address of a workload enters a link to a peer."""
    owner = ends.names.network_of_port(receiver.port or "")
    return any(links.lead_to(address, owner) for address in _addresses(ends, receiver, check.request))


def _balancers_of_peer(ends: Ends, links: Links, peer: str) -> set[str]:
    """Return the addresses of a peer's load balancers that the switch of the sender may have."""
    link = links.to(peer)
    if link is None:
        return set()
    addresses: set[str] = set()
    for name in link.wanted:
        for row in ends.names.named(LOAD_BALANCER).get(name, ()):
            if network_of(row) == peer:
                addresses.update(map(host, row["vips"]))
    return addresses


def _from_outside(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return the packets to the public addresses of a workload, and those that reach its hidden ones from outside."""
    check, paths = _inbound_paths(ends, check, receiver)
    public = dict.fromkeys(path.to for path in paths if not path.is_hidden)
    from_outside = check.with_request(source=None, source_mac=None)
    hidden = [_arriving(ends, from_outside, path) for path in paths if path.is_hidden]
    return [check.sent_to(endpoint) for endpoint in public] + hidden


def _indirect(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return the packets that reach a workload by another address than its own.

    Rules see other addresses then.
    """
    port = ends.network.port(receiver.port or "", "to")
    direct = _addresses(ends, receiver, check.request)
    targets = _targets(ends, check, receiver)
    indirect = [target for target in targets if target.address not in direct]
    for target in targets:
        indirect += ends.internet.leading_to(port, target)
    check = replace(check, backends=tuple(target.address for target in targets))
    return [check.sent_to(endpoint) for endpoint in dict.fromkeys(indirect)]


def _targets(ends: Ends, check: Check, receiver: End) -> list[PublicEndpoint]:
    """Return where a receiver listens. For `deny`, a workload also counts with the addresses that it may take."""
    request = check.request
    shared = []
    if check.expect == DENY and receiver.port and not receiver.service and not receiver.address:
        shared = ends.internet.shared_addresses(ends.network.port(receiver.port, "to"))
    targets = []
    for address in (*_addresses(ends, receiver, request), *shared):
        target = PublicEndpoint(address, request.protocol, request.destination_port)
        if address not in shared or target.version == request.ip_version:
            targets.append(target)
    return targets


def _from_internet(ends: Ends, check: Check, receiver: End) -> list[Check]:
    """Return a packet for each path from the internet."""
    check, paths = _inbound_paths(ends, check, receiver)
    gateway = check.request.gateway
    chosen = [path for path in paths if gateway in (None, path.gateway)]
    if paths and not chosen:
        raise NotFound(
            f"{gateway} is not the router port of an uplink that leads to {receiver.label}",
            option="gateway",
            object=gateway,
        )
    return [_arriving(ends, check, path) for path in chosen]


def _inbound_paths(ends: Ends, check: Check, receiver: End) -> tuple[Check, list[InboundPath]]:
    """Return the check with its backends, and the paths from the internet.

    `allow` uses no address behind SNAT, but `deny` does not rely on other routers.
    """
    targets = _targets(ends, check, receiver)
    paths = []
    if receiver.port and not receiver.service:
        check = replace(check, backends=tuple(target.address for target in targets))
        for target in targets:
            paths += ends.internet.paths_to_port(ends.network.port(receiver.port, "to"), target)
    else:
        for target in targets:
            paths += ends.internet.paths_to_address(target, receiver.balancer)
    return check, [path for path in dict.fromkeys(paths) if check.expect == DENY or not path.is_hidden]


def _addresses(ends: Ends, receiver: End, request: Request) -> list[str]:
    """Return the addresses of a receiver with the IP version of a packet."""
    if receiver.address:
        if not is_address(receiver.address):
            raise InvalidValue(f"{receiver.address!r} is not a valid IP address", option="to.addresses")
        return [str(ip_address(receiver.address))]
    if receiver.service:
        vips = [endpoint.address for endpoint in receiver.service if endpoint.version == request.ip_version]
        return list(dict.fromkeys(vips))
    of_port = ends.network.addresses(ends.network.port(receiver.port or "", "to"))
    return [address.ip for address in _routable(of_port, request.ip_version) if address.ip]


def _routable(addresses: list[Address], version: Optional[int]) -> list[Address]:
    """Return the addresses of one IP version, without link-local ones."""
    return [address for address in addresses if address.version == version and not address.is_link_local]


def _arriving(ends: Ends, check: Check, path: InboundPath) -> Check:
    """Return the packet as it arrives from the physical network."""
    return check.sent_to(path.to).with_request(
        sender=path.localnet,
        gateway=path.gateway,
        source=check.request.source or ends.internet.address(path.to.version),
        source_mac=check.request.source_mac or STRANGER,
    )


def _no_path(ends: Ends, check: Check, receiver: End) -> Verdict:
    """Return why no path leads to a receiver from outside its network."""
    if receiver.port and ends.internet.may_have_other_uplinks(ends.network.port(receiver.port, "to")):
        return Verdict(
            UNKNOWN, reason="no uplink of this site leads to it, but one of another zone or of a hardware switch can"
        )
    networks = [ends.names.network_of_port(port or "") for port in (check.request.sender, receiver.port)]
    between_peers = missing_consent(ends.network, *networks)
    if between_peers:
        return Verdict(DROPPED, reason=between_peers)
    versions = [version for version in ends.versions(receiver) if check.request.ip_version in (None, version)]
    for version in versions:
        _check, paths = _inbound_paths(ends, replace(check.with_request(ip_version=version), expect=DENY), receiver)
        if paths:
            reason = (
                "its address is behind NAT, and no floating IP, "
                "forward or load balancer leads to it for this protocol and port"
            )
            return Verdict(DROPPED, reason=reason)
    if receiver.address and ends.internet.has_physical_networks and not ends.network.with_address(receiver.address):
        return Verdict(UNKNOWN, reason="no port or router has this address, but a host in a physical network can")
    families = " or ".join(f"IPv{version}" for version in sorted(versions))
    return Verdict(DROPPED, reason=f"no uplink with an {families} address leads to it")


def with_each_address(network: Network, check: Check) -> list[Check]:
    """Return a check, and for `deny` also one for each further address of its ports, with the same IP version."""
    request = check.request
    if check.expect != DENY or check.no_path:
        return [check]
    sender_addresses = network.addresses(network.port(request.sender, "from"))
    try:
        first, version = destination_of(network, request, sender_addresses)
    except (InvalidValue, NotFound):  # the first packet reports this
        return [check]

    destinations = [request.to]
    if not is_address(request.to or ""):
        receiver_addresses = network.addresses(network.port(request.to or "", "to"))
        destinations += [address.ip for address in _routable(receiver_addresses, version) if address.ip != first]
    from_each_source = [check]
    if not request.source and not request.source_mac:
        for address in _routable(sender_addresses, version)[1:]:  # the check itself uses the first one
            from_each_source.append(check.with_request(source=address.ip, source_mac=address.mac))
    return [each.with_request(to=to) for each, to in product(from_each_source, destinations)]
