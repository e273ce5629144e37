# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The places of a chassis at which test packets are observed, and what passes them."""

from __future__ import annotations

import select
import socket
import struct
import time
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.packets.frames import TCP, UDP, Frame, IpPacket, Resolution
from ..._base.program.run import Run
from ..._deploy.vif.namespaces import inside, namespace_of
from . import packet_sockets
from .filter import TUNNELS, BpfProgram, for_frames, for_tunnels
from .packet_sockets import CapturedFrame
from .probe import Passed, Probe
from .records import Checksum, PacketKind, PacketRole, PlaceKind, SeenPacket, SeenResolution, TunnelHeader

Row = Mapping[str, Any]
# the kernel datapath receives there what has passed the firewall
_KERNEL_TUNNELS = ("genev_sys_6081", "vxlan_sys_4789")
_DEVICE_TYPES = ("", "system", "internal", "tap")  # of the interfaces that are devices of the kernel
_MOST = 60  # attempts of others, and requests for MAC addresses, that a place records
_CHECKSUM_OFFSETS = {TCP: 16, UDP: 6}


@dataclass
class ListenPoint:
    """An interface of Open vSwitch, a tunnel device of the kernel, or all devices of the underlay.

    :param capture: the packet socket; `None` if the interface cannot be observed.
    :param wanted: addresses that hosts behind the interface are asked for.
    :param packets: those of the test, each once, in the order in which they passed.
    :param is_complete: whether no frame was missed.
    """

    kind: PlaceKind
    interface: Row
    capture: Optional[socket.socket]
    wanted: set[str] = field(default_factory=set)
    packets: dict[Hashable, SeenPacket] = field(default_factory=dict)
    resolutions: list[SeenResolution] = field(default_factory=list)
    is_complete: bool = True
    _attempts: int = 0

    @property
    def port(self) -> str:
        """The logical port; empty unless it is a workload."""
        return str(self.interface["external_ids"]["iface-id"]) if self.kind is PlaceKind.WORKLOAD else ""

    @property
    def mtu(self) -> int:
        """The MTU of the device."""
        with suppress(OSError):  # the device is gone
            if self.capture and self.interface["name"]:
                return packet_sockets.mtu(self.capture)
        return self.interface.get("mtu") or 1500

    def entering(self, roles: Collection[PacketRole], *kinds: PacketKind) -> list[SeenPacket]:
        """Return packets that went to Open vSwitch."""
        return [packet for packet in self.packets.values() if packet.inbound and _is_among(packet, roles, kinds)]

    def leaving(self, roles: Collection[PacketRole], *kinds: PacketKind) -> list[SeenPacket]:
        """Return packets that came from Open vSwitch."""
        return [packet for packet in self.packets.values() if not packet.inbound and _is_among(packet, roles, kinds)]

    def mac_of(self, address: str) -> Optional[str]:
        """Return the MAC address with which a host behind the interface has answered."""
        for resolution in self.resolutions:
            if resolution.inbound and not resolution.request and resolution.address == address:
                return resolution.mac
        return None

    def read(self, probe: Probe) -> None:
        """Note the frames that have passed."""
        if not self.capture:
            return
        # An internal device is on the side of its host: what it sends goes to Open vSwitch.
        is_internal = self.interface.get("type") == "internal"
        for captured in packet_sockets.frames(self.capture):
            self.note(probe, captured, inbound=captured.is_sent == is_internal)

    def note(self, probe: Probe, captured: CapturedFrame, inbound: bool) -> None:
        """Note one frame, if it concerns the test."""
        with suppress(IndexError, KeyError, ValueError, struct.error):  # not a whole packet
            data = captured.data
            tunnel = None
            if self.kind is PlaceKind.UNDERLAY:
                data, tunnel = _decapsulated(data)
            frame = Frame.parse(data)
            vlan = frame.vlan if captured.vlan is None else captured.vlan
            resolution = Resolution.parse(frame)
            packet = frame.packet()
            if resolution:
                self._note_resolution(resolution, inbound, vlan)
                return
            passed = probe.read(packet) if packet else None
            if not packet or not passed or not self._has_room_for(passed):
                return
            seen = SeenPacket(
                **passed._asdict(),
                inbound=inbound,
                time=captured.time,
                source=packet.source,
                destination=packet.destination,
                source_mac=frame.source,
                destination_mac=frame.destination,
                protocol=packet.protocol,
                ports=_ports(packet),
                vlan=vlan,
                checksum=Checksum.MISSING if captured.lacks_checksum else _checksum(packet),
                tunnel=tunnel,
            )
            self._note_packet(seen)

    def _has_room_for(self, passed: Passed) -> bool:
        return passed.role is not PacketRole.ATTEMPT or self._attempts < _MOST

    def _note_packet(self, packet: SeenPacket) -> None:
        """Keep a packet, or only count it if it has passed before."""
        tunnel_ends = (packet.tunnel.source, packet.tunnel.destination) if packet.tunnel else None
        key = (packet.role, packet.number, packet.kind, packet.inbound, tunnel_ends)
        if key in self.packets:
            self.packets[key].count += 1
            return
        self.packets[key] = packet
        if packet.role is PacketRole.ATTEMPT:
            self._attempts += 1

    def _note_resolution(self, resolution: Resolution, inbound: bool, vlan: Optional[int]) -> None:
        address = resolution.to if resolution.is_request else resolution.ip
        seen = SeenResolution(resolution.is_request, inbound, address, resolution.mac, resolution.ip, vlan)
        is_wanted = seen.address in self.wanted or seen.sender in self.wanted
        # the requests of a workload, and the replies that it gets
        is_asked_by_workload = self.kind is PlaceKind.WORKLOAD and seen.inbound == seen.request
        if not (is_wanted or is_asked_by_workload) or seen in self.resolutions:
            return
        is_awaited_reply = not seen.request and seen.address in self.wanted
        if len(self.resolutions) < _MOST or is_awaited_reply:
            self.resolutions.append(seen)

    def to_result(self) -> dict[str, Any]:
        """Return it as an element of `places` or `tunnels`, without `traces`."""
        resolved = [resolution.address for resolution in self.resolutions if resolution.address in self.wanted]
        return {
            "kind": self.kind.value,
            "interface": self.interface["name"],
            "type": self.interface.get("type"),
            "bridge": self.interface.get("bridge"),
            "port": self.port or None,
            "mtu": self.mtu,
            "standby": self.interface.get("standby", False),
            "observed": bool(self.capture) and self.is_complete,
            "neighbors": {address: self.mac_of(address) for address in resolved},
            "packets": [packet.to_result() for packet in self.packets.values()],
            "resolutions": [resolution._asdict() for resolution in self.resolutions],
        }


