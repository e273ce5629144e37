# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the addresses of a packet as its sender does: its own addresses, and the MAC address that ARP or neighbor discovery returns."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, Optional

with contextlib.suppress(ImportError):  # the module reports a missing library when it runs; its documentation does not need one
    import netaddr

from .._network._ports import Address, Network, Row, addresses, is_address, is_mac, link_local
from .._network._routers import is_gateway
from .._ovsdb._errors import Ambiguous, InvalidValue, NotFound
from ._causes import unannounced
from ._packet import BROADCAST, PROTOCOLS, Packet, check_ports, group_mac

_ROUTERS, _DHCP_SERVERS = "ff02::2", "ff02::1:2"
Neighbor = Callable[[Packet], Optional[str]]


@dataclass(frozen=True)
class Request:
    """A packet as the task describes it. Values that are C<None> are chosen automatically."""

    sender: str
    to: Optional[str] = None
    protocol: str = "icmp"
    source_port: Optional[int] = None
    destination_port: Optional[int] = None
    ip_version: Optional[int] = None
    source: Optional[str] = None
    source_mac: Optional[str] = None
    destination_mac: Optional[str] = None
    gateway: Optional[str] = None
    vlan: Optional[int] = None
    ttl: int = 64

    def check(self) -> None:
        """Check the options.

        :raises InvalidValue: an option is wrong or missing.
        """
        if self.protocol not in PROTOCOLS:
            raise InvalidValue(f"protocol: must be one of {', '.join(PROTOCOLS)}, not {self.protocol!r}")
        check_ports(self.protocol, self.source_port, self.destination_port)
        if self.to is None and self.protocol not in ("dhcp", "rs"):
            raise InvalidValue("to: missing; set it to the destination port or address of the packet")
        for name, mac in (("source_mac", self.source_mac), ("destination_mac", self.destination_mac)):
            if mac is not None and not is_mac(mac):
                raise InvalidValue(f"{name}: {mac!r} is not a valid MAC address; write it like 02:00:00:00:00:01")
        if self.source is not None and not is_address(self.source):
            raise InvalidValue(f"source: {self.source!r} is not a valid IP address")
        if self.vlan is not None and not 0 <= self.vlan < 4096:
            raise InvalidValue(f"vlan: must be between 0 and 4095, not {self.vlan}")
        if not 0 < self.ttl < 256:
            raise InvalidValue(f"ttl: must be between 1 and 255, not {self.ttl}")


def resolve(network: Network, request: Request, neighbor: Neighbor) -> Packet:
    """Return the packet with all addresses.

    :param neighbor: sends an ARP request or neighbor solicitation to the simulated network, and returns the MAC address in the answer.
    :raises NotFound: the port does not exist, or no port has the address.
    :raises InvalidValue: an address is missing and cannot be chosen.
    :raises Ambiguous: the switch has several suitable routers.
    """
    request.check()
    sender = network.port(request.sender, "from")
    own = network.addresses(sender) if network.datapath(sender["datapath"])[1] == "switch" else []
    inport = _inport(network, sender)
    source_mac = request.source_mac or (own[0].mac if own else None)
    if source_mac is None:
        missing = " and ".join(["source_mac", *(["source"] if request.source is None and request.protocol not in ("dhcp", "rs") else [])])
        raise InvalidValue(f"{missing}: missing, and port {request.sender} has no addresses of its own; set {missing}")
    if request.protocol in ("dhcp", "rs"):
        return _to_all(request, inport, source_mac)
    destination, version = destination_of(network, request, own)
    source = _source(request, own, version, destination)
    packet = Packet(
        inport,
        version,
        source_mac.lower(),
        _solicited(destination, version),
        source,
        destination,
        request.protocol,
        request.source_port,
        request.destination_port,
        request.vlan,
        request.ttl,
    )
    mac = request.destination_mac
    if not mac and request.protocol != "arp":
        mac = group_mac(destination) or _next_hop(network, request, sender, packet, neighbor)
    return replace(packet, destination_mac=mac.lower()) if mac else packet


def _inport(network: Network, sender: Row) -> str:
    """Return the port through which the packets of a port enter its switch.

    :raises NotFound: the port is external or virtual, and no other port transports its packets.
    """
    name = str(sender["logical_port"])
    if sender["type"] == "virtual":
        if not sender["virtual_parent"]:
            raise NotFound(f"from: {_without_parent(sender)}", table="Port_Binding", object=name)
        return str(sender["virtual_parent"])
    if sender["type"] != "external":
        return name
    found = sorted(row["logical_port"] for row in network.members(sender["datapath"]) if row["type"] == "localnet")
    if not found:
        raise NotFound(f"from: the switch of the external port {name} has no port of type localnet, which transports its packets", object=name)
    return str(found[0])


def _without_parent(port: Row) -> str:
    parents = port["options"].get("virtual-parents") or "none"
    address = port["options"].get("virtual-ip")
    return f"no parent of the virtual port {port['logical_port']} has claimed its address {address} with an ARP packet (parents: {parents})"


def _to_all(request: Request, inport: str, mac: str) -> Packet:
    """Return a request to all DHCP servers or routers."""
    if request.protocol == "dhcp" and request.ip_version != 6:
        return Packet(inport, 4, mac, request.destination_mac or BROADCAST, "0.0.0.0", "255.255.255.255", "dhcp", vlan=request.vlan, ttl=request.ttl)
    destination = _ROUTERS if request.protocol == "rs" else _DHCP_SERVERS
    return Packet(inport, 6, mac, group_mac(destination) or "", link_local(mac), destination, request.protocol, vlan=request.vlan, ttl=request.ttl)


