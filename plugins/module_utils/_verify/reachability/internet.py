# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internet as a sender or receiver: an address for it, and the paths on which it can reach a workload."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from itertools import chain, islice, product
from typing import NamedTuple, Optional, Union

from ..._base.addresses import Ip, host, is_address, parse_entry, split_endpoint
from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Select
from ..._ovn.graph.dhcp import ON_LINK
from ..._ovn.graph.ports import Address, Network, Row
from ..._ovn.graph.routers import Router, Routers, localnet, reachable
from ..._ovn.graph.walk import walk
from ..._ovn.southbound.read import native_rows

IpNetwork = Union[IPv4Network, IPv6Network]
# Reserved for documentation and tests.
_FAR = {
    4: ("203.0.113.254", "198.51.100.254", "192.0.2.254", "198.19.255.254"),
    6: ("2001:db8:ffff:ffff::fffe", "3fff:fff:ffff:ffff::fffe"),
}
_NEAR_FAR = re.compile(
    r"(?<![\w.:])(?:(?:203\.0|198\.(?:51|1[89])|192\.0)\.[\d.]+|(?:2001:0?db8|3fff):[\da-f:]+)(?:/\d+)?", re.IGNORECASE
)
_USED = (("DHCP_Options", "cidr"), ("NAT", "external_ip"), ("Load_Balancer", "vips"))
_RULES = (
    ("ACL", "match"),
    ("Address_Set", "addresses"),
    ("Logical_Router_Policy", "match"),
)
_ROUTES = (("Logical_Router_Static_Route", "ip_prefix"),)
_UNSEEN = ("remote", "vtep", "l2gateway")  # types of ports behind which there can be an uplink that OVN does not know


class PublicEndpoint(NamedTuple):
    """An address, with the protocol and port if only these are meant."""

    address: str
    protocol: Optional[str] = None
    port: Optional[int] = None

    @property
    def version(self) -> int:
        """The IP version."""
        return ip_address(self.address).version


def endpoints(text: str, protocol: Optional[str]) -> list[PublicEndpoint]:
    """Return the virtual IP or the backends of a load balancer, without templates."""
    parsed = []
    for entry in text.split(","):
        ip, port = split_endpoint(entry.strip())
        if not is_address(ip):
            continue
        if port.isdecimal():
            parsed.append(PublicEndpoint(str(ip_address(ip)), protocol or "tcp", int(port)))
        else:
            parsed.append(PublicEndpoint(str(ip_address(ip))))
    return parsed


class _Translation(NamedTuple):
    """What a DNAT rule or a load balancer translates, and into what."""

    outer: PublicEndpoint
    inner: PublicEndpoint


class InboundPath(NamedTuple):
    """A path from the internet.

    :param gateway: the router port of the uplink; `None` if the receiver is in the physical network itself.
    :param is_hidden: whether the address is behind SNAT or in a peer, so that only a neighbor of the router with a
        route of its own can use it.
    """

    localnet: str
    gateway: Optional[str]
    to: PublicEndpoint
    is_hidden: bool = False


