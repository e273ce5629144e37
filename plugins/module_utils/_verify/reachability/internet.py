# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internet as a sender or receiver: an address for it, and the paths on which it can reach a workload."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from typing import NamedTuple, Optional, Union

from ..._base.addresses import host, is_address, parse_entry, split_endpoint
from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Select
from ..._ovn.graph.ports import SECURED, Network, Row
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
    ("Logical_Router_Static_Route", "ip_prefix"),
)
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
    parts = [split_endpoint(one.strip()) for one in text.split(",")]
    return [
        PublicEndpoint(str(ip_address(ip)), *((protocol or "tcp", int(port)) if port.isdecimal() else ()))
        for ip, port in parts
        if is_address(ip)
    ]


class WayIn(NamedTuple):
    """A path from the internet.

    :param gateway: the router port of the uplink; `None` if the receiver is in the physical network itself.
    :param is_hidden: whether the address is behind SNAT, so that only a neighbor of the router with a route of its own
        can use it.
    """

    localnet: str
    gateway: Optional[str]
    to: PublicEndpoint
    is_hidden: bool = False


class Internet:
    """What is outside all networks of a site."""

    def __init__(self, network: Network) -> None:
        self._network = network
        self._addresses: dict[int, str] = {}
        self._connected: dict[str, set[str]] = {}
        self._in_front: dict[str, list[Router]] = {}
        self._translations: dict[str, dict[str, list[tuple[PublicEndpoint, PublicEndpoint]]]] = {}

    def address(self, version: int) -> str:
        """Return an address in no network of the site, and if possible one that no rule names."""
        if version not in self._addresses:
            own = [f"{one.network or one.ip}" for row in self._network.load() for one in self._network.addresses(row)]
            used, in_rules = _networks([*own, *self._texts(_USED)]), _networks(self._texts(_RULES))
            free = [ip for ip in _FAR[version] if not _contains(used, ip)]
            if not free:
                raise InvalidValue(
                    f"the site uses all IPv{version} networks for documentation",
                    option="internet",
                    remedy="name a host with addresses or source instead",
                )
            self._addresses[version] = min(free, key=lambda ip: _contains(in_rules, ip))
        return self._addresses[version]

    def localnets(self, ports: Iterable[str]) -> set[str]:
        """Return the ports to the physical networks through which some ports reach the internet."""
        switches = {self._network.port(name, "to")["datapath"] for name in ports}
        found = {
            uplink.localnet for switch in switches for router in self._routers_of(switch) for uplink in router.uplinks
        }
        return found | {name for switch in switches if (name := self._own_localnet(switch))}

    def separates(self, sender: Row, receiver: Row) -> bool:
        """Return whether no router of OVN connects two ports, except through a physical network."""
        return receiver["datapath"] not in self._inside(sender["datapath"])

    def may_have_other_uplinks(self, port: Row) -> bool:
        """Return whether a port is connected to another zone or a hardware switch."""
        return any(
            row["type"] in _UNSEEN
            for datapath in self._inside(port["datapath"])
            for row in self._network.members(datapath)
        )

    def ways_to_port(self, port: Row, own: PublicEndpoint) -> list[WayIn]:
        """Return the paths to an address of a port: through NAT rules and load balancers first, and then without a
        translation.
        """
        ways = [
            way for to in (*self.leading_to(port, own), own) for way in _through(self._routers_of(port["datapath"]), to)
        ]
        return ways + [WayIn(name, None, own) for name in filter(None, [self._own_localnet(port["datapath"])])]

    def leading_to(self, port: Row, own: PublicEndpoint) -> list[PublicEndpoint]:
        """Return what NAT rules and load balancers translate into an address of a port."""
        routers = self._routers_of(port["datapath"])
        return [
            *walk([own], lambda inner: [outer for router in routers for outer in self._before(router, inner, own)])
        ][1:]

    def shared_addresses(self, port: Row) -> list[str]:
        """Return the further addresses that a workload may take, as for VRRP: those of its port security, and
        translated ones that no port has.
        """
        own = {one.ip for one in self._network.addresses(port)}
        permitted = [ip for entry in self._security.get(port["logical_port"], ()) for ip in parse_entry(entry).ips]
        subnets = _parsed(ip.interface for ip in permitted if ip.is_subnet)
        routers = self._routers_of(port["datapath"])
        if not permitted and "unknown" in port["mac"]:
            links = (one for router in routers for some in router.ports.values() for one in some)
            subnets = _parsed(str(one.network) for one in links if any(one.is_neighbor(ip) for ip in own if ip))
        translated = [
            ip for router in routers if subnets for ip in self._translations_of(router) if _contains(subnets, ip)
        ]
        found = [
            *(ip.address for ip in permitted if not ip.is_subnet),
            *(ip for ip in translated if not self._network.with_address(ip)),
        ]
        return [ip for ip in dict.fromkeys(found) if ip not in own]

    @cached_property
    def _security(self) -> dict[str, list[str]]:
        rows = native_rows(self._network.northbound, SECURED)[0] if self._network.northbound else []
        return {row["name"]: row["port_security"] for row in rows}

    def ways_to_address(self, to: PublicEndpoint, balancer: Optional[str] = None) -> list[WayIn]:
        """Return the paths to an address, or to that of the load balancer with a uuid."""
        if balancer:
            return _through(
                [router for router in self._routers if any(row["_uuid"] == balancer for row in router.balancers)], to
            )
        own = [
            router
            for router in self._routers
            if router.serves(to.address) or any(one.ip == to.address for some in router.ports.values() for one in some)
        ]
        ways = _through(own, to) or [
            way for row in self._network.with_address(to.address) for way in self.ways_to_port(row, to) if way.to == to
        ]
        return ways or _through(self._routers, to)

    @cached_property
    def _routers(self) -> Routers:
        return Routers(self._network)

    def _inside(self, switch: str) -> set[str]:
        if switch not in self._connected:
            self._connected[switch] = {*reachable(self._network, [switch], stop_at=self._routers.outside)}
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
            elif outer.protocol == inner.protocol and (
                (backend.port or outer.port) == inner.port or (inner == asked and outer.port == asked.port)
            ):
                yield outer

    def _translations_of(self, router: Router) -> dict[str, list[tuple[PublicEndpoint, PublicEndpoint]]]:
        if router.datapath not in self._translations:
            self._translations[router.datapath] = _translations(router)
        return self._translations[router.datapath]

    def _texts(self, columns: Iterable[tuple[str, str]]) -> list[str]:
        northbound = self._network.northbound
        tables = (
            native_rows(northbound, *(Select(table, (), (column,)) for table, column in columns)) if northbound else []
        )
        values = [value for rows in tables for row in rows for value in row.values()]
        return [" ".join(map(host, value)) if not isinstance(value, str) else value for value in values]


