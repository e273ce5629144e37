# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The places of a chassis at which test packets are observed, and what passes them."""

from __future__ import annotations

import select
import socket
import struct
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.packets.frames import TCP, UDP, Frame, IpPacket, Resolution
from ..._base.program.run import Run
from ..._deploy.vif.namespaces import inside, namespace_of
from . import packet_sockets
from .filter import TUNNELS, Program, for_frames, for_tunnels
from .probe import ATTEMPT, SMALL, Probe

Row = dict[str, Any]
WORKLOAD, PHYSICAL, UNDERLAY, TUNNEL = "workload", "physical", "underlay", "tunnel"
# the kernel datapath receives there what has passed the firewall
_KERNEL_TUNNELS = ("genev_sys_6081", "vxlan_sys_4789")
_REPLIES = ("answered", "refused", "too_big")
_MOST = 60  # attempts of others, and requests for MAC addresses, that a place records
_CHECKSUMS = {TCP: 16, UDP: 6}  # their position


@dataclass
class ListenPoint:
    """An interface of Open vSwitch, a tunnel device of the kernel, or all devices of the underlay.

    :param wanted: addresses that hosts behind the interface are asked for.
    :param packets: those of the test, each once, in the order in which they passed.
    :param resolutions: requests for MAC addresses and their replies.
    :param is_complete: whether no frame was missed.
    """

    kind: str
    interface: Mapping[str, Any]
    ear: Optional[socket.socket]
    wanted: set[str] = field(default_factory=set)
    packets: dict[tuple[Any, ...], Row] = field(default_factory=dict)
    resolutions: list[Row] = field(default_factory=list)
    is_complete: bool = True

    @property
    def port(self) -> str:
        """The logical port; empty unless it is a workload."""
        return str(self.interface["external_ids"]["iface-id"]) if self.kind == WORKLOAD else ""

    @property
    def mtu(self) -> int:
        """The MTU of the device."""
        with suppress(OSError):  # the device is gone
            if self.ear and self.interface["name"]:
                return packet_sockets.mtu(self.ear)
        return self.interface.get("mtu") or 1500

    def passed(self, roles: Collection[str], kinds: Collection[str], inbound: bool) -> list[Row]:
        """Return some packets.

        :param inbound: whether they went to Open vSwitch, or came from it.
        """
        return [
            one
            for one in self.packets.values()
            if one["role"] in roles and one["kind"] in kinds and one["inbound"] is inbound
        ]

    def mac_of(self, address: str) -> Optional[str]:
        """Return the MAC address with which a host behind the interface has answered."""
        return next(
            (
                one["mac"]
                for one in self.resolutions
                if one["inbound"] and not one["request"] and one["address"] == address
            ),
            None,
        )

    def read(self, probe: Probe) -> None:
        """Note the frames that have passed."""
        for heard in packet_sockets.frames(self.ear) if self.ear else ():
            # such a device is on the side of its host
            self.note(probe, heard, heard.is_sent is (self.interface.get("type") == "internal"))

    def note(self, probe: Probe, heard: packet_sockets.Heard, inbound: bool) -> None:
        """Note one frame."""
        with suppress(IndexError, KeyError, ValueError, struct.error):  # not a whole packet
            data, tunnel = _unwrapped(heard.data) if self.kind == UNDERLAY else (heard.data, None)
            frame = Frame.parse(data)
            vlan = frame.vlan if heard.vlan is None else heard.vlan
            asked, packet = Resolution.parse(frame), frame.packet()
            if asked:
                self._note_resolution(asked, inbound, vlan)
            elif packet and (passed := probe.read(packet)):
                if passed.role == ATTEMPT and sum(key[0] == ATTEMPT for key in self.packets) >= _MOST:
                    return
                addresses = {
                    "source": packet.source,
                    "destination": packet.destination,
                    "source_mac": frame.source,
                    "destination_mac": frame.destination,
                }
                ports = struct.unpack("!HH", packet.payload[:4]) if packet.protocol in _CHECKSUMS else None
                checksum = "missing" if heard.lacks_checksum else "right" if _has_checksum(packet) else "wrong"
                row = {
                    **passed._asdict(),
                    "inbound": inbound,
                    "time": heard.time,
                    **addresses,
                    "protocol": packet.protocol,
                    "ports": ports,
                    "vlan": vlan,
                }
                key = (*passed[:3], inbound, tunnel and (tunnel["source"], tunnel["destination"]))
                self.packets.setdefault(key, {**row, "checksum": checksum, "tunnel": tunnel, "count": 0})["count"] += 1

    def _note_resolution(self, asked: Resolution, inbound: bool, vlan: Optional[int]) -> None:
        address = asked.to if asked.is_request else asked.ip
        row = {
            "request": asked.is_request,
            "inbound": inbound,
            "address": address,
            "mac": asked.mac,
            "sender": asked.ip,
            "vlan": vlan,
        }
        is_relevant = bool({asked.ip, address} & self.wanted) or (self.kind == WORKLOAD and inbound is asked.is_request)
        if (
            is_relevant
            and row not in self.resolutions
            and (len(self.resolutions) < _MOST or (not asked.is_request and address in self.wanted))
        ):
            self.resolutions.append(row)

    def to_result(self) -> Row:
        """Return what the module returns."""
        sizes = {"small": SMALL, "large": ("large",)}
        place = {
            "kind": self.kind,
            "interface": self.interface["name"],
            "type": self.interface.get("type"),
            "bridge": self.interface.get("bridge"),
        }
        replies = {
            size: self.passed(roles, _REPLIES, True) + self.passed(roles, _REPLIES, False)
            for size, roles in sizes.items()
        }
        return {
            **place,
            "port": self.port or None,
            "mtu": self.mtu,
            "standby": self.interface.get("standby", False),
            "observed": bool(self.ear) and self.is_complete,
            "requests": [size for size, roles in sizes.items() if self.passed(roles, ("request",), False)],
            "replies": {
                size: {"kind": one["kind"], "source": one["source"], "mtu": one["mtu"] or None}
                for size, some in replies.items()
                for one in some[:1]
            },
            "neighbors": {
                one["address"]: self.mac_of(one["address"]) for one in self.resolutions if one["address"] in self.wanted
            },
            "packets": list(self.packets.values()),
            "resolutions": self.resolutions,
        }


