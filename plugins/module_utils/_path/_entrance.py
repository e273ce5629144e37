# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where the packets of a host outside OVN enter it, and the address at which they reach the receiver."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple, Optional

with contextlib.suppress(ImportError):  # the module reports a missing library when it runs; its documentation does not need one
    import netaddr

from .._addresses import host
from .._network._ports import Address, Network, Row, is_address
from .._ovsdb._client import Select
from .._ovsdb._errors import Ambiguous, InvalidValue, NotFound, few
from .._southbound._read import native_rows

_NAT = Select("NAT", (), ("_uuid", "type", "external_ip", "logical_ip", "external_mac", "logical_port"))
_ROUTERS = Select("Logical_Router", (), ("_uuid", "nat", "load_balancer", "load_balancer_group"))
_BALANCERS = Select("Load_Balancer", (), ("_uuid", "vips"))
_GROUPS = Select("Load_Balancer_Group", (), ("_uuid", "load_balancer"))


class NoAddress(NotFound):
    """Hosts outside OVN have no address for the receiver."""

    code = "no_address"


class Entrance(NamedTuple):
    """Where packets from outside enter OVN.

    :param port: the port of the physical network.
    :param to: the address at which they reach the receiver.
    :param mac: the MAC address to which they are sent there.
    """

    port: str
    to: str
    mac: str


class _Door(NamedTuple):
    """A router port that a physical network reaches through a port of type localnet."""

    localnet: Row
    port: Row
    addresses: list[Address]

    @property
    def name(self) -> str:
        return str(self.port["logical_port"])

    def leads_to(self, ip: str) -> bool:
        """Whether an address is in the network of the router port."""
        return any(address.network is not None and netaddr.IPAddress(ip) in address.network for address in self.addresses)

    def has_name(self, name: str) -> bool:
        """Whether an option means this router port."""
        return name in (self.name, self.port["options"].get("peer"), *(address.ip for address in self.addresses))


def enter(network: Network, to: str, name: str, source: Optional[str], gateway: Optional[str]) -> Entrance:
    """Return where packets enter OVN.

    :param to: the port or address of the receiver, and C<name> what the user calls it.
    :param source: the address of the sender; C<None> for any.
    :param gateway: the router port that receives the packets, if there are several.
    :raises NotFound: OVN does not have the address.
    :raises NoAddress: the receiver is only reachable from inside.
    :raises Ambiguous: several physical networks are possible.
    """
    ports = network.with_address(to) if is_address(to) else [network.port(to, "to")]
    address = to if is_address(to) else _address(network, ports[0], name, source)
    direct = [(port, row) for port in ports for row in _localnets(network, port["datapath"])[:1]]
    if len(direct) > 1:
        names = few(sorted(port["logical_port"] for port, dummy in direct))
        raise Ambiguous(f"to: several ports in physical networks have the address {name}: {names}; use the name of one of them", object=name)
    for port, row in direct:
        return Entrance(row["logical_port"], address, next(own.mac for own in network.addresses(port) if own.ip == address))
    return _Routers(network, name, source, gateway).enter(address, ports)


def _address(network: Network, port: Row, name: str, source: Optional[str]) -> str:
    """Return the address of a port with the IP version of the sender, if possible an IPv4 address."""
    versions = [netaddr.IPAddress(source).version] if source else [4, 6]
    found = [address.ip for version in versions for address in network.addresses(port) if address.ip and address.version == version]
    if not found:
        raise NoAddress(f"to: {name} has no address with the IP version of {source}; add one, or use another sender", object=name)
    return found[0]


def _localnets(network: Network, datapath: str) -> list[Row]:
    return sorted((row for row in network.members(datapath) if row["type"] == "localnet"), key=lambda row: str(row["logical_port"]))


