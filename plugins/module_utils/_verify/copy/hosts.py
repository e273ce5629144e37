# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Put a host at each port of a twin, with the addresses that OVN expects there, and hosts and routers into its physical
networks.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from itertools import chain, count, islice
from typing import Any, Optional, Union

from ..._base.addresses import host, link_local
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.dhcp import ON_LINK
from ..._ovn.graph.ports import Address, Network, is_address
from ..._ovn.graph.routers import is_gateway
from ..._ovn.southbound.read import native_rows
from .ip_stack import Host, PhysicalRouter
from .placement import Layout

Row = dict[str, Any]
IpNetwork = Union[IPv4Network, IPv6Network]
_HOPS = (
    Select("Logical_Router_Static_Route", (), ("nexthop", "output_port")),
    Select("Logical_Router_Policy", (), ("nexthop", "nexthops")),
)
_NAT = Select("NAT", (), ("external_ip",))
_NEIGHBORS = Select("Static_MAC_Binding", (), ("ip", "mac"))
_BALANCERS = Select("Load_Balancer", (), ("vips",))
_TEMPLATES = Select("Chassis_Template_Var", (), ("variables",))


@dataclass(frozen=True)
class ExternalHost:
    """A host that OVN does not know.

    :param port: the port behind which it is; `None` if its address tells that.
    """

    address: str
    mac: Optional[str] = None
    port: Optional[str] = None


def next_hops(northbound: Client, network: Network) -> dict[str, set[str]]:
    """Return the addresses to which routers and hosts send packets, each with the router ports that routes name for
    it.
    """
    routes, policies = native_rows(northbound, *_HOPS)
    hops = [(row["nexthop"], row["output_port"]) for row in routes]
    hops += [(hop, None) for row in policies for hop in (row["nexthop"], *row["nexthops"])]
    hops += [(hop, None) for given in network.routes.values() for hop in given.values() if hop != ON_LINK]
    found = defaultdict[str, set[str]](set)
    for hop, port in hops:
        if hop and is_address(hop):
            found[str(ip_address(hop))] |= {port} if port else set()
    return dict(found)


def virtual_addresses(northbound: Client) -> set[str]:
    """Return the addresses of NAT rules and load balancers."""
    nats, balancers = native_rows(northbound, _NAT, _BALANCERS)
    found = {row["external_ip"] for row in nats} | {host(vip) for row in balancers for vip in row["vips"]}
    if any(address.startswith("^") for address in found):
        (templates,) = native_rows(northbound, _TEMPLATES)
        found |= {host(value) for row in templates for name, value in row["variables"].items() if f"^{name}" in found}
    return {str(ip_address(address)) for address in found if is_address(address)}