def _is_among(packet: SeenPacket, roles: Collection[PacketRole], kinds: Collection[PacketKind]) -> bool:
    return packet.role in roles and packet.kind in kinds


def numbers_of(packets: Collection[SeenPacket]) -> set[int]:
    """Return the numbers of some packets. A reply has that of its request."""
    return {packet.number for packet in packets}


def _ports(packet: IpPacket) -> Optional[tuple[int, int]]:
    if packet.protocol not in (TCP, UDP):
        return None
    source_port, destination_port = struct.unpack("!HH", packet.payload[:4])
    return source_port, destination_port


def _checksum(packet: IpPacket) -> Checksum:
    """Return whether the checksum of TCP or UDP is right. It is for packets that need none."""
    if packet.protocol not in _CHECKSUM_OFFSETS:
        return Checksum.RIGHT
    start = _CHECKSUM_OFFSETS[packet.protocol]
    end = start + 2
    given = int.from_bytes(packet.payload[start:end], "big")
    if packet.protocol == UDP and given == 0:
        return Checksum.RIGHT
    without_checksum = packet._replace(payload=packet.payload[:start] + bytes(2) + packet.payload[end:])
    computed = int.from_bytes(IpPacket.parse(without_checksum.pack()).payload[start:end], "big")
    return Checksum.RIGHT if given % 0xFFFF == computed % 0xFFFF else Checksum.WRONG  # 0xFFFF means 0, too


