# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the addresses of a packet as its sender does: its own addresses, and the MAC address that ARP or neighbor
discovery returns.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network
from typing import Any, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._ovn.graph.dhcp import ON_LINK, next_hop
from ..._ovn.graph.ports import Address, Network, Row, addresses, is_address, is_mac, link_local
from ..._ovn.graph.routers import is_gateway
from .causes import (
    NoCommonIpVersion,
    NoRouterOnSwitch,
    NoSourceAddress,
    UnannouncedBalancer,
    UnclaimedVirtualAddress,
    UnknownNeighbor,
    unannounced,
)
from .neighbors import NeighborReply
from .packet import BROADCAST, PROTOCOLS, Packet, check_ports, group_mac

_ROUTERS, _DHCP_SERVERS = "ff02::2", "ff02::1:2"
Neighbor = Callable[[Packet], Optional[NeighborReply]]


@dataclass(frozen=True)
class Request:
    """A packet as the task describes it. Values that are `None` are chosen automatically."""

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
    has_data: bool = False

    def check(self) -> None:
        """Check the options.

        :raises InvalidValue: an option is wrong or missing.
        """
        if self.protocol not in PROTOCOLS:
            raise InvalidValue(f"must be one of {', '.join(PROTOCOLS)}, not {self.protocol!r}", option="protocol")
        check_ports(self.protocol, self.source_port, self.destination_port)
        if self.to is None and self.protocol not in ("dhcp", "rs"):
            raise InvalidValue("missing", option="to", remedy="set it to the destination port or address of the packet")
        for name, mac in (("source_mac", self.source_mac), ("destination_mac", self.destination_mac)):
            if mac is not None and not is_mac(mac):
                raise InvalidValue(
                    f"{name}: {mac!r} is not a valid MAC address", remedy="write it like 02:00:00:00:00:01"
                )
        if self.source is not None and not is_address(self.source):
            raise InvalidValue(f"{self.source!r} is not a valid IP address", option="source")
        if self.vlan is not None and not 0 <= self.vlan < 4096:
            raise InvalidValue(f"must be between 0 and 4095, not {self.vlan}", option="vlan")
        if not 0 < self.ttl < 256:
            raise InvalidValue(f"must be between 1 and 255, not {self.ttl}", option="ttl")


def resolve(network: Network, request: Request, neighbor: Neighbor) -> Packet:
    """Return the packet with all addresses.

    :param neighbor: sends an ARP request or neighbor solicitation to the simulated network, and returns the answer.
    :raises NotFound: the port does not exist, or no port has the address.
    :raises InvalidValue: an address is missing and cannot be chosen.
    :raises Ambiguous: the switch has several suitable routers.
    """
    request.check()
    sender = network.port(request.sender, "from")
    tagged = _of_vlan(network, sender, request.vlan) if request.vlan else None
    if tagged:  # OVN removes the tag
        sender, request = tagged, replace(request, vlan=None)
    own = network.addresses(sender) if network.datapath(sender["datapath"])[1] == "switch" else []
    inport = _inport(network, sender)
    source_mac = request.source_mac or (own[0].mac if own else None)
    if source_mac is None:
        missing = " and ".join(
            ["source_mac", *(["source"] if request.source is None and request.protocol not in ("dhcp", "rs") else [])]
        )
        raise NoSourceAddress(
            f"{missing}: missing, and port {request.sender} has no addresses of its own", remedy=f"set {missing}"
        )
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
        has_data=request.has_data,
    )
    if request.destination_mac:
        return replace(packet, destination_mac=request.destination_mac.lower())
    if request.protocol == "arp":
        return packet
    group = group_mac(destination)
    macs, assumption = NeighborReply((group,)) if group else _next_hop(network, request, sender, packet, neighbor)
    return replace(packet, destination_mac=macs[0].lower(), other_macs=macs[1:], assumption=assumption)


def _of_vlan(network: Network, sender: Row, vlan: int) -> Optional[Row]:
    """Return the port to which OVN assigns the packets with a VLAN tag: a child port, or a port of the same physical
    network.
    """
    if sender["tag"] == vlan:
        return sender
    found = [row for row in network.load() if row["tag"] == vlan]
    if sender["type"] == "localnet":
        found = [
            row
            for row in found
            if row["type"] == "localnet" and row["options"].get("network_name") == sender["options"].get("network_name")
        ]
    else:
        found = [row for row in found if row["parent_port"] == sender["logical_port"]]
    return min(found, key=lambda row: str(row["logical_port"]), default=None)


