# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the IP and MAC addresses of a packet as its sender does, with DHCP routes, ARP and neighbor discovery."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network
from typing import Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._ovn.graph.dhcp import ON_LINK, next_hop
from ..._ovn.graph.ports import Address, Network, Row, addresses, is_address, is_mac, link_local
from ..._ovn.graph.routers import is_gateway
from .causes import (
    BalancerBeyondSwitch,
    NoCommonIpVersion,
    NoRouterOnSwitch,
    NoSourceAddress,
    UnannouncedBalancer,
    UnclaimedVirtualAddress,
    UnknownNeighbor,
    unannounced,
)
from .neighbors import NeighborReply
from .packet import BROADCAST, PROTOCOLS, Packet, check_ports, group_mac, solicited_node

_ROUTERS = "ff02::2"
_DHCP_SERVERS = "ff02::1:2"
_WITHOUT_DESTINATION = ("dhcp", "rs")  # protocols whose requests go to all servers or routers
Neighbor = Callable[[Packet], Optional[NeighborReply]]
_RouterPorts = list[tuple[Row, list[Address]]]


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
        if self.to is None and self.protocol not in _WITHOUT_DESTINATION:
            raise InvalidValue("missing", option="to", remedy="set it to the destination port or address of the packet")
        for name, mac in (("source_mac", self.source_mac), ("destination_mac", self.destination_mac)):
            if mac is not None and not is_mac(mac):
                raise InvalidValue(
                    f"{mac!r} is not a valid MAC address", option=name, remedy="write it like 02:00:00:00:00:01"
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
        sender = tagged
        request = replace(request, vlan=None)
    is_on_switch = network.datapath(sender["datapath"]).kind == "switch"
    sender_addresses = network.addresses(sender) if is_on_switch else []
    inport = _inport(network, sender)
    source_mac = _source_mac(request, sender_addresses)
    if request.protocol in _WITHOUT_DESTINATION:
        return _to_all(request, inport, source_mac)

    destination, version = destination_of(network, request, sender_addresses)
    packet = Packet(
        inport=inport,
        version=version,
        source_mac=source_mac.lower(),
        destination_mac=_solicited(destination, version),
        source=_source(request, sender_addresses, version, destination),
        destination=destination,
        protocol=request.protocol,
        source_port=request.source_port,
        destination_port=request.destination_port,
        vlan=request.vlan,
        ttl=request.ttl,
        has_data=request.has_data,
    )
    if request.destination_mac:
        return replace(packet, destination_mac=request.destination_mac.lower())
    if request.protocol == "arp":
        return packet
    group = group_mac(destination)
    reply = NeighborReply((group,)) if group else _next_hop(network, request, sender, packet, neighbor)
    first_mac, *other_macs = reply.macs
    return replace(packet, destination_mac=first_mac.lower(), other_macs=tuple(other_macs), assumption=reply.assumption)


def _source_mac(request: Request, sender_addresses: list[Address]) -> str:
    if request.source_mac:
        return request.source_mac
    if sender_addresses:
        return sender_addresses[0].mac
    options = "source_mac"
    if request.source is None and request.protocol not in _WITHOUT_DESTINATION:
        options = "source_mac and source"
    raise NoSourceAddress(
        f"missing, and port {request.sender} has no addresses of its own", option=options, remedy=f"set {options}"
    )


def _of_vlan(network: Network, sender: Row, vlan: int) -> Optional[Row]:
    """Return the port that gets the packets with a VLAN tag: a child port, or a port of the same physical network."""
    if sender["tag"] == vlan:
        return sender
    tagged = [row for row in network.load() if row["tag"] == vlan]
    if sender["type"] == "localnet":
        physical = sender["options"].get("network_name")
        ports = [row for row in tagged if row["type"] == "localnet" and row["options"].get("network_name") == physical]
    else:
        ports = [row for row in tagged if row["parent_port"] == sender["logical_port"]]
    return min(ports, key=lambda row: str(row["logical_port"]), default=None)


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
    localnets = sorted(row["logical_port"] for row in network.members(sender["datapath"]) if row["type"] == "localnet")
    if not localnets:
        raise NotFound(
            f"the switch of the external port {name} has no port of type localnet, which transports its packets",
            option="from",
            object=name,
        )
    return str(localnets[0])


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
    return group_mac(solicited_node(destination)) or ""


def destination_of(network: Network, request: Request, sender_addresses: list[Address]) -> tuple[str, int]:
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
    versions = _possible_versions(request, sender_addresses)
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


def _possible_versions(request: Request, sender_addresses: list[Address]) -> list[int]:
    """Return the IP versions that a packet to a port can have, IPv4 first."""
    if request.ip_version:
        return [request.ip_version]
    if request.source:
        return [int(netaddr.IPAddress(request.source).version)]
    of_sender = {address.version for address in sender_addresses}
    return [version for version in (4, 6) if version in of_sender] or [4, 6]


def _source(request: Request, sender_addresses: list[Address], version: int, destination: str) -> str:
    if request.source:
        source = netaddr.IPAddress(request.source)
        if source.version != version:
            raise InvalidValue(
                f"{source} and the destination {destination} have different IP versions", option="source"
            )
        return str(source)
    for address in sender_addresses:
        if address.version == version and address.ip:
            return address.ip
    if version == 6 and sender_addresses and netaddr.IPAddress(destination).is_link_local():
        return link_local(sender_addresses[0].mac)
    raise NoSourceAddress(
        f"missing, and port {request.sender} has no IPv{version} address of its own",
        option="source",
        remedy="set source",
    )


def _next_hop(network: Network, request: Request, sender: Row, packet: Packet, neighbor: Neighbor) -> NeighborReply:
    """Return the MAC address that the sender uses: that of the destination, or of the router on the path to it."""
    switch = sender["datapath"]
    switch_name = network.datapath(switch).name
    if network.datapath(switch).kind == "router":  # the packet enters the router through this port
        return NeighborReply((addresses(sender)[0].mac,))

    dhcp_routes = _dhcp_routes(network, request, sender, packet)
    hop = next_hop(dhcp_routes, packet.destination)
    if hop and hop != packet.destination:
        return _router_of_dhcp(network, switch, hop, packet, neighbor)
    reply = _disabled_gateway(network, switch, packet) or _listed(network, switch, packet.destination)
    if reply:
        return reply

    routers = network.routers(switch)
    subnet = _common_subnet(routers, dhcp_routes, packet)
    is_routed = bool(routers) and subnet is None
    if is_routed and (request.gateway or _has_version(routers, packet.version)):
        candidates = _in_subnet_of(routers, packet.source) or routers
        return NeighborReply((_choose_router(request, candidates, switch_name),))
    if subnet and _is_broadcast(packet, subnet):
        return NeighborReply((BROADCAST,))
    reply = _asked(network, switch, packet, neighbor)
    if reply:
        return reply
    if is_routed:
        return NeighborReply((_choose_router(request, routers, switch_name),))
    raise _no_such_address(packet.destination, switch_name, subnet)


def _dhcp_routes(network: Network, request: Request, sender: Row, packet: Packet) -> dict[str, str]:
    """Return the next hops by network that DHCP gives to the sender, unless the request names a gateway."""
    if packet.version != 4 or request.gateway:
        return {}
    return network.routes.get(sender["logical_port"]) or network.routes.get(packet.inport, {})


def _disabled_gateway(network: Network, switch: str, packet: Packet) -> Optional[NeighborReply]:
    """Return the MAC address of the sender's router if all routers are disabled, and the packet needs one."""
    if network.routers(switch):
        return None
    gateways: list[Address] = []
    for router_addresses in network.disabled_routers(switch).values():
        gateways += [address for address in router_addresses if _contains(address, packet.source)]
    if not gateways or any(_contains(address, packet.destination) for address in gateways):
        return None
    return NeighborReply((gateways[0].mac,))


def _common_subnet(routers: _RouterPorts, dhcp_routes: dict[str, str], packet: Packet) -> Optional[str]:
    """Return the subnet in which the sender reaches the destination without a router, if there is one."""
    for _port, router_addresses in routers:
        for address in router_addresses:
            if _contains(address, packet.source) and _contains(address, packet.destination):
                return str(address.network.cidr)
    for subnet, hop in dhcp_routes.items():
        if hop == ON_LINK and ip_address(packet.destination) in ip_network(subnet):
            return subnet
    return None


def _has_version(routers: _RouterPorts, version: int) -> bool:
    versions: set[Optional[int]] = set()
    for _port, router_addresses in routers:
        versions.update(address.version for address in router_addresses)
    return version in versions


def _in_subnet_of(routers: _RouterPorts, ip: str) -> _RouterPorts:
    """Return the router ports with a subnet that contains an address."""
    near = []
    for port, router_addresses in routers:
        if any(_contains(address, ip) for address in router_addresses):
            near.append((port, router_addresses))
    return near


def _is_broadcast(packet: Packet, subnet: str) -> bool:
    if packet.version != 4:
        return False
    parsed = ip_network(subnet)
    return parsed.num_addresses > 2 and packet.destination == str(parsed.broadcast_address)


def _no_such_address(destination: str, switch_name: str, subnet: Optional[str]) -> NotFound:
    if subnet:
        where = f"network {subnet} of switch {switch_name}"
    else:
        where = f"switch {switch_name}, which is not connected to a router,"
    error = UnknownNeighbor if subnet else NoRouterOnSwitch
    return error(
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
            f"no port in switch {network.datapath(switch).name} has the address {hop}, "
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
    mac = network.mac(switch, ip)
    if mac:
        return NeighborReply((mac,))
    for _port, router_addresses in network.routers(switch):
        if not router_addresses:
            continue
        router_mac = router_addresses[0].mac
        if ip == link_local(router_mac) or any(address.ip == ip for address in router_addresses):
            return NeighborReply((router_mac,))
    return None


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
    if balancer and not network.routers(switch) and any(row["type"] == "localnet" for row in network.members(switch)):
        problem = f"the simulation cannot follow packets through a physical network to the load balancer {destination}"
        raise BalancerBeyondSwitch(problem, option="to", remedy="set answer_by to packets", object=destination)
    if balancer:
        raise UnannouncedBalancer(balancer, option="to", table="Load_Balancer", object=destination)
    return answer


def _contains(address: Address, ip: str) -> bool:
    return address.network is not None and netaddr.IPAddress(ip) in address.network


def _choose_router(request: Request, routers: _RouterPorts, switch: str) -> str:
    """Return the MAC address of the router port to send to."""
    if request.gateway:
        routers = [router for router in routers if is_gateway(request.gateway, *router)]
        if not routers:
            raise NotFound(
                f"switch {switch} has no router port {request.gateway!r} for this packet",
                option="gateway",
                table="Port_Binding",
                object=request.gateway,
            )
    macs = {port["logical_port"]: router_addresses[0].mac for port, router_addresses in routers if router_addresses}
    if len(macs) > 1:
        names = ", ".join(macs)
        raise Ambiguous(
            f"switch {switch} has several routers ({names})",
            option="gateway",
            remedy="set gateway to the router port that the sender uses",
            details=names,
        )
    if not macs:
        raise NotFound(
            f"the router port of switch {switch} has no MAC address", option="to", table="Port_Binding", object=switch
        )
    (mac,) = macs.values()
    return mac