def _solicited(destination: str, version: int) -> str:
    """Return the MAC address to which a request for the MAC address of C<destination> is sent."""
    if version == 4:
        return BROADCAST
    return group_mac(str(netaddr.IPAddress((0xFF0200000000000000000001FF << 24) | (int(netaddr.IPAddress(destination)) & 0xFFFFFF)))) or ""


def destination_of(network: Network, request: Request, own: list[Address]) -> tuple[str, int]:
    """Return the destination address and its IP version."""
    to = request.to or ""
    if is_address(to):
        address = netaddr.IPAddress(to)
        if request.ip_version not in (None, address.version):
            raise InvalidValue(f"to: {to} is not an IPv{request.ip_version} address, as ip_version requires")
        return str(address), int(address.version)
    port = network.port(to, "to")
    target = network.addresses(port)
    if port["type"] == "virtual" and not target:
        raise NotFound(f"to: {_without_parent(port)}", table="Port_Binding", object=to)
    versions = [request.ip_version] if request.ip_version else [4, 6]
    if request.source and not request.ip_version:
        versions = [int(netaddr.IPAddress(request.source).version)]
    elif own and not request.ip_version:  # IPv4 first, if the port has both
        versions = [version for version in versions if any(address.version == version for address in own)] or versions
    for version in versions:
        for address in target:
            if address.version == version and address.ip:
                return address.ip, version
    words = " or ".join(f"IPv{version}" for version in versions)
    raise NotFound(f"to: port {to} has no {words} address in the Southbound; set to to an IP address instead", table="Port_Binding", object=to)


def _source(request: Request, own: list[Address], version: int, destination: str) -> str:
    if request.source:
        source = netaddr.IPAddress(request.source)
        if source.version != version:
            raise InvalidValue(f"source: {source} and the destination {destination} have different IP versions")
        return str(source)
    for address in own:
        if address.version == version and address.ip:
            return address.ip
    if version == 6 and own and netaddr.IPAddress(destination).is_link_local():
        return link_local(own[0].mac)
    raise InvalidValue(f"source: missing, and port {request.sender} has no IPv{version} address of its own; set source")


def _next_hop(network: Network, request: Request, sender: Row, packet: Packet, neighbor: Neighbor) -> str:
    """Return the MAC address that the sender uses: that of the destination, or of the router on the way to it."""
    name, kind = network.datapath(sender["datapath"])[:2]
    destination = packet.destination
    if kind == "router":  # the packet enters the router through this port
        return addresses(sender)[0].mac
    mac = network.mac(sender["datapath"], destination)
    if mac:
        return mac
    routers = network.routers(sender["datapath"])
    for dummy, found in routers:
        if found and (any(address.ip == destination for address in found) or link_local(found[0].mac) == destination):
            return found[0].mac
    local = [(row, found) for row, found in routers if any(_contains(address, packet.source) for address in found)]
    shared = [address for dummy, found in local for address in found if _contains(address, packet.source) and _contains(address, destination)]
    if routers and not shared:
        return _choose_router(request, local or routers, name)
    if shared and destination == str(shared[0].network.broadcast):
        return BROADCAST
    mac = neighbor(replace(packet, protocol="arp", source_port=None, destination_port=None))
    if mac:  # routers answer for the addresses of NAT rules and load balancers
        return mac
    for row in network.members(sender["datapath"]):
        if row["type"] == "virtual" and row["options"].get("virtual-ip") == destination:
            raise NotFound(f"to: {_without_parent(row)}", table="Port_Binding", object=destination)
    balancer = unannounced(network.northbound, destination)
    if balancer:
        raise NotFound(f"to: {balancer}", table="Load_Balancer", object=destination)
    where = f"network {shared[0].network.cidr} of switch {name}" if shared else f"switch {name}, which is not connected to a router,"
    raise NotFound(
        f"to: no port in {where} has the address {destination}; if it belongs to a host that OVN does not know, set destination_mac",
        table="Port_Binding",
        object=destination,
    )


def _contains(address: Address, ip: str) -> bool:
    return address.network is not None and netaddr.IPAddress(ip) in address.network


def _choose_router(request: Request, routers: list[tuple[Row, list[Address]]], switch: str) -> str:
    """Return the MAC address of the router port to send to."""
    if request.gateway:
        wanted: list[tuple[Any, list[Address]]] = [(row, found) for row, found in routers if is_gateway(request.gateway, row, found)]
        if not wanted:
            raise NotFound(f"gateway: switch {switch} has no router port {request.gateway!r} for this packet", table="Port_Binding", object=request.gateway)
        routers = wanted
    routers = [(row, found) for row, found in routers if found]
    if len(routers) > 1:
        names = ", ".join(row["logical_port"] for row, dummy in routers)
        raise Ambiguous(f"gateway: switch {switch} has several routers ({names}); set gateway to the router port that the sender uses", details=names)
    if not routers:
        raise NotFound(f"to: the router port of switch {switch} has no MAC address", table="Port_Binding", object=switch)
    return routers[0][1][0].mac
