# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where the packets of a host outside OVN enter it, and the address at which they reach the receiver."""

from __future__ import annotations

import contextlib
from collections.abc import Sequence
from typing import NamedTuple, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ...._base.errors import Ambiguous, InvalidValue, NotFound
from ...._base.ovsdb.client import Client, Select
from ...._base.text import few
from ...._ovn.graph.ports import Network, Row, is_address
from ...._ovn.graph.routers import Router, Routers, UplinkPort, is_distributed, is_gateway, localnet
from ...._ovn.southbound.read import native_rows, where
from ...._verify.reachability.internet import Internet
from ...._verify.trace.causes import unannounced
from ...._verify.trace.neighbors import STRANGER
from ..ends.cluster_names import PUBLISH, ClusterObject
from ..ends.errors import NoAddress, RouterDisabled, UnknownAddress
from .address_owners import router_addresses

_NAT = Select("NAT", (), ("_uuid",))
_ROUTERS = Select("Logical_Router", (), ("name", "enabled"))


class Entrance(NamedTuple):
    """Where packets from outside enter OVN.

    :param port: the port of the physical network.
    :param to: the address at which they reach the receiver.
    :param mac: the MAC address to which they are sent there.
    """

    port: str
    to: str
    mac: str


def enter(network: Network, to: str, name: str, source: Optional[str], gateway: Optional[str]) -> Entrance:
    """Return where packets enter OVN.

    :param to: the port or address of the receiver, and `name` what the user calls it.
    :param source: the address of the sender; `None` for any.
    :param gateway: the router port that receives the packets, if there are several.
    :raises NotFound: OVN does not have the address.
    :raises NoAddress: the receiver is only reachable from inside.
    :raises Ambiguous: several physical networks are possible.
    """
    if is_address(to):
        ports = network.with_address(to) or _sharing_port(network, to)
        address = to
    else:
        ports = [network.port(to, "to")]
        address = _address_of(network, ports[0], name, source)

    search = _EntranceSearch(network, name, source, gateway)
    return search.without_router(address, ports) or search.through_routers(address, ports)


def _sharing_port(network: Network, address: str) -> list[Row]:
    """Return the first port that may take an address which no port lists, unless a router has that address."""
    internet = Internet(network)
    return [] if internet.routers_with(address) else internet.possible_owners(address)[:1]


def _address_of(network: Network, port: Row, name: str, source: Optional[str]) -> str:
    """Return the address of a port with the IP version of the sender, if possible an IPv4 address."""
    versions = [netaddr.IPAddress(source).version] if source else [4, 6]
    for version in versions:
        for address in network.addresses(port):
            if address.ip and address.version == version:
                return address.ip
    raise NoAddress(
        f"{name} has no address with the IP version of {source}",
        option="to",
        remedy="add one, or use another sender",
        object=name,
    )