class _Routers:
    """The routers in physical networks, and the rules that give addresses outside OVN to hosts behind them."""

    def __init__(self, network: Network, name: str, source: Optional[str], gateway: Optional[str]) -> None:
        self._network, self._name, self._source, self._gateway = network, name, source, gateway
        self._doors = list(self._find())

    def _find(self) -> Iterator[_Door]:
        switches = {row["datapath"]: row for row in self._network.load() if row["type"] == "localnet"}
        for datapath in switches:
            for port, addresses in self._network.routers(datapath):
                yield _Door(_localnets(self._network, datapath)[0], port, addresses)

    def enter(self, address: str, ports: Sequence[Row]) -> Entrance:
        """Return where packets enter.

        :param ports: those that have the address.
        """
        own = [door for door in self._doors if any(one.ip == address for one in door.addresses)]
        if own:
            return self._through(own, address)
        if self._network.northbound is None:
            raise InvalidValue("nb_remotes: missing; the Northbound has the addresses that hosts outside OVN use")
        nats, routers, balancers, groups = native_rows(self._network.northbound, _NAT, _ROUTERS, _BALANCERS, _GROUPS)
        balancing = {row["_uuid"] for row in balancers if address in map(host, row["vips"])}
        balancing |= {row["_uuid"] for row in groups if not balancing.isdisjoint(row["load_balancer"])}
        by_uuid = {nat["_uuid"]: nat for nat in nats}
        rules = {row["_uuid"]: [by_uuid[uuid] for uuid in row["nat"]] for row in routers}
        owners = {router for router, own in rules.items() if any(nat["external_ip"] == address for nat in own)}
        owners |= {row["_uuid"] for row in routers if not balancing.isdisjoint([*row["load_balancer"], *row.get("load_balancer_group", ())])}
        if owners:
            return self._through(self._of(owners), address, [nat for router in owners for nat in rules[router] if nat["external_ip"] == address])
        if not ports:
            text = f"to: no port, router, NAT rule or load balancer has the address {self._name}; check it, or add a floating IP with northbound.ovn.nat"
            raise NotFound(text, object=self._name)
        return self._behind(address, ports, rules)

    def _behind(self, address: str, ports: Sequence[Row], rules: dict[str, list[Row]]) -> Entrance:
        """Return where packets enter for a host behind a router: with its floating IP, or by a route in the physical network."""
        on_way = {uuid for port in ports for uuid in self._reached(port["datapath"])}
        own = [nat for router in on_way for nat in rules.get(router, ())]
        floating = sorted((nat for nat in own if nat["type"] != "snat" and nat["logical_ip"] == address), key=lambda nat: str(nat["external_ip"]))
        if floating:
            nat = floating[0]
            return self._through(self._of(router for router in on_way if nat in rules.get(router, ())), nat["external_ip"], [nat])
        hidden = next((nat for nat in own if nat["type"] == "snat" and netaddr.IPAddress(address) in netaddr.IPNetwork(nat["logical_ip"])), None)
        if hidden:
            why = f"{address} is behind SNAT to {hidden['external_ip']}"
            remedy = f"add a floating IP with northbound.ovn.nat. Without SNAT, a route to {address} in the physical network is enough"
            raise NoAddress(f"to: {self._name} has no address outside OVN: {why}; {remedy}", object=self._name)
        return self._through(self._of(on_way), address)

    def _of(self, routers: Collection[str] | Iterator[str]) -> list[_Door]:
        wanted = set(routers)
        return [door for door in self._doors if self._network.datapath(door.port["datapath"])[2] in wanted]

    def _reached(self, switch: str) -> Iterator[str]:
        """Yield the uuids of the routers between a switch and the physical networks."""
        found = [switch]
        for datapath in found:
            dummy, kind, uuid = self._network.datapath(datapath)
            if kind == "router":
                yield uuid or ""
            elif _localnets(self._network, datapath):
                continue
            peers = (self._network.find(row["options"].get("peer") or "") for row in self._network.members(datapath))
            found += dict.fromkeys(peer["datapath"] for peer in peers if peer and peer["datapath"] not in found)

    def _through(self, doors: Sequence[_Door], address: str, nats: Sequence[Row] = ()) -> Entrance:
        """Return the entrance through one of some router ports: if possible, one in the network of the address or of the sender."""
        if self._gateway:
            doors = [door for door in doors if door.has_name(self._gateway)]
            if not doors:
                raise NotFound(f"gateway: {self._gateway} is not a router port through which {self._name} is reachable from outside", object=self._gateway)
        for ip in filter(None, (address, self._source)):
            doors = [door for door in doors if door.leads_to(ip)] or doors
        if not doors:
            why = "none of its routers is connected to a physical network"
            raise NoAddress(f"to: {self._name} has no address outside OVN: {why}; connect one through a port of type localnet", object=self._name)
        if len(doors) > 1:
            names = ", ".join(sorted(f"{door.localnet['options'].get('network_name')} (through {door.name})" for door in doors))
            text = f"gateway: {self._name} is reachable from several physical networks: {names}; set gateway to the router port that receives the packets"
            raise Ambiguous(text, object=self._name, details=names)
        distributed = next((nat["external_mac"] for nat in nats if nat["external_mac"] and nat["logical_port"]), None)
        return Entrance(doors[0].localnet["logical_port"], address, distributed or doors[0].addresses[0].mac)