def _inport(network: Network, sender: Row) -> str:
    """Return the port through which the packets of a port enter its switch.

    :raises NotFound: the port is external or virtual, and no other port transports its packets.
    """
    name = str(sender["logical_port"])
    if sender["type"] == "virtual":
        if not sender["virtual_parent"]:
            raise UnclaimedVirtualAddress(_without_parent(sender), option="from", table="Port_Binding", object=name)
        return str(sender["virtual_parent"])
    if sender["type"] != "external":
        return name
    found = sorted(row["logical_port"] for row in network.members(sender["datapath"]) if row["type"] == "localnet")
    if not found:
        raise NotFound(
            f"the switch of the external port {name} has no port of type localnet, which transports its packets",
            option="from",
            object=name,
        )
    return str(found[0])


def _without_parent(port: Row) -> str:
    parents = port["options"].get("virtual-parents") or "none"
    address = port["options"].get("virtual-ip")
    return (
        f"no parent of the virtual port {port['logical_port']} has claimed its address {address} with an ARP packet "
        f"(parents: {parents})"
    )


def _to_all(request: Request, inport: str, mac: str) -> Packet:
    """Return a request to all DHCP servers or routers."""
    if request.protocol == "dhcp" and request.ip_version != 6:
        return Packet(
            inport,
            4,
            mac,
            request.destination_mac or BROADCAST,
            "0.0.0.0",
            "255.255.255.255",
            "dhcp",
            vlan=request.vlan,
            ttl=request.ttl,
        )
    destination = _ROUTERS if request.protocol == "rs" else _DHCP_SERVERS
    return Packet(
        inport,
        6,
        mac,
        group_mac(destination) or "",
        link_local(mac),
        destination,
        request.protocol,
        vlan=request.vlan,
        ttl=request.ttl,
    )


def _solicited(destination: str, version: int) -> str:
    """Return the MAC address to which a request for the MAC address of `destination` is sent."""
    if version == 4:
        return BROADCAST
    return (
        group_mac(
            str(
                netaddr.IPAddress(
                    (0xFF0200000000000000000001FF << 24) | (int(netaddr.IPAddress(destination)) & 0xFFFFFF)
                )
            )
        )
        or ""
    )


def destination_of(network: Network, request: Request, own: list[Address]) -> tuple[str, int]:
    """Return the destination address and its IP version."""
    to = request.to or ""
    if is_address(to):
        address = netaddr.IPAddress(to)
        if request.ip_version not in (None, address.version):
            raise InvalidValue(f"{to} is not an IPv{request.ip_version} address, as ip_version requires", option="to")
        return str(address), int(address.version)
    port = network.port(to, "to")
    target = network.addresses(port)
    if port["type"] == "virtual" and not target:
        raise UnclaimedVirtualAddress(_without_parent(port), option="to", table="Port_Binding", object=to)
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
    raise NoCommonIpVersion(
        f"port {to} has no {words} address in the Southbound",
        option="to",
        remedy="set to to an IP address instead",
        table="Port_Binding",
        object=to,
    )


def _source(request: Request, own: list[Address], version: int, destination: str) -> str:
    if request.source:
        source = netaddr.IPAddress(request.source)
        if source.version != version:
            raise InvalidValue(
                f"{source} and the destination {destination} have different IP versions", option="source"
            )
        return str(source)
    for address in own:
        if address.version == version and address.ip:
            return address.ip
    if version == 6 and own and netaddr.IPAddress(destination).is_link_local():
        return link_local(own[0].mac)
    raise NoSourceAddress(
        f"missing, and port {request.sender} has no IPv{version} address of its own",
        option="source",
        remedy="set source",
    )