class Internet:
    """What is outside all networks of a site.

    :param candidates: the addresses that can stand for it, by IP version. They are in the networks of `_FAR`.
    """

    def __init__(self, network: Network, candidates: Optional[Mapping[int, Sequence[str]]] = None) -> None:
        self._candidates = candidates or _FAR
        self._network = network
        self._addresses: dict[int, str] = {}
        self._connected: dict[str, set[str]] = {}
        self._in_front: dict[str, list[Router]] = {}
        self._translations: dict[str, dict[str, list[_Translation]]] = {}

    def address(self, version: int) -> str:
        """Return an address in no network of the site, and if possible one that no route and no rule names."""
        if version not in self._addresses:
            of_ports = []
            for row in self._network.load():
                of_ports += [str(address.network or address.ip) for address in self._network.addresses(row)]
            used = _networks([*of_ports, *self._texts(_USED)])
            routed = _networks(self._texts(_ROUTES))
            in_rules = _networks(self._texts(_RULES))
            free = [ip for ip in self._candidates[version] if not _contains(used, ip)]
            if not free:
                raise InvalidValue(
                    f"the site uses all IPv{version} networks for documentation",
                    option="internet",
                    remedy="name a host with addresses or source instead",
                )
            self._addresses[version] = min(free, key=lambda ip: (_contains(routed, ip), _contains(in_rules, ip)))
        return self._addresses[version]

    def localnets(self, ports: Iterable[str]) -> set[str]:
        """Return the ports to the physical networks through which some ports reach the internet."""
        names: set[str] = set()
        for switch in {self._network.port(name, "to")["datapath"] for name in ports}:
            for router in self._routers.in_front_of(switch, with_peers=True):
                names.update(uplink.localnet for uplink in router.uplinks)
            of_switch = self._own_localnet(switch)
            if of_switch:
                names.add(of_switch)
        return names

    def separates(self, sender: Row, receiver: Row) -> bool:
        """Return whether no router of OVN connects two ports, except through a physical network or between peers."""
        return receiver["datapath"] not in self._inside(sender["datapath"])

    def may_have_other_uplinks(self, port: Row) -> bool:
        """Return whether a port is connected to another zone or a hardware switch."""
        for datapath in self._inside(port["datapath"]):
            if any(row["type"] in _UNSEEN for row in self._network.members(datapath)):
                return True
        return False

    def paths_to_port(self, port: Row, target: PublicEndpoint) -> list[InboundPath]:
        """Return the paths to an address of a port: those through NAT rules and load balancers, then direct ones."""
        paths = []
        for endpoint in (*self.leading_to(port, target), target):
            paths += _through(self._routers_of(port["datapath"]), endpoint)
        of_switch = self._own_localnet(port["datapath"])
        if of_switch:
            paths.append(InboundPath(of_switch, None, target))
        return paths + self._through_peers(port["datapath"], target)

    def _through_peers(self, switch: str, target: PublicEndpoint) -> list[InboundPath]:
        """Return the paths through the uplinks of the peers that have a route to an address."""
        peer_ports = self._network.peer_ports
        routers = []
        for router in self._routers_of(switch):
            for row in self._network.peers(router.datapath):
                side = peer_ports.get(row["logical_port"])
                if side and side.leads_to(target.address):
                    routers.append(self._routers[row["datapath"]])
        routers = [router for router in routers if not _subnets_around([router], {target.address})]
        return [path._replace(is_hidden=True) for path in _through(routers, target)]

    def leading_to(self, port: Row, target: PublicEndpoint) -> list[PublicEndpoint]:
        """Return what NAT rules and load balancers translate into an address of a port."""
        routers = self._routers_of(port["datapath"])

        def outer_endpoints(inner: PublicEndpoint) -> list[PublicEndpoint]:
            outer: list[PublicEndpoint] = []
            for router in routers:
                outer += self._before(router, inner, target)
            return outer

        _target, *leading = walk([target], outer_endpoints)
        return leading

    def shared_addresses(self, port: Row) -> list[str]:
        """Return the further addresses that a workload may take, as for VRRP.

        These are the addresses of its port security, one of each range there, and translated ones that no port has.
        """
        listed = {address.ip for address in self._network.addresses(port) if address.ip}
        permitted = self._permitted(port)
        routers = self._routers_of(port["datapath"])
        if not permitted and "unknown" in port["mac"]:
            subnets = _subnets_around(routers, listed)
        else:
            subnets = _parsed(ip.interface for ip in permitted if ip.is_subnet)

        shared = [ip.address for ip in permitted if not ip.is_subnet]
        if subnets:
            shared += self._translated_without_port(routers, subnets)
        if permitted:
            shared += self._unused_addresses(subnets, _subnets_around(routers, listed), routers)
        return [ip for ip in dict.fromkeys(shared) if ip not in listed]

    def _unused_addresses(
        self, ranges: list[IpNetwork], subnets: list[IpNetwork], routers: list[Router]
    ) -> Iterator[str]:
        """Yield an address that nothing else has, for each range in the port's subnets."""
        gateways = {address.ip for router in routers for address in _router_addresses(router)}
        for permitted, subnet in product(ranges, subnets):
            if permitted.overlaps(subnet):
                common = max(permitted, subnet, key=lambda network: network.prefixlen)
                free = (ip for ip in map(str, common.hosts()) if ip not in gateways and not self._is_used(ip, routers))
                yield from islice(free, 1)

    def _is_used(self, ip: str, routers: list[Router]) -> bool:
        return bool(self._network.with_address(ip)) or any(router.serves(ip) for router in routers)

    def _translated_without_port(self, routers: list[Router], subnets: list[IpNetwork]) -> Iterator[str]:
        """Yield the addresses in some subnets to which routers translate, and which no port has."""
        for router in routers:
            for ip in self._translations_of(router):
                if _contains(subnets, ip) and not self._network.with_address(ip):
                    yield ip

    def paths_to_address(self, to: PublicEndpoint, balancer: Optional[str] = None) -> list[InboundPath]:
        """Return the paths to an address, or to that of the load balancer with a uuid."""
        if balancer:
            return _through([router for router in self._routers if _has_balancer(router, balancer)], to)
        paths = _through(self.routers_with(to.address), to)
        if paths:
            return paths
        owners = self.possible_owners(to.address)
        for port in owners:
            paths += [path for path in self.paths_to_port(port, to) if path.to == to]
        if paths and any(to.address in self._named_addresses(port) for port in owners):
            return paths
        return paths + _through(self._routers, to)

    def routers_with(self, address: str) -> list[Router]:
        """Return the routers that have an address on a port, in a NAT rule or in a load balancer."""
        return [router for router in self._routers if _answers_for(router, address)]

    def possible_owners(self, address: str) -> list[Row]:
        """Return the ports that list an address, and then those whose workloads may take it, as for VRRP."""
        owners = self._network.with_address(address)
        listing_switches = {port["datapath"] for port in owners}
        for port in self._network.load():
            if port["type"] == "" and port["datapath"] not in listing_switches and self._may_take(port, address):
                owners.append(port)
        return owners

    def _permitted(self, port: Row) -> list[Ip]:
        """Return the addresses and subnets in a port's port security."""
        rules = map(parse_entry, self._network.port_security.get(port["logical_port"], ()))
        return [ip for rule in rules for ip in rule.ips]

    def _named_addresses(self, port: Row) -> set[Optional[str]]:
        """Return the addresses of a port, and the single addresses in its port security."""
        addresses = {address.ip for address in self._network.addresses(port)}
        return addresses | {ip.address for ip in self._permitted(port) if not ip.is_subnet}

    def _may_take(self, port: Row, address: str) -> bool:
        """Return whether port security permits an address. A range counts only within the port's subnets."""
        if address in self._named_addresses(port):
            return True
        permitted = self._permitted(port)
        is_unrestricted = not permitted and "unknown" in port["mac"]
        ranges = _parsed(ip.interface for ip in permitted if ip.is_subnet)
        if not is_unrestricted and not _contains(ranges, address):
            return False
        subnets = self._subnets_of(port, ip_address(address).version)
        return _contains(subnets, address) if subnets else port["datapath"] in self._routers.outside

    def _subnets_of(self, port: Row, version: int) -> list[IpNetwork]:
        """Return the subnets of a port, as far as its routers and DHCP options show them."""
        routes = self._network.routes.get(port["logical_port"], {})
        subnets = [subnet for subnet, hop in routes.items() if hop == ON_LINK]
        for _router_port, addresses in self._network.routers(port["datapath"]):
            subnets += [str(address.network) for address in addresses if not address.is_link_local]
        return [subnet for subnet in _parsed(subnets) if subnet.version == version]

    @property
    def has_physical_networks(self) -> bool:
        """Whether hosts outside OVN can send to a switch without passing a router of OVN."""
        return bool(self._routers.outside)

    @cached_property
    def _routers(self) -> Routers:
        return Routers(self._network)

    def _inside(self, switch: str) -> set[str]:
        if switch not in self._connected:
            self._connected[switch] = {
                *reachable(self._network, [switch], stop_at=self._routers.outside, into_peers=False)
            }
        return self._connected[switch]

    def _routers_of(self, switch: str) -> list[Router]:
        if switch not in self._in_front:
            self._in_front[switch] = self._routers.in_front_of(switch)
        return self._in_front[switch]

    def _own_localnet(self, switch: str) -> Optional[str]:
        row = localnet(self._network, switch) if switch in self._routers.outside else None
        return row["logical_port"] if row else None

    def _before(self, router: Router, inner: PublicEndpoint, asked: PublicEndpoint) -> Iterator[PublicEndpoint]:
        """Return what a router translates into an endpoint.

        The port that was `asked` for can also be the outer one, such as 2222 of a forward to 22.
        """
        for outer, backend in self._translations_of(router).get(inner.address, ()):
            if outer.port is None:
                yield inner._replace(address=outer.address)
            elif outer.protocol == inner.protocol:
                leads_to_port = (backend.port or outer.port) == inner.port
                has_asked_port = inner == asked and outer.port == asked.port
                if leads_to_port or has_asked_port:
                    yield outer

    def _translations_of(self, router: Router) -> dict[str, list[_Translation]]:
        if router.datapath not in self._translations:
            self._translations[router.datapath] = _translations(router)
        return self._translations[router.datapath]

    def _texts(self, columns: Iterable[tuple[str, str]]) -> list[str]:
        northbound = self._network.northbound
        if not northbound:
            return []
        selects = [Select(table, (), (column,)) for table, column in columns]
        texts = []
        for row in chain.from_iterable(native_rows(northbound, *selects)):
            for value in row.values():
                texts.append(value if isinstance(value, str) else " ".join(map(host, value)))
        return texts


