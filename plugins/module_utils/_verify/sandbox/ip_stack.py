# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts of a sandbox. They resolve MAC addresses, route and answer as an ordinary operating system does."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from ipaddress import ip_address, ip_interface
from typing import Optional

from ..._base.addresses import link_local
from ..._base.packets.formats import read, write
from ..._base.packets.frames import BROADCAST, Frame, IpPacket, Resolution, group_mac, request
from ..._base.packets.message import Message
from ..._ovn.graph.dhcp import next_hop


class Host:
    """A workload, or a host of a physical network: every port is open, except the `closed` ones.

    :param addresses: with their prefix lengths.
    :param gateways: the next hop to all other networks, for each IP version.
    :param routes: the next hops to some networks, as `dhcp_routes` returns them.
    """

    def __init__(
        self,
        mac: str,
        addresses: Sequence[str],
        gateways: Sequence[str] = (),
        vlan: Optional[int] = None,
        routes: Optional[Mapping[str, str]] = None,
    ) -> None:
        self.mac = mac.lower()
        self.vlan = vlan
        self._interfaces = [ip_interface(address) for address in (*addresses, f"{link_local(mac)}/64")]
        self.ips = {str(interface.ip) for interface in self._interfaces}
        self._routes = dict(routes or {})
        for gateway in gateways:
            self._routes.setdefault("::/0" if ":" in gateway else "0.0.0.0/0", gateway)
        self.closed: Collection[tuple[str, int]] = ()  # addresses and ports
        self._neighbors: dict[str, str] = {}  # the MAC addresses that the host knows
        self._waiting: dict[str, list[IpPacket]] = {}  # for the MAC address of their next hop

    def address(self, destination: str) -> Optional[str]:
        """Return the address from which the host sends to a destination."""
        to = ip_address(destination)
        usable = [interface for interface in self._interfaces if interface.version == to.version]
        for interface in usable:
            if to in interface.network or (to.is_multicast and interface.is_link_local):
                return str(interface.ip)
        for interface in usable:
            if not interface.is_link_local:
                return str(interface.ip)
        return None

    def has(self, address: str) -> bool:
        """Whether the host answers packets to an address."""
        return address in self.ips

    def is_open(self, address: str, port: int) -> bool:
        """Whether the host answers requests to a port of an address."""
        return self.has(address) and (address, port) not in self.closed

    def _next_hop(self, destination: str) -> Optional[str]:
        if destination in self._neighbors or self.is_near(destination):
            return destination
        return next_hop(self._routes, destination)

    def is_near(self, address: str) -> bool:
        """Whether an address is in a network of the host."""
        return any(ip_address(address) in interface.network for interface in self._interfaces)

    def group(self, destination: str) -> Optional[str]:
        """Return the MAC address of a multicast or broadcast address, also of that of a network of the host."""
        for interface in self._interfaces:
            network = interface.network
            if network.num_addresses > 2 and destination == str(network.broadcast_address):
                return BROADCAST
        return group_mac(destination)

    def obstacle(self, destination: str) -> str:
        """Return why the host cannot send to a destination, or an empty string."""
        hop = self._next_hop(destination)
        if self.group(destination) or hop in self._neighbors:
            return ""
        return f"no reply to the request for the MAC address of {hop}" if hop else f"no route to {destination}"

    def forget(self) -> None:
        """Forget all neighbors, as if a long time has passed."""
        self._neighbors.clear()
        self._waiting.clear()

    def accepts(self, frame: Frame) -> bool:
        """Whether a frame is for this host."""
        return frame.vlan == self.vlan and (frame.destination == self.mac or int(frame.destination[:2], 16) & 1 == 1)

    def send(self, packet: IpPacket) -> list[bytes]:
        """Send a packet, or first a request for the MAC address of its next hop."""
        group = self.group(packet.destination)
        hop = self._next_hop(packet.destination)
        mac = group or self._neighbors.get(hop or "")
        if mac:
            return [packet.frame(mac, self.mac, self.vlan).pack()]
        if not hop:
            return []
        self._waiting.setdefault(hop, []).append(packet)
        source = packet.source if packet.source in self.ips else self.address(hop)
        return [request(self.mac, source or packet.source, hop).frame(self.vlan).pack()]

    def receive(self, data: bytes) -> list[bytes]:
        """Return what the host sends when it receives a frame."""
        frame = Frame.parse(data)
        if not self.accepts(frame):
            return []
        resolution = Resolution.parse(frame)
        if resolution:
            return self._resolve(resolution)
        message = read(frame.packet())
        if message and message.is_question and self.is_open(message.destination, message.ports[1]):
            return self._answer(message, frame.source)
        return []

    def _answer(self, message: Message, dummy: str) -> list[bytes]:
        return self.send(write(message.answer()))

    def _resolve(self, resolution: Resolution) -> list[bytes]:
        if resolution.to not in self.ips:
            return []
        self._neighbors[resolution.ip] = resolution.mac
        frames = []
        if resolution.is_request:
            frames.append(resolution.reply(self.mac).frame(self.vlan).pack())
        for packet in self._waiting.pop(resolution.ip, ()):
            frames += self.send(packet)
        return frames


class PhysicalRouter(Host):
    """A router of a physical network. It answers for every network behind it, and has routes back to all senders.

    :param is_elsewhere: whether an address is in no network behind the router.
    """

    def __init__(
        self,
        mac: str,
        addresses: Sequence[str],
        gateways: Sequence[str] = (),
        vlan: Optional[int] = None,
        routes: Optional[Mapping[str, str]] = None,
        is_elsewhere: Callable[[str], bool] = lambda dummy: False,
    ) -> None:
        super().__init__(mac, addresses, gateways, vlan, routes)
        self._is_elsewhere = is_elsewhere
        self._versions = {ip_interface(address).version for address in addresses}

    def has(self, address: str) -> bool:
        """Whether the address belongs to the router, or to a network behind it."""
        is_routed = ip_address(address).version in self._versions and not self.group(address)
        return super().has(address) or (is_routed and not self.is_near(address) and not self._is_elsewhere(address))

    def _answer(self, message: Message, sender: str) -> list[bytes]:
        if not self.is_near(message.source):
            self._neighbors[message.source] = sender
        return super()._answer(message, sender)
