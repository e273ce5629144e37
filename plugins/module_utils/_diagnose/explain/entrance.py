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

from ..._base.errors import Ambiguous, InvalidValue, NotFound, few
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network, Row, is_address
from ..._ovn.graph.routers import Router, Routers, UplinkPort, is_distributed, is_gateway, localnet
from ..._ovn.southbound.read import native_rows, where
from ..._verify.trace.causes import unannounced
from .cause import NoAddress
from .cluster_names import PUBLISH, title_of

_NAT = Select("NAT", (), ("_uuid",))
_ROUTERS = Select("Logical_Router", (), ("name", "enabled"))


class UnknownAddress(NotFound):
    """No row has the address."""


class RouterDisabled(NotFound):
    """The router with the address of the receiver is disabled."""

    code = "router_disabled"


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
    ports = network.with_address(to) if is_address(to) else [network.port(to, "to")]
    address = to if is_address(to) else _address(network, ports[0], name, source)
    routers = Routers(network)
    direct = [
        (port, row)
        for port in ports
        if (row := localnet(network, port["datapath"])) and _is_direct(network, routers, port["datapath"], source)
    ]
    if len(direct) > 1:
        names = few(sorted(port["logical_port"] for port, dummy in direct))
        raise Ambiguous(
            f"several ports in physical networks have the address {name}: {names}",
            option="to",
            remedy="use the name of one of them",
            object=name,
        )
    for port, row in direct:
        return Entrance(
            row["logical_port"], address, next(own.mac for own in network.addresses(port) if own.ip == address)
        )
    return _ThroughRouters(network, routers, name, source, gateway).enter(address, ports)


def _address(network: Network, port: Row, name: str, source: Optional[str]) -> str:
    """Return the address of a port with the IP version of the sender, if possible an IPv4 address."""
    versions = [netaddr.IPAddress(source).version] if source else [4, 6]
    found = [
        address.ip
        for version in versions
        for address in network.addresses(port)
        if address.ip and address.version == version
    ]
    if not found:
        raise NoAddress(
            f"{name} has no address with the IP version of {source}",
            option="to",
            remedy="add one, or use another sender",
            object=name,
        )
    return found[0]


def _is_direct(network: Network, routers: Routers, switch: str, source: Optional[str]) -> bool:
    """Return whether a sender reaches a switch with a physical network without a router of OVN.

    A VLAN behind a router only has its own hosts.
    """
    return switch in routers.outside or any(
        address.is_neighbor(source or "") for _port, own in network.routers(switch) for address in own
    )