def _router_addresses(router: Router) -> Iterator[Address]:
    return chain.from_iterable(router.ports.values())


def _has_balancer(router: Router, uuid: str) -> bool:
    return any(row["_uuid"] == uuid for row in router.balancers)


def _answers_for(router: Router, ip: str) -> bool:
    """Return whether an address is that of a router's port, NAT rule or load balancer."""
    return router.serves(ip) or any(address.ip == ip for address in _router_addresses(router))


def _subnets_around(routers: Iterable[Router], ips: set[str]) -> list[IpNetwork]:
    """Return the subnets of router ports that contain one of the addresses."""
    subnets = []
    for router in routers:
        for address in _router_addresses(router):
            if any(address.is_neighbor(ip) for ip in ips):
                subnets.append(str(address.network))
    return _parsed(subnets)


def _translations(router: Router) -> dict[str, list[_Translation]]:
    """Return the translation of each DNAT rule and load balancer backend, by inner address."""
    by_address = defaultdict[str, list[_Translation]](list)

    def add(outer: str, inner: str, protocol: Optional[str]) -> None:
        for backend in endpoints(inner, protocol):
            by_address[backend.address] += [_Translation(public, backend) for public in endpoints(outer, protocol)]

    for row in router.nat:
        if row["type"] != "snat":
            add(row["external_ip"], row["logical_ip"], None)
    for row in router.balancers:
        for vip, backends in row["vips"].items():
            add(vip, backends, row["protocol"])
    return by_address