class _EntranceSearch:
    """The physical networks, their routers, and the rules that give addresses outside OVN to hosts behind these.

    The methods take the `address` of the receiver, and the `ports` that have it.
    """

    def __init__(self, network: Network, name: str, source: Optional[str], gateway: Optional[str]) -> None:
        self._network = network
        self._routers = Routers(network)
        self._name = name
        self._source = source
        self._gateway = gateway

    def without_router(self, address: str, ports: Sequence[Row]) -> Optional[Entrance]:
        """Return where packets enter if the receiver is in the physical network itself."""
        entrances = {}
        for port in ports:
            physical = localnet(self._network, port["datapath"])
            if physical and self._is_direct(port["datapath"]):
                entrances[port["logical_port"]] = Entrance(physical["logical_port"], address, self._mac(port, address))

        if len(entrances) > 1:
            raise Ambiguous(
                f"several ports in physical networks have the address {self._name}: {few(sorted(entrances))}",
                option="to",
                remedy="use the name of one of them",
                object=self._name,
            )
        return next(iter(entrances.values()), None)

    def _mac(self, port: Row, address: str) -> str:
        """Return the MAC address that a port lists with an address, or else its first one."""
        addresses = self._network.addresses(port)
        for listed in addresses:
            if listed.ip == address:
                return listed.mac
        return addresses[0].mac if addresses else STRANGER

    def _is_direct(self, switch: str) -> bool:
        """Return whether the sender reaches a switch with a physical network without a router of OVN.

        A VLAN behind a router only has its own hosts.
        """
        if switch in self._routers.outside:
            return True
        return any(address.is_neighbor(self._source or "") for address in router_addresses(self._network, switch))

    def through_routers(self, address: str, ports: Sequence[Row]) -> Entrance:
        """Return where packets enter for a router, one of its NAT rules or load balancers, or a host behind it."""
        uplinks = self._router_ports_with(address)
        if uplinks:
            return self._through(uplinks, address)
        if self._network.northbound is None:
            raise InvalidValue(
                "missing", option="nb_remotes", remedy="the Northbound has the addresses that hosts outside OVN use"
            )

        serving = [router for router in self._routers if router.serves(address)]
        if serving:
            nats = [nat for nat in _nat_rules(serving) if nat["external_ip"] == address]
            return self._through(self._uplinks(serving), address, nats)
        if not ports:
            raise self._why_unreachable(self._network.northbound, address)
        return self._to_host_behind(address, ports)

    def _router_ports_with(self, ip: str) -> list[UplinkPort]:
        uplinks = []
        for router in self._routers:
            for uplink in router.physical:
                if any(address.ip == ip for address in uplink.addresses):
                    uplinks.append(uplink)
        return uplinks

    def _why_unreachable(self, northbound: Client, address: str) -> NotFound:
        """Return why no connected router has an address."""
        router = _router_with_nat(northbound, address)
        if router and router["enabled"] is False:
            return RouterDisabled(
                f"the router {router['name']} is disabled",
                option="to",
                remedy="enable it with northbound.ovn.logical_router",
                object=address,
            )
        if router:
            return NoAddress(
                f"the router {router['name']} has {address}, but is connected to no switch",
                option="to",
                remedy="check its ports",
                object=address,
            )

        of_balancer = unannounced(northbound, address)
        if of_balancer:
            return NoAddress(
                of_balancer,
                option="to",
                remedy="add it to the router in the physical network with northbound.ovn.load_balancer",
                object=self._name,
            )
        return UnknownAddress(
            f"no port, router, NAT rule or load balancer has the address {self._name}",
            option="to",
            remedy="check it, or add a floating IP with northbound.ovn.nat",
            object=self._name,
        )

    def _to_host_behind(self, address: str, ports: Sequence[Row]) -> Entrance:
        """Return where packets enter for a host behind a router: by a floating IP, or a route of the outside."""
        routers = self._routers_in_front_of(ports)
        nats = _nat_rules(routers)
        floating = [nat for nat in nats if nat["type"] != "snat" and nat["logical_ip"] == address]
        if floating:
            nat = min(floating, key=lambda rule: str(rule["external_ip"]))
            with_nat = [router for router in routers if nat in router.nat]
            return self._through(self._uplinks(with_nat), nat["external_ip"], [nat])

        if ClusterObject.from_question(self._name):
            raise NoAddress(f"{self._name} has no address outside OVN", option="to", remedy=PUBLISH, object=self._name)
        self._refuse_snat(address, nats)
        return self._through(self._uplinks(routers), address)

    def _routers_in_front_of(self, ports: Sequence[Row]) -> list[Router]:
        routers = []
        for port in ports:
            routers += self._routers.in_front_of(port["datapath"])
        return list(dict.fromkeys(routers))

    def _refuse_snat(self, address: str, nats: list[Row]) -> None:
        """Raise `NoAddress` if SNAT changes the address of the host's replies."""
        for nat in nats:
            if nat["type"] == "snat" and netaddr.IPAddress(address) in netaddr.IPNetwork(nat["logical_ip"]):
                raise NoAddress(
                    f"{self._name} has no address outside OVN: {address} is behind SNAT to {nat['external_ip']}",
                    option="to",
                    remedy=(
                        "add a floating IP with northbound.ovn.nat. "
                        f"Without SNAT, a route to {address} in the physical network is enough"
                    ),
                    object=self._name,
                )

    def _uplinks(self, routers: Sequence[Router]) -> list[UplinkPort]:
        """Return the uplinks of some routers, and their ports in VLANs that the sender is in or names."""
        uplinks = []
        for router in routers:
            for port in router.physical:
                if port in router.uplinks or self._gateway or port.leads_to(self._source or ""):
                    uplinks.append(port)
        return uplinks

    def _through(self, uplinks: Sequence[UplinkPort], address: str, nats: Sequence[Row] = ()) -> Entrance:
        """Return the entrance through one of some router ports.

        :param nats: the NAT rules with the address. A distributed one has its own MAC address.
        """
        uplink = self._choose(uplinks, address)
        for nat in nats:
            if is_distributed(nat):
                return Entrance(uplink.localnet, address, nat["external_mac"])
        return Entrance(uplink.localnet, address, uplink.addresses[0].mac)

    def _choose(self, uplinks: Sequence[UplinkPort], address: str) -> UplinkPort:
        """Return the router port that the question names, or else one in the network of the address or the sender."""
        if self._gateway:
            uplinks = self._named(uplinks, self._gateway)
        for ip in filter(None, (address, self._source)):
            uplinks = [uplink for uplink in uplinks if uplink.leads_to(ip)] or uplinks

        if not uplinks:
            raise NoAddress(
                f"{self._name} has no address outside OVN: none of its routers is connected to a physical network",
                option="to",
                remedy="connect one through a port of type localnet",
                object=self._name,
            )
        if len(uplinks) > 1:
            names = ", ".join(sorted(f"{uplink.physical} (through {uplink.port})" for uplink in uplinks))
            raise Ambiguous(
                f"{self._name} is reachable from several physical networks: {names}",
                option="gateway",
                remedy="set gateway to the router port that receives the packets",
                object=self._name,
                details=names,
            )
        return uplinks[0]

    def _named(self, uplinks: Sequence[UplinkPort], gateway: str) -> list[UplinkPort]:
        named = []
        for uplink in uplinks:
            if is_gateway(gateway, self._network.port(uplink.port, "gateway"), uplink.addresses):
                named.append(uplink)
        if not named:
            raise NotFound(
                f"{gateway} is not a router port through which {self._name} is reachable from outside",
                option="gateway",
                object=gateway,
            )
        return named


def _nat_rules(routers: Sequence[Router]) -> list[Row]:
    nats = []
    for router in routers:
        nats += router.nat
    return nats


def _router_with_nat(northbound: Client, address: str) -> Optional[Row]:
    """Return a router whose NAT rule has an external address, also if the Southbound lacks the router."""
    (nats,) = native_rows(northbound, where(_NAT, "external_ip", address))
    selects = [_ROUTERS._replace(where=(("nat", "includes", ["uuid", nat["_uuid"]]),)) for nat in nats]
    for routers in native_rows(northbound, *selects):
        if routers:
            return routers[0]
    return None
