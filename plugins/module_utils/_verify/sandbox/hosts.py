# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Put hosts with the expected addresses at the ports of a sandbox, and hosts and routers into its physical networks."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from itertools import chain, count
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
    """Return the next hops of routers and hosts, each with the router ports that routes name for it."""
    routes, policies = native_rows(northbound, *_HOPS)
    hops = [(row["nexthop"], row["output_port"]) for row in routes]
    for policy in policies:
        hops += [(hop, None) for hop in (policy["nexthop"], *policy["nexthops"])]
    for dhcp_routes in network.routes.values():
        hops += [(hop, None) for hop in dhcp_routes.values() if hop != ON_LINK]
    ports_by_hop: dict[str, set[str]] = {}
    for hop, port in hops:
        if hop and is_address(hop):
            ports = ports_by_hop.setdefault(str(ip_address(hop)), set())
            if port:
                ports.add(port)
    return ports_by_hop


def virtual_addresses(northbound: Client) -> set[str]:
    """Return the addresses of NAT rules and load balancers."""
    nats, balancers = native_rows(northbound, _NAT, _BALANCERS)
    addresses = {row["external_ip"] for row in nats}
    for row in balancers:
        addresses.update(map(host, row["vips"]))
    variables = {address for address in addresses if address.startswith("^")}
    if variables:
        (templates,) = native_rows(northbound, _TEMPLATES)
        for row in templates:
            addresses.update(host(value) for name, value in row["variables"].items() if f"^{name}" in variables)
    return {str(ip_address(address)) for address in addresses if is_address(address)}