def _through(routers: Iterable[Router], to: PublicEndpoint) -> list[InboundPath]:
    """Return the paths to an endpoint through the uplinks of some routers."""
    paths = []
    for router in routers:
        for uplink in router.uplinks:
            if to.version in uplink.versions:
                is_hidden = not uplink.leads_to(to.address) and _is_translated(router, to.address)
                paths.append(InboundPath(uplink.localnet, uplink.port, to, is_hidden))
    return paths


def _is_translated(router: Router, address: str) -> bool:
    """Return whether a router replaces an address when it sends packets to the internet."""
    sources = _parsed(row["logical_ip"] for row in router.nat if row["type"] == "snat" and not row["allowed_ext_ips"])
    return _contains(sources, address) and not any(row["external_ip"] == address for row in router.nat)


def _networks(texts: Iterable[str]) -> list[IpNetwork]:
    """Return the networks in some texts that can contain an address of `_FAR`."""
    return _parsed({word for text in texts for word in _NEAR_FAR.findall(text)})


def _parsed(words: Iterable[str]) -> list[IpNetwork]:
    networks = []
    for word in words:
        with suppress(ValueError):  # OVN ignores it as well
            networks.append(ip_network(word, strict=False))
    return networks


def _contains(networks: Iterable[IpNetwork], address: str) -> bool:
    parsed = ip_address(address)
    return any(parsed in network for network in networks)