def _has_checksum(packet: IpPacket) -> bool:
    """Return whether a packet has the right checksum, or needs none."""
    place, data = _CHECKSUMS.get(packet.protocol), packet.payload
    if not place or (packet.protocol == UDP and not any(data[6:8])):
        return True
    again = IpPacket.parse(packet._replace(payload=data[:place] + bytes(2) + data[place + 2 :]).pack()).payload
    return len({int.from_bytes(one[place : place + 2], "big") % 0xFFFF for one in (again, data)}) == 1


def _unwrapped(data: bytes) -> tuple[bytes, Row]:
    """Return the frame in a packet of the underlay, and the fields of its tunnel."""
    outer = IpPacket.parse(data)
    port = int.from_bytes(outer.payload[2:4], "big")
    header = outer.payload[8 : 8 + TUNNELS[port]]
    tunnel = {
        "source": outer.source,
        "destination": outer.destination,
        "port": port,
        "key": int.from_bytes(header[4:7], "big"),
        "option": header[12:].hex(),
    }
    return outer.payload[8 + len(header) :], tunnel


def open_places(
    run: Run, interfaces: Sequence[Row], ports: Collection[str], networks: Mapping[str, Collection[str]], probe: Probe
) -> list[ListenPoint]:
    """Return the interfaces of the logical ports, those of physical networks, and the tunnels. Each of them listens.

    :param networks: the bridges of the physical networks, each with the next hops there.
    """
    program = for_frames(probe.ranges, probe.destination_port)
    found = []
    for one in sorted(interfaces, key=lambda one: bool(one["type"] == "internal")):
        if (one["ofport"] or -1) <= 0:
            continue
        if one["external_ids"].get("iface-id") in ports:
            found.append(ListenPoint(WORKLOAD, one, _ear(one, program)))
        elif (
            one["bridge"] in networks
            and one["type"] != "patch"
            and (one["type"] != "internal" or _has_address(run, one["name"]))
        ):
            found.append(ListenPoint(PHYSICAL, one, _ear(one, program), set(networks[one["bridge"]])))
    return [*found, *_tunnels(probe)]


def _has_address(run: Run, device: str) -> bool:
    """Return whether this host itself takes part in a physical network."""
    return bool(run(["ip", "-oneline", "address", "show", "dev", device, "scope", "global"])[1])


def _ear(interface: Mapping[str, Any], program: Program) -> Optional[socket.socket]:
    namespace = (
        namespace_of(interface["name"], interface["mac_in_use"] or "")
        if interface["type"] in ("", "system", "internal", "tap")
        else None
    )
    with suppress(OSError):  # the workload has just ended
        return (
            None
            if namespace is None
            else inside(namespace, lambda: packet_sockets.open_ear(interface["name"], program))
        )
    return None


def _tunnels(probe: Probe) -> Iterator[ListenPoint]:
    with suppress(PermissionError):
        yield ListenPoint(UNDERLAY, {"name": ""}, packet_sockets.open_ear("", for_tunnels(probe.ranges)))
    for name in _KERNEL_TUNNELS:
        with suppress(OSError):  # the host does not have this tunnel type, or it has the userspace datapath
            yield ListenPoint(TUNNEL, {"name": name}, packet_sockets.open_ear(name, for_frames(probe.ranges, 0)))


def listen(
    places: Sequence[ListenPoint], probe: Probe, seconds: float, until: Callable[[], Any] = lambda: False
) -> bool:
    """Note what passes, until the time is over or a condition holds. Return whether it holds."""
    end, ears = time.monotonic() + seconds, [place.ear for place in places if place.ear]
    while True:
        for place in places:
            place.read(probe)
        left = end - time.monotonic()
        if (is_done := bool(until())) or left <= 0:
            return is_done
        select.select(ears, [], [], min(left, 0.05))