def _next_hop(network: Network, request: Request, sender: Row, packet: Packet, neighbor: Neighbor) -> NeighborReply:
    """Return the MAC address that the sender uses: that of the destination, or of the router on the path to it."""
    switch, destination = sender["datapath"], packet.destination
    name, kind = network.datapath(switch)[:2]
    if kind == "router":  # the packet enters the router through this port
        return NeighborReply((addresses(sender)[0].mac,))
    uses_dhcp = packet.version == 4 and not request.gateway
    routes = (network.routes.get(sender["logical_port"]) or network.routes.get(packet.inport, {})) if uses_dhcp else {}
    hop = next_hop(routes, destination)
    if hop and hop != destination:
        return _router_of_dhcp(network, switch, hop, packet, neighbor)
    off = (
        []
        if network.routers(switch)
        else [address for own in network.disabled_routers(switch).values() for address in own]
    )
    gateways = [address for address in off if _contains(address, packet.source)]
    if gateways and not any(_contains(address, destination) for address in gateways):
        return NeighborReply((gateways[0].mac,))
    answer = _listed(network, switch, destination)
    if answer:
        return answer
    routers = network.routers(switch)
    local = [(row, found) for row, found in routers if any(_contains(address, packet.source) for address in found)]
    shared = [
        address
        for dummy, found in local
        for address in found
        if _contains(address, packet.source) and _contains(address, destination)
    ]
    networks = [str(address.network.cidr) for address in shared]
    networks += [one for one, via in routes.items() if via == ON_LINK and ip_address(destination) in ip_network(one)]
    is_routed = bool(routers) and not networks
    if is_routed and (
        request.gateway or any(address.version == packet.version for dummy, found in routers for address in found)
    ):
        return NeighborReply((_choose_router(request, local or routers, name),))
    if (
        networks
        and packet.version == 4
        and ip_network(networks[0]).num_addresses > 2
        and destination == str(ip_network(networks[0]).broadcast_address)
    ):
        return NeighborReply((BROADCAST,))
    answer = _asked(network, switch, packet, neighbor)
    if answer or is_routed:
        return answer or NeighborReply((_choose_router(request, routers, name),))
    where = (
        f"network {networks[0]} of switch {name}" if networks else f"switch {name}, which is not connected to a router,"
    )
    error = UnknownNeighbor if networks else NoRouterOnSwitch
    raise error(
        f"no port in {where} has the address {destination}",
        option="to",
        remedy="if it belongs to a host that OVN does not know, set destination_mac",
        table="Port_Binding",
        object=destination,
    )


def _router_of_dhcp(network: Network, switch: str, hop: str, packet: Packet, neighbor: Neighbor) -> NeighborReply:
    """Return the MAC address of the next hop that DHCP gives to the sender."""
    answer = _listed(network, switch, hop) or _asked(network, switch, replace(packet, destination=hop), neighbor)
    if not answer:
        text = (
            f"no port in switch {network.datapath(switch)[0]} has the address {hop}, "
            f"which DHCP gives to {packet.inport} as its router"
        )
        raise NotFound(
            text,
            option="to",
            remedy="correct the DHCP options of the port, or connect the router",
            table="DHCP_Options",
            object=hop,
        )
    return answer


def _listed(network: Network, switch: str, ip: str) -> Optional[NeighborReply]:
    """Return the MAC address of the switch port or router port that has an address."""
    routers = (
        found[0].mac
        for dummy, found in network.routers(switch)
        if found and ip in (*(address.ip for address in found), link_local(found[0].mac))
    )
    mac = network.mac(switch, ip) or next(routers, None)
    return NeighborReply((mac,)) if mac else None


def _asked(network: Network, switch: str, packet: Packet, neighbor: Neighbor) -> Optional[NeighborReply]:
    """Return the answer to a request for the MAC address of the destination.

    Routers answer for the addresses of NAT rules and load balancers.

    :raises NotFound: the address is that of a virtual port or load balancer, which does not answer.
    """
    destination = packet.destination
    answer = neighbor(
        replace(
            packet,
            protocol="arp",
            source_port=None,
            destination_port=None,
            destination_mac=_solicited(destination, packet.version),
        )
    )
    if answer and not answer.assumption:
        return answer
    for row in network.members(switch):
        if row["type"] == "virtual" and row["options"].get("virtual-ip") == destination:
            raise UnclaimedVirtualAddress(_without_parent(row), option="to", table="Port_Binding", object=destination)
    balancer = unannounced(network.northbound, destination)
    if balancer:
        raise UnannouncedBalancer(balancer, option="to", table="Load_Balancer", object=destination)
    return answer


def _contains(address: Address, ip: str) -> bool:
    return address.network is not None and netaddr.IPAddress(ip) in address.network


def _choose_router(request: Request, routers: list[tuple[Row, list[Address]]], switch: str) -> str:
    """Return the MAC address of the router port to send to."""
    if request.gateway:
        wanted: list[tuple[Any, list[Address]]] = [
            (row, found) for row, found in routers if is_gateway(request.gateway, row, found)
        ]
        if not wanted:
            raise NotFound(
                f"switch {switch} has no router port {request.gateway!r} for this packet",
                option="gateway",
                table="Port_Binding",
                object=request.gateway,
            )
        routers = wanted
    routers = [(row, found) for row, found in routers if found]
    if len(routers) > 1:
        names = ", ".join(row["logical_port"] for row, dummy in routers)
        raise Ambiguous(
            f"switch {switch} has several routers ({names})",
            option="gateway",
            remedy="set gateway to the router port that the sender uses",
            details=names,
        )
    if not routers:
        raise NotFound(
            f"the router port of switch {switch} has no MAC address", option="to", table="Port_Binding", object=switch
        )
    return routers[0][1][0].mac