def _decapsulated(data: bytes) -> tuple[bytes, TunnelHeader]:
    """Return the frame in a packet of the underlay, and the headers of its tunnel."""
    outer = IpPacket.parse(data)
    port = int.from_bytes(outer.payload[2:4], "big")
    header = outer.payload[8 : 8 + TUNNELS[port]]
    key = int.from_bytes(header[4:7], "big")
    return outer.payload[8 + len(header) :], TunnelHeader(outer.source, outer.destination, port, key, header[12:].hex())


def open_places(
    run: Run, interfaces: Sequence[Row], ports: Collection[str], networks: Mapping[str, Collection[str]], probe: Probe
) -> list[ListenPoint]:
    """Return the interfaces of the logical ports, those of physical networks, and the tunnels. Each of them listens.

    :param networks: the bridges of the physical networks, each with the next hops there.
    """
    program = for_frames(probe.ranges, probe.destination_port)
    places = []
    for interface in sorted(interfaces, key=_is_internal):
        if (interface["ofport"] or -1) <= 0:
            continue
        if interface["external_ids"].get("iface-id") in ports:
            places.append(ListenPoint(PlaceKind.WORKLOAD, interface, _capture(interface, program)))
        elif interface["bridge"] in networks and _leads_to_hosts(run, interface):
            next_hops = set(networks[interface["bridge"]])
            places.append(ListenPoint(PlaceKind.PHYSICAL, interface, _capture(interface, program), next_hops))
    return places + _tunnels(probe)


def _is_internal(interface: Row) -> bool:
    return bool(interface["type"] == "internal")


def _leads_to_hosts(run: Run, interface: Row) -> bool:
    """Return whether hosts of a physical network are behind an interface. This host is one if it has an address."""
    if _is_internal(interface):
        _code, addresses, _error = run(
            ["ip", "-oneline", "address", "show", "dev", interface["name"], "scope", "global"]
        )
        return bool(addresses)
    return bool(interface["type"] != "patch")


def _capture(interface: Row, program: BpfProgram) -> Optional[socket.socket]:
    """Return a packet socket for an interface, whichever namespace has it; `None` if it cannot be observed."""
    if interface["type"] not in _DEVICE_TYPES:
        return None
    namespace = namespace_of(interface["name"], interface["mac_in_use"] or "")
    if namespace is None:
        return None
    try:
        return inside(namespace, lambda: packet_sockets.open_capture(interface["name"], program))
    except OSError:  # the workload has just ended
        return None


def _tunnels(probe: Probe) -> list[ListenPoint]:
    places = []
    with suppress(PermissionError):
        capture = packet_sockets.open_capture("", for_tunnels(probe.ranges))
        places.append(ListenPoint(PlaceKind.UNDERLAY, {"name": ""}, capture))
    for name in _KERNEL_TUNNELS:
        with suppress(OSError):  # the host does not have this tunnel type, or it has the userspace datapath
            capture = packet_sockets.open_capture(name, for_frames(probe.ranges, 0))
            places.append(ListenPoint(PlaceKind.TUNNEL, {"name": name}, capture))
    return places


def listen(
    places: Sequence[ListenPoint], probe: Probe, seconds: float, until: Callable[[], bool] = lambda: False
) -> bool:
    """Note what passes, until the time is over or a condition holds. Return whether it holds."""
    deadline = time.monotonic() + seconds
    captures = [place.capture for place in places if place.capture]
    while True:
        for place in places:
            place.read(probe)
        seconds_left = deadline - time.monotonic()
        if until():
            return True
        if seconds_left <= 0:
            return False
        select.select(captures, [], [], min(seconds_left, 0.05))