class Population:
    """The hosts of a sandbox.

    :param gateway: the router port that workloads use if their switch has several: its name or one of its addresses.
    """

    def __init__(
        self,
        northbound: Client,
        network: Network,
        layout: Layout,
        external_hosts: Iterable[ExternalHost],
        gateway: Optional[str] = None,
    ) -> None:
        (neighbors,) = native_rows(northbound, _NEIGHBORS)
        self._neighbors = {row["ip"]: row["mac"] for row in neighbors}
        self._network = network
        self._layout = layout
        self._gateway = gateway
        self._ports = {row["logical_port"]: row for row in network.load()}
        addresses = list(chain.from_iterable(map(network.addresses, self._ports.values())))
        self._networks = {address.network.cidr for address in addresses if address.network is not None}
        self._own = {address.ip for address in addresses if address.ip} | virtual_addresses(northbound)
        self._external_hosts = [
            external for external in dict.fromkeys(external_hosts) if external.port or external.address not in self._own
        ]
        self._hops = next_hops(northbound, network)
        self._macs = (f"0e:01:00:00:{number >> 8:02x}:{number & 255:02x}" for number in count(1))
        self._virtual: dict[str, list[str]] = defaultdict(list)  # the addresses of virtual ports, by their parents
        for name, parent in layout.others.items():
            if self._ports[name]["type"] == "virtual":
                self._virtual[parent].append(self._ports[name]["options"]["virtual-ip"])

    def hosts(self) -> dict[str, list[Host]]:
        """Return the hosts at each port."""
        vlans: dict[str, Optional[int]] = {}  # of the workloads
        for chassis in self._layout.chassis:
            vlans.update(dict.fromkeys(chassis.ports))
        for name, parent in self._layout.parents.items():
            vlans[name] = parent.vlan
        hosts = {name: self._workload(name, vlan) for name, vlan in vlans.items()}
        for name, network in self._layout.networks.items():
            if self._ports[name]["type"] == "external":
                hosts[name] = self._workload(name, network.vlan)
            else:
                hosts[name] = self._physical(name, network.vlan)
        for each in chain.from_iterable(hosts.values()):
            each.closed = self._layout.closed
        for backend in self._layout.offline:
            for each in hosts.get(self._layout.host_port(backend.logical_port), ()):
                each.closed = {*each.closed, (backend.ip, backend.port)}
        return hosts

    def _workload(self, name: str, vlan: Optional[int]) -> list[Host]:
        """Return the hosts at the port of a workload: one for each MAC address."""
        routers = self._routers(name)
        routes = self._dhcp_routes(name)
        hosts: list[Host] = []
        for mac, ips in self._ips_by_mac(name).items():
            interfaces = [_interface(ip, routers, bool(routes)) for ip in ips]
            gateways = _gateways(ips, routers)
            is_next_hop = not self._hops.keys().isdisjoint(ips) or link_local(mac) in self._hops
            if is_next_hop:
                hosts.append(PhysicalRouter(mac, interfaces, gateways, vlan, routes, self._is_inside))
            else:
                hosts.append(Host(mac, interfaces, gateways, vlan, routes))
        return hosts

    def _ips_by_mac(self, name: str) -> dict[str, list[str]]:
        """Return the addresses at a port. The first host also gets those that have no MAC address of their own."""
        ips: dict[str, list[str]] = {}
        for address in self._network.addresses(self._ports[name]):
            of_mac = ips.setdefault(address.mac, [])
            if address.ip:
                of_mac.append(address.ip)
        for external in self._external_hosts:
            if external.port == name:
                mac = external.mac or next(iter(ips), None) or next(self._macs)
                ips.setdefault(mac, []).append(external.address)
        if ips:
            first_mac = next(iter(ips))
            ips[first_mac] += self._virtual[name]
        return ips

    def _dhcp_routes(self, name: str) -> dict[str, str]:
        """Return the routes that DHCP gives to a port, without the default route if the question names a gateway."""
        routes = self._network.routes.get(name, {})
        if any(is_gateway(self._gateway, *router) for router in self._router_ports([name])):
            return {network: hop for network, hop in routes.items() if network != "0.0.0.0/0"}
        return routes

    def _router_ports(self, names: Iterable[str]) -> list[tuple[Row, list[Address]]]:
        """Return the router ports that the switches of some ports are connected to, with their addresses."""
        routers = []
        for name in names:
            routers += self._network.routers(self._ports[name]["datapath"])
        return routers

    def _routers(self, name: str) -> list[Address]:
        """Return the addresses of the routers that the hosts at a port can use."""
        routers = self._router_ports([name])
        chosen = [router for router in routers if is_gateway(self._gateway, *router)]
        usable = []
        for _port, addresses in chosen or routers:
            usable += addresses
        if not usable:
            for addresses in self._network.disabled_routers(self._ports[name]["datapath"]).values():
                usable += addresses
        return [address for address in usable if address.network is not None]

    def _physical(self, name: str, vlan: Optional[int]) -> list[Host]:
        """Return the hosts of a physical network, and its routers, which lead to all other networks."""
        localnets = [name, *(other for other, host_port in self._layout.others.items() if host_port == name)]
        external_hosts = self._external_hosts_behind(localnets)
        routers = list(chain.from_iterable(map(self._routers, localnets)))
        subnets = self._subnets(localnets, routers)
        hosts: list[Host] = []
        for subnet, gateways in subnets.items():
            hosts += self._in_subnet(subnet, gateways, self._routes(localnets, subnet), external_hosts, vlan)

        all_gateways = [str(router.ip) for router in routers]
        for hop in self._hops_without_subnet(localnets, subnets):
            hosts.append(PhysicalRouter(self._mac(ExternalHost(hop)), [hop], all_gateways, vlan, None, self._is_inside))

        # Without a router, all hosts are neighbors.
        alone = [external for external in external_hosts if not _can_talk_to(hosts, external.address)]
        return hosts + [Host(self._mac(external), [f"{external.address}/0"], (), vlan) for external in alone]

    def _external_hosts_behind(self, localnets: Sequence[str]) -> list[ExternalHost]:
        """Return the hosts that are behind these ports, or can be there since no port of their switches has them."""
        switches = {self._ports[name]["datapath"] for name in localnets}
        placed = set()
        for external in self._external_hosts:
            if external.port and self._ports.get(external.port, {}).get("datapath") in switches:
                placed.add(external.address)
        behind = []
        for external in self._external_hosts:
            is_anywhere = not external.port and external.address not in placed
            if external.port in localnets or is_anywhere:
                behind.append(external)
        return behind

    def _subnets(self, localnets: Sequence[str], routers: Sequence[Address]) -> dict[IpNetwork, list[str]]:
        """Return the subnets of a physical network, each with the address of OVN's first router there, if any."""
        subnets = {ip_network(str(router.network.cidr)): [str(router.ip)] for router in reversed(routers)}
        for subnet in self._served(localnets):
            subnets.setdefault(subnet, [])
        return subnets

    def _in_subnet(
        self,
        subnet: IpNetwork,
        gateways: Sequence[str],
        routes: dict[str, str],
        external_hosts: Sequence[ExternalHost],
        vlan: Optional[int],
    ) -> list[Host]:
        """Return a router for each next hop in a subnet, or else one at a free address, and the other hosts there."""
        hops = [hop for hop in self._outside_hops() if ip_address(hop) in subnet] or self._free(subnet)
        hosts: list[Host] = []
        for hop in hops:
            mac = self._mac(ExternalHost(hop))
            hosts.append(PhysicalRouter(mac, [f"{hop}/{subnet.prefixlen}"], gateways, vlan, routes, self._is_inside))
        for external in external_hosts:
            if ip_address(external.address) in subnet and external.address not in hops:
                interface = f"{external.address}/{subnet.prefixlen}"
                hosts.append(Host(self._mac(external), [interface], gateways, vlan, routes))
        return hosts

    def _outside_hops(self) -> list[str]:
        """Return the next hops that are not addresses of OVN."""
        return sorted(self._hops.keys() - self._own)

    def _hops_without_subnet(self, localnets: Sequence[str], subnets: Collection[IpNetwork]) -> Iterator[str]:
        """Yield the next hops in no subnet of a physical network, such as fe80::1, whose routes name a port to it."""
        router_ports = {port["logical_port"] for port, _addresses in self._router_ports(localnets)}
        for hop in self._outside_hops():
            if self._hops[hop] & router_ports and not any(ip_address(hop) in subnet for subnet in subnets):
                yield hop

    def _served(self, names: Iterable[str]) -> list[IpNetwork]:
        """Return the networks that DHCP gives to the workloads in a physical network."""
        subnets = []
        for name in names:
            for port in self._network.members(self._ports[name]["datapath"]):
                routes = self._network.routes.get(port["logical_port"], {})
                subnets += [ip_network(subnet) for subnet, hop in routes.items() if hop == ON_LINK]
        return subnets

    def _mac(self, external: ExternalHost) -> str:
        """Return the MAC address of a host in a physical network, which routers can know."""
        return external.mac or self._neighbors.get(external.address) or next(self._macs)

    def _routes(self, localnets: Iterable[str], subnet: IpNetwork) -> dict[str, str]:
        """Return the networks behind the routers of a physical network, each with the router's address in a subnet."""
        # Several routers can have the same network, so the gateway of the question comes first.
        routers = sorted(self._router_ports(localnets), key=lambda router: not is_gateway(self._gateway, *router))
        routes: dict[str, str] = {}
        for router_port, addresses in routers:
            hops = [str(address.ip) for address in addresses if address.ip and ip_address(address.ip) in subnet]
            if not hops:
                continue
            for port in self._network.members(router_port["datapath"]):
                for behind in self._network.addresses(port):
                    if behind.network is not None and behind.version == subnet.version:
                        routes.setdefault(str(behind.network.cidr), hops[0])
        return routes

    def _is_inside(self, address: str) -> bool:
        """Return whether an address belongs to OVN, even if nothing has it."""
        return address in self._own or any(address in network for network in self._networks)

    def _free(self, network: IpNetwork) -> list[str]:
        """Return an address that no host of the network has, if there is one."""
        used = self._own | {external.address for external in self._external_hosts}
        # before the broadcast address, which a link between two routers does not have
        last = 2 if network.num_addresses > 2 else 1
        for index in range(last, network.num_addresses + 1):
            address = str(network[-index])
            if address not in used:
                return [address]
        return []


def _can_talk_to(hosts: Iterable[Host], address: str) -> bool:
    """Return whether one of the hosts has an address, or one from which it can send to it."""
    return any(each.has(address) or each.address(address) for each in hosts)


def _interface(ip: str, routers: Iterable[Address], has_routes: bool) -> str:
    """Return an address with the prefix length of its network.

    A host that no router has in its networks sends everything to the router, and one without a router nothing.

    :param has_routes: whether DHCP gives routes to the host.
    """
    of_same_version = [router for router in routers if router.version == ip_address(ip).version]
    for router in of_same_version:
        if ip in router.network:
            return f"{ip}/{router.network.prefixlen}"
    if of_same_version or (has_routes and ":" not in ip):
        return ip
    return f"{ip}/0"


def _gateways(ips: Iterable[str], routers: Sequence[Address]) -> list[str]:
    """Return the routers of a host: if possible, those in its network."""
    near = [router for router in routers if any(ip in router.network for ip in ips)]
    return [str(router.ip) for router in [*near, *routers]]