class Population:
    """The hosts of a twin.

    :param gateway: the router port that workloads use if their switch has several: its name or one of its addresses.
    """

    def __init__(
        self,
        northbound: Client,
        network: Network,
        layout: Layout,
        strangers: Iterable[ExternalHost],
        gateway: Optional[str] = None,
    ) -> None:
        (neighbors,) = native_rows(northbound, _NEIGHBORS)
        self._neighbors = {row["ip"]: row["mac"] for row in neighbors}
        self._network, self._layout, self._gateway = network, layout, gateway
        self._ports = {row["logical_port"]: row for row in network.load()}
        addresses = [address for row in self._ports.values() for address in network.addresses(row)]
        self._networks = {address.network.cidr for address in addresses if address.network is not None}
        self._own = {address.ip for address in addresses if address.ip}
        self._own |= virtual_addresses(northbound)
        self._strangers = [
            stranger for stranger in dict.fromkeys(strangers) if stranger.port or stranger.address not in self._own
        ]
        self._hops = next_hops(northbound, network)
        self._macs = (f"0e:01:00:00:{number >> 8:02x}:{number & 255:02x}" for number in count(1))
        self._virtual: dict[str, list[str]] = defaultdict(list)  # the addresses of virtual ports, by their parents
        for name, parent in layout.others.items():
            if self._ports[name]["type"] == "virtual":
                self._virtual[parent].append(self._ports[name]["options"]["virtual-ip"])

    def hosts(self) -> dict[str, list[Host]]:
        """Return the hosts at each port."""
        plugged = {name for chassis in self._layout.chassis for name in chassis.ports}
        workloads = {
            **dict.fromkeys(plugged, None),
            **{name: vlan for name, (dummy, vlan) in self._layout.parents.items()},
        }
        found = {name: self._workload(name, vlan) for name, vlan in workloads.items()}
        for name, (dummy, vlan) in self._layout.networks.items():
            found[name] = (
                self._workload(name, vlan) if self._ports[name]["type"] == "external" else self._physical(name, vlan)
            )
        for one in chain.from_iterable(found.values()):
            one.closed = self._layout.closed
        return found

    def _workload(self, name: str, vlan: Optional[int]) -> list[Host]:
        """Return the hosts at the port of a workload: one for each MAC address."""
        row, routers = self._ports[name], self._routers(name)
        addresses = defaultdict[str, list[str]](list)
        for address in self._network.addresses(row):
            addresses[address.mac] += [address.ip] if address.ip else []
        for stranger in self._strangers:
            if stranger.port == name:
                addresses[stranger.mac or next(iter(addresses), None) or next(self._macs)].append(stranger.address)
        for mac in list(addresses)[:1]:
            addresses[mac] += self._virtual[name]
        found, routes = list[Host](), self._network.routes.get(name, {})
        if any(is_gateway(self._gateway, *router) for router in self._network.routers(row["datapath"])):
            routes = {network: hop for network, hop in routes.items() if network != "0.0.0.0/0"}
        for mac, ips in addresses.items():
            interfaces, gateways = [_interface(ip, routers, bool(routes)) for ip in ips], _gateways(ips, routers)
            forwards = not self._hops.keys().isdisjoint(ips) or link_local(mac) in self._hops
            found.append(
                PhysicalRouter(mac, interfaces, gateways, vlan, routes, self._is_inside)
                if forwards
                else Host(mac, interfaces, gateways, vlan, routes)
            )
        return found

    def _routers(self, name: str) -> list[Address]:
        """Return the addresses of the routers that the hosts at a port can use."""
        found = self._network.routers(self._ports[name]["datapath"])
        chosen = [(row, own) for row, own in found if is_gateway(self._gateway, row, own)]
        usable = [address for dummy, own in chosen or found for address in own]
        usable = usable or [
            address for own in self._network.disabled_routers(self._ports[name]["datapath"]).values() for address in own
        ]
        return [address for address in usable if address.network is not None]

    def _physical(self, name: str, vlan: Optional[int]) -> list[Host]:
        """Return the hosts of a physical network, and its routers, which lead to all other networks."""
        names = [name, *(other for other, its in self._layout.others.items() if its == name)]
        switches = {self._ports[one]["datapath"] for one in names}
        placed = {
            stranger.address
            for stranger in self._strangers
            if stranger.port and self._ports.get(stranger.port, {}).get("datapath") in switches
        }
        here = [
            stranger
            for stranger in self._strangers
            if stranger.port in names or not (stranger.port or stranger.address in placed)
        ]
        routers = [address for one in names for address in self._routers(one)]
        networks = {ip_network(str(router.network.cidr)): [str(router.ip)] for router in reversed(routers)}
        for network in self._served(names):
            networks.setdefault(network, [])
        hops, found = self._hops.keys() - self._own, list[Host]()
        for network, gateway in networks.items():
            routes = self._routes(names, network)
            own = sorted(hop for hop in hops if ip_address(hop) in network) or self._free(network)
            found += [
                PhysicalRouter(
                    self._mac(ExternalHost(hop)), [f"{hop}/{network.prefixlen}"], gateway, vlan, routes, self._is_inside
                )
                for hop in own
            ]
            near = [
                stranger for stranger in here if ip_address(stranger.address) in network and stranger.address not in own
            ]
            found += [
                Host(self._mac(stranger), [f"{stranger.address}/{network.prefixlen}"], gateway, vlan, routes)
                for stranger in near
            ]
        # A route that names its port can have a next hop in no network of this port, such as fe80::1.
        ports = {
            row["logical_port"] for one in names for row, dummy in self._network.routers(self._ports[one]["datapath"])
        }
        stray = [
            hop
            for hop in sorted(hops)
            if self._hops[hop] & ports and not any(ip_address(hop) in network for network in networks)
        ]
        gateways = [str(router.ip) for router in routers]
        found += [
            PhysicalRouter(self._mac(ExternalHost(hop)), [hop], gateways, vlan, None, self._is_inside) for hop in stray
        ]
        # Without a router, all hosts are neighbors.
        alone = [
            stranger
            for stranger in here
            if not any(one.has(stranger.address) or one.address(stranger.address) for one in found)
        ]
        return found + [Host(self._mac(stranger), [f"{stranger.address}/0"], (), vlan) for stranger in alone]

    def _served(self, names: Iterable[str]) -> list[IpNetwork]:
        """Return the networks that DHCP gives to the workloads in a physical network."""
        members = [
            row["logical_port"] for name in names for row in self._network.members(self._ports[name]["datapath"])
        ]
        return [
            ip_network(network)
            for name in members
            for network, hop in self._network.routes.get(name, {}).items()
            if hop == ON_LINK
        ]

    def _mac(self, stranger: ExternalHost) -> str:
        """Return the MAC address of a host in a physical network, which routers can know."""
        return stranger.mac or self._neighbors.get(stranger.address) or next(self._macs)

    def _routes(self, names: Iterable[str], network: IpNetwork) -> dict[str, str]:
        """Return the networks behind the routers of a physical network, and the addresses of these routers in one of
        its subnets.
        """
        found: dict[str, str] = {}
        routers = [router for name in names for router in self._network.routers(self._ports[name]["datapath"])]
        # several can have the same subnet
        for row, own in sorted(routers, key=lambda router: not is_gateway(self._gateway, *router)):
            for port in self._network.members(row["datapath"]):
                for behind in self._network.addresses(port):
                    hops = [
                        str(address.ip)
                        for address in own
                        if address.version == behind.version and ip_address(str(address.ip)) in network
                    ]
                    if behind.network is not None and hops:
                        found.setdefault(str(behind.network.cidr), hops[0])
        return found

    def _is_inside(self, address: str) -> bool:
        """Return whether an address belongs to OVN, even if nothing has it."""
        return address in self._own or any(address in network for network in self._networks)

    def _free(self, network: IpNetwork) -> list[str]:
        """Return an address that no host of the network has, if there is one."""
        used = self._own | {stranger.address for stranger in self._strangers}
        # before the broadcast address, which a link between two routers does not have
        last = 2 if network.num_addresses > 2 else 1
        return [
            *islice(
                (
                    str(network[-index])
                    for index in range(last, network.num_addresses + 1)
                    if str(network[-index]) not in used
                ),
                1,
            )
        ]


def _interface(ip: str, routers: Iterable[Address], has_routes: bool) -> str:
    """Return an address with the prefix length of its network.

    A host that no router has in its networks sends everything to the router, and one without a router nothing.

    :param has_routes: whether DHCP gives routes to the host.
    """
    same = [router for router in routers if router.version == ip_address(ip).version]
    lengths = [router.network.prefixlen for router in same if ip in router.network]
    return f"{ip}/{lengths[0]}" if lengths else ip if same or (has_routes and ":" not in ip) else f"{ip}/0"


def _gateways(ips: Iterable[str], routers: Sequence[Address]) -> list[str]:
    """Return the routers of a host: if possible, those in its network."""
    near = [router for router in routers if any(ip in router.network for ip in ips)]
    return [str(router.ip) for router in [*near, *routers]]