def _translations(router: Router) -> dict[str, list[tuple[PublicEndpoint, PublicEndpoint]]]:
    """Return the outer and inner endpoint of each DNAT rule and load balancer backend, by inner address."""
    pairs = [(row["external_ip"], row["logical_ip"], None) for row in router.nat if row["type"] != "snat"]
    pairs += [(vip, backends, row["protocol"]) for row in router.balancers for vip, backends in row["vips"].items()]
    found = defaultdict[str, list[tuple[PublicEndpoint, PublicEndpoint]]](list)
    for outer, inner, protocol in pairs:
        for backend in endpoints(inner, protocol):
            found[backend.address] += [(one, backend) for one in endpoints(outer, protocol)]
    return found


def _through(routers: Iterable[Router], to: PublicEndpoint) -> list[WayIn]:
    """Return the paths to an endpoint through the uplinks of some routers."""
    return [
        WayIn(uplink.localnet, uplink.port, to, not uplink.leads_to(to.address) and _is_translated(router, to.address))
        for router in routers
        for uplink in router.uplinks
        if to.version in uplink.versions
    ]


def _is_translated(router: Router, address: str) -> bool:
    """Return whether a router replaces an address when it sends packets to the internet."""
    sources = _parsed(row["logical_ip"] for row in router.nat if row["type"] == "snat" and not row["allowed_ext_ips"])
    return _contains(sources, address) and not any(row["external_ip"] == address for row in router.nat)


def _networks(texts: Iterable[str]) -> list[IpNetwork]:
    """Return the networks in some texts that can contain an address of `_FAR`."""
    return _parsed({word for text in texts for word in _NEAR_FAR.findall(text)})


def _parsed(words: Iterable[str]) -> list[IpNetwork]:
    found = []
    for word in words:
        with suppress(ValueError):  # OVN ignores it as well
            found.append(ip_network(word, strict=False))
    return found


def _contains(networks: Iterable[IpNetwork], address: str) -> bool:
    parsed = ip_address(address)
    return any(parsed in network for network in networks)