class _ThroughRouters:
    """The routers in physical networks, and the rules that give addresses outside OVN to hosts behind them."""

    def __init__(
        self, network: Network, routers: Routers, name: str, source: Optional[str], gateway: Optional[str]
    ) -> None:
        self._network, self._routers, self._name, self._source, self._gateway = network, routers, name, source, gateway

    def enter(self, address: str, ports: Sequence[Row]) -> Entrance:
        """Return where packets enter.

        :param ports: those that have the address.
        """
        own = [
            uplink
            for router in self._routers
            for uplink in router.physical
            if any(one.ip == address for one in uplink.addresses)
        ]
        if own:
            return self._through(own, address)
        if self._network.northbound is None:
            raise InvalidValue(
                "missing; the Northbound has the addresses that hosts outside OVN use", option="nb_remotes"
            )
        owners = [router for router in self._routers if router.serves(address)]
        if owners:
            return self._through(
                self._uplinks(owners),
                address,
                [nat for router in owners for nat in router.nat if nat["external_ip"] == address],
            )
        if not ports:
            raise self._unannounced(self._network.northbound, address)
        return self._behind(address, ports)

    def _unannounced(self, northbound: Client, address: str) -> NotFound:
        """Return why no connected router has an address."""
        rules = native_rows(northbound, where(_NAT, "external_ip", address))[0]
        selects = [_ROUTERS._replace(where=(("nat", "includes", ["uuid", rule["_uuid"]]),)) for rule in rules]
        for router in (row for rows in native_rows(northbound, *selects) for row in rows):
            if router["enabled"] is False:
                return RouterDisabled(
                    f"the router {router['name']} is disabled",
                    option="to",
                    remedy="enable it with northbound.ovn.logical_router",
                    object=address,
                )
            return NoAddress(
                f"the router {router['name']} has {address}, but is connected to no switch",
                option="to",
                remedy="check its ports",
                object=address,
            )
        if why := unannounced(northbound, address):
            return NoAddress(
                why,
                option="to",
                remedy="add it to the router in the physical network with northbound.ovn.load_balancer",
                object=self._name,
            )
        text = (
            f"to: no port, router, NAT rule or load balancer has the address {self._name}; check it, "
            "or add a floating IP with northbound.ovn.nat"
        )
        return UnknownAddress(text, object=self._name)

    def _behind(self, address: str, ports: Sequence[Row]) -> Entrance:
        """Return where packets enter for a host behind a router: with its floating IP, or by a route in the physical
        network.
        """
        on_way = [*dict.fromkeys(router for port in ports for router in self._routers.in_front_of(port["datapath"]))]
        own = [nat for router in on_way for nat in router.nat]
        floating = sorted(
            (nat for nat in own if nat["type"] != "snat" and nat["logical_ip"] == address),
            key=lambda nat: str(nat["external_ip"]),
        )
        if floating:
            nat = floating[0]
            return self._through(
                self._uplinks([router for router in on_way if nat in router.nat]), nat["external_ip"], [nat]
            )
        if title_of(self._name):
            raise NoAddress(f"{self._name} has no address outside OVN; {PUBLISH}", option="to", object=self._name)
        hidden = next(
            (
                nat
                for nat in own
                if nat["type"] == "snat" and netaddr.IPAddress(address) in netaddr.IPNetwork(nat["logical_ip"])
            ),
            None,
        )
        if hidden:
            why = f"{address} is behind SNAT to {hidden['external_ip']}"
            remedy = (
                "add a floating IP with northbound.ovn.nat. Without SNAT, "
                f"a route to {address} in the physical network is enough"
            )
            raise NoAddress(
                f"{self._name} has no address outside OVN: {why}", option="to", remedy=remedy, object=self._name
            )
        return self._through(self._uplinks(on_way), address)

    def _uplinks(self, routers: Sequence[Router]) -> list[UplinkPort]:
        """Return the uplinks of some routers, and their ports in VLANs that the sender is in or names."""
        return [
            port
            for router in routers
            for port in router.physical
            if port in router.uplinks or self._gateway or port.leads_to(self._source or "")
        ]

    def _through(self, uplinks: Sequence[UplinkPort], address: str, nats: Sequence[Row] = ()) -> Entrance:
        """Return the entrance through one of some router ports: if possible, one in the network of the address or of
        the sender.
        """
        if self._gateway:
            uplinks = [
                uplink
                for uplink in uplinks
                if is_gateway(self._gateway, self._network.port(uplink.port, "gateway"), uplink.addresses)
            ]
            if not uplinks:
                raise NotFound(
                    f"{self._gateway} is not a router port through which {self._name} is reachable from outside",
                    option="gateway",
                    object=self._gateway,
                )
        for ip in filter(None, (address, self._source)):
            uplinks = [uplink for uplink in uplinks if uplink.leads_to(ip)] or uplinks
        if not uplinks:
            why = "none of its routers is connected to a physical network"
            raise NoAddress(
                f"{self._name} has no address outside OVN: {why}",
                option="to",
                remedy="connect one through a port of type localnet",
                object=self._name,
            )
        if len(uplinks) > 1:
            names = ", ".join(sorted(f"{uplink.physical} (through {uplink.port})" for uplink in uplinks))
            text = (
                f"gateway: {self._name} is reachable from several physical networks: {names}; "
                "set gateway to the router port that receives the packets"
            )
            raise Ambiguous(text, object=self._name, details=names)
        distributed = next((nat["external_mac"] for nat in nats if is_distributed(nat)), None)
        return Entrance(uplinks[0].localnet, address, distributed or uplinks[0].addresses[0].mac)
